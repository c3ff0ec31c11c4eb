# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The PHP that eAccelerator is for: what it says of itself, and how a module is built for it."""

from __future__ import annotations

import os
import re
import subprocess
import tempfile
from collections.abc import Sequence
from pathlib import Path

from .source import RefusedError, numbers

_CACHES = ("zend opcache", "zend optimizer+", "xcache", "turck mmcache", "apc")
_LOADS_A_CACHE = re.compile(
    rb"(?im)^[ \t]*(zend_)?extension[a-z_]*[ \t]*=.*(opcache|\bapc\.so|xcache|mmcache|eaccelerator)"
)
# From this version on gcc takes the habits of old C for errors.
_STRICT_GCC = (14,)
_LINES = 15


def _run(*command: str | Path, folder: Path | None = None, **environment: str) -> tuple[int, str]:
    try:
        done = subprocess.run(
            command,
            cwd=folder,
            env={**os.environ, "LC_ALL": "C", **environment},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            check=False,
        )
    except OSError as error:
        return 1, str(error)
    return done.returncode, done.stdout.decode(errors="replace").strip()


class Php:
    """The PHP of a php-config. Raises RefusedError if there is none, or it cannot build extensions."""

    def __init__(self, config: Path) -> None:
        self._config = config
        self._phpize = config.with_name(config.name.replace("php-config", "phpize"))
        said = [_run(config, f"--{what}")[1] for what in ("version", "extension-dir", "php-binary")]
        self.version, self.extensions, binary = said
        if not (re.match(r"[0-9]+\.[0-9]+\.", self.version) and os.access(self._phpize, os.X_OK)):
            raise RefusedError(
                f"{config} is not the php-config of a PHP with phpize beside it. Correct"
                f" eaccelerator_native.php_config, or install PHP's development files. Output: {self.version[:200]}"
            )
        # An old php-config does not know it.
        self._binary = binary if re.fullmatch(r"/\S+", binary) else str(config.with_name("php"))
        threads = numbers(self.version) < (5, 3) and "Thread Safety => enabled" in _run(self._binary, "-n", "-i")[1]
        self.loads = "zend_extension_ts" if threads else "zend_extension"

    def refuse_other_caches(self, ini: Path) -> None:
        """Look at what it loads, and at the files beside ``ini``: PHP-FPM may read others than the command line."""
        code, said = _run(self._binary, "-m")
        if code:
            raise RefusedError(f"{self._binary} -m fails. Fix that PHP first. Output: {said[-500:]}")
        modules = said.lower().splitlines()
        # APCu names itself apc too, and caches no scripts.
        others = [name for name in _CACHES if name in modules and not (name == "apc" and "apcu" in modules)]
        for file in (*sorted(ini.parent.rglob("*.ini")), ini.parent.parent / "php.ini"):
            if file.is_file() and file.resolve() != ini.resolve() and _LOADS_A_CACHE.search(file.read_bytes()):
                others.append(str(file))
        if others:
            raise RefusedError(
                f"The PHP of {self._config} loads another opcode cache ({', '.join(others)}), and two of them crash"
                " it. Remove the line that loads it, restart PHP, and run the role again."
            )

    def load(self, module: Path) -> tuple[str, str]:
        """Load a module on the command line. Return its version, empty where that fails, and all that PHP said."""
        # By a file: PHP 5.1 ignores -d zend_extension.
        with tempfile.TemporaryDirectory() as folder:
            settings = Path(folder, "settings")
            lines = (f'{self.loads}="{module}"', "eaccelerator.shm_only=1", f'eaccelerator.cache_dir="{folder}"', "")
            settings.write_text("\n".join(lines), encoding="utf-8")
            script = "echo 'loaded=', phpversion('eaccelerator');"
            code, said = _run(self._binary, "-c", settings, "-r", script, PHP_INI_SCAN_DIR=folder)
        version = re.search(r"loaded=([0-9][\w.+-]*)", said)
        return version[1] if version and not code else "", said

    def build(self, folder: Path, flags: Sequence[str], autoconf: str) -> Path:
        """Build the source in a folder, and return the module, which loads. It ends at the first command that fails."""
        tools = {"PHP_AUTOCONF": f"autoconf{autoconf}", "PHP_AUTOHEADER": f"autoheader{autoconf}"}
        if "CC" not in os.environ and numbers(_run("gcc", "-dumpversion")[1]) >= _STRICT_GCC:
            # Not in CFLAGS, which the user's flags may replace.
            tools["CC"] = "gcc -fpermissive"
        for command in (
            [str(self._phpize)],
            ["./configure", "--enable-eaccelerator=shared", f"--with-php-config={self._config}", *flags],
            ["make", "--silent", f"--jobs={os.cpu_count() or 1}"],
        ):
            code, said = _run(*command, folder=folder, **tools)
            if code:
                (folder / "failed.log").write_text(said, encoding="utf-8")
                lines = said.splitlines()
                shown = "\n".join([line for line in lines if "error:" in line][:_LINES] or lines[-_LINES:])
                raise RefusedError(f"{command[0]} failed, and PHP was not touched. See {folder}/failed.log.\n{shown}")
        module = folder / "modules/eaccelerator.so"
        version, said = self.load(module)
        if not version:
            raise RefusedError(f"PHP {self.version} does not load {module}, and was not touched. Output: {said}")
        return module
