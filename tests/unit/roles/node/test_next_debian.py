# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The sources of the next Debian, and the packages that a host would lose."""

from __future__ import annotations

import pytest
from ha_web.updates.next_debian import losses, with_new_suite


@pytest.mark.parametrize(
    "sources",
    [
        "deb http://deb.debian.org/debian SUITE main non-free-firmware\r\n",
        "deb-src\thttp://security.debian.org/\tSUITE-security\tmain # of bookworm\n",
        "# deb http://deb.debian.org/debian bookworm main\ndeb http://example.org/bookworm SUITE-pgdg main",
        "deb [signed-by=/etc/apt/keyrings/bookworm.gpg] http://bookworm.example.org/ SUITE main\n",
        "deb http://example.org/debian stable main\n",
        "Types: deb\nURIs: http://example.org/debian-bookworm\nsuites:SUITE SUITE-updates\n SUITE-backports\n",
    ],
)
def test_only_suites_change(sources: str) -> None:
    assert with_new_suite(sources.replace("SUITE", "bookworm")) == sources.replace("SUITE", "trixie")


@pytest.mark.parametrize(
    ("package", "whose", "added", "words"),
    [
        ("php8.2-gd", "roles manual", [], ""),
        ("php8.2-gd", "", [], ""),
        ("php8.2-gd", "manual", [], "Add gd to php_extensions"),
        ("php8.2-gd", "manual", ["php8.4-gd"], ""),
        ("php8.2-gd", "roles pinned", [], "Debian 13 has no php8.2-gd"),
        ("php8.2-imap", "roles", [], "nothing in place of php8.2-imap"),
        ("php8.2-imap", "manual", [], "nothing in place of php8.2-imap"),
        ("php8.2-imap", "", [], ""),
        ("libssl3", "manual", [], ""),
        ("mariadb-server", "roles", [], "which the cluster needs"),
    ],
)
def test_package_that_would_be_removed(package: str, whose: str, added: list[str], words: str) -> None:
    owners = {one: [package] * (one in whose) for one in ("pinned", "roles", "manual")}
    found = list(losses([package], added, [package, "php-gd", "php8.4-gd"], owners))
    assert [words in one for one in found] == [True] * bool(words)
