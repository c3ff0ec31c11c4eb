# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A repository of security updates on a node's own disk, in place of Debian's. It needs only a shell there."""

from __future__ import annotations

import shlex
from collections.abc import Callable

FOLDER = "/srv/lab-repository"
SOURCES = "/etc/apt/sources.list"
PACKAGE = "lab-example"
_INDEX = f"""cd {FOLDER}
for one in *.deb; do
  dpkg-deb --field $one
  printf 'Filename: ./%s\\nSize: %s\\nSHA256: %s\\n\\n' $one $(stat -c %s $one) $(sha256sum <$one | cut -c -64)
done >Packages
printf 'Label: %s\\nSuite: lab-security\\nDate: %s\\nSHA256:\\n %s %s Packages\\n' \\
  "${{label:-Lab}}" "$(date -Ru)" $(sha256sum <Packages | cut -c -64) $(stat -c %s Packages) >Release
rm -f /var/lib/apt/lists/*lab-repository*"""


class Repository:
    """``run`` takes a script to the node."""

    def __init__(self, run: Callable[[str], str]) -> None:
        self._run = run

    def create(self, *originals: str) -> None:
        """With the example installed. Debian's packages of these names are fetched first, for ``repack``."""
        names = " ".join(originals)
        fetch = f"apt-get update -qq && cd {FOLDER}/debian && apt-get download -qq {names}" if names else ""
        self._run(f"""set -e; test ! -e {FOLDER}/Release || exit 0
            mkdir -p {FOLDER}/debian; {fetch}
            rm -f /etc/apt/sources.list.d/*; echo 'deb [trusted=yes] copy:{FOLDER} ./' >{SOURCES}""")
        self.publish("1")
        self._run(f"apt-get update -qq && apt-get install -qq --allow-downgrades {PACKAGE}=1")

    def publish(self, version: str, postinst: str = "true", name: str = PACKAGE, label: str = "Lab") -> None:
        """A package with a program, and a configuration file that each version changes."""
        control = f"Package: {name}\nVersion: {version}\nArchitecture: all\nMaintainer: lab\nDescription: lab"
        self._run(f"""set -e; cd $(mktemp -d); chmod 755 .; mkdir -p DEBIAN etc usr/bin
            echo {shlex.quote(control)} >DEBIAN/control; echo /etc/{name}.conf >DEBIAN/conffiles
            printf '#!/bin/sh\\n%s\\n' {shlex.quote(postinst)} >DEBIAN/postinst; chmod 755 DEBIAN/postinst
            echo {version} >etc/{name}.conf; cp /usr/bin/sleep usr/bin/{name}
            dpkg-deb -Znone --build . {FOLDER}/{name}.deb; label={label}; {_INDEX}""")

    def withdraw(self, name: str) -> None:
        self._run(f"rm {FOLDER}/{name}.deb; {_INDEX}")

    def repack(self, number: int) -> None:
        """Debian's packages with higher versions: their own scripts restart their daemons."""
        self._run(f"""set -e; for one in {FOLDER}/debian/*.deb; do
              cd $(mktemp -d -p /var/tmp); dpkg-deb --raw-extract $one tree
              sed -i '/^Version:/s/$/+lab{number}/' tree/DEBIAN/control
              dpkg-deb -Znone --build tree {FOLDER}/$(dpkg-deb --field $one Package).deb; rm -r tree
            done; {_INDEX}""")

    def installed(self, name: str = PACKAGE) -> str:
        return self._run(f"dpkg-query --show --showformat='${{Version}}' {name}")
