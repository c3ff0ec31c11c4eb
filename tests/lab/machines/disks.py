# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The disk of a server, as Debian's installer leaves it with "SSH server" and "standard system utilities".

It has no partitions, no swap and no boot loader: the emulator loads the kernel.
"""

from __future__ import annotations

import uuid
from pathlib import Path
from tempfile import TemporaryDirectory

from .. import cache, debian, memory
from ..engine import uml
from ..settings import APT_PROXY_PORT, CACHE
from .machine import GATEWAY, USER, Machine

LABEL = "root"
_GIB = 8
# Beside all of priority standard. AppArmor comes as the kernel's recommendation.
_PACKAGES = ("linux-image-amd64", "task-ssh-server", "sudo", "locales")
_OPTIONS = ('--aptopt=APT::Install-Recommends "true"',)
_CARD = "ens3"
_FINISH = f"""\
locale-gen
rm --force /etc/ssh/ssh_host_*
ssh-keygen -A
useradd --create-home --shell /bin/bash --groups sudo {USER}
install --directory --owner={USER} --group={USER} --mode=0700 ~{USER}/.ssh
echo "$0" >~{USER}/.ssh/authorized_keys
"""


def system(release: str, detail: uml.Detail) -> Path:
    """Return what all servers of a release have in common, as a tar archive."""

    def build(part: Path) -> None:
        detail(f"a server with debian {release}")
        debian.bootstrap(release, _PACKAGES, part, variant="standard", form="tar", options=_OPTIONS, disposable=False)

    recipe = cache.key("server 1", _PACKAGES, _OPTIONS, debian.sources(release))
    return cache.get(CACHE, f"server-{release}", recipe, build)


def _files(machine: Machine) -> dict[str, str]:
    return {
        "etc/hostname": f"{machine.name}\n",
        "etc/hosts": f"127.0.0.1 localhost\n{machine.address} {machine.name}\n::1 localhost ip6-localhost\n",
        "etc/machine-id": f"{uuid.uuid4().hex}\n",
        "etc/fstab": f"LABEL={LABEL} / ext4 errors=remount-ro 0 1\n",
        "etc/locale.gen": "en_US.UTF-8 UTF-8\n",
        "etc/default/locale": "LANG=en_US.UTF-8\n",
        "etc/resolv.conf": f"nameserver {GATEWAY}\n",
        "etc/network/interfaces": f"""\
source /etc/network/interfaces.d/*

auto lo
iface lo inet loopback

allow-hotplug {_CARD}
iface {_CARD} inet static
    address {machine.address}/24
    gateway {GATEWAY}
""",
        "etc/apt/apt.conf": f'Acquire::http::Proxy "http://{GATEWAY}:{APT_PROXY_PORT}";\n',
        f"etc/sudoers.d/{USER}": f"{USER} ALL=(ALL) NOPASSWD: ALL\n",
        # One name for the cards of both kernels.
        "etc/systemd/network/10-card.link": f"[Match]\nMACAddress={machine.mac}\n[Link]\nName={_CARD}\n",
        # Or each login starts a systemd for the user, which takes an emulator many seconds.
        f"var/lib/systemd/linger/{USER}": "",
    }


def write(machine: Machine, archive: Path, kernel: uml.Kernel, public_key: str) -> None:
    """Make a machine's disk of the ``archive`` of its system, with the modules of the lab's ``kernel``."""
    with TemporaryDirectory(dir=memory.folder()) as folder:
        root = Path(folder, "root")
        uml.unpack(archive, root, kernel)
        uml.write_files(root, _files(machine))
        uml.run("chroot", root, "sh", "-euc", _FINISH, public_key)
        uml.run("mke2fs", "-q", "-t", "ext4", "-L", LABEL, "-d", root, machine.disk, f"{_GIB}G")


def boot_files(machine: Machine) -> tuple[Path, Path]:
    """Return copies of the kernel and the initramfs that a machine has on its disk, which is not in use."""
    copies = []
    for link in ("vmlinuz", "initrd.img"):
        copy = machine.disk.with_suffix(f".{link}")
        # debugfs follows no link at the end of a path.
        target = uml.run("debugfs", "-R", f"stat /{link}", machine.disk).split('"')[1]
        uml.run("debugfs", "-R", f"dump /{target} {copy}", machine.disk)
        copies.append(copy)
    return copies[0], copies[1]
