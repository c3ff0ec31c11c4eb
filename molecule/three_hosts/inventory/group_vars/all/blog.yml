# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
ha_web_applications:
  - name: blog
    kind: wordpress
    # Made by prepare.yml.
    source: "{{ [inventory_dir, '../../../build/wordpress/bookworm.tar.gz'] | path_join }}"
    database: true
    sessions: true
    files:
      count.php: "{{ lookup('ansible.builtin.file', inventory_dir ~ '/../../../tests/lab/in_nodes/count.php') }}"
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
        // Nobody but the lab is there to answer.
        define('WP_HTTP_BLOCK_EXTERNAL', true);
        define('DISABLE_WP_CRON', true);
        defined('ABSPATH') || define('ABSPATH', __DIR__ . '/');
        $table_prefix = 'wp_';
        require_once ABSPATH . 'wp-settings.php';
    tasks:
      - {name: tick, schedule: "*:*:0/20", command: echo $HA_WEB_PLANNED >>/var/tmp/ticks, start_within: 3600}
