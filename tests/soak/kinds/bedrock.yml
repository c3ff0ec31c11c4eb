# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What lays out Debian's WordPress, in web/wp, as Bedrock does.
---
web/index.php: |
  <?php
  define('WP_USE_THEMES', true);
  require __DIR__ . '/wp/wp-blog-header.php';
web/wp-config.php: |
  <?php
  foreach (file(__DIR__ . '/../.env', FILE_IGNORE_NEW_LINES) as $line) {
      [$name, $value] = explode('=', $line, 2);
      define($name, trim($value, "'"));
  }
  define('WP_CONTENT_DIR', __DIR__ . '/app');
  define('WP_CONTENT_URL', WP_HOME . '/app');
  $table_prefix = 'wp_';
  require_once ABSPATH . 'wp-settings.php';
web/app/mu-plugins/themes.php: <?php register_theme_directory(ABSPATH . 'wp-content/themes');
web/app/themes/own/views/page.blade.php: a template
web/app/themes/own/composer.json: "{}"
