# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whose connections are reset when a server leaves the kernel's table."""

from __future__ import annotations

import pytest
from ha_web.director import reset

TABLE = """\
IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port Forward Weight ActiveConn InActConn
TCP  0A090101:0050 wlc
  -> 0A090201:0050      Route   1      0          0
  -> 0A090202:0050      Route   1      1          0
UDP  0A090101:0035 rr
  -> 0A090201:0035      Route   1      0          0
TCP  [2001:0db8:0000:0000:0000:0000:0000:0064]:0000 wlc persistent 360
  -> [2001:0db8:0000:0000:0000:0000:0000:0021]:0000      Tunnel  1      0          0
FWM  00000007 wlc
  -> 0A090201:0000      Route   1      0          0
"""
CONNECTIONS = """\
Pro FromIP   FPrt ToIP     TPrt DestIP   DPrt State       Expires PEName PEData
TCP C0000201 A1B2 0A090101 0050 0A090201 0050 ESTABLISHED     840
TCP C0000202 A1B2 0A090101 0050 0A090202 0050 ESTABLISHED     840
TCP C0000203 A1B2 0A090101 0050 0A090201 0050 FIN_WAIT          8
UDP C0000204 A1B2 0A090101 0035 0A090201 0035 UDP             280
TCP C0000205 A1B2 0A090109 0050 0A090201 0050 ESTABLISHED     840
TCP 2001:0db8:0000:0000:0000:0000:0000:0001 A1B2 2001:0db8:0000:0000:0000:0000:0000:0064 01BB\
 2001:0db8:0000:0000:0000:0000:0000:0021 01BB ESTABLISHED     840
"""
ONE, ANY_PORT, MARK = "0A090201:0050", "[2001:0db8:0000:0000:0000:0000:0000:0021]:0000", "0A090201:0000"


def without(server: str) -> str:
    return "".join(line for line in TABLE.splitlines(keepends=True) if f"-> {server}" not in line)


@pytest.mark.parametrize(
    ("now", "clients"),
    [
        pytest.param(TABLE, [], id="nobody has left"),
        pytest.param(without(ONE), ["192.0.2.1"], id="of that service alone, and established"),
        pytest.param(without(ANY_PORT), ["2001:db8::1"], id="a service of all ports"),
        pytest.param(without(MARK), ["192.0.2.5"], id="a mark: what no other service has"),
        pytest.param(TABLE.partition("TCP")[0], [], id="keepalived stops: services go with their servers"),
    ],
)
def test_whose_server_has_left(now: str, clients: list[str]) -> None:
    before, after = reset.places(TABLE.splitlines()), reset.places(now.splitlines())
    found = reset.connections(CONNECTIONS.splitlines(), after, reset.left(before, after))
    assert [one.client for one in found] == clients


def test_answer_out_of_turn_has_its_checksum() -> None:
    """As RFC 1071 checks it: with addresses, protocol and length, the words add up to nothing."""
    said = reset.answer_out_of_turn(reset.Connection("192.0.2.1", 80, "192.0.2.2", 4660))
    ends = bytes([192, 0, 2, 1, 192, 0, 2, 2, 0, 6, 0, 20])
    total = sum(int.from_bytes((ends + said)[at : at + 2], "big") for at in range(0, 32, 2))
    assert total % 0xFFFF == 0
    assert said[13] == 0x12
