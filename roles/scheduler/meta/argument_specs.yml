# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: Run scheduled tasks and workers on the web servers
    version_added: 0.5.0
    description:
      - The tasks are those of C(ha_web_tasks) and of the applications, the workers those of the applications.
      - The role needs the topology of the role C(validate).
    options: {}
  uninstall:
    short_description: Stop tasks and workers, and uninstall the scheduler
    version_added: 0.5.0
    description:
      - The database C(ha_web_scheduler) stays.
    options: {}
