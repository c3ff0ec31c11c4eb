# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Two ways to run a disk without KVM: fast under the lab's User-Mode Linux, and as it is under QEMU."""

from __future__ import annotations

from pathlib import Path

from .. import cache, debian
from ..engine import uml
from ..settings import CACHE, GUEST_RELEASE
from . import disks
from .machine import MEMORY_MIB, RUN, Machine

_PARAMETERS = (
    "console=ttyS0",
    # Or the kernel would drop some of AppArmor's messages.
    "sysctl.kernel.printk_ratelimit=0",
    # QEMU translates a program anew for each address at which it is loaded.
    "norandmaps",
    "mitigations=off",
    # A machine that waits for the processor takes its timers for broken.
    "no_timer_check",
    "tsc=reliable",
    # A boot starts thirty units at once, which takes minutes.
    "systemd.default_timeout_start_sec=600",
)


def user_mode(machine: Machine, kernel: uml.Kernel, core: int) -> list[str]:
    """Return the command that runs a machine under User-Mode Linux, which has neither AppArmor nor BPF for systemd."""
    card = f"vec0:transport=tap,ifname={machine.tap},depth=128,gro=1,mac={machine.mac}"
    # With auditing every system call takes longer.
    more = (card, f"umid={machine.name}", f"uml_dir={RUN}/uml", "audit=0")
    return ["taskset", "-c", str(core), *uml.boot_command(kernel, str(machine.disk), MEMORY_MIB, *more)]


def qemu(detail: uml.Detail) -> Path:
    """Return the folder into which QEMU is unpacked."""

    def build(part: Path) -> None:
        detail("unpacking QEMU")
        debian.bootstrap(GUEST_RELEASE, ["qemu-system-x86"], part, variant="extract")

    return cache.get(CACHE, "qemu", cache.key("qemu 1", GUEST_RELEASE), build)


def emulated(machine: Machine, root: Path) -> list[str]:
    """Return the command that runs a machine under its own kernel, by the QEMU in ``root``."""
    kernel, initramfs = disks.boot_files(machine)
    options = (
        ("-L", root / "usr/share/qemu"),
        ("-L", root / "usr/share/seabios"),
        ("-accel", "tcg"),
        ("-m", MEMORY_MIB),
        ("-display", "none"),
        ("-serial", "stdio"),
        ("-kernel", kernel),
        ("-initrd", initramfs),
        ("-append", f"root=LABEL={disks.LABEL} ro quiet {' '.join(_PARAMETERS)}"),
        ("-netdev", f"tap,id=card,ifname={machine.tap},script=no,downscript=no"),
        ("-device", f"virtio-net-pci,netdev=card,addr=3,romfile=,mac={machine.mac}"),
        # A crash loses what the machine's kernel has not written. What it has written need not reach our own disk.
        ("-drive", f"file={machine.disk},format=raw,if=virtio,cache=unsafe"),
    )
    program = debian.unpacked(root, "usr/bin/qemu-system-x86_64")
    return [*program, "-nodefaults", "-no-user-config", *(str(word) for option in options for word in option)]
