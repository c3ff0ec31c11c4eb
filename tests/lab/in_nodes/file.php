<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
// Stores the body of a request on the share, or gives back what was stored.
$path = '/srv/ha-web/shared/upload-' . (int) $_GET['n'];
if ($_SERVER['REQUEST_METHOD'] === 'POST') {
    $file = @fopen($path, 'w');
    $done = $file && fwrite($file, file_get_contents('php://input')) && fsync($file);
} else {
    $done = @readfile($path);
}
if (!$done) {
    http_response_code(503);
}
