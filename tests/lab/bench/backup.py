# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Import, backup, proof and restore beside the bare tools, on two Galera members, without the engine."""

from __future__ import annotations

import argparse
import json
import os
import random
import re
import shlex
import shutil
import socket
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import Any

from .. import chroot, galera
from ..report import LabError, say, wait_for
from ..settings import BUILD, RELEASES
from .meter import measured

# Of size 1. A row has about 1 kB.
MEGABYTES, FILES, FILE_BYTES = 100, 5000, 20000
TABLES = ("posts", "comments", "orders", "log")
SHARE = Path("/srv/uploads")
RCLONE = BUILD / "bench-backup-rclone"
OUT = BUILD / "bench-backup"
_S3_PORT = 9000
_S3_LOGIN = {"AWS_ACCESS_KEY_ID": "bench", "AWS_SECRET_ACCESS_KEY": "of-the-benchmark"}
_REQUEST = re.compile(r"serve s3: (GET|HEAD|CREATE|LIST|DELETE)\b")
Record = dict[str, Any]


def _write_dump(file: Path, size: float) -> int:
    """Return its rows."""
    drawn, rows = random.Random(1), round(MEGABYTES * 1000 * size / len(TABLES))
    words = [drawn.randbytes(drawn.randint(1, 6)).hex() for _word in range(20000)]
    with file.open("w") as dump:
        for table in TABLES:
            dump.write(f"CREATE TABLE {table} (id INT PRIMARY KEY, author INT, body TEXT, KEY (author));\n")
            for first in range(0, rows, 1000):
                numbers = range(first, min(first + 1000, rows))
                values = (f"({x},{drawn.randrange(999)},'{' '.join(drawn.choices(words, k=123))}')" for x in numbers)
                dump.write(f"INSERT INTO {table} VALUES {','.join(values)};\n")
    return rows * len(TABLES)


def _write_files(count: int) -> None:
    for number in range(count):
        file = SHARE / f"{number // 2400}/{number // 200 % 12}/{number}.jpg"
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(os.urandom(FILE_BYTES))


@contextmanager
def _s3_server(folder: Path) -> Iterator[int]:
    """Yield its process. It logs each request."""
    (folder / "buckets").mkdir()
    options = [f"--addr=127.0.0.1:{_S3_PORT}", "--etag-hash=", "-vv"]

    def listens() -> bool:
        with suppress(OSError), socket.create_connection(("127.0.0.1", _S3_PORT)):
            return True
        return False

    with subprocess.Popen(
        [RCLONE, "serve", "s3", *options, f"--log-file={folder}/s3.log", folder / "buckets"]
    ) as server:
        try:
            wait_for("rclone serve s3", listens, 60)
            yield server.pid
        finally:
            server.kill()


