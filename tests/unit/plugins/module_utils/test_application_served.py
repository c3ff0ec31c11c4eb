# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Of the files of an application with its own user, the web servers can read those that a URL leads to."""

from __future__ import annotations

import stat
from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application
from ansible_collections.lvs.ha_web.plugins.module_utils._application.overlay import Overlay

RELEASE = "one-00000001"
FILES = ("public/robots.txt", "public/own.txt", "config/a.txt", "config/b.txt", "config/.env", "config/keys.php")


@pytest.fixture
def shop(tmp_path):
    keys = {"public": "public", "private": ["/own.txt"], "files": dict.fromkeys(FILES, "text")}
    made = Application("shop", str(tmp_path), "", uid=2001, group=tmp_path.group(), **keys)
    Path(made.folder(RELEASE), "public").mkdir(parents=True)
    return made


def readable(application):
    """After one run, which leaves nothing for the next. robots.txt is always among them."""
    overlay = Overlay(application, RELEASE)
    overlay.write(lambda _shipped, _path: None)
    overlay.settle()
    assert Overlay(application, RELEASE).differences() == []
    first, *others = (one for one in FILES if Path(application.folder(RELEASE), one).stat().st_mode & stat.S_IROTH)
    assert first == "public/robots.txt"
    return others


@pytest.mark.parametrize(
    ("links", "opened"),
    [
        ({"public/link.txt": "config/a.txt"}, ["config/a.txt"]),
        ({"public/link.txt": "public/own.txt"}, ["public/own.txt"]),
        ({"public/folder": "config"}, ["config/a.txt", "config/b.txt"]),
        ({"var/link.txt": "config/a.txt"}, []),
    ],
)
def test_a_declared_link_opens_its_files_until_it_is_removed(shop, links, opened):
    assert [readable(one) for one in (shop, replace(shop, symlinks=links), shop)] == [[], opened, []]


def test_a_link_of_the_source_and_an_alias_open_theirs(shop):
    Path(shop.folder(RELEASE), "public/link.txt").symlink_to("../config/b.txt")
    assert readable(shop) == ["config/b.txt"]
    assert readable(replace(shop, aliases=[f"{shop.current}/config/"])) == ["config/a.txt", "config/b.txt"]
