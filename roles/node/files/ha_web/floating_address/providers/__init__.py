# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Each provider is a module with a class ``Api``."""

from __future__ import annotations

from collections.abc import Mapping
from importlib import import_module
from typing import Any

from .base import ApiError, Provider


def connect(settings: Mapping[str, Any]) -> Provider:
    """A host has the SDK of its own provider alone."""
    if not settings["api"]:
        raise ApiError("Only directors have the provider's credentials.")
    provider: Provider = import_module(f"{__name__}.{settings['api']['provider']}").Api(settings)
    return provider
