<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
// Keeps a posted note in the database and on the share, and shows what both hold.
$database = require __DIR__ . '/database.php';
if (isset($_POST['note'])) {
    $database->execute_query('INSERT IGNORE INTO notes VALUES (?)', [$_POST['note']]);
    file_put_contents(__DIR__ . '/uploads/' . basename($_POST['note']) . '.note', $_POST['note']);
}
echo json_encode([
    'server' => gethostname(),
    'rows' => array_column($database->query('SELECT note FROM notes ORDER BY note')->fetch_all(), 0),
    'files' => array_map('file_get_contents', glob(__DIR__ . '/uploads/*.note')),
]);
