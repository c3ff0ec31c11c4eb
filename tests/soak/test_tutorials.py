# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""docs/tutorial.md and then docs/moving-wordpress.md, as they stand."""

from __future__ import annotations

import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import time
from contextlib import ExitStack
from pathlib import Path
from types import SimpleNamespace
from urllib.parse import quote, urlsplit

import pytest
import yaml
from lab import backup_server, playbook, provider, stock
from lab.authority import ROOTS, Authority
from lab.cluster import Cluster
from lab.edited_site import EditedSite
from lab.engine import namespace
from lab.in_nodes.provider_api import TOKEN
from lab.measure import mail_provider
from lab.on_call import SHARED
from lab.provider import FLOATING, HOSTS
from lab.report import wait_for
from lab.settings import BUILD, NETNS, REPO
from lab.tools import applications

HERE = Path(__file__).with_name("tutorials")
EDITOR = REPO / "molecule/web/files/editor.py"
FOLDER = BUILD / "tutorials"
CLIENT = provider.OWN["client"]
TUTORIAL, MOVING = "tutorial.md", "moving-wordpress.md"
BLOG, NEWS = "www.example.test", "news.example.test"
OLD_PASSWORD, OLD_UPLOADS = "of the old site", "/var/www/html/wp-content/uploads"
# What must differ from the pages, in this order.
OURS = {
    "restic@192.0.2.9": f"vault@{CLIENT}",
    "192.0.2.8": CLIENT,
    "example.org": "example.test",
    "https://wordpress.org/latest.tar.gz": (FOLDER / "latest.tar.gz").as_uri(),
    "provider: hetzner": f"provider: hetzner\n  endpoint: {provider.API}/v1",
    "the token for the API": TOKEN,
    "what your mail provider asks for": mail_provider.PASSWORD.replace("'", "''"),
}
INSTALL = "apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -qq --yes --no-install-recommends"
# WordPress asks its makers for updates and news.
OFFLINE = "<?php define('WP_HTTP_BLOCK_EXTERNAL', true);"


def program(file, script):
    file.write_text(f"#!/bin/sh\n{script}\n")
    file.chmod(0o755)


def code(name, release):
    """Return a folder with WordPress."""
    folder = applications.unpacked("wordpress", FOLDER / name, release)
    (folder / "wp-content/mu-plugins").mkdir(exist_ok=True)
    (folder / "wp-content/mu-plugins/offline.php").write_text(OFFLINE)
    return folder


def furnish(home, cluster):
    """Give a controller what the page says that you need: a clone, logins, a name, and trust in the CA."""
    shutil.rmtree(home / ".ansible/collections")
    (home / "ha_web").symlink_to(REPO)
    (home / ".ssh").mkdir()
    known = home / "known_hosts"
    known.write_text(known.read_text().replace(provider.OWN["host3"], provider.PUBLIC["host3"]))
    # SSH does not look into $HOME.
    config = home / ".ssh/config"
    config.write_text(f"IdentityFile {home}/key\nUserKnownHostsFile {home}/known_hosts\nBatchMode yes\n")
    for name in ("ssh", "sftp", "scp"):
        program(home / "bin" / name, f'exec {shutil.which(name)} -F {config} "$@"')
    program(home / "bin/editor", f'cat {home}/typed >>"$1"')
    cluster.run("client", f"echo '{(home / 'key.pub').read_text()}' >>~vault/.ssh/authorized_keys")
    (home / "roots.pem").write_text(cluster.run("client", f"cat {ROOTS}"))


def point(reader, address, roots, everybody=True):
    """Let the moving site's name lead to an address, and the reader's curl trust a file of certificates."""
    names = {BLOG: FLOATING, NEWS: address}
    resolved = "".join(f"resolve {name}:{port}:{to}\n" for name, to in names.items() for port in (80, 443))
    (reader.home / ".curlrc").write_text(f"cacert {reader.home / roots}\n{resolved}")
    hosts = "".join(f"{to} {name}\n" for name, to in names.items())
    reader.cluster.run("client", f'others=$(grep -v example.test /etc/hosts); echo "{hosts}$others" >/etc/hosts')
    if everybody:
        reader.authority.point(NEWS, "")
        reader.authority.point(NEWS, address)


