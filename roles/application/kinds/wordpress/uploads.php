<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
/**
 * Plugin Name: Shared uploads
 * Description: Makes uploads to shared storage safe and quick.
 */
defined('ABSPATH') || exit;
// One server at a time creates a folder. WordPress would fail the uploads of the others, and GlusterFS can make two
// folders of one name, which nobody can enter.
add_filter('upload_dir', function ($folder) {
    global $wpdb;
    static $there = [];
    $path = $folder['path'];
    // No argument of the filter tells whether WordPress is about to create it.
    $calls = isset($there[$path]) ? [] : array_column(debug_backtrace(0, 4), 'args', 'function');
    if (isset($calls['wp_upload_dir']) && ($calls['wp_upload_dir'][1] ?? true)) {
        $there[$path] = true;
        if (!is_dir($path)) {
            $wpdb->query("DO GET_LOCK('ha_web_uploads', 30)");
            wp_mkdir_p($path);
            $wpdb->query("DO RELEASE_LOCK('ha_web_uploads')");
        }
    }
    return $folder;
}, PHP_INT_MAX);
// It lists the month's folder for each upload. This host's brick has the same names, while it has that link.
add_filter('pre_wp_unique_filename_file_list', function ($names, $folder) {
    $uploads = WP_CONTENT_DIR . '/uploads';
    if ($names !== null || strpos("$folder/", "$uploads/") !== 0 || !is_link($uploads)) {
        return $names;
    }
    $brick = '/run/ha-web-local-reads/' . strtr(readlink($uploads), '/', '%');
    return @scandir($brick . substr($folder, strlen($uploads))) ?: null;
}, PHP_INT_MAX, 2);
// PHP would copy 8 KiB at a time, and each write waits for all copies. If this fails, WordPress tries.
add_filter('pre_move_uploaded_file', function ($moved, $file, $path) {
    $from = $moved === null && !wp_is_stream($path) ? @fopen($file['tmp_name'], 'rb') : false;
    if (!$from || !($to = @fopen($path, 'wb'))) {
        return $moved;
    }
    do {
        $block = (string) fread($from, 1 << 20);
    } while ($block !== '' && @fwrite($to, $block) === strlen($block));
    $whole = ftell($to) === fstat($from)['size'];
    return fclose($to) && $whole && @unlink($file['tmp_name']) ?: null;
}, PHP_INT_MAX, 3);
