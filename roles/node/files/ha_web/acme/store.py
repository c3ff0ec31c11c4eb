# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""This server's certificates and failed orders on its disk, and what nginx is told of them."""

from __future__ import annotations

import json
import subprocess
from contextlib import suppress
from pathlib import Path

from ansible_collections.lvs.ha_web.plugins.module_utils import _acme_paths as paths
from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import make_folder, replace

from . import pairs
from .configuration import load, load_keys
from .pairs import Pair
from .schedule import Failure

RUN = "/run/ha-web-acme"


class Store:
    def __init__(self, root: Path) -> None:
        """All paths are below ``root``."""
        self._root = root
        self.configuration = load(self.path(paths.CONFIGURATION))
        self.keys = load_keys(self.path(paths.KEYS))
        self.nginx_conf = self.path("/etc/nginx/nginx.conf")
        self._failures = self.path(f"{paths.STATE}/failures.json")
        # Exists while nginx has not loaded what is stored, and holds the reason.
        self._unloaded = self.path(f"{RUN}/unloaded")
        names = [one.name for one in self.configuration.certificates]
        self.pairs = {name: pairs.parse(_text(self._file(name))) for name in names}
        self.failures: dict[str, Failure] = {}
        # A damaged record must not stop renewals.
        with suppress(ValueError, TypeError):
            known = json.loads(_text(self._failures))
            self.failures = {name: Failure(*known[name]) for name in names if name in known}

    def path(self, absolute: str) -> Path:
        return self._root / absolute.lstrip("/")

    def _file(self, name: str) -> Path:
        return self.path(f"{paths.CERTIFICATES}/{paths.file_name(name)}")

    def keep(self, name: str, pair: Pair) -> None:
        make_folder(str(self.path(paths.CERTIFICATES)), 0o700)
        replace(str(self._file(name)), pair.text, 0o600)
        self.pairs[name] = pair

    def record(self, name: str, failure: Failure | None) -> None:
        """Remember a failure, or forget those of a name."""
        others = {other: one for other, one in self.failures.items() if other != name}
        failures = {**others, name: failure} if failure else others
        if failures != self.failures:
            self.failures = failures
            replace(str(self._failures), json.dumps(failures), 0o600)

    def prune(self) -> list[str]:
        """Remove the files of names that are not declared any more, once nginx does without them."""
        declared, used = set(map(self._file, self.pairs)), _text(self.nginx_conf)
        files = sorted(set(self.path(paths.CERTIFICATES).glob("*.pem")) - declared)
        obsolete = [file for file in files if f"{paths.CERTIFICATES}/{file.name}" not in used]
        for file in obsolete:
            file.unlink()
        return [file.name for file in obsolete]

    def publish(self, *, reload: bool) -> bool:
        """Write nginx's variables, which change with every certificate. Return whether they have changed."""
        issued = [f'    "{name}" 1;  # {one.serial}\n' for name, one in self.pairs.items() if one and one.issued]
        text = (
            "# Written by ha-web-acme.\n"
            f'map "" $acme_thumbprint {{\n    default {self.keys.thumbprint};\n}}\n'
            f"map $server_name $acme_issued {{\n{''.join(issued)}    default 0;\n}}\n"
        )
        file = self.path(paths.NGINX_VARIABLES)
        changed = text != _text(file)
        if changed:
            if reload:
                self._unloaded.touch()
            replace(str(file), text)
        if reload and self._unloaded.exists():
            self._reload()
        return changed

    def _reload(self) -> None:
        for command in (["nginx", "-t", "-q"], ["systemctl", "try-reload-or-restart", "nginx"]):
            done = subprocess.run(command, capture_output=True, errors="replace", check=False)
            if done.returncode:
                self._unloaded.write_text([*done.stderr.splitlines(), f"{command[0]} has failed"][0], "utf-8")
                return
        self._unloaded.unlink()

    @property
    def reload_error(self) -> str:
        return _text(self._unloaded)


def _text(path: Path) -> str:
    return path.read_text("utf-8", "replace") if path.exists() else ""
