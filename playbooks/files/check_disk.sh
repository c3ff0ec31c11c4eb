#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Fails on a node that cannot be written to.
test "$(id --user)" = 0 || { echo "The roles need root. Nothing was changed here. Add --become."; exit 1; }
for folder in /etc /var/lib; do
  why=$(dd if=/dev/zero of=$folder/.ha-web-room bs=1M count=1 status=none 2>&1)
  rm --force $folder/.ha-web-room 2>/dev/null
  test -z "$why" && continue
  echo "$folder is not writable:${why##*:}. Nothing was changed here. Fix that, and run this again."
  exit 1
done
