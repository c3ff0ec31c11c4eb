---
minor_changes:
  - "``ha_web_mail_relay`` takes a mapping with ``host``, ``user``, ``password`` and ``sender``. Pages, tasks, workers
    and alerts then send by TLS with a checked certificate, through a queue on each host. A stuck queue is a finding,
    and ``ha-web test-mail`` sends a test. See ``docs/mail.md``."
  - "PHP's command line, and so tasks and workers, has ``php_settings`` except those that limit a request, APCu, and a
    database timeout of an hour. ``php_cli_settings`` overrides them. A running worker gets them at its next start."
  - "``validate`` warns of an application that cannot send mail. ``ha_web_mail_relay: false`` says that it need not."
breaking_changes:
  - "``ha_web_mail_relay: NAME:587`` and ``NAME:465`` now use TLS, and install Postfix. For a relay that has no TLS at
    that port, write its address in place of its name."
bugfixes:
  - "Tasks and workers lost their mail despite ``ha_web_mail_relay``."
  - "PHP greets the relay with a full name, gives it the address of ``From`` as the envelope's sender, and waits for it
    for at most 15 s."
