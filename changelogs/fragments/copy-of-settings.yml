---
minor_changes:
  - >-
    application - new ``files`` and ``settings`` are first tried in a twin of the live release, which no visitor
    reaches. If a page of ``warm`` or the command ``each`` fails there, the run stops and the site serves as before.
