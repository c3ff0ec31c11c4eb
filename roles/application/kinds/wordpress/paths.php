<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
/**
 * Plugin Name: Paths of releases
 * Description: Where an option names a file of another release, gives that of this one.
 */
defined('ABSPATH') || exit;
(function () {
    if (!preg_match('#^(/srv/applications/[^/]+/releases/)[^/]+#', __DIR__, $own)) {
        return;
    }
    $any = '#' . preg_quote($own[1]) . '[\w.-]+-[0-9a-f]{8}#';
    $moved = function ($value) use (&$moved, $any, $own) {
        if (is_array($value)) {
            return array_map($moved, $value);
        }
        return is_string($value) && !is_serialized($value) ? preg_replace($any, $own[0], $value) : $value;
    };
    // The database stays as it is, because two releases read it: the one that serves, and the one that is tried.
    $names = array_keys(preg_grep($any, array_filter(wp_load_alloptions(), 'is_string')));
    foreach (array_unique(['template_root', 'stylesheet_root', 'upload_path', ...$names]) as $name) {
        add_filter("option_$name", $moved, PHP_INT_MIN);
    }
    add_filter('site_transient_theme_roots', $moved, PHP_INT_MIN);
})();