@pytest.fixture(scope="module")
def reader():
    """Somebody with a shell, which is in the folder ``at``, and the machines of the first section."""
    shutil.rmtree(FOLDER, ignore_errors=True)
    # Only the lab reads this inventory: the one that is deployed is on the page.
    nodes = EditedSite("tutorials/nodes", REPO / "molecule/rented/inventory/hosts.yml")
    nodes.variables |= {"ha_web_applications": [], "lab_volumes": ["/srv"]}
    for host in nodes.groups["directors"]["hosts"].values():
        host["lab_image"] = "bare"
    cluster = Cluster(nodes.inventory)
    if not cluster.engine.is_embedded:
        pytest.skip("the reader needs routes to the rented hosts, and only the embedded engine's are the lab's")
    for one in ("destroy.yml", "create.yml"):
        playbook.output(cluster.engine, cluster.inventory, SHARED / one)
    subprocess.run(["tar", "-czf", "latest.tar.gz", code("wordpress", "trixie").name], cwd=FOLDER, check=True)
    for host in HOSTS:
        cluster.run(host, f"{INSTALL} openssh-server sudo iproute2 procps && systemctl stop ssh")
    router = provider.Provider(cluster)
    router.build()
    backup_server.start(cluster)
    mail = mail_provider.Provider(cluster)
    authority = Authority(cluster, 0, 90 * 86400)
    authority.introduce(HOSTS)
    with ExitStack() as stack:
        stack.callback(playbook.output, cluster.engine, cluster.inventory, SHARED / "destroy.yml")
        stack.enter_context(router.reached_from_the_lab())
        home = stack.enter_context(stock.controller(cluster)).home
        furnish(home, cluster)
        sudo = json.loads((home / "login.json").read_text())["all"]["vars"]["ansible_become_password"]
        relay = f"  host: {mail_provider.NAME}\n"
        ours = {**OURS, "what sudo asks admin for": sudo, relay: f"{relay}  ca: {json.dumps(mail.declared['ca'])}\n"}
        made = SimpleNamespace(cluster=cluster, authority=authority, home=home, at=home, ours=ours, secrets={})
        made.mail, made.router = mail, router
        point(made, CLIENT, "roots.pem")
        yield made


def shell(reader, script):
    """Run commands as in the reader's terminal, and return what it shows. All is in build/tutorials/terminal.log."""
    home, log = reader.home, FOLDER / "terminal.log"
    path = os.pathsep.join(map(str, (home / "bin", Path(sys.executable).parent, os.environ["PATH"])))
    begun = time.monotonic()
    with log.open("a") as terminal:
        print(f"$ {script.strip()}", file=terminal, flush=True)
        start = terminal.tell()
        done = subprocess.run(
            [*namespace.inside(NETNS), "bash", "-eo", "pipefail", "-c", f"{script}\npwd >{home}/at"],
            env={"HOME": str(home), "LANG": "C.UTF-8", "PATH": path, "EDITOR": "editor"},
            cwd=reader.at,
            stdin=subprocess.DEVNULL,
            stdout=terminal,
            stderr=subprocess.STDOUT,
            check=False,
        )
    said = log.read_bytes()[start:].decode(errors="replace")
    print(f"{time.monotonic() - begun:5.0f} s  {script.strip()}")
    assert not done.returncode, said[-6000:]
    assert not [name for name, secret in reader.secrets.items() if secret in script + said]
    reader.at = Path((home / "at").read_text().strip())
    return said


def blocks(reader, page, number):
    """Return language and text of the blocks of a step."""
    text = (REPO / "docs" / page).read_text()
    for theirs, ours in reader.ours.items():
        text = text.replace(theirs, ours)
    [step] = re.findall(rf"^## {number}\b.*?(?=^## |\Z)", text, re.M | re.S)
    return re.findall(r"^```(\w+)\n(.*?)^```$", step, re.M | re.S)


def patch(folder, diff):
    heading, *lines = diff.splitlines(keepends=True)
    file = folder / heading.split()[-1]
    old, new = ("".join(line[1:] for line in lines if line[0] != other) for other in "+-")
    assert old in file.read_text()
    file.write_text(file.read_text().replace(old, new))


