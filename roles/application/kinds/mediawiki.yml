# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
front_controller: /index.php
extensions: [mysql, apcu, curl, gd, intl, mbstring, xml]
revalidate: 2
upload_size: 100m
database: true
# They are in its database.
sessions: false
shared: [images]
writable: [cache]
installer: /mw-config
private: [/images/deleted, /images/temp, /images/lockdir, /cache, /includes, /languages, /maintenance, /tests, /vendor,
          /skins/MinervaNeue/dev-scripts, /LocalSettings.php, /LocalSettings.d]
warm: ["/index.php?title=Special:BlankPage"]
login_cookies: ["*_session", "*Token", "*UserID"]
secrets: [SECRET_KEY]
setting_format: ${name} = {value};
settings:
  wgSitename: ${HA_WEB_TITLE}
  wgMetaNamespace: Project
  wgServer: ${HA_WEB_URL}
  wgScriptPath: ""
  wgArticlePath: /wiki/$1
  wgUsePathInfo: true
  wgLanguageCode: en
  wgDBserver: ${DB_HOST}
  wgDBname: ${DB_NAME}
  wgDBuser: ${DB_USER}
  wgDBpassword: ${DB_PASSWORD}
  wgDBprefix: ""
  wgSecretKey: ${SECRET_KEY}
  wgEnableUploads: true
  # The task runs them, not visitors.
  wgJobRunRate: 0
files:
  LocalSettings.php: |
    <?php
    $wgMainCacheType = CACHE_DB;
    // Sessions have a table of their own, because update.php empties objectcache at each release.
    $wgSessionCacheType = 'sessions';
    $wgObjectCaches['sessions'] = ['class' => SqlBagOStuff::class, 'tableName' => 'ha_web_sessions'];
    // All read from the writer. The cookie that waits for replicas would keep pages out of the page cache.
    $wgChronologyProtectorStash = 'none';
    $wgObjectCaches['none'] = ['class' => EmptyBagOStuff::class];
    $wgCacheDirectory = "$IP/cache";
    wfLoadSkins(array_map(fn ($file) => basename(dirname($file)), glob("$IP/skins/*/skin.json")));
    ${HA_WEB_SETTINGS}
    foreach (glob("$IP/LocalSettings.d/*.php") as $file) {
        require $file;
    }
install: |
  pages=$(php -r '
  $database = new mysqli(getenv("wgDBserver"), getenv("wgDBuser"), getenv("wgDBpassword"), getenv("wgDBname"));
  $table = getenv("wgDBprefix") . "page";
  $exists = in_array([$table], $database->query("SHOW TABLES")->fetch_all());
  echo $exists ? $database->query("SELECT 1 FROM `$table` LIMIT 1")->num_rows : 0;')
  sessions="CREATE TABLE IF NOT EXISTS ${wgDBprefix}ha_web_sessions LIKE ${wgDBprefix}objectcache"
  test "$pages" = 0 || exec php maintenance/sql.php --query="$sessions"
  work=$(mktemp --directory)
  trap 'rm -r "$work"' EXIT
  printenv wgDBpassword >"$work/database"
  printenv HA_WEB_ADMIN_PASSWORD >"$work/administrator"
  MW_CONFIG_FILE=$work/LocalSettings.php php maintenance/install.php --confpath="$work" --lang="$wgLanguageCode" \
    --dbserver="$wgDBserver" --dbname="$wgDBname" --dbprefix="$wgDBprefix" --dbuser="$wgDBuser" \
    --dbpassfile="$work/database" --passfile="$work/administrator" Wiki "$HA_WEB_ADMIN_NAME"
  php maintenance/sql.php --query="$sessions"
  php maintenance/resetUserEmail.php --no-reset-password "$HA_WEB_ADMIN_NAME" "$HA_WEB_ADMIN_EMAIL"
  # Its search index is a MyISAM table, which Galera does not replicate.
  php maintenance/sql.php --query="TRUNCATE ${wgDBprefix}searchindex"
  php maintenance/sql.php --query="ALTER TABLE ${wgDBprefix}searchindex ENGINE=InnoDB"
  php maintenance/rebuildtextindex.php
once: php maintenance/update.php --quick
not_undone: An older MediaWiki may not run on the tables of a newer one. Then restore a backup of the database.
log_out: |
  users=$(mktemp)
  trap 'rm "$users"' EXIT
  printf '%s' 'echo implode(PHP_EOL, MediaWiki\MediaWikiServices::getInstance()->getDBLoadBalancer()' \
    '->getConnection(DB_PRIMARY)->newSelectQueryBuilder()->select("user_name")->from("user")->fetchFieldValues());' |
    php maintenance/eval.php >"$users"
  php maintenance/invalidateUserSessions.php --file="$users"
after_renewal: Revoke its users' bot passwords.
# No worker: a release would cut the job under way, and it waits for a task.
tasks:
  - {name: jobs, schedule: "* * * * *", command: php maintenance/runJobs.php --maxtime=45}

with_cache:
  # Without it, it marks all pages as private.
  settings: {wgUseCdn: true}
