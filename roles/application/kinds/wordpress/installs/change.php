<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
// What WordPress has written to its code and deleted from it, until that becomes a release.

namespace HaWeb;

defined('ABSPATH') || exit;
require_once __DIR__ . '/releases.php';

final class Change
{
    private const PART = '#^wp-content/((plugin|theme)s/([^/]+)|languages/((?:[^/.]+/)?[^/]+\.[^/]+))$#';
    // Where the files are written, in the layout of a release.
    public string $stage;
    // Paths in a release, as keys: those that are to go, and those that earlier changes have deleted.
    public array $deleted = [];
    public array $gone = [];
    // Whether a package is being installed; and whether WordPress is, which its own steps then need not do.
    public bool $installing = false;
    public bool $updated = false;
    private $upgrader;
    private string $release = '';

    public static function current(): self
    {
        static $one;
        return $one ??= new self();
    }

    private function __construct()
    {
        $this->stage = WP_CONTENT_DIR . '/upgrade/.ha-web-' . bin2hex(random_bytes(8));
        add_filter('upgrader_pre_download', [$this, 'download'], PHP_INT_MIN, 3);
        add_filter('upgrader_install_package_result', [$this, 'close']);
        add_action('upgrader_process_complete', fn () => $this->updated = false, PHP_INT_MIN);
        add_action('shutdown', [$this, 'shutDown'], PHP_INT_MIN);
    }

    /** Returns what the owner calls a plugin, a theme or a language's file; null for any other path. */
    public static function item(string $path): ?string
    {
        if (!preg_match(self::PART, $path, $found)) {
            return null;
        }
        if (!isset($found[4])) {
            return "$found[2] $found[3]";
        }
        $locale = '/(?:^|[\/-])([a-z]{2,3}(?:_[A-Z]{2})?(?:_[a-z0-9]+)?)(?:-[0-9a-f]{32})?(?:\.l10n)?\.\w+$/';
        return 'language ' . (preg_match($locale, $found[4], $name) ? $name[1] : $found[4]);
    }

    public function download($reply, $package, $upgrader)
    {
        $this->upgrader = $upgrader;
        // For each package anew: WordPress removes all these filters before it installs a language.
        add_filter('upgrader_source_selection', [$this, 'begin'], PHP_INT_MAX);
        // WordPress looks for a theme's parent in its files. A plugin's updater may still rename its folder.
        remove_filter('upgrader_post_install', [$this, 'end'], PHP_INT_MIN);
        $when = $upgrader instanceof \Theme_Upgrader ? PHP_INT_MIN : PHP_INT_MAX;
        add_filter('upgrader_post_install', [$this, 'end'], $when, 2);
        // No request sees half of it, and the first page must be tried with it.
        remove_filter('upgrader_pre_install', [$upgrader, 'deactivate_plugin_before_upgrade']);
        // A release replaces whole folders.
        $partial = $upgrader instanceof \Core_Upgrader && is_string($package);
        $whole = $partial ? preg_replace('/-partial-\d+\.zip/', '-no-content.zip', $package) : $package;
        return $whole === $package ? $reply : $upgrader->download_package($whole);
    }

    public function begin($result)
    {
        $this->installing = !is_wp_error($result);
        return $result;
    }

    public function end($result, $about)
    {
        $waits = isset($about['language_update']) && $this->upgrader->update_current < $this->upgrader->update_count;
        if (!$this->installing || is_wp_error($result)) {
            return $result;
        }
        $this->installing = false;
        return $waits || !is_wp_error($made = $this->commit()) ? $result : $made;
    }

    /** After a failure nothing of it may get into the next release. */
    public function close($result)
    {
        $this->installing && $this->forget();
        return $result;
    }

