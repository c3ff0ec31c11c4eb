# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Takes a director that also serves out of the pool before it shuts down: ha-web shutdown announce|accept FILE

The host that leaves connects to each director, which gives it the weight 0 in its kernel. keepalived removes the server
when its checks fail, and adds it with its declared weight when it is back. So nothing is stored, and nothing undone.
"""

from __future__ import annotations

import json
import os
import socket
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import Any

_CONNECT_S = 3
# A director that takes the connection is alive, and may be busy. systemd ends its drain after 20 s.
_ANSWER_S = 22
_DRAIN_S = 30
# Only root sends from these.
_ROOT_PORTS = range(1023, 511, -1)


def output(*command: str) -> str:
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False).stdout


def accept(config: dict[str, Any]) -> None:
    """systemd has accepted the connection, and closes it afterwards. A host can drain only itself."""
    sender = os.environ["REMOTE_ADDR"].removeprefix("::ffff:")
    if int(os.environ["REMOTE_PORT"]) in _ROOT_PORTS:
        for addresses in config["servers"]:
            if sender in addresses:
                drain(addresses)


def drain(addresses: list[str]) -> None:
    rules = []
    for words in map(str.split, output("ipvsadm", "--save", "--numeric").splitlines()):
        if words[0] == "-a" and words[words.index("-r") + 1].rpartition(":")[0].strip("[]") in addresses:
            words[0], words[words.index("-w") + 1] = "-e", "0"
            rules.append(" ".join(words))
    subprocess.run(["ipvsadm", "--restore"], input="".join(f"{one}\n" for one in rules), text=True, check=False)
    print(f"{addresses[0]} shuts down, and gets no new connections.", file=sys.stderr)


def tell(director: str, source: str, port: int) -> None:
    with socket.socket(socket.AF_INET6 if ":" in director else socket.AF_INET) as connection:
        try:
            for own in _ROOT_PORTS:
                with suppress(OSError):
                    connection.bind((source, own))
                    break
            connection.settimeout(_CONNECT_S)
            connection.connect((director, port))
            connection.settimeout(_ANSWER_S)
            connection.recv(1)
        except OSError as error:
            print(f"<4>{director} does not answer: {error}")


def announce(config: dict[str, Any]) -> None:
    """Only in a shutdown: otherwise no check would fail, and the weight would stay 0."""
    if output("systemctl", "is-system-running").strip() != "stopping":
        return
    with ThreadPoolExecutor() as pool:
        for director, source in config["directors"].items():
            pool.submit(tell, director, source, config["port"])
        drain(config["own"])
    # Its workers finish their requests and close kept connections, while new ones answer the health checks.
    output("systemctl", "kill", "--signal=HUP", "--kill-who=main", "nginx")
    sources = " or ".join(f"src [{one}]" if ":" in one else f"src {one}" for one in config["vips"])
    end = time.monotonic() + _DRAIN_S
    states = ("state", "established", "state", "syn-recv", "state", "fin-wait-1", "state", "close-wait")
    while time.monotonic() < end and output("ss", "--no-header", "--numeric", "--tcp", *states, f"( {sources} )"):
        time.sleep(0.2)


def main(action: str, path: str) -> None:
    {"announce": announce, "accept": accept}[action](json.loads(Path(path).read_text(encoding="utf-8")))
