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

files:
  wp-content/mu-plugins/ha-web-uploads.php: |
    <?php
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

with_cache:
  # WooCommerce takes the visitor's country from these; the cookies are those of currency switchers.
  vary_headers: [CF-IPCountry, X-Country-Code]
  vary_cookies: [wmc_current_currency, wcml_client_currency, yay_currency_widget, aelia_cs_selected_currency,
                 aelia_customer_country, aelia_customer_state, aelia_tax_exempt]
  files:
    wp-content/mu-plugins/ha-web-page-cache.php: |
      <?php
      /**
       * Plugin Name: Page cache
       * Description: Tells nginx which pages it must not store.
       */
      defined('ABSPATH') || exit;
      (function () {
          // These show pages by the visitor's address or country, and say so in no header.
          $plugins = 'restricted-site-access|password-protected|ip-geo-block|ip-location-block|iq-block-country'
              . '|ip2location-|geoip-detect|wp-ban|woocommerce-product-price-based-on-countries';
          $by_address = false;
          add_action('plugins_loaded', function () use ($plugins, &$by_address) {
              $by_address = preg_grep("#/(mu-)?plugins/($plugins)#i", get_included_files())
                  || (class_exists('WooCommerce', false)
                      && get_option('woocommerce_default_customer_address') === 'geolocation');
          }, PHP_INT_MIN);
          // The headers wait for the page: a shortcode in its last line may still object.
          add_action('template_redirect', fn () => ob_start(null, 4 << 20), PHP_INT_MAX);
          header_register_callback(function () use (&$by_address) {
              if ($by_address || (defined('DONOTCACHEPAGE') && DONOTCACHEPAGE)) {
                  header('X-Accel-Expires: 0');
              }
          });
      })();
    wp-content/mu-plugins/ha-web-purge.php: |
      <?php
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
      // Plugins learn of the page cache by WP_CACHE, which must not wake what a plugin for caching has left behind.
      if (!defined('WP_CACHE') && !defined('WP_CONTENT_DIR')
          && is_file(__DIR__ . '/wp-content/mu-plugins/ha-web-page-cache.php')) {
          define('WP_CACHE', true);
          $GLOBALS['wp_filter']['enable_loading_advanced_cache_dropin'][10][] =
              ['accepted_args' => 0, 'function' => fn () => false];
      }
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
    # WordPress reads it after an automatic update. With this time it keeps no visitor out.
    .maintenance: <?php $upgrading = 1;
