# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A repository's key that opens at once."""

from __future__ import annotations

import base64
import hashlib
import json
import os
import subprocess
from pathlib import Path

from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes
from cryptography.hazmat.primitives.poly1305 import Poly1305


def make_cheap(folder: Path, password: str) -> None:
    """restic's own takes half a second to open, at each call."""
    environment = {**os.environ, "RESTIC_PASSWORD": password}
    master = subprocess.check_output(["restic", "--no-cache", "--repo", folder, "cat", "masterkey"], env=environment)
    salt, nonce = os.urandom(64), os.urandom(16)
    key = hashlib.scrypt(password.encode(), salt=salt, n=2, r=1, p=1, dklen=64)
    data = Cipher(algorithms.AES(key[:32]), modes.CTR(nonce)).encryptor().update(master)
    pad = Cipher(algorithms.AES(key[32:48]), modes.CTR(nonce)).encryptor().update(bytes(16))
    sealed = {"salt": salt, "data": nonce + data + Poly1305.generate_tag(key[48:] + pad, data)}
    text = json.dumps(
        {"kdf": "scrypt", "N": 2, "r": 1, "p": 1} | {k: base64.b64encode(v).decode() for k, v in sealed.items()}
    )
    next((folder / "keys").iterdir()).unlink()
    (folder / "keys" / hashlib.sha256(text.encode()).hexdigest()).write_text(text)
