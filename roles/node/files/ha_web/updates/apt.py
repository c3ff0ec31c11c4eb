# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What apt would install, and its runs that ask nothing."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ansible_collections.lvs.ha_web.plugins.module_utils._command import run

from ..files import text

QUIET = {
    "DEBIAN_FRONTEND": "noninteractive",
    "UCF_FORCE_CONFFOLD": "1",
    "APT_LISTCHANGES_FRONTEND": "none",
    "NEEDRESTART_SUSPEND": "1",
}
KEEP_OURS = ("--force-confdef", "--force-confold")
_APT = ("apt-get", "--quiet", "--assume-yes", "--no-install-recommends", "--option=Dpkg::Use-Pty=0")
# It removes nothing, and passes over what is on hold. A new kernel is a new package.
_UPGRADE = ("upgrade", "--with-new-pkgs")
PATIENT = ("--option=DPkg::Lock::Timeout=600", *(f"--option=Dpkg::Options::={one}" for one in KEEP_OURS))
_INSTALLS = re.compile(r"(?m)^Inst (\S+) (?:\[(\S+)\] )?\((\S+) (.*?) ?\[\S+\]\)")


class AptError(Exception):
    """With apt's own words."""


class Update(NamedTuple):
    """``old`` is empty for a new package. ``origins`` are such as Debian-Security:12/oldstable-security."""

    name: str
    old: str
    new: str
    origins: str

    @property
    def is_security(self) -> bool:
        return "-security" in self.origins.lower()


def output_of(*command: str, shown: bool = False) -> str:
    code, output, errors = run(command, **QUIET)
    if shown:
        print(f"{output}{errors}".encode(errors="replace").decode(), flush=True)
    if code:
        raise AptError(reason(f"{output}\n{errors}") or f"{command[0]} has ended with status {code}")
    return output


def _change(*arguments: str) -> None:
    """The journal gets what it says."""
    output_of(*_APT, *PATIENT, *arguments, shown=True)


def reason(said: str) -> str:
    """Return the first error. dpkg's takes two lines, and is more exact than apt's."""
    for pattern in (r"dpkg: error.*(?:\n .*)?", r"E: .*"):
        if found := re.search(f"(?m)^{pattern}", said):
            words = re.sub(r"//[^/\s]*@", "//", found[0].encode(errors="replace").decode()).removeprefix("E: ")
            return " ".join(words.split()).rstrip(".")[:300]
    return ""


def updates(simulation: str) -> list[Update]:
    return [Update(*one) for one in _INSTALLS.findall(simulation)]


def pending() -> list[Update]:
    """Also those that are on hold, or need another package to go."""
    return updates(output_of(*_APT, "--simulate", "--ignore-hold", "--allow-change-held-packages", "dist-upgrade"))


def installable() -> list[Update]:
    return updates(output_of(*_APT, "--simulate", *_UPGRADE))


def other_release(found: Iterable[Update]) -> str:
    """Return the release of Debian that these would lead to, if it is not the host's."""
    own = text("/etc/debian_version").partition(".")[0].strip()
    return max((one for one in _releases(found) if own.isdigit() and int(one) > int(own)), key=int, default="")


def _releases(found: Iterable[Update]) -> Iterator[str]:
    for one in found:
        # testing has no number but this.
        if one.name == "base-files" and "Debian" in one.origins:
            yield from re.findall(r"^\d+", one.new)
        yield from sorted(re.findall(r"\bDebian(?:-Security)?:(\d+)", one.origins), key=int)[:1]


def refresh() -> None:
    """Without the option, a mirror that does not answer is no error."""
    output_of(*_APT, "--error-on=any", "update")


def download() -> None:
    """It fails where another program has dpkg's lock, or has left its work undone."""
    output_of(*_APT, "--download-only", *_UPGRADE)


def is_unfinished() -> bool:
    return bool(run(["dpkg", "--audit"])[1] or os.listdir("/var/lib/dpkg/updates"))


def install() -> None:
    """Also after a power loss in the middle of it."""
    if is_unfinished():
        # Half of a package cannot be configured, and apt unpacks it again.
        run(["dpkg", *KEEP_OURS, "--configure", "--pending"], **QUIET)
        _change("--fix-broken", "--no-remove", "install")
    _change(*_UPGRADE)
    os.sync()


def tidy() -> None:
    """Remove downloads, and the kernels that apt would: it keeps the running one and another."""
    unused = re.findall(
        r"(?m)^Remv (linux-(?:image|headers|modules)-\d\S*)", output_of(*_APT, "--simulate", "autoremove")
    )
    if unused:
        _change("purge", *unused)
    output_of(*_APT, "autoclean")