class Run:
    """Of one size and one kind of repository. The bare tools have a repository of their own, and go first."""

    def __init__(self, members: galera.Members, folder: Path, size: float, s3: int = 0) -> None:
        """``s3`` is the server's process."""
        self.members, self.folder, self.size, self.s3 = members, folder, size, s3
        place = f"s3:http://127.0.0.1:{_S3_PORT}" if s3 else f"{folder}/buckets"
        self.settings = members.backup_settings(
            repository=f"{place}/ours", shares={"uploads": str(SHARE)}, environment=_S3_LOGIN
        )
        restic = {
            "RESTIC_REPOSITORY": f"{place}/bare",
            "RESTIC_PASSWORD": self.settings["password"],
            "RESTIC_CACHE_DIR": f"{folder}/cache",
        }
        self.environment = {**os.environ, **_S3_LOGIN, **restic}
        self.files, self.rows = round(FILES * size), _write_dump(folder / "dump.sql", size)

    def steps(self) -> Iterator[Record]:
        """Yield the figures of each."""
        load = shlex.join(self.members.client())
        dump = "mariadb-dump --no-defaults --single-transaction --routines --events shop"
        saves = f"{dump} | restic backup -q --stdin --stdin-filename=shop.sql; restic backup -q {SHARE}"
        fetches, copies = "restic restore -q latest --path=/shop.sql", f"restic restore -q latest --path={SHARE}"
        alone = f"{load} --init-command='SET wsrep_on = OFF'"
        proves = f"""restic check -q; {fetches} --target=proof; {copies} --target=proof
            {alone} -e 'CREATE DATABASE proof'; {alone} proof < proof/shop.sql; {alone} -e 'DROP DATABASE proof'
            rm -r proof"""
        restores = f"{fetches} --target=.; {load} -e 'DROP DATABASE shop; CREATE DATABASE shop'; {load} shop < shop.sql"
        one = f"{SHARE}/0/0/0.jpg"

        # With one key: restic makes each as hard to open as the machine is fast just then.
        self._bare("restic init -q --repo=buckets/bare; cp -a buckets/bare buckets/ours")
        imports = partial(galera.module, "galera_import", path=f"{self.folder}/dump.sql", database="shop")
        yield self._step("import", imports, f"{load} shop < dump.sql", self._empty_database)
        self._empty_share()
        _write_files(self.files)
        for name in ("backup", "next backup"):
            yield self._step(name, partial(self._backups, "backup"), saves)
        yield self._step("proof", partial(self._backups, "prove"), proves)
        yield self._step("restore database", self._restore_database, restores)
        for name, path, lose in (("files", str(SHARE), self._empty_share), ("one file", one, Path(one).unlink)):
            bare = f"{copies} --include={path} --target=/; sync --file-system {SHARE}"
            yield self._step(f"restore {name}", partial(self._restore_folder, path), bare, lose)
        rows = self.members.sql(f"USE shop; SELECT {' + '.join(f'(SELECT COUNT(*) FROM {x})' for x in TABLES)}", 2)
        if (found := (int(rows), len(list(SHARE.rglob("*.jpg"))))) != (self.rows, self.files):
            raise LabError(f"rows and files are {found} after the restore, not {self.rows, self.files}")
        shutil.rmtree(self.settings["state"])

    def _step(self, name: str, ours: Callable[[], object], bare: str, before: Callable[[], object] = tuple) -> Record:
        record: Record = {"step": name, "size": self.size, "repository": "S3" if self.s3 else "folder"}
        say(f"size {self.size:g}, {record['repository']}: {name}")
        for who, work in (("bare", partial(self._bare, bare)), ("ours", ours)):
            before()
            # Neither pays for what the other has left to apply or to write.
            self.members.sql("SELECT COUNT(*) FROM crm.visits", 2)
            self._bare("sync --file-system .")
            requests = self._requests()
            record[who] = measured(work, self.members.client(), "INSERT INTO crm.visits VALUES ()", [self.s3])
            record[who]["requests"] = self._requests() - requests
        return record

    def _requests(self) -> int:
        return len(_REQUEST.findall((self.folder / "s3.log").read_text(errors="replace"))) if self.s3 else 0

    def _bare(self, script: str) -> None:
        command = ["bash", "-eo", "pipefail", "-c", script]
        subprocess.run(command, cwd=self.folder, env=self.environment, stdout=subprocess.DEVNULL, check=True)

    def _backups(self, operation: str, **given: Any) -> Record:
        return galera.module("backup", operation=operation, settings=json.dumps(self.settings), **given)

    def _empty_database(self) -> None:
        self.members.sql("DROP DATABASE shop; CREATE DATABASE shop")

    def _empty_share(self) -> None:
        self._bare(f"find {SHARE} -mindepth 1 -delete")

    def _restore_database(self) -> None:
        [item] = self._backups("plan", request={"database": "shop", "overwrite": True})["plan"]["databases"]
        self._backups("dump", item=item, file=f"{self.folder}/shop.sql.gz")
        galera.module("galera_import", path=f"{self.folder}/shop.sql.gz", database="shop", first="drop")

    def _restore_folder(self, path: str) -> None:
        self._backups("folder", item=self._backups("plan", request={"folder": path})["plan"]["folders"][0])


