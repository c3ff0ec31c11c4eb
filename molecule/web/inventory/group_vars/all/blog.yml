# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Made by prepare.yml.
lab_blog_source: build/wordpress/bookworm.tar.gz

ha_web_database_vip: 10.89.4.110
mariadb_settings: {innodb_buffer_pool_size: 64M}

ha_web_applications:
  - name: blog
    kind: wordpress
    source: "{{ [inventory_dir, '../../..', lab_blog_source] | path_join }}"
    server_names: [blog.example.test]
    database: true
    once: "{{ lab_blog_once | default(none) }}"
    files:
      wp-config.php: |
        <?php
        define('DB_HOST', '${DB_HOST}');
        define('DB_NAME', '${DB_NAME}');
        define('DB_USER', '${DB_USER}');
        define('DB_PASSWORD', '${DB_PASSWORD}');
        {% for name in ['AUTH', 'SECURE_AUTH', 'LOGGED_IN', 'NONCE'] %}
        define('{{ name }}_KEY', 'key of the lab, {{ name }}');
        define('{{ name }}_SALT', 'salt of the lab, {{ name }}');
        {% endfor %}
        // Over HTTP and TLS, to be compared.
        define('WP_HOME', (empty($_SERVER['HTTPS']) ? 'http' : 'https') . '://blog.example.test');
        define('WP_SITEURL', WP_HOME);
        define('DISALLOW_FILE_MODS', true);
        // Nobody but the lab is there to answer.
        define('WP_HTTP_BLOCK_EXTERNAL', true);
        define('DISABLE_WP_CRON', true);
        defined('ABSPATH') || define('ABSPATH', __DIR__ . '/');
        $table_prefix = 'wp_';
        require_once ABSPATH . 'wp-settings.php';