    /** Returns true, or a WP_Error. */
    public function commit()
    {
        $paths = array_unique([...array_keys($this->deleted), ...$this->staged('wp-content')]);
        $items = array_combine($paths, array_map([self::class, 'item'], $paths));
        $made = $items ? Releases::make($this->label($items), $items, $this->stage) : $this->release;
        if (!is_wp_error($made)) {
            $this->release = $made;
            $gone = array_filter($paths, fn ($path) => !file_exists("$this->stage/$path"));
            $this->gone = array_fill_keys($gone, true) + array_diff_key($this->gone, $items);
            add_action('upgrader_process_complete', fn () => $this->showPlugins($paths), 9);
        }
        $this->forget();
        return is_wp_error($made) ? $made : true;
    }

    /** Returns true, or a WP_Error. Its plugins and themes stay as they are. */
    public function updateWordPress(string $folder)
    {
        if (!is_file("$folder/index.php")) {
            return new \WP_Error('ha_web_release', 'This package has only a part of WordPress. Install a whole one.');
        }
        // A release replaces whole folders, and the owner may have closed these.
        foreach (['wp-admin', 'wp-includes'] as $core) {
            foreach (preg_grep('/^\.(ht\w+|user\.ini)$/', scandir(Releases::own() . "/$core")) as $name) {
                @copy(Releases::own() . "/$core/$name", "$folder/$core/$name");
            }
        }
        $paths = preg_grep('/^(\..*|wp-content)$/', scandir($folder), PREG_GREP_INVERT);
        preg_match('/\$wp_version = \'([^\']+)/', file_get_contents("$folder/wp-includes/version.php"), $version);
        $made = Releases::make('wordpress-' . ($version[1] ?? ''), array_fill_keys($paths, 'WordPress'), $folder, true);
        $this->updated = !is_wp_error($made);
        $this->release = $this->updated ? $made : $this->release;
        return $this->updated ?: $made;
    }

    public function shutDown(): void
    {
        $made = $this->installing ? $this->forget() : $this->commit();
        // This request has asked for updates with the versions of its own release.
        if ($this->release) {
            array_map('delete_site_transient', ['update_core', 'update_plugins', 'update_themes']);
        }
        if (is_wp_error($made) && defined('WP_CLI')) {
            \WP_CLI::error($made);
        }
    }

    private function forget(): void
    {
        [$this->installing, $this->deleted] = [false, []];
        (new \WP_Filesystem_Direct(null))->delete($this->stage, true);
    }

    private function staged(string $path): array
    {
        if (self::item($path) !== null || !is_dir("$this->stage/$path")) {
            return self::item($path) === null ? [] : [$path];
        }
        $names = array_diff(scandir("$this->stage/$path"), ['.', '..']);
        return array_merge(...array_map(fn ($name) => $this->staged("$path/$name"), $names));
    }

    private function label(array $items): string
    {
        $main = preg_grep('/^language /', $items, PREG_GREP_INVERT) ?: $items;
        $path = array_key_first($main);
        $name = preg_replace('/^(plugin|theme) /', '', $main[$path]);
        if (!file_exists("$this->stage/$path")) {
            return "without-$name";
        }
        $files = is_dir("$this->stage/$path") ? scandir("$this->stage/$path") : [];
        foreach (preg_grep('/^style\.css$|\.php$/', $files) as $file) {
            $about = get_file_data("$this->stage/$path/$file", ['Plugin Name', 'Theme Name', 'Version']);
            if ($about[0] || $about[1]) {
                return "$name-$about[2]";
            }
        }
        return $name;
    }

    /** The dashboard reads an updated plugin's version from the release in which the request began. */
    private function showPlugins(array $paths): void
    {
        require_once ABSPATH . 'wp-admin/includes/plugin.php';
        $cached = wp_cache_get('plugins', 'plugins') ?: [];
        foreach (preg_filter('#^wp-content/plugins(/[^/]+)$#', '$1', $paths) as $folder) {
            $cached[$folder] = get_plugins('/../../../' . basename($this->release) . "/wp-content/plugins$folder");
        }
        wp_cache_set('plugins', $cached, 'plugins');
    }
}
