# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A host that shuts down waits until the other directors have drained it."""

from __future__ import annotations

import re
import socket
from concurrent.futures import ThreadPoolExecutor, wait

from ha_web.director import shutdown
from lab.settings import REPO


def test_waits_for_a_busy_director_that_has_taken_the_connection(capsys, monkeypatch):
    monkeypatch.setattr(shutdown, "_CONNECT_S", 0.2)
    with socket.create_server(("127.0.0.1", 0)) as director, ThreadPoolExecutor() as pool:
        told = pool.submit(shutdown.tell, "127.0.0.1", "127.0.0.1", director.getsockname()[1])
        with director.accept()[0]:
            assert not wait([told], 0.6).done
        told.result()
    assert capsys.readouterr().out == ""


def test_drain_goes_before_all_other_units():
    """Behind GlusterFS, a director under full load does not finish it in time."""
    niceness = {
        template.name: int(value)
        for template in REPO.glob("roles/*/templates/*.j2")
        for value in re.findall(r"(?m)^Nice=(-?\d+)$", template.read_text())
    }
    assert niceness.pop("ha-web-drain@.service.j2") < min(niceness.values())
