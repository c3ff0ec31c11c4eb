# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a source brings from another host that will not work here. It is read on the controller, and never run."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator

from ...module_utils._application.model import ReleaseError, is_below
from ...module_utils._htaccess import top
from ...module_utils._htaccess.denials import ALL, denials
from ...module_utils._htaccess.dumps import DUMPS
from .._application import derived
from . import wordpress
from .files import Files, Finding, is_filler, listed, shown

_SETTING = re.compile(r"""(?m)^[ \t]*([\w.]+)[ \t]*=[ \t]*("[^"\n]*"|'[^'\n]*'|[^;\n]*)""")
_LOADING = ("auto_prepend_file", "auto_append_file")
# PHP-FPM fills in that of the request. By the link current it would load the script of another release.
_ROOT = "${DOCUMENT_ROOT}"
_WITH_PATHS = ("open_basedir", "session.save_path", "error_log")
_ABSOLUTE = re.compile(r"/|[A-Za-z]:[\\/]")
# A package or another role may have put a file there.
_OF_SERVERS = re.compile(
    r"/(usr/(local/)?(share|lib)|etc|opt|mnt|tmp|dev|var/(lib|log|tmp)|srv/(applications|ha-web))\b"
)
_IN_HTACCESS = re.compile(r"""(?im)^[ \t]*php_(?:admin_)?value[ \t]+(auto_(?:pre|ap)pend_file)[ \t]+["']?([^"'\s]+)""")
_DUMP = re.compile(DUMPS, re.IGNORECASE)
# Code has schemas and fixtures with such names.
_CODE = re.compile(r"wp-(admin|includes)/|wp-content/(plugins|mu-plugins|themes|languages)/|(.*/)?vendor/")


def notes(files: Files, php: str, *, first: bool, check: bool) -> tuple[str, ...]:
    """Raise ReleaseError for what certainly breaks. Doubts are told for a ``first`` release, and in check mode."""
    found = [*_user_ini(files, first), *_htaccess(files), *_denials(files), *_composer(files, php), *_backups(files)]
    if wordpress.is_in(files):
        found += wordpress.findings(files)
    if certain := [one.words for one in found if one.certain]:
        raise ReleaseError(f"would not work: {' '.join(certain)}")
    return tuple(one.words for one in found if first or check or not one.doubt)


def _user_ini(files: Files, first: bool) -> Iterator[Finding]:
    names = [name for name in files.served if posixpath.basename(name) == ".user.ini" and not _CODE.match(name)]
    for name in dict.fromkeys([".user.ini", "wp-admin/.user.ini", *names]):
        path = files.root + name
        settings = {key: value.strip() for key, value in _SETTING.findall(files.text(path))}
        for key in _LOADING:
            # Where a release serves, its pool may override the line, or its servers have that file. If not, the pages
            # of warm fail, and this tells why.
            yield from _loaded(files, path, key, settings.get(key, ""), first and name == ".user.ini")
        if old := [key for key in _WITH_PATHS if _is_foreign(files, settings.get(key, "").strip("'\""))]:
            yield Finding(f"{shown(path)} has paths of another host in {listed(old)}. Remove those lines.", doubt=True)


def _is_foreign(files: Files, path: str) -> bool:
    ours = any(is_below(path, one) for one in files.application.mounts.values())
    return bool(_ABSOLUTE.match(path)) and not ours and not _OF_SERVERS.match(path)


def _loaded(files: Files, path: str, key: str, value: str, strict: bool) -> Iterator[Finding]:
    """PHP fails every request if it cannot load that script."""
    current, written = files.application.current, value.strip("'\"")
    named = f"{shown(path)} has {key} = {shown(written)}"
    if value.startswith("'") and "${" in value:
        yield Finding(f"{named} in single quotes, where PHP fills in no variable. Write double quotes.", strict)
    script = written.replace(_ROOT, files.application.document_root)
    if script.lower() in ("", "none", "off", "false", "no", "null") or "${" in script or "://" in script:
        return
    if is_below(script, current):
        if not files.has(script[len(current) :].lstrip("/")):
            yield Finding(f"{named}, and the release has no such file. Add it, or remove the line.", strict)
    elif not _ABSOLUTE.match(script):
        if files.has(posixpath.join(posixpath.dirname(path), script)):
            words = f"{named}, which scripts in other folders do not find. {_remedy(files, script)}"
        else:
            words = f"{named}, and the release has no such file. Unless PHP's include_path has it, remove the line."
        yield Finding(words, doubt=True)
    elif _is_foreign(files, script):
        words = f"{named}, a path of another host. Without that file PHP answers 500. {_remedy(files, script)}"
        yield Finding(words, strict)
    else:
        words = f"{named}, which is outside the release. Unless all web servers have it, PHP answers 500."
        yield Finding(f"{words} {_remedy(files, script)}", doubt=True)


