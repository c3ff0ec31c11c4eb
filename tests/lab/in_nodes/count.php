<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
// Adds 1 to a counter and prints it: ?in=session, or ?in=flock&name=WORD for a file on the share.
// With &hold=SECONDS it keeps the session's lock for so long.
header('Content-Type: text/plain');
http_response_code(500);
if ($_GET['in'] === 'session') {
    session_start() or exit('no session');
    $count = $_SESSION['count'] = ($_SESSION['count'] ?? 0) + 1;
    sleep((int) ($_GET['hold'] ?? 0));
    error_clear_last();
    (session_write_close() && !error_get_last()) or exit('not written');
} else {
    // An application can write only to its own share.
    $share = is_dir(__DIR__ . '/wp-content/uploads') ? __DIR__ . '/wp-content/uploads' : '/srv/ha-web/shared';
    $file = fopen("$share/count-" . basename($_GET['name']), 'c+');
    ($file && flock($file, LOCK_EX)) or exit('no lock');
    $count = (int) stream_get_contents($file) + 1;
    (rewind($file) && fwrite($file, (string) $count) && flock($file, LOCK_UN) && fclose($file)) or exit('not written');
}
http_response_code(200);
echo $count;
