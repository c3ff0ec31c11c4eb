# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a WordPress brings from its former host that will not work here."""

from __future__ import annotations

import re
from collections.abc import Iterator

from ...module_utils._application.model import HOMES, is_below
from ...module_utils._htaccess.guards import REFUSES
from .files import Files, Finding, is_filler, listed, shown

# Strings come first, so that the slashes of an address are no comment.
_COMMENT = re.compile(r"""('(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*")|/\*.*?(?:\*/|\Z)|(?://|#)[^\n]*""", re.DOTALL)
_DEFINED = re.compile(r"""(?i)(?:\bdefine\s*\(\s*['"](\w+)['"]\s*,|\bconst\s+(\w+)\s*=)\s*['"]?([\w-]*)""")
_PREFIX = re.compile(r"""\$table_prefix\s*=\s*['"](\w+)['"]""")
# The cluster has its own, or they have no use here.
_NOT_MISSED = re.compile(
    r"ABSPATH|DB_\w+|(AUTH|SECURE_AUTH|LOGGED_IN|NONCE)_(KEY|SALT)|WP_(HOME|SITEURL|CACHE|DEBUG\w*)|WPCACHEHOME"
    r"|FS_\w+|FTP_\w+|WP_AUTO_UPDATE_CORE|AUTOMATIC_UPDATER_DISABLED|DISABLE_WP_CRON"
)
_OFF = ("false", "0")
# Scripts that run before plugins, into which these and hosters write paths.
_EARLY = re.compile(r"(wp-content/(mu-plugins/)?)?[^/]+\.php")
# Not what follows a dot: that is appended to another path.
_OLD_PATH = re.compile(
    r"""[^.\s]\s*['"]((?:/(?:home\w*|var/www|srv|www|kunden|customers|nas|usr/(?:home|www))/|[A-Z]:\\"""
    r"""|(?:/[\w.@-]+){2,12}/wp-content\b)[^'"\n]*)"""
)
_OF_HOSTERS = re.compile(
    r"(?i)wp-content/mu-plugins/(wpengine|wpe-|kinsta|gd-system-plugin|endurance-|pantheon|wpcomsh|pagely|flywheel"
    r"|hostinger|ionos|1and1|strato-|nexcess|pressable|dreamhost|wp-stack-cache|wp-toolkit|raidboxes|cloudways)[^/]*"
)
_OWN_FOLDERS = ("plugins", "mu-plugins", "themes", "languages", "upgrade", "upgrade-temp-backup")
# By plugin or theme, what it writes in wp-content.
_WRITTEN = {
    "plugins/all-in-one-wp-migration": "ai1wm-backups",
    "plugins/autoptimize": "cache",
    "plugins/ewww-image-optimizer": "ewww",
    "plugins/litespeed-cache": "litespeed",
    "plugins/nextgen-gallery": "gallery",
    "plugins/updraftplus": "updraft",
    "plugins/webp-converter-for-media": "uploads-webpc",
    "plugins/webp-express": "webp-express",
    "plugins/wordfence": "wflogs",
    "plugins/w3-total-cache": "w3tc-config",
    "plugins/wp-rocket": "wp-rocket-config",
    "themes/Divi": "et-cache",
}
_RULE = re.compile(r"(?i)(rewriterule|redirect\w*) ")
# What WordPress writes itself, for a site and for a network.
_NETWORK_RULE = re.compile(
    r"(?i)rewriterule \S*(\(wp-\(content\|admin\|includes\)|wp-admin\$ |\(\.\*\\\.php\)\$ \$[12] )"
)
_REFUSING_RULE = re.compile(rf"(?i)rewriterule{REFUSES}|redirect\w* (4\d\d|gone)")
_OWN_RULE = re.compile(r"(?i)rewriterule (\S+ -( |$)(?!\S*[\[,](f|g|r=4)\w*[],])|(\.|\^|\.\*) \S*index\.php( \[l\])?$)")


def is_in(files: Files) -> bool:
    return bool(files.of_source(f"{files.root}wp-includes/version.php"))


def findings(files: Files) -> Iterator[Finding]:
    for look in (_closed, _configuration, _network, _old_paths, _drop_ins, _strangers, _folders, _linked, _htaccess):
        yield from look(files)


