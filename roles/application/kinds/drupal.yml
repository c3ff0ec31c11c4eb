# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
public: web
front_controller: /index.php
extensions: [mysql, apcu, curl, gd, mbstring, xml]
revalidate: 2
logins: [/user/login]
upload_size: 64m
database: true
# They are in its database.
sessions: false
shared: [web/sites/default/files, private]
writable: [twig]
installer: /core/install.php
# What its .htaccess denies. Of scripts, only those at the top and directly in /core run.
private: ["*.yml", "*.twig", "*.module", "*.install", "*.inc", "*.theme", "*.engine", "*.profile", "*.make", "*.po",
          "*.sh", "*.xtmpl", "*/composer.json", "*/composer.lock", "*/package.json", "*/yarn.lock", /web.config,
          /autoload.php, /core/*/*.php, /modules/*.php, /themes/*.php, /profiles/*.php, /libraries/*.php, /sites/*.php]
login_cookies: [SESS*, SSESS*]
secrets: [HASH_SALT]
setting_format: $settings['{name}'] = {value};
settings:
  db_host: ${DB_HOST}
  db_name: ${DB_NAME}
  db_user: ${DB_USER}
  db_password: ${DB_PASSWORD}
  db_prefix: ""
  hash_salt: ${HASH_SALT}
  config_sync_directory: ../config/sync
files:
  web/sites/default/settings.php: {from: drupal/settings.php}
  # The installer wants this folder, and cron this file.
  config/sync/.htaccess: Require all denied
  web/sites/all/drush/drush.yml: |
    options: {uri: "${HA_WEB_URL}"}
# Drush would empty a database that has tables. It gets its arguments inside PHP, where no other process sees them.
install: |
  mkdir --parents private/tmp
  php -r '
  $database = new mysqli(getenv("db_host"), getenv("db_user"), getenv("db_password"), getenv("db_name"));
  $database->query("SHOW TABLES")->num_rows && exit;
  $_SERVER["argv"] = $argv = ["vendor/bin/drush", "site:install", "--yes", "--site-name=" . getenv("HA_WEB_TITLE"),
      "--account-name=" . getenv("HA_WEB_ADMIN_NAME"), "--account-pass=" . getenv("HA_WEB_ADMIN_PASSWORD"),
      "--account-mail=" . getenv("HA_WEB_ADMIN_EMAIL"), "--site-mail=" . getenv("HA_WEB_ADMIN_EMAIL"),
      ...is_file("web/" . getenv("config_sync_directory") . "/core.extension.yml") ? ["--existing-config"]
          : ["standard", "install_configure_form.enable_update_status_emails=NULL"]];
  require "vendor/drush/drush/drush.php";'
once: |
  php vendor/drush/drush/drush.php updatedb --yes --no-cache-clear
  php vendor/drush/drush/drush.php cache:rebuild
once_back: &rebuild php vendor/drush/drush/drush.php cache:rebuild
flush: *rebuild
not_undone: Older modules may not run on the tables of newer ones. Then restore a backup of the database.
log_out: |
  php vendor/drush/drush/drush.php php:eval '$database = Drupal::database();
  if ($database->schema()->tableExists("sessions")) { $database->delete("sessions")->execute(); }'
tasks:
  - {name: cron, schedule: "*/15 * * * *", command: php vendor/drush/drush/drush.php cron}

with_cache:
  files:
    # Without it, it marks all pages as private.
    web/sites/default/settings.d/00-ha-web-cache.php: |
      <?php
      $config['system.performance']['cache']['page']['max_age'] = 60;
