# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: Give all web servers the same release of each application
    version_added: 0.4.0
    description:
      - The applications are those of C(ha_web_applications). The role needs the topology of the role C(validate), and
        all web servers in one batch.
    options:
      application_release:
        description:
          - V(same) is the release that was deployed last, or that of the source where no server has any. V(new) is
            that of the source, V(former) the one before the last.
        type: str
        choices: [same, new, former]
        default: same
      application_copy:
        description:
          - What to do when a C(shared) or C(local) folder with files moves. V(true) copies the files,
            V(false) uses the new folder as it is. Without it such a change is refused.
        type: bool
        version_added: 0.5.0
      application_names:
        description: The applications to work on; all if it is empty.
        type: list
        elements: str
        default: []
