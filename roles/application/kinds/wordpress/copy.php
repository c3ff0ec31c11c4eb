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
    // Also where a plugin has the login of a mail provider in the database.
    add_filter('pre_wp_mail', '__return_false', PHP_INT_MAX);
    add_filter('pre_get_ready_cron_jobs', '__return_empty_array', PHP_INT_MAX);
    // WooCommerce's queue, which also runs after pages of the dashboard.
    add_filter('action_scheduler_allow_async_request_runner', '__return_false', PHP_INT_MAX);
}
