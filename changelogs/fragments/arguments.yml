---
minor_changes:
  - Every playbook checks its arguments before it contacts a host. ``docs/playbooks.md`` lists them. Lists may be
    written with commas or as JSON, and all switches take the same words for true and false.
breaking_changes:
  - A playbook stops at an extra variable that it would ignore and that suggests another target or direction.
    ``uninstall -e node=web2`` addressed all hosts, and ``deploy -e rollback=true`` deployed forwards. If a variable of
    your own is refused, list its name in ``ha_web_own_variables``.
