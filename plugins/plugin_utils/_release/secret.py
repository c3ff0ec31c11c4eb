# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Where the servers that lack an application's secret get it from. A new one is made only where none can exist."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from ...module_utils._application.model import Application, ReleaseError
from .plan import Plan, Seen, replaced_secrets
from .rename import ONE_AT_A_TIME, Rename


def with_secret(made: Plan, application: Application, seen: Mapping[str, Seen], former: Sequence[str]) -> Plan:
    """``seen`` is by application. A new one takes over the secret of its ``former`` name."""
    own = seen[application.name]
    if not application.secrets:
        return made
    if len({own[host]["secret"] for host in _holders(own)}) > 1:
        listed = ", ".join(f"{host} has {said['secret']}" for host, said in own.items() if said["secret"])
        raise ReleaseError(
            f"its servers have different secrets: {listed}. Keep {application.home}/secret on those whose data is "
            "right, and move it away on the others."
        )
    if set(made.working) <= set(_holders(own)):
        return made
    holders = ((host, name) for name in (made.name, *former) for host in _holders(seen[name]))
    holder, name = next(holders, (made.working[0], ""))
    return replace(made, secret_holder=holder, secret_of=name)


def _holders(seen: Seen) -> list[str]:
    """Return the servers that have a secret, and have missed no renewal."""
    return [host for host, said in seen.items() if said["secret"] not in ("", *replaced_secrets(seen))]


def former_names(applications: Sequence[Application], seen: Mapping[str, Seen], rename: Rename) -> dict[str, list[str]]:
    """Return for a new application with secrets the one that leaves in the same run: it may have been renamed."""
    with_one = {name for name, servers in seen.items() if any(said["secret"] for said in servers.values())}
    going = [name for name in rename.old if name in with_one]
    coming = [one.name for one in applications if one.name in rename.new and one.secrets and one.name not in with_one]
    if going and coming and len(going + coming) > 2:
        raise ReleaseError(
            f"it is not clear whether {', '.join(coming)} must keep the secrets of {', '.join(going)}. {ONE_AT_A_TIME}"
        )
    return dict.fromkeys(coming, going)
