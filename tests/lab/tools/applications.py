# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Applications as their makers lay them out, from Debian's packages.

As a program it puts those of the scenarios in build/: the WordPress of both releases, and DokuWiki.
"""

from __future__ import annotations

import shutil
import subprocess
from pathlib import Path
from tempfile import TemporaryDirectory

from .. import cache, debian
from ..settings import BUILD, CACHE

# A site keeps its theme: both have the older one's, and their own.
THEMES = {"bookworm": ["twentytwentythree"], "trixie": ["twentytwentythree", "twentytwentyfive"]}
_APT = """
mkdir --parents lists/partial root
own="-o Dir::Etc::SourceList=$PWD/sources.list -o Dir::Etc::SourceParts=- -o Dir::State::Lists=$PWD/lists"
own="$own -o Dir::Cache=$PWD -o Dir::State::Status=/dev/null -o Acquire::Languages=none -o APT::Sandbox::User=root"
apt-get -qq $own update
unpack() {
    apt-get -qq $own download "$@"
    for package in *.deb; do dpkg --fsys-tarfile "$package" | tar --extract --directory=root; done
}
vendor() {
    unpack $(apt-get $own --simulate --no-install-recommends install "$@" | awk '/^Inst php-/ {print $2}')
    mkdir app
    mv root/usr/share/php app/vendor
}
"""
# Each makes the folder app, without what ties it to Debian's paths.
_RECIPES = {
    "wordpress": """
        unpack wordpress php-getid3 libjs-underscore libjs-lodash "$@"
        rm root/usr/share/wordpress/wp-config.php
        ln --symbolic root/usr/share/wordpress app
    """,
    "mediawiki": """
        unpack mediawiki mediawiki-classes
        mv root/usr/share/mediawiki app
        rm -r app/extensions-core app/includes/PlatformSettings.php app/images
        mv root/var/lib/mediawiki/images root/var/lib/mediawiki/cache app
        find app -path '*/i18n/*.json' ! -name en.json -delete
    """,
    "dokuwiki": """
        unpack dokuwiki php-phpseclib php-geshi libphp-simplepie
        mv root/usr/share/dokuwiki app
        rm app/lib/tpl app/lib/plugins app/inc/preload.php
        mv root/var/lib/dokuwiki/lib/* app/lib
        mv root/var/lib/dokuwiki/data app
        mv root/etc/dokuwiki app/conf
        mv root/usr/share/php root/usr/share/php-geshi app/vendor
        sed --in-place "s|'/usr/share/|__DIR__ . '/../|" app/vendor/composer/autoload_static.php
        find app -path '*/lang/*' ! -path '*/lang/en*' -delete
    """,
    "laravel": "vendor php-laravel-framework php-league-flysystem",
    "symfony": "vendor php-symfony-framework-bundle php-symfony-console php-symfony-dotenv",
}
# Links that lead nowhere are to scripts of other packages, which browsers alone would miss.
_PACK = """
find app/ '(' -xtype l -o -lname '/*' ')' -delete
tar --create --gzip --dereference --file "$0" app
"""


def archive(kind: str, release: str = "bookworm") -> Path:
    """Return an application of a release of Debian. Of a framework it is the folder vendor alone."""
    script = _APT + _RECIPES[kind] + _PACK
    themes = [f"wordpress-theme-{name}" for name in THEMES[release]]

    def build(part: Path) -> None:
        with TemporaryDirectory() as work:
            Path(work, "sources.list").write_text("\n".join(debian.sources(release)), encoding="utf-8")
            subprocess.run(["sh", "-ec", script, str(part), *themes], cwd=work, check=True)

    made = cache.get(CACHE, f"{kind}_{release}", cache.key(script, themes), build)
    (BUILD / kind).mkdir(parents=True, exist_ok=True)
    # Two scenarios may do this at once.
    with TemporaryDirectory(dir=BUILD) as folder:
        return Path(shutil.copy(made, folder)).replace(BUILD / f"{kind}/{release}.tar.gz")


def unpacked(kind: str, folder: Path, release: str = "bookworm") -> Path:
    """Return it as a new folder."""
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    command = ["tar", "--extract", "--strip-components=1", f"--file={archive(kind, release)}"]
    subprocess.run(command, cwd=folder, check=True)
    return folder


if __name__ == "__main__":
    for one in THEMES:
        archive("wordpress", one)
    archive("dokuwiki")
