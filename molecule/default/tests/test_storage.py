# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""NFS as visitors use it. Scenario web has its options and faults."""

from __future__ import annotations

import pytest
from lab.measure.visitors import SHARE

# Each request counts one more, under a lock.
PAGE = f"""<?php $file = fopen("{SHARE}/counter", "c+"); flock($file, LOCK_EX);
$count = (int) fgets($file) + 1; usleep(20000); rewind($file); fwrite($file, $count); fclose($file);
echo $count, " ", gethostname(), "\\n";"""


def test_all_web_servers_count_in_one_file(cluster):
    if not cluster.storage:
        pytest.skip("this scenario has no storage host")
    for node in cluster.web:
        cluster.run(node, f"findmnt --types nfs4 {SHARE} && printf %s '{PAGE}' >/var/www/html/counter.php")
    try:
        ask = f"curl --silent --fail --max-time 60 http://{cluster.vip}/counter.php"
        said = cluster.run(cluster.client, f"seq 30 | xargs --max-procs=6 -I % {ask}").split()
    finally:
        for node in cluster.web:
            cluster.run(node, f"rm /var/www/html/counter.php; runuser --user www-data -- rm --force {SHARE}/counter")
    assert sorted(map(int, said[::2])) == list(range(1, 31))
    assert len(set(said[1::2])) == len(cluster.web)
