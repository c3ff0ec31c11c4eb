<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors

declare(strict_types=1);

namespace HaWeb;

/**
 * The script, if any, that PHP would prepend to this request if the handler of sessions had not taken its place.
 *
 * As for PHP, the .user.ini that is nearest to the page overrides the pool's, unless that is fixed.
 */
function prepended(string $script, bool $fixed): array
{
    $name = ini_get('user_ini.filename');
    $root = rtrim($_SERVER['DOCUMENT_ROOT'] ?? '', '/') . '/';
    $folder = dirname($_SERVER['SCRIPT_FILENAME']);
    while ($name && !$fixed) {
        $settings = is_file("$folder/$name") ? @parse_ini_file("$folder/$name") : [];
        if (isset($settings['auto_prepend_file'])) {
            return array_filter([$settings['auto_prepend_file']]);
        }
        if ($root === '/' || strpos($folder, $root) !== 0) {
            break;
        }
        $folder = dirname($folder);
    }
    return array_filter([$script]);
}
