# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A bytecode cache for stock Ansible, for tests that take no times. To use it, put a copy on PYTHONPATH.

Ansible compiles a collection's plugins anew for each task, and a node compiles each module twice, with all that it
imports. The cache is the folder of that copy.
"""

import marshal
import os
import sys
import zipimport
from _imp import _fix_co_filename, source_hash  # type: ignore[attr-defined]
from types import CodeType


def _cached(source: bytes, filename: str, mode: str, **_options: object) -> CodeType:
    path = f"{os.path.dirname(__file__)}/{source_hash(0, source).hex()}.{sys.implementation.cache_tag}"
    try:
        with open(path, "rb") as stored:
            code: CodeType = marshal.loads(stored.read())
    except OSError:
        code = compile(source, filename, mode, dont_inherit=True)
        if os.access(os.path.dirname(path), os.W_OK):
            with open(f"{path}.{os.getpid()}", "wb") as new:
                marshal.dump(code, new)
            os.replace(new.name, path)
    _fix_co_filename(code, filename)
    return code


vars(zipimport)["compile"] = _cached
if os.path.basename(sys.argv[0]) == "ansible-playbook":
    from ansible.utils.collection_loader import _collection_finder

    vars(_collection_finder)["compile"] = _cached
