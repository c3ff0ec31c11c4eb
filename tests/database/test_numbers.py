# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Why AUTO_INCREMENT does not count 1, 2, 3: without wsrep_auto_increment_control rows are refused, and some lost."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor

INSERT = "INSERT INTO numbered (mark) VALUES ('{}') ON DUPLICATE KEY UPDATE mark = VALUES(mark);"


def test_two_writers_never_take_one_number(site):
    """As when a new writer has not yet applied all that the former one has confirmed."""
    site.write("CREATE TABLE numbered (id INT AUTO_INCREMENT PRIMARY KEY, mark VARCHAR(20) UNIQUE)")
    site.everywhere("SELECT * FROM numbered")

    def write(member):
        rows = (INSERT.format(f"{member}-{number}") for number in range(200))
        site.write(f"SET wsrep_sync_wait = 0, wsrep_retry_autocommit = 0; {''.join(rows)}", member)

    with ThreadPoolExecutor() as beside:
        list(beside.map(write, site.members.numbers))
    assert site.everywhere("SELECT COUNT(*) FROM numbered") == "400"
