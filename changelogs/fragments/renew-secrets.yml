---
minor_changes:
  - The playbook ``renew_secrets`` renews database passwords and the applications' secrets while the site serves, and
    logs everybody out, as after a break-in. Former secrets are kept for what was encrypted with them. See
    ``docs/break-in.md``.
  - An application's new command ``log_out`` ends its logins in that playbook.
  - A restore keeps an application's secrets if they were renewed after the backup.
