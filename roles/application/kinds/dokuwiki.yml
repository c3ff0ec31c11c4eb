# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
extensions: [gd, intl, mbstring, xml]
upload_size: 64m
# It saves its settings, users and rights in conf/local. The defaults in conf belong to the release.
shared: [data, conf/local]
installer: /install.php
private: [/data, /conf, /bin, /inc, /vendor]
warm: ["/doku.php?do=login"]
setting_format: $conf['{name}'] = {value};
settings:
  savedir: ./data
files:
  conf/local.protected.php: |
    <?php
    ${HA_WEB_SETTINGS}
  inc/preload.php: |
    <?php
    if (!defined('DOKU_CONF')) {
        defined('DOKU_INC') || define('DOKU_INC', dirname(__DIR__) . '/');
        define('DOKU_CONF', DOKU_INC . 'conf/local/');
        require __DIR__ . '/config_cascade.php';
        array_walk_recursive($config_cascade, function (&$path) {
            $shipped = str_replace(DOKU_CONF, DOKU_INC . 'conf/', $path);
            $path = is_file($shipped) && !preg_match('/(local|auth)\.php$/', $path) ? $shipped : $path;
        });
    }
# Everybody may read, and users may write. What a source has of these files is taken over.
install: |
  (cd data && mkdir --parents attic cache index locks log media media_attic media_meta meta pages tmp)
  php -r '
  $user = [strtolower(getenv("HA_WEB_ADMIN_NAME")), password_hash(getenv("HA_WEB_ADMIN_PASSWORD"), PASSWORD_BCRYPT),
      getenv("HA_WEB_ADMIN_NAME"), getenv("HA_WEB_ADMIN_EMAIL"), "admin,user"];
  $local = "<?php\n";
  $first = ["title" => getenv("HA_WEB_TITLE"), "useacl" => 1, "superuser" => "@admin", "disableactions" => "register"];
  foreach ($first as $name => $value) {
      $local .= sprintf("\$conf[%s] = %s;\n", var_export($name, true), var_export($value, true));
  }
  $files = ["users.auth.php" => "# <?php exit()?>\n" . implode(":", $user) . "\n", "plugins.local.php" => "<?php\n",
      "acl.auth.php" => "# <?php exit()?>\n* @ALL 1\n* @user 8\n", "local.php" => $local];
  foreach ($files as $name => $text) {
      $text = is_file("conf/$name") ? file_get_contents("conf/$name") : $text;
      is_file("conf/local/$name") || file_put_contents("conf/local/$name", $text) !== false || exit(1);
  }'
# Pages that it has cached are older than this file, and so are made anew.
once: &expire touch conf/local/local.php
once_back: *expire
flush: *expire
# It makes new salts for its cookies. Plugins may have encrypted data with the former ones.
log_out: |
  for salt in data/meta/_htcookiesalt data/meta/_htcookiesalt2; do
    test ! -e "$salt" || mv --backup=numbered "$salt" "$salt.former"
  done
after_renewal: Plugins that encrypt with its salts find the former ones in data/meta/_htcookiesalt*.former.
hold: []
