<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
/**
 * Plugin Name: Copies of the site
 * Description: On a copy that was restored at another address, stops mail and the tasks that visitors would start.
 */

defined('ABSPATH') || exit;

if (@is_file('/var/lib/ha-web-copy')) {
    defined('WP_ENVIRONMENT_TYPE') || define('WP_ENVIRONMENT_TYPE', 'staging');
    // Plugins have the login of a mail provider in the database, and some bring a wp_mail() of their own.
    if (!function_exists('wp_mail')) {
        function wp_mail()
        {
            return false;
        }
    }
    add_filter('pre_wp_mail', '__return_false', PHP_INT_MAX);
    add_filter('pre_get_ready_cron_jobs', '__return_empty_array', PHP_INT_MAX);
    // WooCommerce's queue, which also runs after pages of the dashboard.
    add_filter('action_scheduler_allow_async_request_runner', '__return_false', PHP_INT_MAX);
}
