# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""nginx, Apache and PHP-FPM, running on the files that the roles have made."""

from __future__ import annotations

import shutil
import socket
import subprocess
import time
from collections.abc import Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from pathlib import Path

FILES = Path(__file__).with_name("application")


@contextmanager
def daemon(command: str, address: tuple[str, int] | str) -> Iterator[None]:
    with subprocess.Popen(["sh", "-c", command]) as process, ExitStack() as stack:
        stack.callback(process.terminate)
        deadline = time.monotonic() + 20
        while True:
            with socket.socket(socket.AF_UNIX if isinstance(address, str) else socket.AF_INET) as client:
                if client.connect_ex(address) == 0:
                    break
            assert process.poll() is None
            assert time.monotonic() < deadline
            time.sleep(0.05)
        yield


def make_certificate() -> None:
    certificate = "-nodes -days 2 -subj /CN=x -keyout /etc/ssl/example.key -out /etc/ssl/example.crt"
    subprocess.run(f"openssl req -x509 -newkey rsa:2048 {certificate}".split(), check=True, capture_output=True)


def php_fpm(options: str = "", file: str = "php-fpm.conf") -> AbstractContextManager[None]:
    Path("/run/php").mkdir(exist_ok=True)
    [fpm] = map(str, Path("/usr/sbin").glob("php-fpm?*"))
    return daemon(f"exec {fpm} -F -y {FILES}/{file} {options}", "/run/php/ha-web-www.sock")


@contextmanager
def request_queue(sockets: list[str], arguments: list[object]) -> Iterator[None]:
    listening = " ".join(f"--listen={one}" for one in sockets)
    # As systemd, which starts it again when it has ended.
    again = f"while true; do python3 -m ha_web queue {' '.join(map(str, arguments))}; done"
    with daemon(f"exec systemd-socket-activate --setenv=PYTHONPATH {listening} sh -c '{again}'", sockets[-1]):
        for one in sockets:
            shutil.chown(one, "ha-web-nginx")
        yield
    # Its process lives on until it is idle, and would answer in the place of the next one.
    for one in sockets:
        Path(one).unlink()


@contextmanager
def web_servers(inventory: str) -> Iterator[None]:
    files = FILES / inventory
    # With the arguments of the role's drop-in.
    options = f"-e error -D FOREGROUND -f {files}-apache2.conf"
    apache = f". /etc/apache2/envvars; mkdir -p $APACHE_RUN_DIR; exec apache2 {options}"
    nginx = f"exec nginx -g 'daemon off;' -c {files}-nginx.conf"
    with daemon(apache, ("127.0.0.1", 8080)), daemon(nginx, ("127.0.0.1", 80)):
        yield
