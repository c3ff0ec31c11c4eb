# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Small files that others read at any moment, and so are written at once, and outlast a power loss."""

from __future__ import annotations

import errno
import os


def is_read_only(folder: str) -> bool:
    """Tell whether a folder's file system takes nothing, by a file without a name.

    Its flags do not tell: ext4 that has stopped writing after an error still counts as mounted for writing.
    """
    try:
        os.close(os.open(folder, os.O_TMPFILE | os.O_WRONLY, 0o600))
    except OSError as error:
        return error.errno in (errno.EROFS, errno.EIO)
    return False


def flush(path: str) -> None:
    """Wait until a file's content, or the names in a folder, are on the disk."""
    handle = os.open(path, os.O_RDONLY)
    try:
        os.fsync(handle)
    finally:
        os.close(handle)


def make_folder(path: str, mode: int = 0o755) -> None:
    """Make a folder that is missing, whatever the umask, and also for after a power loss. Missing parents get 0755."""
    if os.path.isdir(path):
        return
    parent = os.path.dirname(os.path.abspath(path))
    make_folder(parent)
    os.makedirs(path, mode, exist_ok=True)
    os.chmod(path, mode)
    flush(parent)


def replace(
    path: str, text: str | bytes, mode: int = 0o644, *, durable: bool = True, owner: tuple[int, int] | None = None
) -> None:
    """Write a file so that nobody reads half of it.

    Args:
        durable: nor after a power loss. What is written anew every few seconds need not wait for the disk.

    Raises:
        OSError: the file is whole, and may be the old one.
    """
    # The module tempfile would cost each daemon a megabyte.
    temporary = os.path.join(os.path.dirname(path), f".{os.urandom(8).hex()}")
    handle = os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    try:
        with os.fdopen(handle, "wb") as file:
            file.write(text.encode() if isinstance(text, str) else text)
            file.flush()
            if owner:
                os.fchown(handle, *owner)
            os.fchmod(handle, mode)
            if durable:
                os.fsync(handle)
        os.replace(temporary, path)
    except BaseException:
        os.unlink(temporary)
        raise
    if durable:
        flush(os.path.dirname(os.path.abspath(path)))


def replace_anyway(path: str, text: str, *, durable: bool = True) -> None:
    """Do the same, also on a full disk: it has no room for another file, and the old one keeps its own.

    Raises:
        OSError: there is no old one, or the text needs more room than it has.
    """
    try:
        replace(path, text, durable=durable)
    except OSError as error:
        if error.errno not in (errno.ENOSPC, errno.EDQUOT):
            raise
        data = text.encode()
        handle = os.open(path, os.O_WRONLY)
        try:
            os.write(handle, data)
            os.ftruncate(handle, len(data))
            if durable:
                os.fsync(handle)
        finally:
            os.close(handle)
