# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The parts of the embedded engine: a User-Mode Linux kernel and the disk of the guest it boots.

The guest is a small Debian whose only service is dockerd, with the node images already in it.
"""

from __future__ import annotations

import json
import shutil
import subprocess
from collections.abc import Callable, Mapping
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from .. import cache, debian, memory
from ..report import LabError
from ..settings import (
    CACHE,
    DOCKER_PORT,
    ENGINE_CORE,
    GUEST_ADDRESS,
    GUEST_DISK_GIB,
    GUEST_RELEASE,
    KERNEL_RELEASE,
    TAP_ADDRESS,
)
from . import modules

Detail = Callable[[str], None]
_LIBRARIES = "usr/lib/x86_64-linux-gnu"
_GUEST_PACKAGES = (
    "systemd-sysv",
    "udev",
    "dbus",
    "kmod",
    "iproute2",
    "iptables",
    "docker.io",
    "docker-cli",
    "crun",
)


class Kernel(NamedTuple):
    """A User-Mode Linux kernel, unpacked in the cache and never installed."""

    folder: Path
    version: str

    @property
    def binary(self) -> Path:
        """The executable."""
        return self.folder / "linux"

    @property
    def modules(self) -> Path:
        """The folder of its modules."""
        return self.folder / "usr/lib/uml/modules" / self.version

    def __str__(self) -> str:
        return f"{self.version} of Debian {KERNEL_RELEASE}"


def run(*command: str | Path) -> str:
    """Run a step of a build and return its output; raise LabError with its words if it fails."""
    done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    if done.returncode:
        words = done.stderr.strip() or done.stdout.strip()
        raise LabError(f"{' '.join(map(str, command[:4]))} ...: exit {done.returncode}: {words}")
    return done.stdout


def _kernel_in(folder: Path) -> Kernel:
    return Kernel(folder, next((folder / "usr/lib/uml/modules").iterdir()).name)


def kernel(detail: Detail) -> Kernel:
    """Return the kernel, unpacking it when it is not in the cache."""
    recipe = cache.key("kernel 2", KERNEL_RELEASE, Path(modules.__file__).read_text(encoding="utf-8"))
    libraries = CACHE / f"kernel-{recipe}" / _LIBRARIES

    def build(part: Path) -> None:
        detail("unpacking the kernel")
        debian.bootstrap(KERNEL_RELEASE, ["user-mode-linux"], part, variant="extract")
        uml = _kernel_in(part)
        shutil.move(part / "usr/bin/linux.uml", uml.binary)
        # It wants the C library of its own release, which lies beside it.
        run("patchelf", "--set-interpreter", libraries / "ld-linux-x86-64.so.2", "--set-rpath", libraries, uml.binary)
        detail("building nftables and WireGuard for the kernel")
        with TemporaryDirectory(dir=memory.folder()) as work:
            modules.rebuild(uml.modules, KERNEL_RELEASE, Path(work))

    return _kernel_in(cache.get(CACHE, "kernel", recipe, build))


_GUEST_FILES = {
    "etc/hostname": "engine\n",
    "etc/resolv.conf": "",
    "etc/systemd/network/lab.network": f"""\
[Match]
Name=vec0
[Network]
Address={GUEST_ADDRESS}/30
Gateway={TAP_ADDRESS}
LinkLocalAddressing=no
""",
    "etc/sysctl.d/lab.conf": """\
net.ipv4.ip_forward = 1
net.ipv4.ip_nonlocal_bind = 1
# Every systemd wants some: with the default, 20 nodes are too many.
fs.inotify.max_user_instances = 1024
# Each question for a name that nobody knows is refused, and not one a second.
net.ipv4.icmp_ratelimit = 0
""",
    "etc/systemd/journald.conf.d/lab.conf": "[Journal]\nStorage=volatile\n",
    # Netfilter stays out of the way of Docker: this kernel may not have the legacy tables it wants.
    "etc/docker/daemon.json": json.dumps(
        {
            "iptables": False,
            "ip6tables": False,
            "ip-masq": False,
            "bridge": "none",
            "userland-proxy": False,
            # Nobody listens there, so that a name that Docker does not know is refused at once. Its default is out of
            # reach, and a WordPress that asks for its own name would wait for 16 s.
            "dns": [GUEST_ADDRESS],
            "log-driver": "none",
            # Half the time that runc takes, which everything that is asked of a node costs.
            "default-runtime": "crun",
            "runtimes": {"crun": {"path": "/usr/bin/crun"}},
        }
    ),
    # Reachable in the lab's network namespace only. With no TCP relay of systemd's in between:
    # that one closes both directions when one ends, and `docker exec` loses its output.
    # Unless it is told that no TLS is meant, dockerd waits 16 s.
    "etc/systemd/system/docker.service.d/lab.conf": f"""\