def follow(reader, page, *numbers):
    """Do what steps say, and return what the terminal has shown."""
    shown = ""
    for number in numbers:
        left, said = blocks(reader, page, number), ""
        while left:
            language, text = left.pop(0)
            if language == "sh":
                if re.search("ansible-vault (create|edit)", text):
                    _yaml, typed = left.pop(0)
                    (reader.home / "typed").write_text(typed)
                    reader.secrets |= yaml.safe_load(typed)
                    # It opens an editor only in a terminal.
                    text = f"script --quiet --return --command {shlex.quote(text)} /dev/null"
                said = shell(reader, text)
                shown += said
            elif language == "text":
                for line in text.splitlines():
                    wanted = ".*".join(re.escape(part) for part in " ".join(line.split()).split("..."))
                    assert re.search(wanted, " ".join(said.split())), f"{line!r} is not in: {said[-6000:]}"
            elif language == "diff":
                patch(reader.at, text)
            else:
                [(append, name)] = re.findall(r"\A# (at the end of )?(\S+)\n", text)
                with (reader.at / name).open("a" if append else "w") as file:
                    file.write(text)
    return shown


def editor(reader, name, password, *act):
    return reader.cluster.python("client", EDITOR, f"https://{name}", password, *act).strip()


@pytest.mark.step
def test_project_with_its_vault(reader):
    follow(reader, TUTORIAL, 1, 2, 3)
    lab = yaml.safe_load((HERE / "lab.yml").read_text())
    lab["acme_directory"] = reader.authority.variables["acme_directory"]
    (reader.at / "inventory/group_vars/all/lab.json").write_text(json.dumps(lab))
    follow(reader, TUTORIAL, 4)
    plain = b"".join(one.read_bytes() for one in reader.at.rglob("*") if one.is_file() and "wordpress" not in one.parts)
    assert not [secret for secret in (*reader.secrets.values(), "PRIVATE KEY") if secret.encode() in plain]


@pytest.mark.step
def test_deployment_on_a_bare_host(reader):
    for host in HOSTS:
        reader.cluster.run(host, "! dpkg-query --show nginx && ! dpkg-query --show mariadb-server")
    follow(reader, TUTORIAL, 5)


@pytest.mark.step
def test_site_has_https_mail_and_an_editor(reader):
    follow(reader, TUTORIAL, 6)
    reader.mail.expect("Test mail from")
    password = reader.secrets["vault_editor_password"]
    reader.hello = editor(reader, BLOG, password, "post", "Hello")
    shell(reader, f"curl -fsS {reader.hello} | grep 'All about Hello'")
    editor(reader, BLOG, password, "upload", "first.pdf", 1)


def test_backup_is_verified(reader):
    said = " ".join(follow(reader, TUTORIAL, 7).split())
    assert re.search(r"can be restored: [\d,]+ rows, 1 file, 1 release", said), said


@pytest.mark.step
def test_two_more_hosts_get_the_site(reader):
    follow(reader, TUTORIAL, 8)
    bricks = [uploads(reader, host, "/srv/ha-web/bricks/ha-web-blog-wp-content-uploads/20*") for host in HOSTS]
    assert [len(one) for one in bricks] == [1] * 3
    assert bricks[1:] == bricks[:2]


def test_first_host_may_die_and_somebody_is_told(reader):
    before = len(reader.mail.mails("host1"))
    reader.cluster.kill("host1")
    try:
        reader.router.wait_for_holder("host2", "host3")
        shell(reader, f"curl -fsS --max-time 60 --retry 5 --retry-all-errors {reader.hello} | grep 'All about Hello'")
        wait_for("a mail about host1", lambda: len(reader.mail.mails("host1")) > before, 300, 2)
    finally:
        reader.cluster.power_on("host1")
    ask = "ha-web status --timeout 10; true"
    wait_for("no fault", lambda: "No faults." in reader.cluster.run("host2", ask), 300, 5)


