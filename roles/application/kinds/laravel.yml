# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
public: public
front_controller: /index.php
extensions: [bcmath, curl, intl, mbstring, xml, zip]
revalidate: 2
upload_size: 32m
database: true
# It has sessions of its own. Those, and the locks and counters of its cache, must be the same on all servers.
sessions: false
shared: [storage/app, storage/framework/sessions, storage/framework/cache]
local: [storage/logs]
writable: [bootstrap/cache, storage/framework/views]
links: {public/storage: storage/app/public}
secrets: [APP_KEY]
settings:
  APP_NAME: ${HA_WEB_TITLE}
  APP_ENV: production
  APP_DEBUG: false
  APP_KEY: ${APP_KEY}
  APP_URL: ${HA_WEB_URL}
  LOG_CHANNEL: daily
  DB_CONNECTION: mysql
  DB_HOST: ${DB_HOST}
  DB_DATABASE: ${DB_NAME}
  DB_USERNAME: ${DB_USER}
  DB_PASSWORD: ${DB_PASSWORD}
files:
  .env: |
    ${HA_WEB_SETTINGS}
# A source may bring the caches of the machine that has built it.
each: |
  rm -f bootstrap/cache/config.php bootstrap/cache/packages.php bootstrap/cache/services.php
  php artisan config:cache
  php artisan route:cache
once: php artisan migrate --force
flush: php artisan cache:clear
not_undone: Migrations stay. Only the newer release can take them back, by artisan migrate:rollback.
log_out: find storage/framework/sessions/ -type f -delete
after_renewal: What it has encrypted cannot be read until the setting APP_PREVIOUS_KEYS has the former APP_KEY.
# It goes by the minute in which it starts, so it must start within that one, also while the last run goes on.
tasks:
  - {name: schedule, schedule: "* * * * *", command: php artisan schedule:run, overlap: true, start_within: 45}
