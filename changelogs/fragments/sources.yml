# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
bugfixes:
  - apache_configuration filter - returns ``virtual_hosts[].endpoint`` again, as in 0.3.0.
  - nfs - a move copies subfolders called ``lost+found``, ``.snap``, ``#recycle`` and the like, and those that hold a
    file ``.ha-web-move``. It left them out without a word.
  - nfs - a move deletes and overwrites on the new share only what it has put there itself. A share that went into use
    after a move was given up could lose its uploads to a later move. An unfinished copy made by 0.4.0 is not continued;
    empty the new share first.
