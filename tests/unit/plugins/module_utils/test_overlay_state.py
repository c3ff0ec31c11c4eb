# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which hosts may join an overlay."""

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._overlay.state import deployed_without

RECORDS = "var/lib/ha-web/found"
RETIRED = [f"{RECORDS}/realserver", f"{RECORDS}/nfs"]
VIP = "etc/systemd/system/multi-user.target.wants/ha-web-vip@192.0.2.100.service"


@pytest.mark.parametrize(
    ("files", "refused"),
    [
        ([], False),
        (RETIRED, False),
        ([*RETIRED, VIP], True),
        ([f"{RECORDS}/keepalived"], True),
        (["etc/exports.d/ha-web.exports"], True),
        ([*RETIRED, VIP, f"{RECORDS}/overlay"], False),
    ],
)
def test_only_a_host_that_serves_in_another_network_is_refused(tmp_path, files, refused):
    for name in files:
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).touch()
    assert deployed_without(tmp_path) is refused
