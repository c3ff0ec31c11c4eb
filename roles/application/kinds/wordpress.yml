# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
front_controller: /index.php
extensions: [mysql, curl, gd, imagick, intl, mbstring, xml, zip]
revalidate: 2
upload_size: 64m
uploads: wp-content/uploads
installer: /wp-admin/install.php
sessions: false
hold: [/wp-admin]
login_cookies: [wordpress_logged_in_*, wordpress_sec_*, wordpress_rec_*, wp-postpass_*, comment_author_*,
                woocommerce_*, wp_woocommerce_*, PHPSESSID]
uncached: [/wp-admin, /wp-login.php, /wp-cron.php]

# WordPress ends with status 0 whatever has gone wrong. To AJAX it says why without a page around it.
once: &upgrade |
  php -r '
  define("WP_INSTALLING", true);
  define("DOING_AJAX", true);
  register_shutdown_function(function () { defined("HA_WEB_DONE") || exit(1); });
  require getenv("DOCUMENT_ROOT") . "/wp-load.php";
  require ABSPATH . "wp-admin/includes/upgrade.php";
  wp_upgrade();
  if (is_blog_installed() && !function_exists("wp_password_needs_rehash")) {
      $query = $wpdb->prepare("SELECT COUNT(*) FROM $wpdb->users WHERE user_pass LIKE %s", "\$wp\$%");
      ($users = $wpdb->get_var($query)) && print "\nNOT UNDONE: users who must reset their password: $users.\n";
  }
  define("HA_WEB_DONE", true);'
# It asks for an update wherever the database has another version than the code, also a later one.
once_back: *upgrade
not_undone: WordPress before 6.8 cannot check the password of anybody who has logged in with 6.8 or later.
tasks:
  - name: cron
    schedule: "* * * * *"
    command: |
      php -r '
      register_shutdown_function(function () {
          if (!function_exists("did_action") || !did_action("wp_loaded")) {
              echo "\nWordPress has not loaded. Is it installed, and does its database answer?\n";
              exit(1);
          }
      });
      require getenv("DOCUMENT_ROOT") . "/wp-cron.php";'

with_administrator:
  database: true
  private: [/wp-config.php, /wp-content/debug.log]
  htaccess: [/wp-content/plugins/akismet]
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
      // It does not update itself, so Site Health need not ask whether it could.
      $GLOBALS['wp_filter']['site_status_tests'][10][] = ['accepted_args' => 1, 'function' => function ($tests) {
          unset($tests['async']['background_updates'], $tests['direct']['update_temp_backup_writable']);
          return $tests;
      }];
      defined('ABSPATH') || define('ABSPATH', __DIR__ . '/');
      require_once ABSPATH . 'wp-settings.php';
  install: |
    php -r '
    define("WP_INSTALLING", true);
    define("DOING_AJAX", true);
    register_shutdown_function(function () { defined("HA_WEB_DONE") || exit(1); });
    function wp_new_blog_notification() {}
    require getenv("DOCUMENT_ROOT") . "/wp-load.php";
    require ABSPATH . "wp-admin/includes/upgrade.php";
    if (!is_blog_installed() || !get_users(["number" => 1])) {
        defined("WP_SITEURL") || define("WP_SITEURL", getenv("HA_WEB_URL"));
        // It would request a page of its own, which is not live yet.
        add_filter("pre_http_request", fn () => new WP_Error());
        wp_install(getenv("HA_WEB_TITLE"), getenv("HA_WEB_ADMIN_NAME"), getenv("HA_WEB_ADMIN_EMAIL"), true, "",
            wp_slash(getenv("HA_WEB_ADMIN_PASSWORD")));
        update_option("permalink_structure", "/%postname%/");
        delete_option("rewrite_rules");
    }
    define("HA_WEB_DONE", true);'
