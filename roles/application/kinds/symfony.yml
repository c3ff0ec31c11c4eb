# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
public: public
front_controller: /index.php
extensions: [intl, mbstring, xml]
revalidate: 2
upload_size: 32m
uploads: uploads
local: [var/log]
writable: [var/cache]
secrets: [APP_SECRET]
settings:
  APP_ENV: prod
  APP_DEBUG: 0
  APP_SECRET: ${APP_SECRET}
  DEFAULT_URI: ${HA_WEB_URL}
  DATABASE_URL: mysql://${DB_USER}:${DB_PASSWORD}@${DB_HOST}/${DB_NAME}?charset=utf8mb4
files:
  .env.local: |
    ${HA_WEB_SETTINGS}
each: |
  test ! -e .env.local.php || { echo ".env.local.php hides the settings: build without composer dump-env."; exit 1; }
  php bin/console cache:clear --no-interaction
flush: php bin/console cache:pool:clear cache.global_clearer --no-interaction
