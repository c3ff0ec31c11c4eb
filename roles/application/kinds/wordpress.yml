# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
front_controller: /index.php
extensions: [mysql, curl, gd, imagick, intl, mbstring, xml, zip]
revalidate: 2
upload_size: 64m
uploads: wp-content/uploads
# What plugins write: styles and scripts that they join, backups, converted pictures, galleries.
beside_uploads: [cache, et-cache, litespeed, updraft, uploads-webpc, webp-express, smush-webp, ewww, gallery]
# Wordfence locks and reads these files for each request.
local: [wp-content/wflogs]
private: [/wp-config.php, /wp-admin/setup-config.php, /wp-content/wflogs]
installer: /wp-admin/install.php
hold: [/wp-admin]
logins: [/wp-login.php, /xmlrpc.php]
login_cookies: [wordpress_logged_in_*, wordpress_sec_*, wordpress_rec_*, wp-postpass_*, comment_author_*,
                woocommerce_*, wp_woocommerce_*, PHPSESSID]
uncached: [/wp-admin, /wp-login.php, /wp-cron.php]

files:
  .ha-web-wordpress.php: {from: wordpress/commands.php}
  wp-content/mu-plugins/ha-web-copy.php: {from: wordpress/copy.php}
  wp-content/mu-plugins/ha-web-engines.php: {from: wordpress/engines.php}
  wp-content/mu-plugins/ha-web-folders.php: {from: wordpress/folders.php}
  wp-content/mu-plugins/ha-web-paths.php: {from: wordpress/paths.php}
  wp-content/mu-plugins/ha-web-uploads.php: {from: wordpress/uploads.php}

with_cache:
  # WooCommerce takes the visitor's country from these; the cookies are those of currency switchers.
  vary_headers: [CF-IPCountry, X-Country-Code]
  vary_cookies: [wmc_current_currency, wcml_client_currency, yay_currency_widget, aelia_cs_selected_currency,
                 aelia_customer_country, aelia_customer_state, aelia_tax_exempt]
  files:
    wp-content/mu-plugins/ha-web-page-cache.php: {from: wordpress/page-cache.php}
    wp-content/mu-plugins/ha-web-purge.php: {from: wordpress/purge.php}

once: &upgrade php .ha-web-wordpress.php upgrade
# It asks for an update wherever the database has another version than the code, also a later one.
once_back: *upgrade
not_undone: WordPress before 6.8 cannot check the password of anybody who has logged in with 6.8 or later.
security_releases: true
list_updates: php .ha-web-wordpress.php updates
# Only a drop-in makes the object cache outlive a request. It loads before plugins, and before a network may refuse to.
flush: |
  php -r '
  $root = getenv("DOCUMENT_ROOT");
  glob("$root/*/object-cache.php") || exit;
  register_shutdown_function(fn () => wp_cache_flush() === false && exit(print "The object cache refuses."));
  define("SHORTINIT", true);
  $_SERVER += ["REQUEST_URI" => "/", "REQUEST_METHOD" => "GET"];
  require is_file("$root/wp-load.php") ? "$root/wp-load.php" : "$root/wp/wp-load.php";'
log_out: php .ha-web-wordpress.php log-out
after_renewal: >-
  Revoke the application passwords in its users' profiles. Plugins that encrypt with its salts, as for mail or second
  factors, must be set up again.
tasks:
  - {name: cron, schedule: "* * * * *", command: php .ha-web-wordpress.php cron}

with_administrator:
  database: true
  # Those of plugins are in the database, and need no share.
  sessions: false
  secrets: [AUTH_KEY, SECURE_AUTH_KEY, LOGGED_IN_KEY, NONCE_KEY,
            AUTH_SALT, SECURE_AUTH_SALT, LOGGED_IN_SALT, NONCE_SALT]
  settings:
    DB_HOST: ${DB_HOST}
    DB_NAME: ${DB_NAME}
    DB_USER: ${DB_USER}
    DB_PASSWORD: ${DB_PASSWORD}
    DB_CHARSET: utf8mb4
    TABLE_PREFIX: wp_
    WP_HOME: ${HA_WEB_URL}
    WP_SITEURL: ${HA_WEB_URL}
    # Code comes by releases, and only uploads are writable.
    DISALLOW_FILE_MODS: true
    FS_METHOD: direct
    # The task does that, not visitors.
    DISABLE_WP_CRON: true
    AUTH_KEY: ${AUTH_KEY}
    SECURE_AUTH_KEY: ${SECURE_AUTH_KEY}
    LOGGED_IN_KEY: ${LOGGED_IN_KEY}
    NONCE_KEY: ${NONCE_KEY}
    AUTH_SALT: ${AUTH_SALT}
    SECURE_AUTH_SALT: ${SECURE_AUTH_SALT}
    LOGGED_IN_SALT: ${LOGGED_IN_SALT}
    NONCE_SALT: ${NONCE_SALT}
  files:
    wp-config.php: |
      <?php
      ${HA_WEB_SETTINGS}
      $table_prefix = TABLE_PREFIX;
      // WordPress asks for it before it loads ha-web-copy.php.
      @is_file('/var/lib/ha-web-copy') && !defined('WP_ENVIRONMENT_TYPE') && define('WP_ENVIRONMENT_TYPE', 'staging');
      // The cluster updates it, so Site Health need not ask whether it could.
      $GLOBALS['wp_filter']['site_status_tests'][10][] = ['accepted_args' => 1, 'function' => function ($tests) {
          unset($tests['async']['background_updates'], $tests['direct']['update_temp_backup_writable']);
          return $tests;
      }];
      // Plugins learn of the page cache by WP_CACHE, which must not wake what a plugin for caching has left behind.
      if (!defined('WP_CACHE') && !defined('WP_CONTENT_DIR')
          && is_file(__DIR__ . '/wp-content/mu-plugins/ha-web-page-cache.php')) {
          define('WP_CACHE', true);
          $GLOBALS['wp_filter']['enable_loading_advanced_cache_dropin'][10][] =
              ['accepted_args' => 0, 'function' => fn () => false];
      }
      defined('ABSPATH') || define('ABSPATH', __DIR__ . '/');
      require_once ABSPATH . 'wp-settings.php';
  install: php .ha-web-wordpress.php install

with_dashboard_installs:
  keep: 10
  writable: [wp-content/upgrade]
  changeable: [wp-content/plugins/*, wp-content/themes/*, wp-content/languages/*.*, wp-content/languages/*/*.*,
               wp-admin, wp-includes, wp-*.php, index.php, xmlrpc.php, readme.html, license.txt]
  settings: {DISALLOW_FILE_MODS: false}
  files:
    wp-content/mu-plugins/ha-web-installs.php: {from: wordpress/installs.php}
    wp-content/mu-plugins/ha-web-installs/filesystem.php: {from: wordpress/installs/filesystem.php}
    wp-content/mu-plugins/ha-web-installs/releases.php: {from: wordpress/installs/releases.php}
    wp-content/mu-plugins/ha-web-installs/change.php: {from: wordpress/installs/change.php}
    wp-content/mu-plugins/ha-web-installs/wp-cli.php: {from: wordpress/installs/wp-cli.php}
