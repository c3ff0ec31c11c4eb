# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# The same node as image.py makes, for machines with a registry in reach but no mmdebstrap.
ARG RELEASE=bookworm
FROM debian:${RELEASE}
ARG PACKAGES
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends ${PACKAGES} \
    && systemctl --quiet mask getty.target systemd-logind.service apt-daily.timer apt-daily-upgrade.timer \
    && cd /lib/systemd/system \
    && for unit in ipvsadm keepalived nginx apache2 ssh php*-fpm prometheus*; do \
         if [ -e "${unit%.service}.service" ]; then systemctl --quiet disable "${unit%.service}.service"; fi; \
       done \
    && mkdir --parents /etc/systemd/system-generators \
    && for one in /usr/lib/systemd/system-generators/systemd-*; do \
         ln --symbolic /dev/null /etc/systemd/system-generators/${one##*/}; \
       done \
    && rm --force /etc/systemd/system-generators/systemd-sysv-generator \
    && for one in /etc/init.d/*; do test ! -e "$(basename "$one").service" || rm "$one"; done \
    && rm -f /usr/sbin/policy-rc.d \
    && : >/etc/machine-id
CMD ["/sbin/init"]
STOPSIGNAL SIGRTMIN+3