def _code(text: str) -> str:
    return _COMMENT.sub(lambda found: found[1] or "", text)


def _constants(text: str) -> dict[str, str]:
    """Each with the first word of its value."""
    return {one or other: value.lower() for one, other, value in _DEFINED.findall(_code(text))}


def _is_set(files: Files, constant: str) -> bool:
    """Tell whether the configuration that the servers will have names it."""
    texts = [files.text(f"{files.root}wp-config.php"), files.text("wp-config.php")]
    return any(_constants(text).get(constant, "0") not in _OFF for text in texts)


def _closed(files: Files) -> Iterator[Finding]:
    path = f"{files.root}.maintenance"
    if re.fullmatch(r"<\?php\s+\$upgrading\s*=\s*time\(\)\s*;\s*(\?>\s*)?", files.text(path)):
        yield Finding(f"{path} closes the site for good, with status 503. Take it out of the source.", certain=True)


def _configuration(files: Files) -> Iterator[Finding]:
    """Values may be secrets: only those that are none are shown."""
    path = f"{files.root}wp-config.php"
    old, new = files.of_source(path), files.application.files.get(path)
    if not old or new is None:
        return
    constants, kept, told = _constants(old), _constants(new), files.application.install_env
    lost = [name for name in constants if name not in kept and not _NOT_MISSED.fullmatch(name)]
    if lost:
        yield Finding(
            f"{path} defines what the cluster's does not: {listed(lost, 40)}. Put what you need into settings."
        )
    prefix = _PREFIX.search(_code(old))
    if prefix and told.get("TABLE_PREFIX", prefix[1]) != prefix[1]:
        yield Finding(
            f"{path} has another table prefix: WordPress would not find the old tables. "
            f"Write TABLE_PREFIX: {shown(prefix[1])} in settings."
        )
    charset = constants.get("DB_CHARSET", "")
    if charset and not charset.startswith("utf8") and told.get("DB_CHARSET", charset).lower() != charset:
        yield Finding(f"{path} has another character set. Write DB_CHARSET: {shown(charset)} in settings.")
    yield Finding(f"{path} is replaced by the cluster's. Take it out of the source: it may have old passwords.")


def _network(files: Files) -> Iterator[Finding]:
    signs: list[str] = [name for name in ("wp-content/blogs.dir", "wp-content/uploads/sites") if name in files.folders]
    signs += [name for name in ["wp-content/sunrise.php"] if files.has(files.root + name)]
    signs += [".htaccess"] if any(map(_NETWORK_RULE.match, _lines(files))) else []
    signs += (
        ["wp-config.php"]
        if _constants(files.of_source(f"{files.root}wp-config.php")).get("MULTISITE", "0") not in _OFF
        else []
    )
    is_network = _is_set(files, "MULTISITE")
    if signs and not is_network:
        yield Finding(
            f"it is a multisite, by {listed(signs)}, and is declared as a single site: only the main site would work. "
            "Write kind: wordpress-multisite, and for subdomains SUBDOMAIN_INSTALL: true in settings."
        )
    if is_network and "wp-content/sunrise.php" in signs and not _is_set(files, "SUNRISE"):
        yield Finding(
            f"{files.root}wp-content/sunrise.php is not loaded. Write SUNRISE: true in settings, or remove it."
        )


def _old_paths(files: Files) -> Iterator[Finding]:
    found = {}
    for path in (files.root + name for name in files.served if _EARLY.fullmatch(name)):
        if path not in files.application.files:
            paths = _OLD_PATH.findall(_code(files.text(path)))
            found[path] = next((one for one in paths if not one.startswith((HOMES, "/srv/ha-web"))), "")
    if named := [f"{path} ({old})" for path, old in found.items() if old]:
        yield Finding(
            f"scripts have paths of another host: {listed(named)}. Write them with __DIR__, or take those scripts out.",
            doubt=True,
        )


