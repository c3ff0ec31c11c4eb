# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The bytes of a file that may be compressed."""

from __future__ import annotations

import bz2
import gzip
import lzma
import re
import subprocess
import tempfile
import zipfile
import zlib
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from typing import IO, Any, cast

from ..sql import GaleraError

BLOCK = 2**20
_PACKED: dict[bytes, Any] = {b"\x1f\x8b": gzip.open, b"BZh": bz2.open, b"\xfd7zXZ": lzma.open}
# pzstd begins with a frame that is to be skipped.
_ZSTD = (b"\x28\xb5\x2f\xfd", b"\x50\x2a\x4d\x18")
_UNPACK = "Unpack it, and name the dump."
_OTHERS = {
    rb"(?s).{257}ustar": f"The file is a tar archive. {_UNPACK}",
    rb"7z\xbc\xaf": f"The file is a 7z archive. {_UNPACK}",
    rb"Rar!": f"The file is a RAR archive. {_UNPACK}",
    rb"\x04\x22\x4d\x18": f"The file is packed with lz4. {_UNPACK}",
    rb"\x1f\x8b|BZh|\xfd7zXZ|\x28\xb5\x2f\xfd|PK\x03\x04": f"The file is packed several times. {_UNPACK}",
    rb"Salted__|age-encryption|-----BEGIN (?:PGP|AGE)": "The file is encrypted. Decrypt it, and name the dump.",
    rb"XBSTCK01": "The file is a copy of a server's files, in xbstream. Restore it there, and make a dump.",
    rb"PGDMP|SQLite format 3": "The file is of PostgreSQL or SQLite. Name a dump of MariaDB or MySQL.",
}


def blocks(path: str) -> Iterator[bytes]:
    try:
        with ExitStack() as stack:
            file = _unpacked(stack, path)
            block = file.read(BLOCK)
            for magic, words in _OTHERS.items():
                if re.match(magic, block):
                    raise GaleraError(words)
            while block:
                yield block
                block = file.read(BLOCK)
    # A zip archive with a password or an unknown method raises RuntimeError.
    except (OSError, EOFError, RuntimeError, lzma.LZMAError, zipfile.BadZipFile, zlib.error) as error:
        raise GaleraError(f"The dump cannot be read: {error}. Make it again, or unpack it.") from error


def _head(file: IO[bytes]) -> bytes:
    head = file.read(8)
    file.seek(0)
    return head


def _unpacked(stack: ExitStack, path: str) -> IO[bytes]:
    file: IO[bytes] = stack.enter_context(open(path, "rb"))  # noqa: SIM115
    if _head(file).startswith(_ZSTD):
        return stack.enter_context(_zstd(path))
    if _head(file).startswith(b"PK\x03\x04"):
        archive = stack.enter_context(zipfile.ZipFile(file))
        dumps = [one for one in archive.namelist() if re.search(r"(?i)\.sql(\.gz)?$", one) and "__MACOSX" not in one]
        if len(dumps) != 1:
            raise GaleraError(f"The archive has {len(dumps)} files that end in .sql. Unpack it, and name one.")
        file = stack.enter_context(archive.open(dumps[0]))
    # A web server may have compressed phpMyAdmin's gz once more.
    for _layer in range(2):
        head = _head(file)
        for opens in (opens for magic, opens in _PACKED.items() if head.startswith(magic)):
            file = stack.enter_context(opens(file, "rb"))
    return file


@contextmanager
def _zstd(path: str) -> Iterator[IO[bytes]]:
    with open(path, "rb") as packed, tempfile.TemporaryFile() as errors:
        try:
            process = subprocess.Popen(
                ["zstd", "-dcq", "--long=31"], stdin=packed, stdout=subprocess.PIPE, stderr=errors
            )
        except FileNotFoundError:
            raise GaleraError("The dump is packed with zstd, which this host lacks. Run site, or unpack it.") from None
        with process:
            yield cast("IO[bytes]", process.stdout)
        if process.returncode:
            errors.seek(0)
            raise OSError("zstd says " + errors.read().decode(errors="replace").rpartition(" : ")[2].strip())
