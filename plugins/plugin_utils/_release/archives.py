# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Unpacks a zip or tar archive on the controller, within the limits, and piece by piece."""

from __future__ import annotations

import importlib
import io
import lzma
import os
import stat
import struct
import tarfile
import time
import zipfile
import zlib
from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import partial
from pathlib import Path, PurePosixPath
from typing import IO, NamedTuple, cast

from ...module_utils._application.model import ReleaseError
from .limits import Tally

DAMAGED = (
    *(tarfile.TarError, zipfile.BadZipFile, zlib.error, lzma.LZMAError, struct.error),
    *(EOFError, OverflowError, RuntimeError, ValueError),
)
_PIECE = 1 << 16
_LONGEST_LINK = 4095
# The modules that open a tar archive: plain, or compressed. Python has the last from 3.14.
_TAR_OPENERS = ("io", "gzip", "bz2", "lzma", "compression.zstd")
# Bytes of one member's headers, and of the zeros after the last member.
_LONGEST_HEADER, _LONGEST_END = 1 << 20, 1 << 26
_TAR_FILES, _TAR_EXTENSIONS, _TAR_EMPTY = b"07\0", b"xgLK", b"123456"
_ZIP_ENCRYPTED, _ZIP_UTF8 = 0x1, 0x800
_ZIP_UNIX_TIME, _ZIP_NTFS_TIME = 0x5455, 0x000A
_SECONDS_1601_TO_1970 = 11_644_473_600


class _Member(NamedTuple):
    """A folder has no content. That of a symbolic link is where it leads; ``same_as`` is a hard link's file."""

    name: str
    mode: int = 0
    written: float = 0
    content: Iterable[bytes] | None = None
    same_as: str = ""


def unpack(path: Path, work: Path) -> None:
    """Raise ReleaseError, OSError or one of DAMAGED unless all of the archive is in the folder."""
    tally = Tally(work)
    # In this order: a tar archive that ends with a zip file passes for one.
    if stream := _open_tar(path):
        with stream:
            _survey_tar(stream, Tally(work))
            stream.seek(0)
            _extract(_of_tar(stream, tally), work.resolve(), tally)
    elif zipfile.is_zipfile(path):
        Tally(work).add(entries=_zip64_entries(path))
        _extract(_of_zip(path, tally), work.resolve(), tally)
    else:
        raise ReleaseError(
            "is not a complete archive. Fetch it again, or pack it as zip, or as tar with gzip, bzip2 or xz."
        )


def _extract(members: Iterator[_Member], work: Path, tally: Tally) -> None:
    for one in members:
        path = _inside(work, one.name)
        if one.content is None and not one.same_as:
            _make_folder(path, tally)
            continue
        _make_folder(path.parent, tally, named=False)
        original = _inside(work, one.same_as).resolve() if one.same_as else None
        if original == path:
            continue
        # Of two members with one name the later counts, and what is linked to the earlier stays as it is.
        path.unlink(missing_ok=True)
        if original:
            tally.add(original.stat().st_size, entries=0)
            os.link(original, path)
        elif stat.S_ISLNK(one.mode):
            path.symlink_to(_link_target(one))
        else:
            with path.open("xb") as file:
                file.writelines(one.content or ())
            path.chmod(0o600 | one.mode & 0o100)
            os.utime(path, (max(0, min(time.time(), one.written)),) * 2)


def _inside(work: Path, name: str) -> Path:
    parts = PurePosixPath(name.lstrip("/")).parts
    path = work.joinpath(*parts)
    if ".." in parts or not path.resolve().is_relative_to(work):
        raise ReleaseError(f"has {name[:200]}, which lies outside it. Pack it from the application's own folder.")
    return path


def _make_folder(path: Path, tally: Tally, named: bool = True) -> None:
    """Folders that are no members count as well."""
    if not path.is_dir():
        _make_folder(path.parent, tally, named=False)
        tally.add(entries=0 if named else 1)
        path.mkdir()


def _link_target(link: _Member) -> str:
    target = b""
    for piece in link.content or ():
        target += piece
        if len(target) > _LONGEST_LINK:
            raise ReleaseError(f"has the link {link.name[:200]}, whose target is too long for a path. Pack it again.")
    return os.fsdecode(target)


def _open_tar(path: Path) -> IO[bytes] | None:
    """The archive without its compression, if it begins as tar does."""
    for opener in _TAR_OPENERS:
        with suppress(ImportError):
            stream = importlib.import_module(opener).open(path, "rb")
            with suppress(OSError, *DAMAGED):
                if (first := stream.read(tarfile.BLOCKSIZE)) != bytes(tarfile.BLOCKSIZE):
                    tarfile.TarInfo.frombuf(first, "utf-8", "surrogateescape")
                stream.seek(0)
                return io.BufferedReader(stream, _PIECE)
            stream.close()
    return None


