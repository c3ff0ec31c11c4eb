<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
$settings['file_private_path'] = dirname($app_root) . '/private';
// The next request of a batch may come to another server.
$settings['file_temp_path'] = dirname($app_root) . '/private/tmp';
$settings['php_storage']['twig']['directory'] = dirname($app_root) . '/twig';
// The database has a compiled container for each release.
$settings['deployment_identifier'] = basename(dirname($app_root));
$settings['container_yamls'][] = __DIR__ . '/services.yml';
// The task does that, not visitors.
$config['automated_cron.settings']['interval'] = 0;
${HA_WEB_SETTINGS}
$databases['default']['default'] = [
    'driver' => 'mysql',
    'host' => $settings['db_host'],
    'database' => $settings['db_name'],
    'username' => $settings['db_user'],
    'password' => $settings['db_password'],
    'prefix' => $settings['db_prefix'],
    'init_commands' => ['isolation_level' => 'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED'],
];
foreach (glob(__DIR__ . '/settings.d/*.php') as $file) {
    require $file;
}
