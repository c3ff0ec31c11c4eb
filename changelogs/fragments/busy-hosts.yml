---
minor_changes:
  - Prometheus scrapes and evaluates every 15 s, which leaves more processor time to the site. Alerts come up to 10 s
    later, and 20 s those about flapping.
bugfixes:
  - On a busy host PHP-FPM killed and replaced idle workers without end. ``max_spare_servers`` of a pool now defaults
    to its ``max_children``, so workers that a peak has started keep their memory.
