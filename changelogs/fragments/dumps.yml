---
minor_changes:
  - An import takes dumps that are packed with zstd, sequences, MyISAM's grouped counters, more of MySQL 8's syntax,
    triggers and views that name the former database, and harmless messages of mysqldump. Its report says what was
    converted or left out.
bugfixes:
  - An import no longer damages characters. It repairs what PowerShell has garbled, keeps emoji under ``SET NAMES
    utf8``, and refuses a dump that an editor has saved as ANSI.
  - An import refuses dumps of UpdraftPlus, WP Migrate, Adminer, Duplicator, Navicat and mysqlpump that lack their
    ending.
  - MySQL 8's collations become MariaDB's ``uca1400_nopad`` ones, so values that differ in a blank at the end stay
    different.
  - An import loads in small transactions, adds keys before the rows, and leaves out settings that would get a member
    voted out.
breaking_changes:
  - An import refuses ``CALL``, ``EXECUTE`` and ``LOAD DATA``, and a dump that alters a table of more than 8 MiB after
    its rows, other than by adding keys.
