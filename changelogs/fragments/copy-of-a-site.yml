---
breaking_changes:
  - >-
    A site that is restored at another address is a copy. It runs no tasks or workers, sends no application's mail and
    no heartbeat, makes no backups, and gets none of the original's keys. Where it takes the original's place, add
    ``-e restore_as=successor`` to the restore, or to a later run of ``site``.
  - >-
    Copies from earlier releases have no mark. Run ``site -e restore_as=copy`` on them, then ``renew_secrets``, and
    raise ``acme_key_generation``. Where the original still backs up to the same repository, ``site`` asks once.
