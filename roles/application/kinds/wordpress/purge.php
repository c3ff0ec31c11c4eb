<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
/**
 * Plugin Name: Page cache purge
 * Description: Purges the page cache of all servers after a change that visitors can see.
 */
defined('ABSPATH') || exit;
(function () {
    $file = '${HA_WEB_PURGE}';
    // On GlusterFS no two servers may create it at once.
    $touch = function () use ($file) {
        $GLOBALS['wpdb']->query("DO GET_LOCK('ha_web_uploads', 5)");
        $file && touch($file);
        $GLOBALS['wpdb']->query("DO RELEASE_LOCK('ha_web_uploads')");
    };
    // Once, when all is saved. A plugin's own code can ask for it: do_action('ha_web_purge').
    $purge = fn () => add_action('shutdown', $touch, PHP_INT_MAX);
    $on = fn ($hooks, $act) => array_map(fn ($hook) => add_action($hook, $act, 10, 3), explode(' ', $hooks));
    // Plugins also write while pages are viewed: counters, logs, their own caches.
    $editing = fn () => !wp_doing_cron() && (PHP_SAPI === 'cli' || (did_action('init')
        && ($_SERVER['REQUEST_METHOD'] ?? 'GET') !== 'GET' && ($_POST['action'] ?? '') !== 'heartbeat'
        && current_user_can('edit_posts')));
    $shown = fn ($post) => $post && (is_post_type_viewable($post->post_type) || $editing());
    $public = fn ($post) => $shown($post) && $post->post_status === 'publish';

    $on('ha_web_purge switch_theme customize_save_after activated_plugin deactivated_plugin edited_term'
        . ' delete_term wp_update_nav_menu attachment_updated delete_attachment deleted_user'
        . ' woocommerce_update_product woocommerce_update_product_variation', $purge);
    $on('transition_post_status', fn ($new, $old, $post) => in_array('publish', [$new, $old], true)
        && $shown($post) && $purge());
    $on('before_delete_post', fn ($id) => $public(get_post($id)) && $purge());
    $on('wp_update_comment_count', fn ($id, $new, $old) => $new !== $old && $public(get_post($id)) && $purge());
    $on('edit_comment', fn ($id) => wp_get_comment_status($id) === 'approved' && $purge());
    $on('profile_update', fn () => $editing() && $purge());
    $on('set_object_terms', fn ($id) => $editing() && $public(get_post($id)) && $purge());
    $on('added_post_meta updated_post_meta deleted_post_meta', fn ($meta, $id, $key) => $key !== '_edit_lock'
        && $editing() && $public(get_post($id)) && $purge());
    $on('added_option updated_option deleted_option', fn ($name) =>
        !preg_match('/^_(site_)?transient|^cron$|^action_scheduler|[._]lock$/', $name) && $editing() && $purge());
})();
