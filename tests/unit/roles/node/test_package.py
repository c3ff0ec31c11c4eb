# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The package as a node gets it, and what is removed of earlier ones."""

from __future__ import annotations

import re
import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path

from ansible_collections.lvs.ha_web.plugins.plugin_utils._node.package import package
from ha_web.commands import COMMANDS
from ha_web.unused import unused
from lab.settings import REPO

IMPORT_ALL = """
import sys
sys.path += sys.argv[1:3]
sys.modules["ansible"] = None
for name in sys.argv[3:]:
    __import__(name)
"""


def test_it_needs_neither_ansible_nor_the_rest_of_the_collection(tmp_path):
    made, modules = package(), []
    for one in made["files"]:
        place = Path(one["dest"]).relative_to(made["folder"])
        (tmp_path / place).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(one["src"], tmp_path / place)
        # These two start when they are imported.
        if place.suffix == ".py" and place.stem not in ("__main__", "wsgi"):
            modules.append(".".join(place.with_suffix("").parts))
    assert {f"ha_web.{one}" for one in COMMANDS.values() if not one.endswith(".sh")} <= set(modules)
    libraries = sysconfig.get_path("purelib")
    subprocess.run([sys.executable, "-IBS", "-c", IMPORT_ALL, tmp_path, libraries, *modules], check=True)


def test_roles_call_only_commands_that_exist_and_template_no_program():
    templates = {file: file.read_text() for file in REPO.glob("roles/*/templates/**/*.j2")}
    called = set(re.findall(r"/usr/local/bin/ha-web ([a-z%-]+)", "".join(templates.values())))
    called = {one.replace("%j", channel) for one in called for channel in ("mail", "webhook", "heartbeat")}
    assert len(called) > 20 and called <= COMMANDS.keys()
    assert [file.name for file, text in templates.items() if re.search(r"(?m)^#!/", text)] == ["ha-web.j2"]


def test_only_own_programs_that_nothing_names_are_unused(tmp_path):
    files = {
        "usr/lib/ha-web/0123456789ab/ha_web": "",
        "usr/lib/ha-web/ba9876543210/ha_web": "",
        "usr/local/bin/ha-web": "/usr/lib/ha-web/ba9876543210",
        **{f"usr/local/lib/ha-web/{name}": "" for name in ("keep", "nat", "watch-storage", "my-script")},
        "etc/systemd/system/ha-web-nat@.service": "ExecStart=/usr/local/lib/ha-web/nat",
        "proc/7/cmdline": "bash\0/usr/local/lib/ha-web/keep\0",
    }
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    assert [Path(one).name for one in unused(str(tmp_path))] == ["0123456789ab", "watch-storage"]
