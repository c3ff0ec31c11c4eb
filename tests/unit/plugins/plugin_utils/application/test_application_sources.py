# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Folders, archives and repositories as people bring them."""

from __future__ import annotations

import base64
import io
import os
import shutil
import struct
import subprocess
import tarfile
import threading
import time
import tracemalloc
import zipfile
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application, ReleaseError
from ansible_collections.lvs.ha_web.plugins.plugin_utils._release import limits
from ansible_collections.lvs.ha_web.plugins.plugin_utils._release.source import Packed, pack

FILES = {"public/index.php": "<?php\r\n", "public/größe 1.css": "a {}" * 2000}
COMMIT = "git add -A; git -c user.name=a -c user.email=a@example.org commit -qm a"


@pytest.fixture(autouse=True)
def shop(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("shop/public").mkdir(parents=True)
    for name, content in FILES.items():
        Path("shop", name).write_bytes(content.encode())


def packed(source: str, made_by: str = "", **keys: Any) -> Packed:
    subprocess.run(["sh", "-ec", made_by], check=True)
    return pack(Application("app", "", "", source, public="public", **keys), Path.cwd())


@pytest.mark.parametrize(
    ("source", "made_by"),
    [
        ("./shop/", "chmod -R go= shop; touch shop/.DS_Store; mkdir shop/.git; touch -d @0 shop/public/*"),
        ("shop.tar", "tar cf shop.tar -C shop ."),
        ("shop.tgz", "tar czf shop.tgz -C shop public"),
        ("shop.TAR.XZ", "touch ._shop; tar cJf shop.TAR.XZ shop ._shop"),
        ("shop.tar.gz", "tar cPf shop.tar.gz $PWD/shop"),
        ("shop.zip", "mkdir __MACOSX; python3 -m zipfile -c shop.zip shop __MACOSX"),
        ("shop.git", f"cd shop; git init -q; {COMMIT}; git clone -q --bare . ../shop.git"),
    ],
)
def test_the_same_content_is_the_same_release(source: str, made_by: str) -> None:
    assert packed("shop").name == packed(source, made_by).name
    with tarfile.open("release.tar.gz") as archive:
        assert {one.name: one.mode for one in archive} == {"public": 0o755, **dict.fromkeys(FILES, 0o644)}
        assert all(one.mtime for one in archive)


def test_zip_of_windows() -> None:
    with zipfile.ZipFile("shop.zip", "w") as archive:
        for name, content in FILES.items():
            archive.writestr(name.replace("/", "\\"), content)
    assert packed("shop.zip").name == packed("shop").name


def test_ref_is_taken_and_not_what_lies_in_the_folder() -> None:
    first = packed("shop").name
    assert packed("shop", f"cd shop; git init -q; {COMMIT}; git tag v1; echo >>public/index.php").name != first
    assert packed("shop", ref="v1").name == first.replace("shop", "v1")
    with pytest.raises(ReleaseError, match="cannot provide v2"):
        packed("shop", ref="v2")


def test_links_stay_inside() -> None:
    made = packed("shop", "ln -s $PWD/shop/public shop/web; ln -s ../logs shop/logs", local=["logs"])
    with tarfile.open(made.archive) as archive:
        assert {one.name: one.linkname for one in archive if one.issym()} == {"web": "public"}


@pytest.mark.parametrize(
    ("made_by", "words"),
    [
        ("", "does not exist, relative to /"),
        ("mkdir x", "has no files"),
        ("touch x", "is not a complete archive"),
        ("echo '<html>Not found' >x", "is not a complete archive"),
        ("python3 -m zipfile -c x shop; truncate -s -30 x", "is not a complete archive"),
        ("tar czf x shop; truncate -s -4 x", "cannot be read"),
        ("tar cf x shop; truncate -s 1024 x", "cut short"),
        ("cd shop; tar cPf ../x ../shop", "lies outside it"),
        ("ln -s ../elsewhere shop/lib; tar cf x shop", "has the link lib, which leads out of it"),
        ("cp -r shop/public x", "has no public; at its top are: größe 1.css, index.php"),
    ],
)
def test_what_is_no_release(made_by: str, words: str) -> None:
    with pytest.raises(ReleaseError, match=words):
        packed("x", made_by)


def members(made: Packed) -> dict[str, tarfile.TarInfo]:
    with tarfile.open(made.archive) as archive:
        return {one.name: one for one in archive}


def test_name_is_that_of_earlier_versions() -> None:
    assert packed("shop", "touch shop/public.txt; ln -s public shop/web").name == "shop-da3bc17e"


@pytest.mark.parametrize(
    ("source", "made_by"), [("shop", ""), ("x", "tar cf x shop"), ("x", "python3 -m zipfile -c x shop")]
)
def test_no_file_is_of_the_future(source: str, made_by: str) -> None:
    made = packed(source, f"touch -d '9 hours' shop/public shop/public/*; {made_by}")
    assert max(one.mtime for one in members(made).values()) <= time.time()


@pytest.mark.parametrize(
    "extra",
    [struct.pack("<HHBi", 0x5455, 5, 1, 10**9), struct.pack("<HHIHH3Q", 10, 32, 0, 1, 24, 126444736 * 10**9, 0, 0)],
    ids=["Unix", "NTFS"],
)
def test_zip_that_says_its_time_in_utc(extra: bytes) -> None:
    member = zipfile.ZipInfo("public/index.php", (2001, 9, 9, 10, 46, 40))
    member.extra = extra
    with zipfile.ZipFile("x", "w") as archive:
        archive.writestr(member, "<?php")
    assert members(packed("x"))["public/index.php"].mtime == 10**9


EVERY_KIND = [
    ("shop", ""),
    ("x", "tar czf x shop"),
    ("x", "tar cJf x --format=pax --sparse shop"),
    ("x", "python3 -m zipfile -c x shop"),
    ("shop/.git", f"cd shop; git init -q; {COMMIT}"),
]


@pytest.mark.parametrize(("source", "made_by"), EVERY_KIND)
def test_pointer_of_git_lfs(source: str, made_by: str) -> None:
    pointer = f"version https://git-lfs.github.com/spec/v1\noid sha256:{'0' * 64}\nsize 12345\n"
    Path("shop/public/logo.png").write_text(pointer)
    with pytest.raises(ReleaseError, match=r"pointer of Git LFS in the place of public/logo\.png"):
        packed(source, made_by)


@pytest.mark.parametrize(("source", "made_by"), EVERY_KIND)
@pytest.mark.parametrize(("limit", "words"), [("MOST_BYTES", "holds more than"), ("MOST_ENTRIES", "files and folders")])
def test_limits(source: str, made_by: str, limit: str, words: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(limits, limit, {"MOST_BYTES": 500_000, "MOST_ENTRIES": 2}[limit])
    with pytest.raises(ReleaseError, match=words):
        packed(source, f"truncate -s 1M shop/large; {made_by}")
    assert not Path("release.tar.gz").exists()


@pytest.mark.parametrize("form", ["gnu", "pax"])
def test_sparse_file_of_200_gb(form: str) -> None:
    with pytest.raises(ReleaseError, match="more than 4 GiB"):
        packed("x", f"truncate -s 200G shop/large; tar czf x --sparse --format={form} shop; rm shop/large")


def test_full_disk_of_the_controller(monkeypatch: pytest.MonkeyPatch) -> None:
    usage = shutil.disk_usage(".")._replace(free=1 << 20)
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: usage)
    with pytest.raises(ReleaseError, match="more than the 1 MiB that are free"):
        packed("shop", "truncate -s 2M shop/large")


@pytest.mark.parametrize(
    ("source", "made_by"),
    [("shop", ""), ("x", "tar cf - shop | cat - shop/large | gzip -1 >x"), ("x", "python3 -m zipfile -c x shop")],
)
def test_large_file_is_streamed(source: str, made_by: str) -> None:
    tracemalloc.start()
    try:
        assert packed(source, f"truncate -s 16M shop/large; {made_by}").room > 16 << 20
        assert tracemalloc.get_traced_memory()[1] < 2 << 20
    finally:
        tracemalloc.stop()


@pytest.mark.parametrize("form", [tarfile.GNU_FORMAT, tarfile.PAX_FORMAT])
@pytest.mark.parametrize(("length", "words"), [(5000, "target is too long"), (2 << 20, "header of more than 1 MiB")])
def test_endless_link(form: int, length: int, words: str) -> None:
    link = tarfile.TarInfo("link")
    link.type, link.linkname = tarfile.SYMTYPE, "a" * length
    with tarfile.open("x", "w:gz", format=form) as archive:
        archive.addfile(link)
    with pytest.raises(ReleaseError, match=words):
        packed("x")


def test_hard_links_and_members_that_stand_twice() -> None:
    made_by = "ln shop/public/index.php shop/a; ln shop/a shop/._b; tar cf x --sort=name shop shop/a"
    first = packed("x", f"{made_by}; rm shop/a; echo later >shop/a; tar rf x shop/a")
    assert first.name.removeprefix("x") == packed("shop").name.removeprefix("shop")


def test_hard_link_that_leads_out() -> None:
    link = tarfile.TarInfo("public/stolen")
    link.type, link.linkname = tarfile.LNKTYPE, "../shop/public/index.php"
    with tarfile.open("x", "w") as archive:
        archive.addfile(link, io.BytesIO())
    with pytest.raises(ReleaseError, match="lies outside it"):
        packed("x")


def test_export_ignore_also_in_submodules(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("GIT_CONFIG_COUNT", "1")
    monkeypatch.setenv("GIT_CONFIG_KEY_0", "protocol.file.allow")
    monkeypatch.setenv("GIT_CONFIG_VALUE_0", "always")
    made_by = f"""mkdir -p lib/tests shop/docs; touch lib/a.php lib/tests/b shop/docs/c shop/d.md
    printf '/tests export-ignore\\n.git* export-ignore\\n' >lib/.gitattributes
    printf 'docs/ export-ignore\\n*.md export-ignore\\n.git* export-ignore\\n' >shop/.gitattributes
    cd lib; git init -q; {COMMIT}; cd ../shop; git init -q
    git submodule -q add ../lib; git submodule -q add ../lib unwanted
    git config -f .gitmodules submodule.unwanted.update none; {COMMIT}; cd ../lib; touch later; {COMMIT}"""
    assert set(members(packed("shop", made_by, ref="HEAD"))) == {"public", *FILES, "lib", "lib/a.php", "unwanted"}


@pytest.fixture
def forge(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[tuple[str, list[str]]]:
    """Git's own server behind a login: its address, and the logins that it takes. git writes its commands to trace."""
    subprocess.run(["sh", "-ec", f"cd shop; git init -q; {COMMIT}"], check=True)
    logins: list[str] = []

    class Handler(BaseHTTPRequestHandler):
        def answer(self) -> None:
            if base64.b64decode(self.headers.get("Authorization", "")[6:]).decode() not in logins:
                self.wfile.write(b"HTTP/1.0 401 No\r\nWWW-Authenticate: Basic\r\n\r\n")
                return
            path, _mark, query = self.path.partition("?")
            known = {"PATH_INFO": path, "QUERY_STRING": query, "REQUEST_METHOD": self.command}
            known |= {"GIT_PROJECT_ROOT": str(tmp_path), "GIT_HTTP_EXPORT_ALL": "1", "PATH": os.environ["PATH"]}
            known |= {"CONTENT_TYPE": self.headers.get("Content-Type", ""), "GIT_PROTOCOL": "version=2"}
            asked = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            said = subprocess.run(["git", "http-backend"], env=known, input=asked, capture_output=True, check=False)
            self.wfile.write(b"HTTP/1.0 200 OK\r\n" + said.stdout)

        do_GET = do_POST = answer  # noqa: N815

    monkeypatch.setenv("GIT_TRACE", str(tmp_path / "trace"))
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        yield f"127.0.0.1:{server.server_port}/shop", logins
        server.shutdown()


@pytest.mark.parametrize(
    ("written", "login"),
    [
        ("me:sesame", "me:sesame"),
        ("me@example.org:ses@me#sesame", "me@example.org:ses@me#sesame"),
        ("me:a%2F'sesame", "me:a/'sesame"),
        ("sesame", "sesame:"),
    ],
)
def test_login_is_in_no_message_and_no_command(forge: tuple[str, list[str]], written: str, login: str) -> None:
    address, logins = forge
    with pytest.raises(ReleaseError, match="cannot provide HEAD") as refused:
        packed(f"http://{written}@{address}")
    logins.append(login)
    assert packed(f"http://{written}@{address}").name == packed("shop").name
    assert "sesame" not in str(refused.value) + Path("trace").read_text()


def test_password_with_a_slash(forge: tuple[str, list[str]]) -> None:
    with pytest.raises(ReleaseError, match="Write that / as %2F") as refused:
        packed(f"http://me:sesame/sesame@{forge[0]}")
    assert "sesame" not in str(refused.value)
