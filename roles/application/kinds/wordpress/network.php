<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
/**
 * Plugin Name: HTTPS of the network
 * Description: A network takes its addresses from the database. They become https when the application has TLS.
 */
defined('ABSPATH') || exit;
if (defined('WP_HOME') && strpos(WP_HOME, 'https:') === 0) {
    (function () {
        $secure = fn ($url) => is_string($url) ? preg_replace('/^http:/', 'https:', $url) : $url;
        add_filter('option_home', $secure);
        add_filter('option_siteurl', $secure);
        add_filter('upload_dir', fn ($folder) => array_map($secure, $folder));
    })();
}
