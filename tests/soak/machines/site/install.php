<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
(require __DIR__ . '/database.php')->query('CREATE TABLE IF NOT EXISTS notes (note VARCHAR(64) PRIMARY KEY)');
