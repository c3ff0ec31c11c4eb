<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
/**
 * Plugin Name: Bedrock on a cluster
 * Description: Lets plugins write their folders, although root owns the code.
 */
defined('ABSPATH') || exit;
defined('FS_METHOD') || define('FS_METHOD', 'direct');
