# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Failover: the master director loses power under load, and the backup takes over."""

from __future__ import annotations

from lab.faults.services import download_survives


def test_master_loses_power_and_returns(cluster):
    """Each outcome is checked as it is made: one holder of the VIP, and the outage within VRRP's bound.

    A slow download runs across each, and must end whole on the connection that it began on.
    """
    try:
        power_loss, power_back = download_survives(cluster, print)
    finally:
        cluster.mend()
    print(power_loss, power_back, sep="\n")
    assert power_loss.failed > 0, "a fault that no client notices proves nothing"
    assert power_back.failed == 0
