# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Made by prepare.yml.
lab_blog_source: build/wordpress/bookworm.tar.gz
lab_notes_source: build/dokuwiki/bookworm.tar.gz

ha_web_database_vip: 10.89.4.110
mariadb_settings: {innodb_buffer_pool_size: 64M}

ha_web_applications:
  - name: blog
    kind: wordpress
    source: "{{ [inventory_dir, '../../..', lab_blog_source] | path_join }}"
    server_names: [blog.example.test]
    administrator: &administrator {name: editor, password: of the editor, email: editor@example.test}
    once: "{{ lab_blog_once | default(none) }}"
    cache: 1h
    # That of its pool. The other application has its own.
    user: false
    # In spite of its allow_override.
    fast_uploads: true
    # For the tests that count failures of PHP.
    uncached: [/sample-page]
    # Nobody but the lab is there to answer.
    settings: {WP_HTTP_BLOCK_EXTERNAL: true, DISABLE_WP_CRON: true}
  - name: notes
    kind: dokuwiki
    source: "{{ [inventory_dir, '../../..', lab_notes_source] | path_join }}"
    server_names: [notes.example.test]
    administrator: *administrator
    access: [{path: /VERSION, users: {guest: of the guest}}]
