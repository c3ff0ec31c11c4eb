# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The shared folders of an application that visitors download from."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from ...module_utils._application.model import SHARED_FILES, Application, is_below

# So many folders deep an .htaccess is looked for. Deeper files are neither cached nor read from a brick.
DEPTH = 5
# With these Apache may protect or change files in ways that nginx cannot know.
_OF_APACHE = ("raw", "headers", "document_root")


class Folder(NamedTuple):
    """``inside`` is its path in the share: empty, or with a first slash."""

    url: str
    share: str
    inside: str

    @property
    def above(self) -> list[str]:
        """The URLs of the release's folders on the way to it."""
        names = self.url.split("/")
        return ["/".join(names[:length]) for length in range(2, len(names))]


def folders(one: Application) -> Iterator[Folder]:
    for path in (path for path in one.shared if path != SHARED_FILES and one.fast_uploads is not False):
        for link, target in {path: path, **one.symlinks}.items():
            if is_below(target, path) and one.is_public(link):
                url = f"/{link}".removeprefix(f"/{one.public}".rstrip("/"))
                yield Folder(url, one.share(path), target.removeprefix(path))


def fast(one: Application, host: Mapping[str, Any], allow_override: Any) -> list[Folder]:
    """Return those that nginx may answer for. ``host`` is what the inventory says of its virtual host."""
    opaque = host.get("allow_override", allow_override) != "None" or any(map(host.get, _OF_APACHE))
    if opaque and not one.fast_uploads:
        return []
    aliases = [str(url).rstrip("/") for url in host["aliases"]] if isinstance(host.get("aliases"), dict) else []
    return [x for x in folders(one) if not any(is_below(x.url, url) or is_below(url, x.url) for url in aliases)]
