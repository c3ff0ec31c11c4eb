# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The files that no site serves unless they are published: dumps, backups, copies of scripts, and logs."""

from __future__ import annotations

_PACKED = r"([._-]?(gz|bz2|xz|zst|lz4|zip|7z|rar|tar|tgz|bak|old|orig|txt|crypt|wal|[0-9])|~)*"
# The rest of a hash or a UUID, by which uploads are often named. One in 400 begins like db2.
_HASH = "(?=[0-9a-f-]{14,}[.])[0-9][0-9-]*[a-f]"
_FILES = (
    rf"\.(sql|mysql|mysqldump|pgsql|dump|sqlite3?|sqlitedb|db|wpress|daf|jpa|sgbp){_PACKED}",
    rf"/(backup|dump|database|db(?!{_HASH}))([._-]?[0-9][^/]*|\.tar)?\.(zip|tar|tgz|gz|bz2|xz|zst|7z|rar|bak)",
    # UpdraftPlus and Duplicator, wherever their folders are.
    rf"-db[0-9]*\.gz{_PACKED}",
    r"_[0-9]{14}_archive\.zip",
    # What editors and people leave of wp-config.php and its like.
    r"\.php(~|[._-](bak|backup|old|orig|save|swp)[.0-9]*)",
    r"/wp-config[^/]*\.(bak|old|orig|save|txt|zip|gz)",
)
# Of WordPress' plugins for backups and moves. Many add a random suffix.
_OF_PLUGINS = (
    *("updraft", "ai1wm-backups", "backups", "backups-dup-(lite|pro)", "duplicator-backups", "backup-db", "backuply"),
    *("backupbuddy_(backups|temp)", "backup-guard", "jetbackup", "wpvividbackups", "wp-staging/backups", "db-backup"),
    *("(backwpup|backupwordpress|backup-migration|xcloner|boldgrid_backup|backup)([_-][^/]*)?", "wp-migrate-db"),
    *("managewp/backups", "infinitewp/backups", "aiowps_backups", "ithemes-security/backups"),
)
_FOLDERS = (
    rf"wp-content/(uploads/(sites/[0-9]+/)?)?({'|'.join(_OF_PLUGINS)})",
    *("wp-snapshots", "dup-installer", "backup_migrate", "com_akeeba(backup)?/backup"),
)
# For the path of a URL or of a file, in any case.
DUMPS = rf"({'|'.join(_FILES)})$|/({'|'.join(_FOLDERS)})/"
# What a move from another host leaves in an application: archives and tools at its top, and logs anywhere. For a path
# from the document root, in any case.
LEFT_BEHIND = (
    r"((/wp-content)?/([^/]+\.(zip|tar|tgz|tbz2?|txz|tar\.\w+|7z|rar)|php\.ini"
    r"|(adminer[^/]*|phpinfo|installer(-backup)?|searchreplacedb\d*)\.php)"
    r"|.*(/error_log|/php_errorlog|\.log)([._-]?(\d|gz|old|bak))*)$"
)
