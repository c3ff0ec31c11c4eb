---
minor_changes:
  - >-
    applications - POSTs to the new key ``logins`` are limited, by default for WordPress' ``wp-login.php`` and
    ``xmlrpc.php`` and Drupal's ``/user/login``. An address may send 60 at once and then 20 a minute to each server, and
    gets 429 for more. At most ``nginx_login_connections`` run at once, and the others wait. Behind a CDN, set
    ``nginx_trusted_proxies``. ``login_rate: false`` turns this off.
  - >-
    Hosts without a time service get ``systemd-timesyncd``, unless they are containers. ``HaWebClockWrong`` and
    ``ha-web status`` also report a clock that is not synchronised.
  - firewall role - ``firewall_monitor_from`` says who may reach the monitor's page.
security_fixes:
  - >-
    nginx role - a request line with one site's name and a header ``Host`` with another's reached the second site in
    Apache, past its settings in nginx.
bugfixes:
  - >-
    monitor role - a host renews its self-signed certificate without a run of ``site``. The hosts now know
    each other by their public keys.
  - >-
    All hosts get ``logrotate``, whose timer no longer waits for a reboot. Logs grew without end on minimal
    installations.
