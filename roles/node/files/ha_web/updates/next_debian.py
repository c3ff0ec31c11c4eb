# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The steps by which rolling_update takes a host to Debian 13: ha-web next-debian STEP [ARGUMENT...]"""

from __future__ import annotations

import os
import re
import shutil
import subprocess
from collections.abc import Callable, Collection, Iterator, Mapping
from pathlib import Path
from tempfile import TemporaryDirectory

from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace
from ansible_collections.lvs.ha_web.plugins.module_utils._command import run
from ansible_collections.lvs.ha_web.plugins.module_utils._found import model, node
from ansible_collections.lvs.ha_web.plugins.module_utils._track_paths import NEXT_DEBIAN

from ..files import text
from . import apt

OLD, NEW = "12", "13"
_SUITE, _NEW_SUITE = re.compile(r"(?<=[\s:])bookworm(?![\w.])"), "trixie"
_APT_FOLDER = Path("/etc/apt")
_UNIT = "ha-web-next-debian"
_ERROR, _INSTALLING = Path(NEXT_DEBIAN, "error"), Path(NEXT_DEBIAN, "installing")
# In this order. The packages' scripts would restart them with half of their libraries, and wait for that.
_STOPPED = ("ha-web-releases", "mariadb", "ha-web-glusterfs-watcher", "glusterd", "ha-web-glusterfs-bricks")
# Also after a power loss. To forbid all starts would leave an old sshd that lets nobody in.
_MASKED = ("mariadb", "glusterd")
_SAFE_SSH = "1:9.2p1-2+deb12u7"
_FREE_MIB = {"/usr": 2048, "/var": 1024, "/boot": 300}
# With what packages newly recommend, as in the release notes. Without it, systemd would open no encrypted disk.
_APT = ("apt-get", "--quiet", "--assume-yes", "--option=Dpkg::Use-Pty=0")
_OF_PHP = re.compile(r"php\d+\.\d+-(.+)")


def with_new_suite(sources: str) -> str:
    """For both of apt's formats. Comments, addresses and the names of keys stay."""
    lines = (line.partition("#") for line in sources.splitlines(keepends=True))
    return "".join(_SUITE.sub(_NEW_SUITE, entry) + mark + comment for entry, mark, comment in lines)


def _sources() -> list[Path]:
    patterns = ("sources.list", "sources.list.d/*.list", "sources.list.d/*.sources")
    return [file for pattern in patterns for file in sorted(_APT_FOLDER.glob(pattern)) if file.is_file()]


def _rewritten(file: Path) -> bytes:
    return with_new_suite(file.read_bytes().decode("latin-1")).encode("latin-1")


def losses(
    removed: Collection[str], added: Collection[str], offered: Collection[str], whose: Mapping[str, Collection[str]]
) -> Iterator[str]:
    """Yield what speaks against an upgrade that removes and adds these packages.

    ``whose`` has those that the inventory names with a version, those of the roles, and the manually installed ones.
    """
    extensions = {name: found[1] for name in {*removed, *offered} if (found := _OF_PHP.fullmatch(name))}
    stay = [name for name in extensions if name not in removed]
    for name in sorted(removed):
        successors = {one for one in stay if extensions[one] == extensions.get(name)}
        if name in whose["pinned"]:
            yield f"Debian {NEW} has no {name}. Take PHP's version out of php_version and php_extensions."
        elif name not in extensions:
            if name in whose["roles"]:
                yield f"apt would remove {name}, which the cluster needs. See its pins, and packages of other sources."
        elif not successors and (name in whose["roles"] or name in whose["manual"]):
            yield f"Debian {NEW} has nothing in place of {name}. Take it out of php_extensions, and purge it."
        elif name in whose["manual"] and name not in whose["roles"] and successors.isdisjoint(added):
            yield f"{name} would be lost. Add {extensions[name]} to php_extensions and run site, or purge it."


def _obstacles() -> Iterator[str]:
    if apt.is_unfinished():
        yield "dpkg has left work undone. Run dpkg --configure --pending."
    ssh = run(["dpkg-query", "--show", "--showformat=${Version}", "openssh-server"])[1]
    if ssh and run(["dpkg", "--compare-versions", ssh, "lt", _SAFE_SSH])[0] == 0:
        yield f"with its old SSH, the upgrade could lock you out. Install the updates of Debian {OLD} first."
    if held := apt.output_of("apt-mark", "showhold").split():
        yield f"packages are on hold: {' '.join(held)}. Release them with apt-mark unhold."
    if re.search(r"(?m)^\s*[^#;\s]", text("/etc/sysctl.conf")):
        yield f"Debian {NEW} does not read /etc/sysctl.conf. Move its settings to /etc/sysctl.d/99-local.conf."
    for folder, needed in _FREE_MIB.items():
        if os.path.isdir(folder) and shutil.disk_usage(folder).free < needed << 20:
            yield f"{folder} has less than {needed} MiB free. Make room, as by apt-get clean or apt-get autoremove."


def _trial(folder: Path) -> list[str]:
    """Return the options of an apt that has the new sources. The host's own sources and lists stay as they are."""
    folder.chmod(0o755)
    for name in ("sources.list.d", "lists/partial"):
        (folder / name).mkdir(parents=True)
    for file in _sources():
        replace(str(folder / file.relative_to(_APT_FOLDER)), _rewritten(file), 0o600, durable=False)
    paths = {"Etc::SourceList": "sources.list", "Etc::SourceParts": "sources.list.d", "State::Lists": "lists"}
    paths |= {"Cache::pkgcache": "all.bin", "Cache::srcpkgcache": "sources.bin"}
    return [
        *(f"--option=Dir::{key}={folder / name}" for key, name in paths.items()),
        "--option=Acquire::Languages=none",
    ]


