<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
/**
 * Plugin Name: Tables that replicate
 * Description: Where a plugin asks for MyISAM or another engine that keeps rows on one server, gives it InnoDB.
 */
defined('ABSPATH') || exit;
add_filter('query', function ($query) {
    $comment = '/\*(?![!M]).*?\*/|(?:--\s|\#)[^\n]*';
    if (!preg_match("~^(?:\s|$comment)*+(?:CREATE(?:\s+OR\s+REPLACE)?|ALTER(?:\s+IGNORE)?)\s+TABLE\b~is", $query)) {
        return $query;
    }
    // Strings, names, comments, conditions and a query that fills the table stay as they are.
    $pattern = <<<'PATTERN'
        ~ (?: (?<quoted> '(?:[^'\\]++|\\.)*+' | "(?:[^"\\]++|\\.)*+" | `[^`]*+` ) | COMMENT | \bSELECT\b.*
            | \b(?:CHECK|AS) \s* (?<group> \( (?: (?&quoted) | [^()] | (?&group) )*+ \) )
          ) (*SKIP)(*FAIL)
          | \bENGINE (?:\s*=\s*|\s+) (?<quote>['"`]?) (?:MyISAM|Aria|Maria|MEMORY|HEAP|CSV|ARCHIVE)\b \k<quote>
        ~isx
        PATTERN;
    return preg_replace(str_replace('COMMENT', $comment, $pattern), 'ENGINE=InnoDB', $query) ?? $query;
}, PHP_INT_MAX);
