# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
minor_changes:
  - ensure module - ``changes`` lists the changed steps in words, and an error names its step.
bugfixes:
  - >-
    ensure module - with ``each``, only ``{item}`` and ``{item[key]}`` are replaced, now also in lists and mappings.
    Other braces failed the step. Doubled braces are no longer halved: if you doubled them as a workaround, undo that.