def _losses(options: list[str], pinned: Collection[str]) -> Iterator[str]:
    try:
        apt.output_of(*_APT, *options, "--error-on=any", "update")
    except apt.AptError as error:
        yield f"a source has no {_NEW_SUITE}, or does not answer: {error}. Correct or remove it in {_APT_FOLDER}."
        return
    simulation = apt.output_of(*_APT, *options, "--simulate", "dist-upgrade")
    added = {one.name: one.new for one in apt.updates(simulation)}
    if re.findall(r"^\d+", added.get("base-files", "")) != [NEW]:
        yield f"its sources and pins do not lead to Debian {NEW}. Name the release bookworm in them, not oldstable."
        return
    whose = {
        "pinned": pinned,
        "roles": model.held(node.records().values(), "wanted"),
        "manual": apt.output_of("apt-mark", "showmanual").split(),
    }
    offered = apt.output_of("apt-cache", *options, "pkgnames", "php").split()
    yield from losses(model.removed(simulation), added, offered, whose)


def check(*pinned: str, download: bool = False) -> str | None:
    """Return all that stands in the way."""
    if (own := _release()) != OLD:
        return f"it has Debian {own}, not {OLD}."
    with TemporaryDirectory(prefix=f"{_UNIT}-", dir="/var/tmp") as folder:
        options = _trial(Path(folder))
        found = [*_obstacles(), *_losses(options, pinned)]
        if download and not found:
            apt.output_of(*_APT, *options, *apt.PATIENT, "--download-only", "dist-upgrade")
    return "\n".join(found) or None


def prepare(*pinned: str) -> str | None:
    """So that the host is out of service for no longer than dpkg takes."""
    return check(*pinned, download=True)


def _release() -> str:
    return text("/etc/debian_version").partition(".")[0].strip()


def _unit(key: str, name: str = _UNIT) -> str:
    return run(["systemctl", "show", f"--property={key}", "--value", name])[1].strip()


def start() -> None:
    """In a unit, since dpkg must outlast a lost connection."""
    if _unit("SubState") != "running":
        _forget()
        command = ("/usr/local/bin/ha-web", "next-debian", "install")
        apt.output_of("systemd-run", f"--unit={_UNIT}", "--remain-after-exit", "--nice=10", *command)


def _forget() -> None:
    _ERROR.unlink(missing_ok=True)
    for verb in ("stop", "reset-failed"):
        run(["systemctl", verb, _UNIT])


def _change(*command: str) -> None:
    """The journal gets each line as it comes."""
    said = []
    with subprocess.Popen(
        command,
        env={**os.environ, **apt.QUIET, "LC_ALL": "C"},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        errors="replace",
    ) as process:
        for line in process.stdout or ():
            print(line, end="", flush=True)
            said.append(line)
    if process.returncode:
        raise apt.AptError(apt.reason("".join(said)) or f"{command[0]} has ended with status {process.returncode}")


def _for_units(verb: str, names: tuple[str, ...]) -> None:
    for name in names:
        if _unit("LoadState", name) != "not-found":
            apt.output_of("systemctl", verb, name)


def _write_sources() -> None:
    for file in _sources():
        old, new, mode = file.read_bytes(), _rewritten(file), file.stat().st_mode & 0o777
        if new != old:
            replace(f"{file}.debian-{OLD}.bak", old, mode)
            replace(str(file.resolve()), new, mode)


def _install() -> None:
    if _release() == NEW and not _INSTALLING.exists():
        return
    # Their check would take apt's lock.
    _for_units("stop", ("ha-web-updates.timer", "ha-web-updates"))
    _write_sources()
    apt.refresh()
    _INSTALLING.touch()
    _for_units("stop", _STOPPED)
    _for_units("mask", _MASKED)
    os.sync()
    if apt.is_unfinished():
        # Half of a package cannot be configured, and apt unpacks it again.
        run(["dpkg", *apt.KEEP_OURS, "--configure", "--pending"], **apt.QUIET)
        _change(*_APT, *apt.PATIENT, "--fix-broken", "install")
    _change(*_APT, *apt.PATIENT, "dist-upgrade")
    # For the new Python. ha-web writes no bytecode itself.
    apt.output_of("/usr/bin/python3", "-m", "compileall", "-q", str(Path(__file__).parents[2]))
    apt.output_of(*_APT, "clean")
    os.sync()
    _for_units("unmask", _MASKED)
    Path("/run/reboot-required").touch()
    _INSTALLING.unlink()


def install() -> None:
    """It goes on where an earlier one has ended."""
    try:
        _install()
    except (apt.AptError, OSError) as error:
        _ERROR.write_text(str(error), encoding="utf-8")
        raise


def finish() -> None:
    _forget()
    shutil.rmtree(NEXT_DEBIAN)


def main(step: str, *arguments: str) -> str | None:
    steps: tuple[Callable[..., str | None], ...] = (check, prepare, start, install, finish)
    try:
        return {one.__name__: one for one in steps}[step](*arguments)
    except (apt.AptError, OSError) as error:
        return f"{error}."
