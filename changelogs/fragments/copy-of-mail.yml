---
bugfixes:
  - >-
    mail - a mail that the relay refuses for the sender's sake waits and is a finding, also where the relay gives a code
    that others use for recipients, as for a blocked account or a quota.
  - mail - a wrong recipient or the size bounces a mail also where the relay gives no enhanced status code.
security_fixes:
  - mail - only root lists or flushes the queue.
