---
bugfixes:
  - A new connection to the database no longer fails with ``No route to host`` while the writer stops, on hosts that
    forward packets.