def _remedy(files: Files, script: str) -> str:
    """With the new path, if the script has come along."""
    parts = [part for part in re.split(r"[\\/]+", script) if part not in ("", ".", "..")][-20:]
    tails = [top + "/".join(parts[start:]) for start in range(len(parts)) for top in (files.root, "")]
    found = next((one for one in tails if files.text(one)), "")
    if found:
        return f'Write "{_ROOT}/{shown(posixpath.relpath(found, files.root or "."))}" there, or remove the line.'
    return f'Remove the line, or put the file into the source and write "{_ROOT}/FILE".'


def _htaccess(files: Files) -> Iterator[Finding]:
    path = f"{files.root}.htaccess"
    for key, script in dict(_IN_HTACCESS.findall(files.text(path))).items():
        if script.lower() != "none" and key not in files.text(f"{files.root}.user.ini"):
            yield Finding(
                f"{path} has {key} {shown(script)}, which PHP-FPM does not read: that script will not run. "
                f"Move the setting to {files.root}.user.ini. {_remedy(files, script)}"
            )


def _denials(files: Files) -> Iterator[Finding]:
    """What the .htaccess at the top keeps from strangers must stay closed."""
    application, path = files.application, f"{files.root}.htaccess"
    if "/" in application.settled:
        return
    text = files.text(path)
    for error in top.errors("\ufeff" * files.has_mark(path) + text):
        yield Finding(f"{path} {shown(error)}. Correct that, or remove it.", certain=True)
    if sections := top.conditional(text):
        yield Finding(
            f"{path} denies access inside {listed(sections, 3)}, which is not applied. Write private or access in its "
            "place, or allow_override: All of its virtual host.",
            certain=True,
        )
    for file in top.password_files(text):
        inside = is_below(file, application.current) and files.has(file[len(application.current) :].lstrip("/"))
        if not inside and (not _OF_SERVERS.match(file) or is_below(file, application.current)):
            yield Finding(
                f"{path} takes passwords from {shown(file)}, which the servers do not have: nobody could log in. "
                "Remove those lines, and write the users in access.",
                certain=True,
            )
    folders = [name.removesuffix(".htaccess") for name in files.served if name.endswith("/.htaccess")]
    closed = tuple(one for one in folders if denials(files.text(f"{files.root}{one}.htaccess")) == {ALL})
    declared = [name.removeprefix(files.root) for name in application.files if application.is_public(name)]
    urls = [f"/{name}" for name in (*files.served, *declared) if not name.startswith(closed)]
    written = [*application.shared, *application.local, *application.symlinks]
    uploads = [f"/{one.removeprefix(files.root)}" for one in written if application.is_public(one)]
    settled = [*derived.private(application), *derived.guarded(application, []), *application.published]
    if found := top.unfollowed(text, urls, uploads, [*settled, *application.settled]):
        yield Finding(
            f"{path} has rules that are not applied: {listed(found.values(), 3)}. Anybody would get paths such as "
            f"{listed(found)}. {top.REMEDY}",
            certain=True,
        )


def _composer(files: Files, php: str) -> Iterator[Finding]:
    """The pin of a build gives way to one in composer.json."""
    path = "vendor/composer/platform_check.php"
    needed, has = re.search(r"PHP_VERSION_ID >= (\d+)\d\d\b", files.text(path)), re.match(r"(\d+)\.(\d+)", php)
    if needed and has and (wanted := divmod(int(needed[1]), 100)) > (int(has[1]), int(has[2])):
        yield Finding(
            f"{path} demands PHP {wanted[0]}.{wanted[1]}, and the servers have {has[0]}. "
            f"Run composer config platform.php {php}, and composer update.",
            bool(files.application.build),
        )


def _backups(files: Files) -> Iterator[Finding]:
    application, is_wordpress = files.application, wordpress.is_in(files)
    refused = []
    for name in files.served:
        # Of another application, nothing tells which folders are code.
        looked_at = is_wordpress or "/" not in name or name.startswith("wp-content/")
        declared = any(is_below(f"/{name}", one) for one in (*application.published, *application.private))
        found = _DUMP.search(f"/{name}")
        if found and looked_at and not (declared or is_filler(name) or _CODE.match(name)):
            refused.append(files.root + name[: found.end() - 1].rstrip("/"))
    if refused:
        yield Finding(
            f"dumps or backups would be copied to every server: {listed(refused)}. Visitors get 403 for them. "
            "Take them out of the source; to serve one, list it in published."
        )