def write(reader, title, file):
    """Post and upload as the moving site's editor, wherever its name leads."""
    post = editor(reader, NEWS, OLD_PASSWORD, "post", title)
    editor(reader, NEWS, OLD_PASSWORD, "upload", file, 1)
    reader.posts[post] = title


def uploads(reader, node, folder):
    """Return the checksums of files by their paths."""
    lines = reader.cluster.run(node, f"cd {folder} && find . -type f -exec sha256sum {{}} +").splitlines()
    return {path: digest for digest, path in (line.split("  ./") for line in lines)}


def has_everything(reader, address, files):
    """See that a server has all posts at their old addresses, the plugin with its table, and these files."""
    curl = f"curl -fsS --resolve {NEWS}:443:{address}"
    for post, title in reader.posts.items():
        page = shell(reader, f"{curl} {post} | grep -E 'All about|Motto'")
        assert f"All about {title}." in page
        assert "Motto: déjà vu" in page
    assert len(files) > len(reader.posts)
    for path, digest in files.items():
        assert digest in shell(reader, f"{curl} https://{NEWS}/wp-content/uploads/{quote(path)} | sha256sum")


def status(reader, path="/"):
    return shell(reader, f"curl -sS -o /dev/null -w '%{{http_code}}' https://{NEWS}{path}")


@pytest.mark.step
def test_old_site_is_copied(reader):
    cluster = reader.cluster
    cluster.run("client", f"mkdir -p ~/.ssh && cp ~vault/.ssh/authorized_keys ~/.ssh && {INSTALL} rsync")
    shell(reader, f"rsync -a {code('old', 'bookworm')}/ root@{CLIENT}:/var/www/html/")
    "".join(cluster.stream("client", ["sh", "-c", (HERE / "old_server.sh").read_text(), "-", NEWS, OLD_PASSWORD]))
    (reader.home / "old.pem").write_text(cluster.run("client", f"cat {ROOTS} /etc/letsencrypt/archive/fullchain.pem"))
    point(reader, CLIENT, "old.pem")
    reader.posts = {}
    write(reader, "Grüße aus 東京 🎉", "old.pdf")
    follow(reader, MOVING, 1, 2, 3)
    assert "converted to InnoDB: old_motto" in follow(reader, MOVING, 4)


@pytest.mark.step
def test_copy_works_before_the_name_moves(reader):
    assert "Old news" in follow(reader, MOVING, 5)
    has_everything(reader, FLOATING, uploads(reader, "client", OLD_UPLOADS))
    reader.cluster.run("host2", "! grep --recursive 'old secret' /srv/applications/news/releases")
    point(reader, FLOATING, "old.pem", everybody=False)
    reader.trial = editor(reader, NEWS, OLD_PASSWORD, "post", "Trial")
    point(reader, CLIENT, "old.pem")


@pytest.mark.step
def test_last_copy(reader):
    write(reader, "Ещё одна", "late.pdf")
    refused = shell(reader, "! ansible-playbook lvs.ha_web.database_import -e database=news -e dump=move/news.sql")
    assert "-e import_overwrite=true" in " ".join(refused.split())
    follow(reader, MOVING, 6)
    assert status(reader) == "503"
    follow(reader, MOVING, 4)
    has_everything(reader, FLOATING, uploads(reader, "client", OLD_UPLOADS))
    point(reader, FLOATING, "old.pem")
    assert status(reader, urlsplit(reader.trial).path) == "404"


@pytest.mark.step
def test_name_moves(reader):
    follow(reader, MOVING, 7)
    point(reader, FLOATING, "roots.pem")
    write(reader, "Nouveauté", "new.pdf")
    files = uploads(reader, "host3", "/srv/ha-web/news-wp-content-uploads")
    assert uploads(reader, "client", OLD_UPLOADS).items() < files.items()
    has_everything(reader, FLOATING, files)
    assert "5 files, 2 releases" in " ".join(follow(reader, MOVING, 8).split())


def test_way_back(reader):
    files = uploads(reader, "host3", "/srv/ha-web/news-wp-content-uploads")
    follow(reader, MOVING, "The way back")
    point(reader, CLIENT, "old.pem")
    has_everything(reader, CLIENT, files)
    write(reader, "Back again", "back.pdf")
