# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
based_on: wordpress
moved:
  wp-content: web/app
  /wp-content: /app
  /wp-admin: /wp/wp-admin
  /wp-login.php: /wp/wp-login.php
  /xmlrpc.php: /wp/xmlrpc.php
  /wp-cron.php: /wp/wp-cron.php
public: web
uploads: app/uploads
private: ["*.blade.php", "*/composer.json", "*/composer.lock", "*/package.json",
          # Backups are known by their place below wp-content, which this layout has not.
          /app/updraft, /app/ai1wm-backups, /app/wpvividbackups, /app/backups-dup-lite]
files:
  web/app/mu-plugins/ha-web-bedrock.php: {from: wordpress/bedrock.php}

with_administrator:
  settings:
    WP_ENV: production
    WP_SITEURL: ${HA_WEB_URL}/wp
    # It does not read these from .env.
    DB_CHARSET: null
    TABLE_PREFIX: null
    DISALLOW_FILE_MODS: null
    FS_METHOD: null
  files:
    wp-config.php: null
    .env: |
      ${HA_WEB_SETTINGS}

# Composer owns its code.
security_releases: false
with_dashboard_installs: null
