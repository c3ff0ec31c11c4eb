<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
/**
 * Plugin Name: The lab's update server
 * Description: Sends there what is meant for api.wordpress.org.
 */
add_filter('pre_http_request', function ($answer, $arguments, $url) {
    $local = preg_replace('#^https?://api[.]wordpress[.]org/#', 'http://UPDATE_SERVER/', $url);
    // WordPress gives some checks 3 s, which is little on the lab's one processor.
    return $local === $url ? $answer : wp_remote_request($local, ['timeout' => 60] + $arguments);
}, 10, 3);
// Downloads come from a private address, and from a port of its own.
[$lab_host, $lab_port] = explode(':', 'UPDATE_SERVER');
defined('WP_ACCESSIBLE_HOSTS') || define('WP_ACCESSIBLE_HOSTS', $lab_host);
add_filter('http_request_host_is_external', fn ($is, $host) => $is || $host === $lab_host, 10, 2);
add_filter('http_allowed_safe_ports', fn ($ports) => [...$ports, (int) $lab_port]);
// "Check again" asks for WordPress alone, and a test's offers change faster than the other answers expire.
add_action('load-update-core.php', function () {
    if (isset($_GET['force-check'])) {
        array_map('delete_site_transient', ['update_plugins', 'update_themes', 'available_translations']);
    }
}, 0);
// The lab has no DNS, and WordPress requests its own pages after updates.
add_action('http_api_curl', function ($curl) {
    curl_setopt($curl, CURLOPT_RESOLVE, [wp_parse_url(home_url(), PHP_URL_HOST) . ':80:SITE_ADDRESS']);
});
