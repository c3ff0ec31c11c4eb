# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The machines of an inventory on one bridge, and a controller beside them with nothing but stock Ansible and SSH."""

from __future__ import annotations

import json
import os
import shlex
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from itertools import cycle
from pathlib import Path
from typing import TypeVar

from .. import cache, memory, preflight
from ..engine import namespace, package_cache, uml
from ..engine.processes import Processes
from ..report import LabError, say, wait_for
from ..settings import BUILD, CACHE, RELEASES, REPO
from . import disks, kernels
from .machine import CACHE_PORT, DISKS, GATEWAY, MEMORY_MIB, NETNS, RUN, USER, Machine

T = TypeVar("T")

LOGS = BUILD / "machines"
# For a boot or a shutdown, where all machines share one processor.
BOOT_S = 1200
_ANSWER_S = 120
_PLAYBOOK_S = 7200
_KEY = DISKS / "key"
_SSH = ("-F", "none", "-o", f"UserKnownHostsFile={DISKS}/known_hosts", "-o", "StrictHostKeyChecking=accept-new")
_ANSIBLE = {
    "ANSIBLE_CONFIG": str(RUN / "empty.cfg"),
    "ANSIBLE_COLLECTIONS_PATH": str(REPO / ".collections"),
    "ANSIBLE_HOME": str(RUN / "ansible"),
    "ANSIBLE_NOCOLOR": "1",
    "ANSIBLE_PIPELINING": "true",
    "ANSIBLE_PRIVATE_KEY_FILE": str(_KEY),
    "ANSIBLE_REMOTE_USER": USER,
    "ANSIBLE_SSH_COMMON_ARGS": shlex.join(_SSH),
    "ANSIBLE_TIMEOUT": str(_ANSWER_S),
}
_NO_TRIGGERS = "mount --bind /bin/true /usr/sbin/update-initramfs && mount --bind /bin/true /usr/bin/mandb"
# Until the next boot. systemd runs them whenever it reads its units again, and a process is dear under User-Mode Linux.
_NO_GENERATORS = """\
mkdir --parents /run/systemd/system-generators && cd /usr/lib/systemd/system-generators &&
for one in *; do
    case $one in *-fstab-* | *-sysv-*) ;; *) ln --symbolic /dev/null /run/systemd/system-generators/$one ;; esac
done"""
_PROGRAMS = Path(sys.executable).parent


