# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
based_on: wordpress
# A site in a folder has WordPress' files below its own path.
rewrites:
  - {from: '^/([\w-]+)/wp-admin$', redirect: /$1/wp-admin/, status: 301}
  - from: '^/(?!wp-admin/|wp-content/|wp-includes/)[\w-]+/(wp-(admin|content|includes)/.*|(wp-[\w-]+|xmlrpc)\.php)$'
    to: /$1

with_administrator:
  settings:
    MULTISITE: true
    SUBDOMAIN_INSTALL: false
    DOMAIN_CURRENT_SITE: ${HA_WEB_HOST}
    PATH_CURRENT_SITE: /
    SITE_ID_CURRENT_SITE: 1
    BLOG_ID_CURRENT_SITE: 1
  files:
    wp-content/mu-plugins/ha-web-network.php: {from: wordpress/network.php}
  install: php .ha-web-wordpress.php install-network
