<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
/**
 * Plugin Name: Folders of plugins
 * Description: Fits UpdraftPlus and Wordfence to the folders that they write here.
 */
defined('ABSPATH') || exit;
// UpdraftPlus keeps its archives below the uploads here. Before it restores those it would delete them, archives and all.
add_filter('updraft_move_existing_to_old_short_circuit', fn ($kept, $type) => $kept || ($type === 'uploads'
    && strpos(realpath($GLOBALS['updraftplus']->backups_dir_location()), '/.folders/')), 10, 2);
// It finds these folders by their links.
add_filter('updraftplus_exclude_directory', fn ($left, $path) => $left || basename($path) === '.folders', 10, 2);
// Wordfence opens its folder to all users twice a day.
add_action('shutdown', function () {
    clearstatcache();
    $mode = defined('WFWAF_LOG_PATH') ? @fileperms(WFWAF_LOG_PATH) : 0;
    $mode & 7 && @chmod(WFWAF_LOG_PATH, $mode & 07770);
});
