# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Small packages of our own, as WordPress installs them."""

from __future__ import annotations

import io
import random
import re
import struct
import zipfile
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

# What a core update adds, and what it removes. No page needs the second.
ADDED, REMOVED = "wp-includes/lab-added.php", "wp-includes/rss-functions.php"
# In the dashboard's menu.
WORD = "Dashboard"

_HEADER = "/*\n{kind} Name: {slug}\nVersion: {version}\nDescription: Of the lab.\n*/\n"
_SHOWS = "add_action('wp_footer', function () { echo '<p>%s</p>'; });\n"
_PARTS = """add_action('wp_footer', function () {
    $seen = ['%(version)s'];
    for ($n = 0; $n < %(parts)d; $n++) {
        $seen[] = (@include __DIR__ . "/parts/$n.php") ?: 'missing';
    }
    $seen = array_unique($seen);
    echo '<p>%(slug)s is ', count($seen) > 1 ? 'TORN: ' . implode(' ', $seen) : 'whole', '</p>';
});
"""
# Activating it succeeds: only visitors meet the fault.
_BREAKS = "add_action('template_redirect', function () { throw new Error('The lab breaks this page.'); });\n"


@dataclass(frozen=True)
class Package:
    """``kind`` is plugin, theme, language or core. The slug of a language is its locale."""

    kind: str
    slug: str
    version: str
    zip: bytes

    def __repr__(self) -> str:
        return self.name

    @property
    def name(self) -> str:
        return f"{self.slug}.{self.version}.zip"

    @property
    def mark(self) -> str:
        """What pages show while a plugin or a theme of ours is active."""
        return _mark(self.slug, self.version)

    def unpack(self, folder: Path) -> None:
        with zipfile.ZipFile(io.BytesIO(self.zip)) as archive:
            archive.extractall(folder)


def _mark(slug: str, version: str) -> str:
    return f"[{slug} {version}]"


def _zip(top: str, files: Mapping[str, str | bytes]) -> bytes:
    made = io.BytesIO()
    with zipfile.ZipFile(made, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
        for name, content in files.items():
            archive.writestr(top + name, content)
    return made.getvalue()


def plugin(slug: str, version: str = "1.0", *, parts: int = 0, size: int = 0, breaks: str = "") -> Package:
    """Return one that prints its mark into each page, and has a file only-VERSION.txt.

    Args:
        slug: its folder and its name.
        version: as WordPress compares them.
        parts: so many files carry the version. Each page loads all, and says "SLUG is whole" or "SLUG is TORN: ...".
        size: of a file that cannot be compressed.
        breaks: "page" for a fatal error in the visitors' pages, "all" for one wherever the plugin is loaded.
    """
    code = "<?php\n" + _HEADER.format(kind="Plugin", slug=slug, version=version) + _SHOWS % _mark(slug, version)
    code += {"": "", "page": _BREAKS, "all": "throw new Error('The lab breaks all pages.');\n"}[breaks]
    if parts:
        code += _PARTS % {"slug": slug, "version": version, "parts": parts}
    files: dict[str, str | bytes] = {f"{slug}.php": code, f"only-{version}.txt": version}
    files |= {f"parts/{number}.php": f"<?php return '{version}';" for number in range(parts)}
    if size:
        files["ballast.bin"] = random.Random(version).randbytes(size)
    return Package("plugin", slug, version, _zip(f"{slug}/", files))


def theme(slug: str, version: str = "1.0") -> Package:
    """Return one whose only page shows its mark."""
    page = f"<!DOCTYPE html><html><head><?php wp_head(); ?></head><body>{_mark(slug, version)}<?php wp_footer(); ?>"
    style = _HEADER.format(kind="Theme", slug=slug, version=version)
    return Package("theme", slug, version, _zip(f"{slug}/", {"style.css": style, "index.php": f"{page}</body></html>"}))


def language(locale: str = "de_DE", word: str = "Armaturenbrett", version: str = "1") -> Package:
    """Return one that translates WORD. WordPress takes a higher whole number as a later revision."""
    revision = f"PO-Revision-Date: {2000 + int(version)}-01-01 00:00:00+0000\n"
    originals, translations = [b"", WORD.encode()], [revision.encode(), word.encode()]
    # GNU gettext's format: a header, a table of lengths and places for each side, and the texts.
    table, texts = b"", b""
    for text in (*originals, *translations):
        table += struct.pack("<2I", len(text), 60 + len(texts))
        texts += text + b"\0"
    compiled = struct.pack("<7I", 0x950412DE, 0, 2, 28, 44, 0, 60) + table + texts
    source = f'msgid ""\nmsgstr ""\n"{revision.strip()}\\n"\n\nmsgid "{WORD}"\nmsgstr "{word}"\n'
    return Package("language", locale, version, _zip("", {f"{locale}.po": source, f"{locale}.mo": compiled}))


def core(folder: Path, version: str) -> Package:
    """Return the WordPress of a folder under another version, with the next version of the database.

    It has ADDED and lacks REMOVED. Like the updates of wordpress.org it has no wp-content.
    """
    paths = {str(path.relative_to(folder)): path for path in sorted(folder.rglob("*")) if path.is_file()}
    files = {name: path.read_bytes() for name, path in paths.items() if not name.startswith("wp-content/")}
    del files[REMOVED]
    files[ADDED] = f"<?php // {version}\n".encode()
    for name, pattern, new in (
        ("wp-includes/version.php", r"(?<=\$wp_version = ')[^']+", lambda _old: version),
        ("wp-includes/version.php", r"(?<=\$wp_db_version = )\d+", lambda old: str(int(old[0]) + 1)),
        ("wp-admin/includes/update-core.php", r"(?m)^\$_old_files = array\(", lambda old: f"{old[0]}'{REMOVED}',"),
    ):
        files[name] = re.sub(pattern, new, files[name].decode()).encode()
    return Package("core", "wordpress", version, _zip("wordpress/", files))
