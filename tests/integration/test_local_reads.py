# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What ha-web-local-reads makes of a brick's records. The soak visits has it beside GlusterFS itself."""

from __future__ import annotations

import os
import uuid

import pytest
from ha_web.storage.local_reads import has_missed, protects

ME, OTHER = "trusted.afr.v-client-0", "trusted.afr.v-client-1"
TOP = "00000000-0000-0000-0000-000000000001"


def handle(brick, gfid):
    (brick / ".glusterfs/indices/xattrop").mkdir(parents=True, exist_ok=True)
    (brick / ".glusterfs/indices/xattrop" / gfid).touch()
    path = brick / ".glusterfs" / gfid[:2] / gfid[2:4] / gfid
    path.parent.mkdir(parents=True, exist_ok=True)
    return path


@pytest.mark.parametrize("name", [".", "folder", "file", "link"])
def test_only_the_brick_that_is_blamed_has_missed_something(tmp_path, name):
    (tmp_path / "folder").mkdir()
    (tmp_path / "file").touch()
    (tmp_path / "link").symlink_to("file")
    handle(tmp_path, TOP).symlink_to("../../..")
    handle(tmp_path, str(uuid.uuid4())).symlink_to(f"../../00/00/{TOP}/folder")
    for one in ("file", "link"):
        os.link(tmp_path / one, handle(tmp_path, str(uuid.uuid4())), follow_symlinks=False)
    # Of a file that was deleted.
    handle(tmp_path, str(uuid.uuid4()))
    for attribute, counters in ((ME, bytes(12)), (OTHER, bytes(11) + b"\1")):
        os.setxattr(tmp_path / name, attribute, counters, follow_symlinks=False)
    assert [has_missed(str(tmp_path), one) for one in (ME, OTHER)] == [False, True]


def test_host_without_its_disk_vouches_for_nobody(tmp_path):
    with pytest.raises(FileNotFoundError):
        has_missed(str(tmp_path), ME)


def test_what_protects_pictures(tmp_path):
    harmless = [
        "# Require ip 192.0.2.1\nphp_flag engine 0\nAddHandler cgi-script .php\nOptions -ExecCGI",
        "<Files *.php>\r\ndeny from all\r\n</Files>",
        '<FilesMatch "\\.(?i:php)$">\n<IfModule mod_authz_core.c>\nRequire all denied\n</IfModule>\n</FilesMatch>',
        '<FilesMatch "\\.(php[0-9]?|phtml|pl)$">\nOrder allow,deny\n</FilesMatch>',
        "RewriteCond %{HTTP_ACCEPT} webp\nRewriteRule (.+) $1.webp [T=image/webp,L]",
    ]
    protecting = [
        *("Require all denied", "\ufeffDENY from 192.0.2.1", "Order allow,deny", "Req\\\nuire all denied"),
        '<FilesMatch "\\.(php|jpg)$">\nRequire all denied\n</FilesMatch>',
        "<Files *.php>\ndeny from all\n</Files>\nRequire valid-user\n<Files a>\n</Files>",
        *("RewriteRule . - [NC,F]", "RewriteRule . /index.php", "RewriteRule .* https://login.test/"),
        "#" * 20000,
    ]
    file = tmp_path / ".htaccess"
    assert not protects(str(file))
    for text in harmless + protecting:
        file.write_text(text)
        assert protects(str(file)) == (text in protecting), text
    for make in (os.mkfifo, lambda path: os.symlink("/dev/zero", path), os.mkdir):
        file.unlink()
        make(file)
        assert protects(str(file))
