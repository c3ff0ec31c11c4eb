# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Archives, versions, failed builds and the places of builds. Scenario roles builds the stand-in with a real PHP."""

from __future__ import annotations

import hashlib
import io
import tarfile
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._eaccelerator_build.php import Php
from ansible_collections.lvs.ha_web.plugins.module_utils._eaccelerator_build.places import Places, key
from ansible_collections.lvs.ha_web.plugins.module_utils._eaccelerator_build.source import (
    RefusedError,
    Source,
    lacking,
    unfit,
)

STAND_IN = Path(__file__).parents[3] / "native/stand_in"
WHOLE = ("top/config.m4", "top/eaccelerator.c")


def packed(*names: str) -> bytes:
    """Files of the stand-in under these names; what it does not have becomes a link."""
    content = io.BytesIO()
    with tarfile.open(fileobj=content, mode="w:bz2") as archive:
        for name in names:
            member, file = tarfile.TarInfo(name), STAND_IN / Path(name).name
            text = file.read_bytes() if file.exists() else b""
            member.size, member.type = len(text), tarfile.REGTYPE if text else tarfile.SYMTYPE
            archive.addfile(member, io.BytesIO(text))
    return content.getvalue()


def read(content: bytes) -> Source:
    return Source("source.tar", content, hashlib.sha256(content).hexdigest().upper())


def test_archive_tells_its_version_and_is_unpacked_without_its_top(tmp_path: Path) -> None:
    source = read(packed(*WHOLE))
    source.unpack(tmp_path)
    assert source.version == "0.9.6.1-stand-in"
    assert (tmp_path / "config.m4").read_bytes() == (STAND_IN / "config.m4").read_bytes()


@pytest.mark.parametrize(
    ("names", "reason"),
    [
        (["top/eaccelerator.c"], "no config.m4"),
        (["top/config.m4"], "no EACCELERATOR_VERSION"),
        (["config.m4"], "outside of its one directory"),
        ([*WHOLE, "other/config.m4"], "outside of its one directory"),
        ([*WHOLE, "top/../../config.m4"], "leads elsewhere"),
        ([*WHOLE, "/top/config.m4"], "leads elsewhere"),
        ([*WHOLE, "top/link"], "is a link"),
    ],
)
def test_archive_of_another_shape_is_refused(names: list[str], reason: str) -> None:
    with pytest.raises(RefusedError, match=reason):
        read(packed(*names))


def test_damaged_archive_is_refused() -> None:
    with pytest.raises(RefusedError, match="sha256 is 0000"):
        Source("source.tar", packed(*WHOLE), "0" * 64)
    for content in (b"", b"<html>", packed(*WHOLE)[:300]):
        with pytest.raises(RefusedError, match="not a complete tar file"):
            read(content)


@pytest.mark.parametrize(
    ("name", "having"),
    [
        ("shm_size", ["0.9.5.3", "0.9.6-rc1", "0.9.6.1", "1.0-dev"]),
        ("shm_max", ["0.9.5.3", "0.9.6-rc1", "0.9.6.1"]),
        ("name_space", ["0.9.5.3"]),
        ("--with-eaccelerator-shared-memory", ["0.9.5.3"]),
    ],
)
def test_directives_are_known_by_version(name: str, having: list[str]) -> None:
    assert [one for one in ("0.9.5.3", "0.9.6-rc1", "0.9.6.1", "1.0-dev") if not lacking(one, [name])] == having


@pytest.mark.parametrize(
    ("php", "refused"),
    [("5.1.6", ["0.9.6.1"]), ("5.2.17", []), ("5.3.3-7+squeeze", ["0.9.5.3", "1.0-dev"])],
)
def test_only_what_works_is_promised(php: str, refused: list[str]) -> None:
    assert [one for one in ("0.9.5.3", "0.9.6.1", "1.0-dev") if unfit(one, php)] == refused


def commands(folder: Path, **scripts: str) -> Php:
    for name, text in {"php-config": "echo 5.3.29", "phpize": "", **scripts}.items():
        (folder / name).write_text(f"#!/bin/sh\n{text}\n")
        (folder / name).chmod(0o755)
    return Php(folder / "php-config")


def test_failed_configure_ends_the_build_with_its_own_words(tmp_path: Path) -> None:
    php = commands(tmp_path, configure='echo checking; echo "configure: error: $3 by $PHP_AUTOCONF"; exit 1')
    (tmp_path / "Makefile").write_text("all:\n\ttouch made\n")
    with pytest.raises(RefusedError, match=r"configure failed.*\nconfigure: error: --odd by autoconf2.69$"):
        php.build(tmp_path, ["--odd"], "2.69")
    assert not (tmp_path / "made").exists()


def test_what_is_no_php_config_is_refused(tmp_path: Path) -> None:
    for path in (tmp_path / "php-config", Path("/usr/bin/env")):
        with pytest.raises(RefusedError, match="is not the php-config"):
            Php(path)


def test_another_opcode_cache_is_refused_but_not_apcu_or_itself(tmp_path: Path) -> None:
    ini = tmp_path / "eaccelerator.ini"
    ini.write_text("zend_extension = eaccelerator.so\n")
    (tmp_path / "other.ini").write_text("extension=apcu.so\n;extension=xcache.so\n")
    commands(tmp_path, php="echo apc; echo apcu").refuse_other_caches(ini)
    (tmp_path / "other.ini").write_text("extension=apc.so\n")
    with pytest.raises(RefusedError, match=r"\(xcache, .*/other.ini\)"):
        commands(tmp_path, php="echo XCache").refuse_other_caches(ini)


def used(folder: Path, ini: str, *flags: str) -> Places:
    places = Places(folder, key("a" * 64, "5.3.29", "/lib", flags), ini, {"cache_dir": str(folder)})
    places.cache.mkdir()
    places.claim.parent.mkdir(exist_ok=True)
    places.claim.touch()
    return places


def test_other_flags_have_another_cache_and_the_old_build_goes(tmp_path: Path) -> None:
    old, new = used(tmp_path, "/a.ini"), used(tmp_path, "/a.ini", "--more")
    assert set(new.unused()) == {str(old.module.parent), str(old.cache)}
    assert old.mark() != new.mark()


def test_what_another_php_uses_stays(tmp_path: Path) -> None:
    old, *others = used(tmp_path, "/a.ini"), used(tmp_path, "/b.ini"), used(tmp_path, "/c.ini", "--own")
    new = used(tmp_path, "/a.ini", "--more")
    assert set(new.unused()) == {str(old.claim), str(old.cache)}
    assert sum(one.first() for one in (new, *others)) == 1


def test_the_version_that_opens_its_folder_gets_one_inside_the_private_one(tmp_path: Path) -> None:
    places = used(tmp_path, "/a.ini")
    assert places.settings("0.9.6.1") == {"debug": "0", "cache_dir": str(places.cache)}
    assert Path(places.settings("1.0-dev")["cache_dir"]).parent == places.cache