class Machines:
    """An inventory's hosts but for those outside. In the order of their names they take the lab's releases in turn."""

    def __init__(self, inventory: Path) -> None:
        self.inventory = inventory
        listed = json.loads(uml.run(_PROGRAMS / "ansible-inventory", "--inventory", inventory, "--list"))
        hosts = listed["_meta"]["hostvars"]
        self.all = {
            name: Machine(name, hosts[name]["ansible_host"], release)
            for name, release in zip(sorted(set(hosts) - set(listed["outside"]["hosts"])), cycle(RELEASES))
        }
        self._processes = Processes(RUN / "processes")

    @contextmanager
    def installed(self) -> Iterator[None]:
        """Have new disks and a network; in the end nothing is left of them but ``LOGS``."""
        preflight.embedded()
        if preflight.memory_mib() < (needed := (len(self.all) + 1) * MEMORY_MIB):
            raise LabError(f"too little memory: {preflight.memory_mib()} MiB available, {needed} needed")
        with cache.locked(CACHE / f".{NETNS}.lock"):
            self._remove()  # what a killed run has left
            shutil.rmtree(LOGS, ignore_errors=True)
            try:
                self._write_disks()
                self._connect()
                yield
            finally:
                self._remove()

    def _write_disks(self) -> None:
        DISKS.mkdir()
        uml.run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", _KEY)
        public_key = _KEY.with_suffix(".pub").read_text(encoding="ascii")

        def write(machine: Machine) -> None:
            disks.write(machine, disks.system(machine.release, say), uml.kernel(say), public_key)

        with ThreadPoolExecutor(len(preflight.cores()), initializer=memory.mount) as pool:
            list(pool.map(write, self.all.values()))

    def _connect(self) -> None:
        RUN.mkdir(mode=0o700)
        LOGS.mkdir(parents=True, exist_ok=True)
        Path(_ANSIBLE["ANSIBLE_CONFIG"]).touch()
        network = ["link add lan up address 52:54:00:00:00:01 type bridge", f"address add {GATEWAY}/24 dev lan"]
        for machine in self.all.values():
            network += [f"tuntap add {machine.tap} mode tap", f"link set {machine.tap} master lan up"]
        namespace.make(NETNS, network)
        # Each question for a name is refused at once, and not one a second.
        uml.run(*namespace.inside(NETNS), "sh", "-c", "echo 0 >/proc/sys/net/ipv4/icmp_ratelimit")
        package_cache.start(self._processes, RUN, CACHE_PORT, NETNS, GATEWAY)

    def _remove(self) -> None:
        for name in (*self.all, *package_cache.PROCESSES):
            self._processes.stop(name)
        namespace.remove(NETNS)
        for folder in (RUN, DISKS):
            shutil.rmtree(folder, ignore_errors=True)

    def boot(self, *names: str, own_kernel: str = "") -> None:
        """Boot machines at once under User-Mode Linux, but for one that gets the kernel on its disk.

        One processor carries no second one of these: its daemons miss their time-outs.
        """
        cores = dict(zip(self.all, cycle(preflight.cores())))
        for name in names:
            if name == own_kernel:
                self._start(name, kernels.emulated(self.all[name], kernels.qemu(say)), "console")
            else:
                self._start(name, kernels.user_mode(self.all[name], uml.kernel(say), cores[name]), "user-mode")
        for name in names:
            self.wait_for_boot(name)
            if name != own_kernel:
                self.run(name, _NO_GENERATORS)

    def spare_triggers(self) -> None:
        """Until the next boot, let packages rebuild neither the initramfs nor the index of manuals: ten minutes."""
        self.each(lambda name: self.run(name, _NO_TRIGGERS))

    def _start(self, name: str, command: Sequence[str], log: str) -> None:
        self._processes.start(name, [*namespace.inside(NETNS), *command], LOGS / f"{name}.{log}.log")

    def wait_for_boot(self, name: str, after: str = "") -> None:
        """Wait until a machine's systemd has started all that it can, in another boot than that of the id ``after``."""

        def booted() -> bool:
            if not self._processes.pid(name):
                raise LabError(f"{name} has ended while it booted. Its console is in {LOGS}")
            said = self._ssh(name, "cat /proc/sys/kernel/random/boot_id; systemctl is-system-running --wait").stdout
            return said.endswith(("running\n", "degraded\n")) and said.split()[0] != after

        wait_for(f"the boot of {name}", booted, BOOT_S, every=5)

    def boot_id(self, name: str) -> str:
        """Return what tells a machine's present boot from others."""
        return self.run(name, "cat /proc/sys/kernel/random/boot_id")

    def shut_down(self, name: str) -> None:
        """Shut a machine down, and wait until it is off."""
        self._ssh(name, "systemctl poweroff")  # the connection may end before the answer
        wait_for(f"the shutdown of {name}", lambda: not self._processes.pid(name), BOOT_S)

    def each(self, work: Callable[[str], T]) -> dict[str, T]:
        """Do something for all machines at once; return the results by name."""
        with ThreadPoolExecutor(len(self.all)) as pool:
            return dict(zip(self.all, pool.map(work, self.all)))

    def _ssh(self, name: str, script: str) -> subprocess.CompletedProcess[str]:
        options = ["BatchMode=yes", f"ConnectTimeout={_ANSWER_S}", "ServerAliveInterval=20"]
        options += ["ControlMaster=auto", f"ControlPath={RUN}/ssh-%h", "ControlPersist=600"]
        ssh = ["ssh", *_SSH, "-i", str(_KEY), *(f"-o{one}" for one in options), f"{USER}@{self.all[name].address}"]
        return self.outside(*ssh, shlex.join(["sudo", "sh", "-c", script]), seconds=BOOT_S)

    def run(self, name: str, script: str) -> str:
        """Run a script as root, and return its output.

        Raises:
            LabError: it failed.
        """
        done = self._ssh(name, script)
        if done.returncode:
            raise LabError(f"{name}: {script}: exit {done.returncode}:\n{done.stdout}{done.stderr}")
        return done.stdout.strip()

    def outside(self, *command: str, seconds: int = _ANSWER_S) -> subprocess.CompletedProcess[str]:
        """Run a command on the controller, in the machines' network."""
        return subprocess.run(
            [*namespace.inside(NETNS), *command],
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=seconds,
            check=False,
        )

    def playbook(self, name: str, *arguments: str, log: str = "") -> str:
        """Run a playbook of the collection and return its output, which grows in ``LOGS`` meanwhile.

        Raises:
            LabError: it failed.
        """
        path = LOGS / f"{log or name}.log"
        command = [str(_PROGRAMS / "ansible-playbook"), "-i", str(self.inventory), f"lvs.ha_web.{name}", *arguments]
        environment = {key: value for key, value in os.environ.items() if not key.startswith("ANSIBLE_")}
        with open(path, "wb") as output:
            done = subprocess.run(
                [*namespace.inside(NETNS), *command],
                env=environment | _ANSIBLE,
                cwd=LOGS,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
                timeout=_PLAYBOOK_S,
                check=False,
            )
        said = path.read_text(encoding="utf-8")
        if done.returncode:
            raise LabError("\n".join([f"{name} failed; all of it is in {path}", *said.splitlines()[-60:]]))
        return said
