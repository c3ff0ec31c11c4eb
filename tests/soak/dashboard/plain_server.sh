# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Lets the plain server of the benchmarks install from its dashboard, under the URL $1.
# shellcheck shell=sh
set -e
cd /var/www/blog
mkdir wp-content/mu-plugins
cp /root/lab-updates.php wp-content/mu-plugins
sed --in-place "1a define('WP_HOME', '$1'); define('WP_SITEURL', '$1');" wp-config.php
chown --recursive www-data: .
printf '%s\n' 'client_max_body_size 64m;' 'fastcgi_read_timeout 600;' >/etc/nginx/conf.d/installs.conf
php=$(ls /etc/php)
printf '%s\n' upload_max_filesize=64M post_max_size=64M >"/etc/php/$php/fpm/conf.d/99-installs.ini"
systemctl restart nginx "php$php-fpm"
