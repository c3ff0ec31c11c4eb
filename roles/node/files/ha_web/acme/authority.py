# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Orders from the CA, by way of uacme."""

from __future__ import annotations

import json
import os
import re
import signal
import subprocess
import tempfile
from pathlib import Path

from ansible_collections.lvs.ha_web.plugins.module_utils import _bounded

from ..terminal import printable
from . import binding, pairs
from .configuration import Configuration, Keys, Wanted

_HOOK = Path(__file__).with_name("hook.sh")
_ACCOUNT_S = 40
# uacme asks a slow CA again after 5, 15, 35, 75, 155, 315 and 635 s.
_ORDER_S = {"http-01": 360, "dns-01": 720}
# uacme gives up at a challenge without a token, such as dns-persist-01, that is listed before ours. CAs shuffle them.
_UNKNOWN_CHALLENGE = "failed to parse challenge"
_SHUFFLES = 20
_LONGEST_CAUSE = 400


class OrderError(Exception):
    """Its text is the cause."""


class AccountError(OrderError):
    """The CA is out of reach, or refuses the account: all other names would fail too."""


def order(wanted: Wanted, configuration: Configuration, keys: Keys, scratch: Path) -> str:
    """Return a new chain. Raises OrderError."""
    with tempfile.TemporaryDirectory(dir=scratch) as name:
        folder = Path(name)
        (folder / "private").mkdir(0o700)
        (folder / "private/key.pem").write_text(keys.account, "utf-8")
        (folder / "name.csr").write_text(pairs.signing_request(wanted.name, keys.server), "utf-8")
        uacme = ["uacme", "--verbose", "--never-create", f"--confdir={folder}", f"--acme-url={keys.directory}"]
        _provide_account(uacme, configuration, keys, folder / "private/key.pem")
        told = {"HA_WEB_CHALLENGE": wanted.challenge, "HA_WEB_DNS_HOOK": configuration.dns_hook}
        issue = [*uacme, f"--hook={_HOOK}", "issue", str(folder / "name.csr")]
        for _attempt in range(_SHUFFLES):
            done, said = _run(issue, _ORDER_S[wanted.challenge], **told)
            if done or _UNKNOWN_CHALLENGE not in said:
                break
        if not done:
            raise OrderError(cause(said))
        return (folder / "name-cert.pem").read_text("utf-8")


def _provide_account(uacme: list[str], configuration: Configuration, keys: Keys, key_file: Path) -> None:
    """Create it if the CA does not know it. A CA that refuses to change its mail address may still issue."""
    email = [configuration.email] if configuration.email else []
    _done, said = _run([*uacme, "update", *email], _ACCOUNT_S)
    if "retrieving account at" not in said:
        raise AccountError(f"{keys.directory} is out of reach: {cause(said)}")
    if "no account associated" not in said:
        return
    if configuration.external_account:
        said = binding.register(configuration, keys, key_file)
        done = not said
    else:
        done, said = _run([*uacme, "--yes", "new", *email], _ACCOUNT_S)
    if "requires external credentials" in said:
        raise AccountError("the CA requires an external account binding: set acme_external_account")
    # Another server may have been quicker.
    if not done and "Account already exists" not in said:
        raise AccountError(f"no account can be created: {cause(said)}")


def _run(command: list[str], seconds: float, **environment: str) -> tuple[bool, str]:
    """Return whether it has succeeded, and its output. A hook that hangs is ended with it."""
    with subprocess.Popen(
        command,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        env={**os.environ, **environment},
        start_new_session=True,
    ) as process:
        [said] = _bounded.tails(process, process.stdout, seconds=seconds)
        if process.poll() is None:
            os.killpg(process.pid, signal.SIGKILL)
            who = "the DNS hook" if re.search(r"running \S+ \w+ dns-01 .*\n\Z", said) else "the CA"
            said += f"\n{who} has not answered in {seconds:g} s"
    return process.returncode == 0, said


def cause(said: str) -> str:
    """Return the line of uacme's output that says most."""
    details = re.findall(r'"detail": ?("(?:[^"\\]|\\["\\/bfnrt]|\\u[0-9a-fA-F]{4})*")', said)
    if hook := re.search(r"the DNS hook has .*", said):
        words = f"{hook[0]}; journalctl -t ha-web-acme-hook has its output"
    elif _UNKNOWN_CHALLENGE in said:
        words = "the CA lists a challenge first that uacme cannot read"
    elif details and "has not answered in" not in said:
        words = f"the CA says: {json.loads(details[-1], strict=False)}"
    elif transport := re.findall(r"curl_\w+: \w+ \S+ failed: (.*)", said):
        words = transport[-1]
    else:
        words = ["uacme has failed", *filter(None, said.splitlines())][-1].removeprefix("uacme: ")
    return printable(" ".join(words.split()).rstrip(".")[:_LONGEST_CAUSE])
