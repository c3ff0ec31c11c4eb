# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The key build, with bubblewrap and Composer."""

from __future__ import annotations

import json
import multiprocessing
import os
import shutil
import subprocess
import tarfile
import time
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import pytest
from ansible import context
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application, ReleaseError
from ansible_collections.lvs.ha_web.plugins.plugin_utils._application import declaration
from ansible_collections.lvs.ha_web.plugins.plugin_utils._fields import Problems
from ansible_collections.lvs.ha_web.plugins.plugin_utils._release import build, limits
from ansible_collections.lvs.ha_web.plugins.plugin_utils._release.source import Packed, Target, pack

TARGET = Target("8.2.7")
COMPOSER = "composer install --no-dev"


@pytest.fixture(autouse=True)
def shop(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """In a folder that another user can reach."""
    with TemporaryDirectory() as folder:
        monkeypatch.chdir(folder)
        Path("out").mkdir()
        commit({"public/index.php": "<?php"})
        yield


def commit(files: dict[str, Any]) -> None:
    for name, content in files.items():
        Path("shop", name).parent.mkdir(parents=True, exist_ok=True)
        Path("shop", name).write_text(content if isinstance(content, str) else json.dumps(content))
    script = "git init -q; git add -A; git -c user.name=a -c user.email=a@example.org commit -qm a"
    subprocess.run(["sh", "-ec", script], cwd="shop", check=True)


def built(command: str, target: Target = TARGET, same_run: bool = False, **keys: Any) -> Packed:
    for record in () if same_run else Path().glob("built-*"):
        record.unlink()
    return pack(Application("app", "", "", "shop", "HEAD", command, public="public", **keys), Path("out"), target)


def content(made: Packed) -> dict[str, str]:
    """The files, and where links lead."""
    with tarfile.open(made.archive) as archive:
        return {x.name: x.linkname or archive.extractfile(x).read().decode() for x in archive if not x.isdir()}


def failure(command: str, **keys: Any) -> str:
    with pytest.raises(ReleaseError) as caught:
        built(command, **keys)
    assert not list(Path("out").iterdir())
    return str(caught.value)


def library(php: str, **config: Any) -> None:
    package = {"name": "acme/lib", "version": "1.0.0", "require": {"php": php, "ext-of-servers": "*"}}
    repositories = [{"type": "path", "url": "lib"}, {"packagist.org": False}]
    commit(
        {
            "lib/composer.json": {**package, "autoload": {"files": ["hello.php"]}},
            "lib/hello.php": "<?php echo 'hello';",
            "composer.json": {"require": {"acme/lib": "*"}, "repositories": repositories, **config},
        }
    )


def test_composer_installs_for_the_php_of_the_servers() -> None:
    library(">=9.1.3")
    assert "your php version (8.2.7; overridden via config.platform" in failure(COMPOSER)
    made = content(built(f"{COMPOSER}; test -f vendor/acme/lib/hello.php", Target("9.1")))
    assert made["vendor/acme/lib"] == "../../lib"
    assert "/acme/lib/hello.php" in made["vendor/composer/autoload_files.php"]
    assert not Path("shop/vendor").exists()


def test_own_pin_of_a_later_php_is_refused() -> None:
    library(">=9.1", config={"platform": {"php": "9.1.0"}})
    assert "demands PHP 9.1, and the servers have 8.2" in failure(COMPOSER)


def test_name_is_of_what_goes_in() -> None:
    command = "head -c 9 /dev/urandom | base64 >random"
    first = built(command)
    files, again = content(first), built(command, Target("8.2.8"), build_env={"https_proxy": "x", "COMPOSER_AUTH": "y"})
    assert (again.name, content(again) != files) == (first.name, True)
    others = [built(f"{command} "), built(command, build_env={"VITE_KEY": "a"}), built(command, Target("8.4.1"))]
    commit({"more": ""})
    assert len({one.name for one in [first, *others, built(command)]}) == 5


def test_one_run_builds_once() -> None:
    command = "head -c 9 /dev/urandom | base64 >random; touch public/a.sql"
    files = content(first := built(command))
    again = built(command, same_run=True)
    assert (again, content(again), len(again.notes)) == (first, files, 1)


def test_nothing_runs_in_check_mode_or_for_a_kept_release() -> None:
    planned = built("exit 1", TARGET._replace(check=True))
    assert (planned.archive, "would be built" in planned.notes[0]) == (None, True)
    assert built("exit 1", TARGET._replace(kept=frozenset([planned.name]))) == Packed(planned.name, None, 0)


def look_around() -> None:
    Path("vault-password").write_text("open sesame")
    os.environ["OF_CONTROLLER"] = "open sesame"
    with subprocess.Popen(["sleep", "1234"]) as other:
        try:
            command = f"""
            for path in {Path.cwd()} {Path.home()} /etc/shadow /etc/ansible /var /run/user; do
                test ! -e $path
            done
            for path in /usr/x /etc/x /x /run/build; do if touch $path; then exit 1; fi; done
            touch /tmp/x ~/x; whoami >user; grep Cap[PEA] /proc/self/status >rights
            cat /proc/[0-9]*/environ /proc/[0-9]*/cmdline >seen || true; echo $GIVEN >given
            mkdir -p locked/in; echo a >locked/in/file; chmod 0 locked/in/file locked/in locked .
            """
            made = content(built(command, build_env={"GIVEN": "it's $HOME"}))
        finally:
            other.kill()
    assert "GIVEN=" in made["seen"]
    assert not [word for word in ("sesame", "1234", "SSH_AUTH") if word in made["seen"].replace(os.getcwd(), "")]
    assert (made["user"], made["given"], made["locked/in/file"]) == ("build\n", "it's $HOME\n", "a\n")
    assert set(made["rights"].split()[1::2]) == {"0" * 16}
    assert os.listdir("out") == ["release.tar.gz"]


@pytest.mark.parametrize("user", {os.geteuid(), os.geteuid() or 4321})
def test_build_sees_nothing_of_the_controller(user: int) -> None:
    def as_user() -> None:
        if user != os.geteuid():
            subprocess.run(["chown", "-R", f"{user}:{user}", "."], check=True)
            os.environ["HOME"] = os.getcwd()
            os.setgid(user)
            os.setuid(user)
        os.umask(0o077)
        look_around()

    process = multiprocessing.get_context("fork").Process(target=as_user)
    process.start()
    process.join()
    assert process.exitcode == 0


def test_programs_of_path_are_there_and_secrets_among_them_are_not(monkeypatch: pytest.MonkeyPatch) -> None:
    with TemporaryDirectory() as tools:
        script = """mkdir -p bin/group_vars lib share; printf '#!/bin/sh\\necho made' >lib/tool; chmod -R 755 .
        ln -s ../lib/tool bin; for file in bin/password bin/hosts bin/group_vars/all share/x; do echo no >$file; done"""
        subprocess.run(["sh", "-ec", script], cwd=tools, check=True)
        given = {"vault_ids": [f"live@{tools}/bin/password"], "inventory": [f"{tools}/bin/hosts"]}
        monkeypatch.setattr(context, "CLIARGS", given)
        assert "name its folder in PATH of build_env" in failure("tool")
        made = built(f"tool >made; grep -rhs no {tools} >>made || true", build_env={"PATH": f"{tools}/bin:/usr/bin"})
    assert content(made)["made"] == "made\n"


@pytest.mark.parametrize(
    ("program", "words"),
    [("", "has no bubblewrap"), ("echo 'bwrap: No permissions'; exit 1", "cannot isolate the build: bwrap: No perm")],
)
def test_no_build_without_isolation(program: str, words: str, monkeypatch: pytest.MonkeyPatch) -> None:
    Path("bin").mkdir()
    Path("bin/git").symlink_to(shutil.which("git"))
    if program:
        Path("bin/bwrap").write_text(f"#!/bin/sh\n{program}")
        Path("bin/bwrap").chmod(0o755)
    monkeypatch.setenv("PATH", str(Path("bin").resolve()))
    assert words in failure("true", target=TARGET._replace(check=True))


def test_failure_shows_the_end_without_secrets(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("HTTPS_PROXY", "http://proxy.example.org")
    given = {
        "COMPOSER_AUTH": json.dumps({"bearer": {"example.org": "s3cret/one"}}),
        "MIRROR": "https://me:s3cret%2Ftwo@example.org",
        "PEM": "s3cret three\ns3cret four",
    }
    command = r"""seq 100000; env; echo s3cret/one s3cret/two; printf '\033[31mred\377\033[0m\n' >&2; false; echo on"""
    said = failure(command, build_env=given)
    assert "ended with status 1" in said
    assert "\n  100000\n" in said
    assert "\n  ${COMPOSER_AUTH} ${MIRROR}\n  red\ufffd\nCorrect" in said
    assert "s3cret" not in said
    assert "The controller has https_proxy" in said
    assert len(said) < 2000


def test_slow_build_shows_progress_and_is_stopped(monkeypatch: pytest.MonkeyPatch, capfd: Any) -> None:
    monkeypatch.setattr(build, "PROGRESS_S", 0)
    said = failure("echo fetching $TOKEN; exec >&- 2>&-; sleep 600", once_timeout=2, build_env={"TOKEN": "s3cret"})
    assert "was stopped after 2 s. Its output ends:\n  fetching ${TOKEN}\n" in said
    assert " s: fetching ${TOKEN}\n" in capfd.readouterr().err


def runs(word: bytes) -> bool:
    return word in subprocess.run("cat /proc/[0-9]*/cmdline", shell=True, capture_output=True, check=False).stdout


def test_no_process_outlives_it() -> None:
    built("setsid sleep 471.25 &")
    assert not runs(b"471.25")


def test_it_ends_with_a_controller_that_is_killed() -> None:
    def wait_until(running: bool) -> None:
        end = time.monotonic() + 60
        while runs(b"471.75") != running:
            assert time.monotonic() < end
            time.sleep(0.05)

    process = multiprocessing.get_context("fork").Process(target=built, args=["setsid sleep 471.75 & wait"])
    process.start()
    try:
        wait_until(running=True)
    finally:
        process.kill()
        process.join()
    wait_until(running=False)


def test_full_disk_stops_it(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(build, "LEAST_FREE", 1 << 60)
    assert "the controller's disk is full" in failure("sleep 600")


def test_what_only_the_build_needs_is_left_out() -> None:
    kept = {"composer.json": "{}", "lang/auth.json": "{}", "old/node_modules/a.js": "", "theme/package.json": "{}"}
    ignoring = "/src export-ignore\n.gitattributes export-ignore\n"
    commit({**kept, "src/app.js": "app", ".npmrc": "", ".gitattributes": ignoring})
    made = built("""
    mkdir -p node_modules/a theme/node_modules vendor/node_modules; cp src/app.js public; mkfifo pipe
    touch auth.json public/hot node_modules/a/b theme/node_modules/b vendor/node_modules/b
    ln -s $PWD/lang public/lang; ln -s ../node_modules/a public/fonts""")
    made_here = {"public/app.js": "app", "vendor/node_modules/b": "", "public/lang": "../lang"}
    assert content(made) == {**kept, **made_here, "public/index.php": "<?php", "public/fonts": "../node_modules/a"}
    assert [note.split(" leads")[0] for note in made.notes] == ["the link 'public/fonts'"]


def test_nothing_is_read_or_removed_through_its_links() -> None:
    commit({"docs/mine": "", ".gitattributes": "docs/mine export-ignore"})
    Path("mine").write_text("mine")
    assert "has the link docs, which leads out of it" in failure(f"rm -r docs; ln -s {Path.cwd()} docs")
    assert Path("mine").read_text() == "mine"


def test_what_it_leaves_has_the_limits_of_a_release(monkeypatch: pytest.MonkeyPatch) -> None:
    assert "holds more than 4 GiB" in failure("truncate -s 5G large")
    assert "has no public" in failure("rm -r public; touch other")
    monkeypatch.setattr(limits, "MOST_ENTRIES", 20)
    assert "more than 20 files" in failure("seq 30 | xargs touch")
    assert built("mkdir node_modules; cd node_modules; seq 30 | xargs touch").archive


def declared(**keys: Any) -> tuple[Application, str]:
    [one] = declaration.read(problems := Problems(), [{"name": "app", "source": "shop.git", **keys}])
    return one, " ".join(map(str, problems.found))


def test_keys() -> None:
    one, said = declared(build="a\r\nb\r\n", build_env={"CI": True, "JOBS": 2, "GONE": None, "EMPTY": ""})
    assert (one.build, one.build_env, said) == ("a\nb", {"CI": "true", "JOBS": "2", "EMPTY": ""}, "")
    one, said = declared(build=False, source="shop/")
    assert (one.build, said) == ("", "")


@pytest.mark.parametrize(
    ("keys", "words"),
    [
        ({"build": True}, "build is not a command"),
        ({"build": ["TOKEN=s3cret npm ci"]}, "build is not a command"),
        ({"build": "make", "source": "shop.zip"}, "needs a git source"),
        ({"build_env": {"A": "s3cret"}}, "build_env is for build"),
        ({"build": "make", "build_env": ["A=s3cret"]}, "not a mapping"),
        ({"build": "make", "build_env": {"A=s3cret": None}}, 'has the name "A=..."'),
        ({"build": "make", "build_env": {"COMPOSER_AUTH": {"bearer": "s3cret"}}}, "to_json"),
        ({"build": "make", "build_env": {"VERSION": 1.10}}, "in quotes"),
        ({"build": "make", "build_env": {"A": "s3cret\0"}}, "zero byte"),
    ],
)
def test_wrong_keys(keys: dict[str, Any], words: str) -> None:
    said = declared(**keys)[1]
    assert words in said
    assert "s3cret" not in said
