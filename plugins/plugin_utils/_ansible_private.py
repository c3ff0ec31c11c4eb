# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Every use of ansible-core's private API, with the reason. Check these first when a new release breaks something.

What an action inherits from ActionBase (``self._task``, ``self._execute_module``, ...) is the API of action plugins.
The module ipvs, which cannot import this file, overrides ``AnsibleModule._load_params``.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from ansible.inventory.manager import IGNORED


def task_variables(task: Any, host: str) -> dict[str, Any]:
    """Return the variables that a task would see on another host. ``hostvars`` lacks those of the play."""
    manager = task.get_variable_manager()
    return dict(manager.get_vars(task.get_play(), manager._inventory.get_host(host), task))


def raw_variables(hostvars: Mapping[str, Any]) -> Callable[[str], Mapping[str, Any]]:
    """Return a reader of a host's untemplated variables. ``hostvars[host]`` collects them again at every access."""
    return getattr(hostvars, "raw_get", hostvars.__getitem__)


def data_loader(hostvars: Mapping[str, Any]) -> Any:
    """Return the run's loader, which lookups need for relative paths and vault secrets. Filters are not given one."""
    return getattr(hostvars, "_loader", None)


def inventory_sources(hostvars: Mapping[str, Any]) -> tuple[list[str], list[str]]:
    """Return the sources that were given, and the files that were parsed. Ansible only warns about the difference."""
    manager = getattr(hostvars, "_inventory", None)
    return ([], []) if manager is None else (manager._sources, manager._inventory.processed_sources)


def ignored_in_inventory(name: bytes) -> bool:
    """Tell whether Ansible skips this entry of an inventory directory. The pattern is partly built in."""
    return bool(IGNORED.search(name))


def remote_shell(connection: Any) -> Any:
    """Return the shell plugin. It alone knows the remote ``tmpdir``, which Ansible's own actions also take from it."""
    return connection._shell


def given_variables(task: Any) -> dict[str, Any]:
    """Return those of the task's play and of -e, untemplated. Among all variables nothing tells them apart."""
    return {**task.get_play().vars, **task.get_variable_manager().extra_vars}
