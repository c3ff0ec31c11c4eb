<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
// The commands of WordPress' kinds: install, install-network, upgrade, cron, log-out and updates.
// WordPress must be loaded outside of functions, and once for each site of a network.
namespace HaWeb;

PHP_SAPI === 'cli' || exit;

// The installer takes for granted that rows are numbered 1, 2, 3. On Galera they may be 2, 5, 8.
function number_in_order(string $query): string
{
    global $wpdb;
    if (preg_match("/^INSERT INTO (`$wpdb->base_prefix(posts|users|site)`)/", $query, $table)) {
        $wpdb->dbh->query("SET insert_id = (SELECT COALESCE(MAX(id), 0) + 1 FROM $table[1])");
    }
    return $query;
}

function install(): void
{
    if (is_blog_installed() && get_users(['number' => 1])) {
        return;
    }
    defined('WP_SITEURL') || define('WP_SITEURL', getenv('HA_WEB_URL'));
    add_filter('pre_wp_mail', '__return_true');
    $password = wp_slash(getenv('HA_WEB_ADMIN_PASSWORD'));
    wp_install(getenv('HA_WEB_TITLE'), getenv('HA_WEB_ADMIN_NAME'), getenv('HA_WEB_ADMIN_EMAIL'), true, '', $password);
    update_option('permalink_structure', '/%postname%/');
    delete_option('rewrite_rules');
}

// Makes a single site the first of a network.
function install_network(): void
{
    global $wpdb;
    foreach ($wpdb->tables('ms_global') as $table => $name) {
        $wpdb->$table = $name;
    }
    if (in_array($wpdb->blogs, $wpdb->get_col('SHOW TABLES')) && $wpdb->get_var("SELECT 1 FROM $wpdb->blogs")) {
        return;
    }
    $named = get_user_by('login', getenv('HA_WEB_ADMIN_NAME'));
    $owner = $named ?: current(get_users(['role' => 'administrator', 'orderby' => 'ID', 'number' => 1]));
    $links = get_option('permalink_structure');
    dbDelta(wp_get_db_schema('ms_global'));
    $wpdb->query('START TRANSACTION');
    $subdomains = defined('SUBDOMAIN_INSTALL') && SUBDOMAIN_INSTALL;
    $title = wp_specialchars_decode(get_option('blogname'), ENT_QUOTES);
    $made = populate_network(1, getenv('DOMAIN_CURRENT_SITE'), $owner->user_email, $title, '/', $subdomains);
    if (is_wp_error($made) && $made->get_error_code() !== 'no_wildcard_dns') {
        exit($made->get_error_message());
    }
    // It has changed the addresses of all posts.
    update_option('permalink_structure', $links);
    delete_option('rewrite_rules');
    $wpdb->query('COMMIT');
}

function upgrade(): void
{
    global $wpdb, $wp_db_version;
    wp_upgrade();
    if (!is_main_site() || !is_blog_installed()) {
        return;
    }
    if (!function_exists('wp_password_needs_rehash')) {
        $users = $wpdb->get_var($wpdb->prepare("SELECT COUNT(*) FROM $wpdb->users WHERE user_pass LIKE %s", '$wp$%'));
        $users && print "\nNOT UNDONE: users who must reset their password: $users.\n";
    }
    is_multisite() && update_site_option('wpmu_upgrade_site', $wp_db_version);
}

// What WordPress has last heard of its plugins and themes. It is shown, and nothing is installed by it.
function list_updates(): void
{
    // Else it would look for transients in its cache alone.
    wp_installing(false);
    $installed = [
        'plugin' => array_map(fn ($one) => $one['Version'], get_plugins()),
        'theme' => array_map(fn ($one) => $one->get('Version'), wp_get_themes()),
    ];
    foreach ($installed as $kind => $versions) {
        foreach ((array) (get_site_transient("update_{$kind}s")->response ?? []) as $name => $offer) {
            $new = (string) (((array) $offer)['new_version'] ?? '');
            if (isset($versions[$name]) && version_compare($new, $versions[$name], '>')) {
                echo "\nPENDING $kind ", rawurlencode(explode('/', $name)[0]), ' ', rawurlencode($new);
            }
        }
    }
    echo "\n";
}

