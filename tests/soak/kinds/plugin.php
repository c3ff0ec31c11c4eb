<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
// A plugin that writes folders, keeps a path in an option, and has an event for cron.
define('WP_HTTP_BLOCK_EXTERNAL', true);
add_action('noted', fn () => update_option('noted', get_option('noted', '') . home_url() . ' '));
add_action('init', function () {
    switch ($_GET['lab'] ?? '') {
        case 'write':
            $folder = WP_CONTENT_DIR . "/$_GET[folder]";
            exit(wp_mkdir_p("$folder/new") && file_put_contents("$folder/new/$_GET[file]", 'written') ? 'yes' : 'no');
        case 'open':
            define('WFWAF_LOG_PATH', WP_CONTENT_DIR . '/wflogs/');
            exit(chmod(WFWAF_LOG_PATH, 0755) ? 'yes' : 'no');
        case 'path':
            add_option('own', ['folders' => [__DIR__]]);
            exit(get_option('own')['folders'] === [__DIR__] ? 'here' : 'elsewhere');
        case 'schedule':
            exit(wp_schedule_single_event(time(), 'noted') ? 'yes' : 'no');
        case 'option':
            exit((string) get_option($_GET['name']));
    }
});
