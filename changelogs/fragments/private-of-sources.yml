---
breaking_changes:
  - >-
    The ``.htaccess`` at the top of an application now says who gets in, and nobody gets the files that rewrite rules or
    redirects of any of its ``.htaccess`` files guard. The first ``site`` lists what closes before it changes anything;
    run it with ``--check`` to see that first. It stops if that file would close the whole site, or takes passwords from
    a missing file. Then deploy a release without those lines, or write ``htaccess: [/]`` to apply them.
  - >-
    A release is refused if the ``.htaccess`` at its top has a guard that Apache cannot follow, or takes passwords from
    a file that the servers lack. The error names the paths; list them in ``private``, ``access`` or ``published``. For
    a release that is live already, ``site`` warns of such a guard, and its paths stay open until you list them.
  - >-
    Archives and tools such as Adminer at the top of an application, and logs anywhere in it, get 403. List those that
    visitors shall get in ``published``.
  - >-
    The installer of a kind is closed also without ``administrator``. To install in a browser, list its path in
    ``published`` until that is done.
  - >-
    At ``apache_status_port``, ``/server-status`` answers only with ``?auto``, and PHP-FPM's status pages not with
    ``?full``. Only root and nginx can enter ``/var/log/nginx``; add the user of a program that ships those logs to the
    group ``ha-web-nginx``.
security_fixes:
  - >-
    Files that the top ``.htaccess`` denies, files that a rule at the top of the uploads guards, and archives and logs
    of a former host were served to anybody. A visitor could install a WordPress that had no ``administrator`` and an
    empty database.
  - >-
    Any user of a web server could read visitors' addresses and URLs, with keys that reset passwords, from the status
    pages of Apache and PHP-FPM. ``www-data`` could read them from nginx's log.
bugfixes:
  - >-
    systemd starts nginx and Apache again however they have ended, and nginx goes on when the kernel kills one of its
    workers.
  - >-
    An archive among the uploads got 403 if it was named by a hash or a UUID that begins with ``db`` and a digit. It was
    taken for a dump.