def _survey_tar(stream: IO[bytes], tally: Tally) -> None:
    """Add up the headers before anything is written, many times faster than tarfile. What is unusual is left to it."""
    while len(header := stream.read(tarfile.BLOCKSIZE)) == tarfile.BLOCKSIZE:
        kind = header[156]
        try:
            size = int(header[124:136].strip(b"\0 "), 8)
        except ValueError:
            return
        if kind in _TAR_EMPTY:
            tally.add()
            continue
        if kind in _TAR_FILES and size >= 0:
            tally.add(size)
        elif kind in _TAR_EXTENSIONS and 0 <= size <= _LONGEST_HEADER:
            tally.add(size, entries=0)
        else:
            return
        if size:
            stream.seek(size + -size % tarfile.BLOCKSIZE, os.SEEK_CUR)


class _Rationed:
    """A stream of which only so much may be read: tarfile holds a header in memory, however long it says it is."""

    def __init__(self, stream: IO[bytes]) -> None:
        self._stream, self.tell, self.seek, self.ration = stream, stream.tell, stream.seek, _LONGEST_HEADER

    def read(self, size: int) -> bytes:
        if not 0 <= size <= self.ration:
            raise ReleaseError(f"has a header of more than {_LONGEST_HEADER >> 20} MiB. Pack it again with plain tar.")
        self.ration -= size
        return self._stream.read(size)

    def seekable(self) -> bool:
        return True


def _of_tar(stream: IO[bytes], tally: Tally) -> Iterator[_Member]:
    rationed = _Rationed(stream)
    with tarfile.TarFile(fileobj=cast("IO[bytes]", rationed)) as archive:
        while one := archive.next():
            # It would keep every header.
            archive.members.clear()  # type: ignore[attr-defined]
            if one.size < 0 or len(archive.pax_headers) > 100:
                raise EOFError("it is damaged")
            tally.add(one.size)
            rationed.ration = one.size + _LONGEST_HEADER
            if one.issym():
                yield _Member(one.name, stat.S_IFLNK, content=[os.fsencode(one.linkname)])
            elif one.islnk():
                yield _Member(one.name, same_as=one.linkname)
            elif not one.isdev():
                file = archive.extractfile(one)
                yield _Member(one.name, one.mode, one.mtime, _pieces(file, _PIECE) if file else None)
            rationed.ration = _LONGEST_HEADER
        stream.seek(archive.offset)
    # tarfile takes what it cannot read for the end, and does not get as far as the checksum.
    zeros = 0
    for piece in _pieces(stream, _PIECE):
        zeros += len(piece)
        if piece.strip(b"\0") or zeros > _LONGEST_END:
            raise EOFError("it is cut short or damaged")
    if not zeros:
        raise EOFError("it is cut short or damaged")


def _pieces(file: IO[bytes], size: int) -> Iterator[bytes]:
    return iter(partial(file.read, size), b"")


def _zip64_entries(path: Path) -> int:
    """The count at the end of a zip of more than 65,535 members, else 0. zipfile would load them all first."""
    with path.open("rb") as file:
        file.seek(max(0, path.stat().st_size - 2 * _PIECE))
        records = file.read().rpartition(b"PK\5\6")[0][-76:]
    return int.from_bytes(records[32:40], "little") if records.startswith(b"PK\6\6") else 0


def _of_zip(path: Path, tally: Tally) -> Iterator[_Member]:
    with zipfile.ZipFile(path) as archive:
        for one in archive.infolist():
            # zipfile gives no more of a member than this.
            tally.add(one.file_size)
            if one.flag_bits & _ZIP_ENCRYPTED:
                raise ReleaseError("has a password. Pack it without one.")
        for one in archive.infolist():
            name = one.filename.replace("\\", "/")
            if not one.flag_bits & _ZIP_UTF8:
                # Many write UTF-8 without saying so.
                with suppress(UnicodeError):
                    name = name.encode("cp437").decode()
            with archive.open(one) as file:
                size = _PIECE
                if one.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
                    # Of these zipfile expands at once all that it reads, and 40 bytes of bzip2 can hold 45 MB.
                    size = 32 if one.compress_type == zipfile.ZIP_BZIP2 else 1024
                    file.MIN_READ_SIZE = size  # type: ignore[attr-defined]
                content = None if name.endswith("/") else _pieces(file, size)
                yield _Member(name, one.external_attr >> 16, _zip_time(one), content)


def _zip_time(member: zipfile.ZipInfo) -> float:
    """From an extra field, which is in UTC. The usual one names no zone: like unzip, take the controller's."""
    extra = member.extra
    while len(extra) >= 4:
        kind, size = struct.unpack_from("<HH", extra)
        field, extra = extra[4 : 4 + size], extra[4 + size :]
        if kind == _ZIP_UNIX_TIME and len(field) >= 5 and field[0] & 1:
            return int.from_bytes(field[1:5], "little", signed=True)
        if kind == _ZIP_NTFS_TIME and len(field) >= 16 and field[4:6] == b"\1\0":
            return int.from_bytes(field[8:16], "little") // 10**7 - _SECONDS_1601_TO_1970
    return time.mktime((*member.date_time, 0, 0, -1))