[Unit]
After=systemd-networkd.service
[Service]
ExecStart=
ExecStart=/usr/sbin/dockerd --tls=false -H unix:///run/docker.sock -H tcp://{GUEST_ADDRESS}:{DOCKER_PORT}
""",
}
_GUEST_MASKED = (
    "apt-daily.timer",
    "apt-daily-upgrade.timer",
    "dpkg-db-backup.timer",
    "e2scrub_all.timer",
    "fstrim.timer",
    "getty.target",
    *(f"modprobe@{module}.service" for module in ("configfs", "drm", "efi_pstore")),
    "systemd-networkd-wait-online.service",
    "systemd-timesyncd.service",
)


# The guest's own dockerd, on the kernel of this machine: in the guest's it takes five times as long.
_ON_THIS_KERNEL = ("env", "--unset=DOCKER_HOST", "unshare", "--mount", "--pid", "--fork", "--kill-child", "sh", "-euc")
_IMPORT = """\
mount --bind "$0" "$0"
cd "$0"
mount -t proc proc proc
mount --rbind /sys sys
mount --bind /dev dev
mount -t tmpfs run run
touch run/image
mount --bind "$1" run/image
exec chroot . sh -euc '
    dockerd >/run/dockerd.log 2>&1 &
    until docker version >/run/docker.log 2>&1; do
        kill -0 $! || { cat /run/dockerd.log >&2; exit 1; }
        sleep 0.1
    done
    docker import --change "CMD [\\"/sbin/init\\"]" --change "STOPSIGNAL SIGRTMIN+3" /run/image "$0"
    kill $!
    wait' "$2"
"""


def write_files(root: Path, files: Mapping[str, str]) -> None:
    """Write texts into a system, in place of what is there."""
    for name, text in files.items():
        path = root / name
        path.unlink(missing_ok=True)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")


def unpack(system: Path, root: Path, uml: Kernel) -> None:
    """Unpack the tar archive of a system into a new folder, and give it the kernel's modules."""
    root.mkdir()
    run("tar", "--extract", f"--file={system}", f"--directory={root}", "--numeric-owner", "--xattrs")
    shutil.copytree(uml.modules, root / "usr/lib/modules" / uml.version, symlinks=True)
    run("chroot", root, "depmod", uml.version)


def _fill_guest(root: Path) -> None:
    write_files(root, _GUEST_FILES)
    run("chroot", root, "systemctl", "--quiet", "enable", "systemd-networkd", "docker.service")
    run("chroot", root, "systemctl", "--quiet", "mask", *_GUEST_MASKED)


def boot_command(uml: Kernel, disk: str, memory_mib: int, *more: str) -> list[str]:
    """Return the command that boots the guest on ``disk`` (UML's words for ubd0)."""
    return [
        str(uml.binary),
        f"mem={memory_mib}M",
        f"ubd0={disk}",
        "root=/dev/ubda",
        "rw",
        "con=null",
        "con0=null,fd:1",
        "con1=null",
        "quiet",
        "seccomp=on",
        *more,
    ]


def pin(command: list[str], cores: list[int]) -> list[str]:
    """Keep a UML on one core: system calls that cross cores make it 3 to 8 times slower.

    Each of two engines has its own: lanes.py.
    """
    core = ENGINE_CORE or str(cores[0] if len(cores) < 4 else cores[-1])
    return ["taskset", "-c", core, *command]


def guest(detail: Detail) -> Path:
    """Return the guest's system as a tar archive, made when it is not in the cache."""

    def build(part: Path) -> None:
        detail(f"the engine's own system, debian {GUEST_RELEASE}")
        debian.bootstrap(GUEST_RELEASE, _GUEST_PACKAGES, part, form="tar")

    return cache.get(CACHE, "guest", cache.key("guest 1", GUEST_RELEASE, _GUEST_PACKAGES), build)


def disk(uml: Kernel, system: Path, images: dict[str, Path], detail: Detail) -> Path:
    """Return the pristine disk: the guest's ``system``, with ``images`` (name to tar archive) already in dockerd."""
    recipe = cache.key(
        "disk 4",
        _IMPORT,
        system.name,
        GUEST_DISK_GIB,
        _GUEST_FILES,
        _GUEST_MASKED,
        uml.folder.name,
        {name: path.name for name, path in images.items()},
    )

    def build(part: Path) -> None:
        with TemporaryDirectory(dir=memory.folder()) as folder:
            detail("writing the engine's disk")
            root = Path(folder, "root")
            unpack(system, root, uml)
            _fill_guest(root)
            detail(f"importing {len(images)} node image{'s' * (len(images) > 1)} in the engine")
            for name, archive in images.items():
                run(*_ON_THIS_KERNEL, _IMPORT, root, archive, name)
            options = ("-q", "-t", "ext4", "-O", "^has_journal", "-m", "0")
            run("mke2fs", *options, "-d", root, part, f"{GUEST_DISK_GIB}G")

    return cache.get(CACHE, "disk", recipe, build)
