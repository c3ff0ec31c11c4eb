# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which variables the user's own playbooks, tasks, roles and templates read, and which of ours they import."""

from __future__ import annotations

import glob
import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from ansible import constants
from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.utils.collection_loader import AnsibleCollectionConfig
from jinja2 import Environment, TemplateSyntaxError, nodes

from .declared import COLLECTION, playbooks

_JINJA = Environment(extensions=["jinja2.ext.do", "jinja2.ext.loopcontrols"])
# Keywords whose values are expressions without braces.
_BARE = {"when", "that", "until", "failed_when", "changed_when", "break_when", "var"}
_ROLE_KEYS = {"roles", "dependencies", "include_role", "import_role", "update_roles"}
# Through these a template reads a variable whose name is a string or an attribute.
_INDIRECT = {"vars", "hostvars", "ansible.builtin.vars"}
_YAML = (".yml", ".yaml")


class Usage:
    """Follows each name of a file or role that it meets. ``selected`` tells whether tasks with these tags run."""

    def __init__(self, loader: DataLoader, selected: Callable[[Collection[str]], bool]) -> None:
        self.variables: set[str] = set()
        self.playbooks: set[str] = set()
        self._loader, self._selected = loader, selected
        self._seen: set[object] = set()
        self._folders = [Path.cwd()]

    def playbook(self, name: str, folder: Path, tags: Collection[str] = ()) -> None:
        """Read one that the command line or another playbook names."""
        ours = COLLECTION / f"playbooks/{name.removeprefix('lvs.ha_web.').removesuffix('.yml')}.yml"
        found = (
            [ours] if name.startswith("lvs.ha_web.") else [*_paths(name, [folder]), *_in_collections(name, "playbooks")]
        )
        for file in (one.resolve() for one in found if one.is_file()):
            if file.parent == (COLLECTION / "playbooks").resolve() and file.stem in playbooks():
                # site has tags of its own.
                if file.stem == "site" or self._selected(tags):
                    self.playbooks.add(file.stem)
            elif self._is_new((file, *tags)):
                self._folders.append(file.parent)
                plays = self._load(file)
                self.data(plays, file.parent)
                for play in plays if isinstance(plays, list) else ():
                    self._imported(play if isinstance(play, Mapping) else {}, file.parent, tags)

    def _imported(self, play: Mapping[str, Any], folder: Path, tags: Collection[str]) -> None:
        own = play.get("tags") or []
        own = re.findall(r"[^\s,]+", own) if isinstance(own, str) else own
        if name := play.get("import_playbook") or play.get("ansible.builtin.import_playbook"):
            self.playbook(str(name), folder, [*tags, *map(str, own)])

    def data(self, value: Any, folder: Path, key: str = "") -> None:
        """Read variables or tasks, untemplated."""
        if key in _ROLE_KEYS:
            self._roles(value, folder)
        if isinstance(value, Mapping):
            for name, one in value.items():
                self.data(one, folder, str(name).removeprefix("ansible.builtin."))
        elif isinstance(value, list):
            for one in value:
                self.data(one, folder, key)
        elif isinstance(value, str) and self._is_new((value, folder, key)):
            self._template(f"{{{{ {value} }}}}" if key in _BARE and "{{" not in value else value, folder)
            if key != "import_playbook":
                self._files(value, folder)

    def file(self, file: Path) -> None:
        """Read tasks, variables or a template."""
        with suppress(OSError):
            if not file.is_file() or not self._is_new(file.resolve()):
                return
            if file.suffix in (*_YAML, "") and isinstance(data := self._load(file), (list, Mapping)):
                self.data(data, file.parent)
            else:
                self._template(file.read_text(encoding="utf-8", errors="replace"), file.parent)

    def _template(self, text: str, folder: Path) -> None:
        if "{{" not in text and "{%" not in text:
            return
        try:
            tree = _JINJA.parse(text)
        except TemplateSyntaxError:
            return
        names = list(tree.find_all(nodes.Name))
        read = {one.name for one in names if one.ctx == "load"} - {one.name for one in names if one.ctx != "load"}
        strings = {one.value for one in tree.find_all(nodes.Const) if isinstance(one.value, str)}
        if _INDIRECT & (read | strings):
            read |= strings | {one.attr for one in tree.find_all(nodes.Getattr)}
        self.variables |= read
        for one in strings:
            self._files(one, folder)

    def _files(self, name: str, folder: Path) -> None:
        if name.endswith((*_YAML, ".j2")):
            folders = [one / below for one in (folder, *self._folders) for below in ("", "templates", "tasks", "vars")]
            for file in _paths(name.rpartition("=")[2], folders):
                self.file(file)

    def _roles(self, named: Any, folder: Path) -> None:
        for one in named if isinstance(named, list) else [named]:
            names = str(one.get("role") or one.get("name") if isinstance(one, Mapping) else one)
            for name in (name for name in names.split(",") if not name.startswith("lvs.ha_web.")):
                folders = [one / below for one in (folder, *self._folders) for below in ("roles", "")]
                folders += map(Path, constants.DEFAULT_ROLES_PATH)
                for role in (*_paths(name, folders), *_in_collections(name, "roles")):
                    for part in ("tasks", "handlers", "defaults", "vars", "meta", "templates"):
                        for file in role.glob(f"{part}/**/*"):
                            self.file(file)

    def _load(self, file: Path) -> Any:
        with suppress(AnsibleError):
            return self._loader.load_from_file(str(file))
        return None

    def _is_new(self, what: object) -> bool:
        new = what not in self._seen
        self._seen.add(what)
        return new


def _paths(name: str, folders: Iterable[Path]) -> Iterator[Path]:
    """A template at the start stands for a folder such as playbook_dir, any other for any name."""
    pattern = re.sub(r"\{\{.*?\}\}", "*", glob.escape(re.sub(r"^\{\{[^}]*\}\}/", "", name)))
    for folder in folders:
        yield from map(Path, glob.glob(str(Path(glob.escape(str(folder)), pattern))))


def _in_collections(name: str, kind: str) -> Iterator[Path]:
    if re.fullmatch(r"\w+\.\w+\.[\w.]+", name):
        for root in AnsibleCollectionConfig.collection_paths if AnsibleCollectionConfig.collection_finder else ():
            namespace, collection, *rest = name.split(".")
            path = Path(root, "ansible_collections", namespace, collection, kind, *rest)
            yield from (path, *map(path.with_suffix, _YAML))
