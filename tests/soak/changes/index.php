<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
// Shows what its configuration says, and stores the body of a request among the uploads.
$greeting = require __DIR__ . '/config.php';
if ($_SERVER['REQUEST_METHOD'] === 'POST') {
    $path = __DIR__ . '/files/uploads/' . (int) $_GET['n'];
    if (!@file_put_contents($path, file_get_contents('php://input'))) {
        http_response_code(503);
    }
}
echo $greeting;