def _drop_ins(files: Files) -> Iterator[Finding]:
    content = f"{files.root}wp-content"
    if files.of_source(path := f"{content}/object-cache.php") and not _is_set(files, "WP_REDIS_HOST"):
        yield Finding(
            f"{path} needs a cache that all servers share, and the cluster has no Redis or Memcached. "
            "Take it out, or name a server of your own in settings.",
            doubt=True,
        )
    if files.of_source(path := f"{content}/advanced-cache.php"):
        yield Finding(
            f"{path} is a plugin's page cache, made for one server. Take it out, and write cache: true.", doubt=True
        )
    if files.of_source(path := f"{content}/db.php"):
        yield Finding(
            f"{path} replaces WordPress' connection to the database. Take it out, unless it works with the cluster's.",
            doubt=True,
        )


def _strangers(files: Files) -> Iterator[Finding]:
    if hosters := [files.root + found[0] for found in map(_OF_HOSTERS.match, files.served) if found]:
        yield Finding(
            f"plugins of a hoster always run, and expect its servers: {listed(hosters)}. "
            "Take them out, with the scripts that load them."
        )
    others = [name for name in files.served if name.endswith("/wp-includes/version.php")]
    if others := [files.root + name.rsplit("/", 2)[0] for name in others if not name.startswith("wp-content/")]:
        yield Finding(
            f"another WordPress is in {listed(others)}, with its old configuration. "
            "Take it out, or declare it as an application of its own.",
            doubt=True,
        )


def _folders(files: Files) -> Iterator[Finding]:
    there = [name.removeprefix("wp-content/") for name in files.folders if re.fullmatch("wp-content/[^/]+", name)]
    wanted = [folder for writer, folder in _WRITTEN.items() if f"wp-content/{writer}" in files.folders]
    paths = [f"{files.root}wp-content/{name}" for name in there + wanted if name not in _OWN_FOLDERS]
    declared = files.application.paths
    if fixed := [x for x in paths if not files.is_declared(x) and not any(is_below(one, x) for one in declared)]:
        yield Finding(
            f"PHP cannot write in {listed(fixed)}. List those that plugins write in shared, beside "
            f"{files.root}wp-content/uploads, and copy their files as you do the uploads. Logs go into local.",
            doubt=True,
        )


def _linked(files: Files) -> Iterator[Finding]:
    """Unlike a shared folder, the target of a link is not filled from the release."""
    for link, target in files.application.symlinks.items():
        inside = f"{link}/".removeprefix(files.root)
        if "cache" not in link and any(name.startswith(inside) and not is_filler(name) for name in files.served):
            yield Finding(
                f"{link} becomes a link, so its files in the source are not used. "
                f"Take them out, and copy those that you need to {target}, as you do the uploads."
            )


def _lines(files: Files) -> list[str]:
    text = files.text(f"{files.root}.htaccess").replace("\r", "").replace("\\\n", " ")
    return [" ".join(line.split())[:500] for line in text.split("\n")]


def _htaccess(files: Files) -> Iterator[Finding]:
    """All are doubts: the virtual host may apply the file."""
    path, lines = f"{files.root}.htaccess", _lines(files)
    # Those that refuse are followed, or stop the release.
    known = (_OWN_RULE, _NETWORK_RULE, _REFUSING_RULE)
    rules = [line for line in lines if _RULE.match(line) and not any(one.match(line) for one in known)]
    if rules:
        yield Finding(
            f"{path} has rules beyond WordPress' own, which have no effect: "
            f"{listed((' '.join(rule.split()[:3]) for rule in rules), 3)}. "
            "Write those that you need in rewrites, or set allow_override: All of its virtual host.",
            doubt=True,
        )
    settings = [found[2] for line in lines if (found := re.match(r"(?i)php_(admin_)?(?:value|flag) (\S+)", line))]
    if settings := [name for name in settings if not name.startswith("auto_")]:
        yield Finding(
            f"{path} sets {listed(settings)}, which PHP-FPM does not read there. Remove those lines: with "
            "allow_override Apache may answer 500. Use upload_size, or php_value of its pool.",
            doubt=True,
        )
    if any(re.match(r"(?i)(addhandler|sethandler|addtype|fcgidwrapper) .*php", line) for line in lines):
        yield Finding(
            f"{path} chooses a PHP of the old host. Remove that line: with allow_override, scripts may be shown.",
            doubt=True,
        )
