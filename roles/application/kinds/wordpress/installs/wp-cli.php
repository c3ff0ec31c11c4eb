<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
// WP-CLI deletes plugins with rm, past WordPress' file system. These two commands replace its own.

namespace HaWeb;

defined('ABSPATH') || exit;

final class PluginCommand extends \Plugin_Command
{
    public function delete($args, $options = [])
    {
        $all = $options['all'] ?? false;
        if (!$args = $this->check_optional_args_and_all($args, $all, 'delete', $options['exclude'] ?? null)) {
            return;
        }
        require_once ABSPATH . 'wp-admin/includes/file.php';
        WP_Filesystem();
        [$deleted, $failed] = [0, 0];
        foreach ($this->fetcher->get_many($args) as $plugin) {
            do_action('delete_plugin', $plugin->file);
            $gone = $GLOBALS['wp_filesystem']->delete(WP_PLUGIN_DIR . '/' . strtok($plugin->file, '/'), true);
            do_action('deleted_plugin', $plugin->file, $gone);
            $gone && \WP_CLI::log("Deleted '$plugin->name' plugin.");
            $gone ? $deleted++ : $failed++;
        }
        \WP_CLI\Utils\report_batch_operation_results('plugin', 'delete', count($args), $deleted, $failed);
    }

    public function uninstall($args, $options = [])
    {
        // This ends the command if a plugin is active.
        parent::uninstall($args, ['skip-delete' => true] + $options);
        if (empty($options['skip-delete'])) {
            $this->delete($args, $options);
        }
    }
}

$synopsis = '[<plugin>...] [--all] [--exclude=<name>]';
\WP_CLI::add_command('plugin delete', [PluginCommand::class, 'delete'], ['synopsis' => $synopsis]);
$synopsis .= ' [--deactivate] [--skip-delete]';
\WP_CLI::add_command('plugin uninstall', [PluginCommand::class, 'uninstall'], ['synopsis' => $synopsis]);