// What the links of beside_uploads lead to. Commands run on one server: on GlusterFS two must not create one folder.
function make_folders(): void
{
    foreach (array_filter(glob(WP_CONTENT_DIR . '/*'), 'is_link') as $link) {
        $folder = readlink($link);
        strpos($folder, '/.folders/') && !is_dir($folder) && @mkdir($folder, 0755, true);
    }
}

function is_due(string $command, int $site): bool
{
    global $wpdb, $wp_db_version;
    // Not get_blog_option(), which keeps all options of each site in memory.
    $query = "SELECT option_value FROM {$wpdb->get_blog_prefix($site)}options WHERE option_name = %s";
    $value = maybe_unserialize($wpdb->get_var($wpdb->prepare($query, $command === 'cron' ? 'cron' : 'db_version')));
    return $command === 'cron' ? (int) array_key_first((array) $value) <= time() : (int) $value !== $wp_db_version;
}

// A site that fails keeps no other from its turn. Returns whether all have succeeded.
function on_other_sites(string $command): bool
{
    $good = true;
    $wanted = ['number' => 0, 'site__not_in' => [get_current_blog_id()], 'archived' => 0, 'spam' => 0, 'deleted' => 0];
    foreach (get_sites($wanted) as $site) {
        if (is_due($command, $site->id)) {
            $told = ['HA_WEB_SITE' => $site->id, 'HTTP_HOST' => $site->domain, 'REQUEST_URI' => $site->path];
            if (proc_close(proc_open([PHP_BINARY, __FILE__, $command], [], $pipes, null, $told + getenv()))) {
                echo "\nThat has failed for $site->domain$site->path\n";
                $good = false;
            }
        }
    }
    return $good;
}

// WordPress ends with status 0 whatever has gone wrong.
function finish(string $command): void
{
    $loaded = function_exists('did_action') && did_action('wp_loaded');
    $good = $command === 'cron' ? $loaded : defined('HA_WEB_DONE');
    $loaded || print "\nWordPress has not loaded. Is it installed, and does its database answer?\n";
    $writes = $command !== 'updates' && !getenv('HA_WEB_SITE');
    if ($writes && function_exists('did_action') && did_action('muplugins_loaded')) {
        make_folders();
        if (is_multisite() && !in_array($command, ['install', 'log-out'])) {
            $good = on_other_sites($command) && $good;
        }
    }
    $good || exit(1);
}

define('HA_WEB_COMMAND', $argv[1]);
define('HA_WEB_CORE', getenv('DOCUMENT_ROOT') . (is_file(getenv('DOCUMENT_ROOT') . '/wp-load.php') ? '' : '/wp'));
register_shutdown_function(fn () => finish(HA_WEB_COMMAND));
$_SERVER = ['PHP_SELF' => '/index.php'] + $_SERVER + ['REQUEST_URI' => '/', 'REQUEST_METHOD' => 'GET'];
if (HA_WEB_COMMAND === 'cron') {
    require HA_WEB_CORE . '/wp-cron.php';
    exit;
}

define('WP_INSTALLING', true);
// To AJAX it says what is wrong without a page around it.
define('DOING_AJAX', true);
if (HA_WEB_COMMAND === 'install-network') {
    // A network begins as a single site. The first definition holds.
    define('MULTISITE', false);
    set_error_handler(fn ($level, $words) => strpos($words, 'Constant MULTISITE already defined') === 0);
}
require HA_WEB_CORE . '/wp-load.php';
require ABSPATH . 'wp-admin/includes/upgrade.php';
if (HA_WEB_COMMAND === 'upgrade') {
    upgrade();
} elseif (HA_WEB_COMMAND === 'updates') {
    list_updates();
} elseif (HA_WEB_COMMAND === 'log-out') {
    \WP_Session_Tokens::destroy_all_for_all_users();
} else {
    // It would request a page of its own, which is not live yet.
    add_filter('pre_http_request', fn () => new \WP_Error());
    add_filter('query', 'HaWeb\number_in_order');
    install();
    HA_WEB_COMMAND === 'install-network' && install_network();
}
define('HA_WEB_DONE', true);