def _measure(sizes: Sequence[float], s3: bool) -> Iterator[Record]:
    with galera.members() as members:
        members.sql("CREATE TABLE crm.visits (id INT AUTO_INCREMENT PRIMARY KEY)")
        SHARE.mkdir(parents=True)
        subprocess.run(["mount", "--bind", tempfile.mkdtemp(), SHARE], check=True)
        for size in sizes:
            with tempfile.TemporaryDirectory() as folder:
                yield from Run(members, Path(folder), size).steps()
        if s3:
            with tempfile.TemporaryDirectory() as folder, _s3_server(Path(folder)) as server:
                yield from Run(members, Path(folder), sizes[0], server).steps()


def page(records: Sequence[Record]) -> str:
    """Return the figures as Markdown, with those of the bare tools in brackets."""
    head = "step | size | repository | wall, s | ratio | CPU, s | ratio | memory, MiB | longest write, s | requests"
    lines = [f"| {head} |", "|---" * (head.count("|") + 1) + "|"]
    for one in records:
        ours, bare = one["ours"], one["bare"]
        cells = [one["step"], f"{one['size']:g}", one["repository"]]
        for key in ("wall_s", "cpu_s"):
            cells += [f"{ours[key]:.1f} ({bare[key]:.1f})", f"{ours[key] / bare[key]:.1f}"]
        cells += [f"{ours['peak_mib']:.0f} ({bare['peak_mib']:.0f})", f"{ours['wait_s']:.2f} ({bare['wait_s']:.2f})"]
        lines.append(f"| {' | '.join(cells)} | {ours['requests']} ({bare['requests']}) |".replace(" 0 (0) |", " |"))
    local = [one for one in records if one["repository"] == "folder"]
    smallest = {one["step"]: one for one in reversed(local)}
    if larger := [(smallest[one["step"]], one) for one in local if one is not smallest[one["step"]]]:
        lines += ["", "| step | size grows | wall | CPU | memory |", "|---|---|---|---|---|"]
    for small, large in larger:
        grown = (large["ours"][key] / small["ours"][key] for key in ("wall_s", "cpu_s", "peak_mib"))
        lines.append(
            f"| {large['step']} | {large['size'] / small['size']:g} | {' | '.join(f'{x:.1f}' for x in grown)} |"
        )
    return "\n".join(lines)


def _bring_rclone() -> None:
    """To where the node's system sees it. Debian's is too old."""
    found = shutil.which("rclone")
    if not found or b"s3" not in subprocess.run([found, "serve", "--help"], capture_output=True, check=False).stdout:
        raise LabError("the S3 server is rclone 1.65 or later, statically linked. Put it into the PATH, or add --no-s3")
    BUILD.mkdir(exist_ok=True)
    shutil.copy(found, RCLONE)


def main() -> int:
    """Enter a node's system, and measure there; return the exit code."""
    parser = argparse.ArgumentParser(prog="lab.bench.backup", description=__doc__)
    sizes = f"1 is {MEGABYTES} MB of rows and {FILES:,} files"
    parser.add_argument("--sizes", type=float, nargs="+", default=[1, 10], help=sizes)
    parser.add_argument("--release", choices=RELEASES, default=list(RELEASES)[-1])
    parser.add_argument("--s3", action=argparse.BooleanOptionalAction, default=True, help="the smallest size again")
    given = parser.parse_args()
    try:
        if chroot.MARK not in os.environ:
            if given.s3:
                _bring_rclone()
            return chroot.run(given.release, ["python3", "-m", "lab.bench.backup", *sys.argv[1:]])
        BUILD.mkdir(exist_ok=True)
        records = []
        for record in _measure(sorted(given.sizes), given.s3):
            records.append(record)
            OUT.with_suffix(".json").write_text(json.dumps(records, indent=2) + "\n", encoding="utf-8")
            OUT.with_suffix(".md").write_text(f"{page(records)}\n", encoding="utf-8")
    except (LabError, galera.RefusedError) as error:
        say(f"lab: {error}")
        return 1
    say(page(records))
    return 0


if __name__ == "__main__":
    sys.exit(main())
