# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
minor_changes:
  - monitor role - each application and site has a row and charts with its requests, errors, response times, release
    and maintenance. New alerts are C(HaWebPagesFailing) and C(HaWebMaintenanceDiffers).
  - monitor role - the page lists consequences below their cause, shows free disk space, and names tiers in its picture.
  - monitor role - C(monitor_mail) is who gets one mail for each cause, and one when it is over. A relay that refuses is
    the alert C(HaWebMailFailing).
  - exporter role - web servers count requests by site, from the new log C(/var/log/nginx/ha-web-requests.log).
