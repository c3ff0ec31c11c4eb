---
minor_changes:
  - Schedules with a time zone follow cron when the clocks change. A fixed time that is skipped runs at the change, and
    wildcards run in both of the repeated hours. ``CRON_TZ=`` and ``*/60`` are accepted.
  - Tasks, workers and commands of an application get ``HTTPS=on`` and the host of its ``url``, and the PHP settings of
    its pool, except for the limits of a request.
  - The monitor warns of a task that loses planned times because its last run does not end.
  - International host names are converted to their ``xn--`` form.
  - The playbook ``validate`` warns of private names at a public CA, of ACME without port 80, of a source that is
    not there, of a schedule that is over, and of groups that are named almost like ours.
  - The upgrade stops running workers once, within their ``stop_timeout``, and starts them again.
bugfixes:
  - The last lines of a worker that is stopped reach the journal.
  - Orders succeed at a CA that also offers ``dns-persist-01``, or that needs up to five minutes.
  - A name that has no certificate and keeps failing is ordered once a day, so Let's Encrypt does not pause it.
  - Schedules in systemd's form that never come, such as ``*-02-30``, or that systemd does not take, such as
    ``Sun..Thu``, are refused before anything changes. Remove or correct such a task.
