# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The commands that wait for the floating address' daemon."""

import json
import math

import pytest
from ha_web.floating_address import commands


@pytest.mark.parametrize(("holder", "failure"), [("host2", None), ("host1", "500 server_error")])
def test_host_is_leaving_only_if_the_address_has_moved(tmp_path, monkeypatch, holder, failure):
    state, leaving = tmp_path / "state.json", tmp_path / "leaving"
    state.write_text(json.dumps({"at": math.inf, "holder": holder, "due": "host2", "error": failure}))
    monkeypatch.setattr(commands, "STATE", str(state))
    monkeypatch.setattr(commands, "LEAVES", str(leaving))
    assert (commands.leave({"host": "host1"}), leaving.exists()) == (failure, not failure)
