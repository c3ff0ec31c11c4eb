# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Debian's nginx, PHP-FPM and MariaDB as they come, for the WordPress of /root/wordpress.tar.gz.
# shellcheck shell=sh
set -e
mkdir /var/www/blog
cd /var/www/blog
tar --extract --strip-components=1 --file=/root/wordpress.tar.gz
cp /root/count.php .
install --directory --owner=www-data wp-content/uploads
cat >wp-config.php <<'END'
<?php
define('DB_HOST', 'localhost');
define('DB_NAME', 'blog');
define('DB_USER', 'blog');
define('DB_PASSWORD', 'of the lab');
define('DB_CHARSET', 'utf8mb4');
define('WP_HTTP_BLOCK_EXTERNAL', true);
define('DISABLE_WP_CRON', true);
$table_prefix = 'wp_';
require_once ABSPATH . 'wp-settings.php';
END
cat >/etc/nginx/sites-enabled/default <<'END'
server {
    listen 80;
    root /var/www/blog;
    index index.php;
    location / { try_files $uri $uri/ /index.php$is_args$args; }
    location ~ [.]php$ { include snippets/fastcgi-php.conf; fastcgi_pass unix:/run/php/php-fpm.sock; }
}
END
systemctl restart mariadb nginx "php$(ls /etc/php)-fpm"
mariadb --execute="CREATE DATABASE blog; GRANT ALL ON blog.* TO blog@localhost IDENTIFIED BY 'of the lab'"
