# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
ha_web_applications:
  - name: blog
    kind: wordpress
    # Made by prepare.yml.
    source: "{{ [inventory_dir, '../../../build/wordpress/bookworm.tar.gz'] | path_join }}"
    database: true
    # The tests install it as a browser does.
    published: [/wp-admin/install.php]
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
      - name: tick
        schedule: "*:*:0/30"
        command: echo tick $HA_WEB_PLANNED $(date +%s) $(whoami) $PWD >>/var/tmp/ticks-$(whoami)
        # All hosts lose power, and on a slow machine they take their time.
        start_within: 3600
        # Or the lease of a host that has died over a run would hold the next up for a minute.
        overlap: true
      # Scenario web has it. Here it would take the nodes' one processor while faults are timed.
      - {name: cron, enabled: false}
