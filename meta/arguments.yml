# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# The arguments of all playbooks. The check, the lookup lvs.ha_web.argument and docs/playbooks.md come from this file.
#   options   as in a role's argument_specs, and: min, max; mistaken, the names that people try in its place;
#             explicit, for a name that inventories have for other things, and that counts only from -e or an import
#   borrows   the options of other playbooks that it reads too
#   instead   what to do for those who give a variable of a topic in plugin_utils/_arguments/guesses.py
---
site:
  description: Deploys the cluster, and applies every change of the inventory. See L(Changes, operating.md#changes).
  options:
    batch:
      description: How many web servers reload at once.
      type: int
      min: 1
      default: 1
    restore_as:
      description: >-
        What a restored site is. A L(copy, copies.md) runs no tasks, and sends no mail. By default a site that is
        restored at another address is a copy, and stays one.
      choices: [copy, successor]
      explicit: true
      mistaken: [successor, succeed, restored_as]
    restore_secrets:
      description: With V(false), a copy that becomes the successor keeps its own secrets.
      type: bool
      default: true
  borrows: [drain_timeout, drain_reload, drain_force, drain_services, restore_timeout, restore_services]
  instead:
    application: site works on all applications. To release one, run lvs.ha_web.deploy -e application=NAME.
    undo: &rollback To return to an application's release before, run lvs.ha_web.rollback.

validate:
  description: Checks the inventory and summarises it. It contacts no host, and takes the arguments of C(site).
  borrows: &site [batch, restore_as, restore_secrets, drain_timeout, drain_reload, drain_force, drain_services,
                  restore_timeout, restore_services]

deploy:
  description: Puts what the sources of the applications hold on all web servers. See L(Applications, applications.md).
  options:
    application: &applications
      description: The applications. All by default.
      type: list
      mistaken: &application [app, app_name, name]
    back:
      description: Return to the release before, as C(rollback) does.
      type: bool
      default: false
    dashboard_changes:
      description: >-
        What becomes of L(changes from the dashboard, dashboard.md#deploy). C(keep) stops where the source has changed
        the same plugin; there C(prefer_source) and C(prefer_dashboard) decide. C(discard) releases the source alone.
        Only C(prefer_source) and C(discard) go back behind a L(security release, updates.md#wordpress).
      choices: [keep, prefer_source, prefer_dashboard, discard]
      default: keep
    return_timeout:
      description: Seconds to wait for a server that is lost on the way.
      type: int
      min: 0
      default: 300
      mistaken: [timeout]
  borrows: [restore_timeout]
  instead:
    host: &together All web servers switch together. To take one out of the pool, run lvs.ha_web.drain -e node=NAME.
    undo: *rollback
    release: &source >-
      deploy releases what the source in ha_web_applications holds. For an earlier one, run lvs.ha_web.rollback.
    version: *source

rollback:
  description: Returns an application to an earlier release. See L(Applications, applications.md).
  options:
    application:
      description: The application. Required if there are several.
      type: list
      mistaken: *application
    release:
      description: >-
        A release that the servers have kept, such as C(v2.1-3fa9c210), or either half of that name. By default the one
        before the live one.
      explicit: true
      mistaken: [to, rollback_to, version, revision, rev, ref, tag, commit, steps]
  borrows: [return_timeout, restore_timeout]
  instead:
    host: *together
    undo: rollback always goes back. Leave it out.
    database: &data To restore data, run lvs.ha_web.backup_restore -e restore_database=NAME.

releases:
  description: Lists the releases that the servers have kept. See L(Dashboard, dashboard.md#fetching-the-changes).
  options:
    application: *applications
    fetch_into:
      description: A folder of the controller, such as the source. It gets the changes from the dashboard.
      mistaken: [into, fetch, dest, destination, folder]

maintenance:
  description: Has all web servers answer with a page and status 503. See L(Maintenance, applications.md#maintenance).
  options:
    application:
      description: The applications. Required if there are several.
      type: list
      mistaken: *application
    state:
      description: V(on) begins the maintenance, V(off) ends it.
      type: bool
      required: true
      mistaken: [maintenance, mode, status, enable, enabled, disable, "on", "off"]
    message:
      description: A text for the page.
      mistaken: [msg, text]
    page:
      description: An HTML file on the controller, in place of that page.
      type: path
      mistaken: [file, html]
  instead:
    host: *together
    undo: To end the maintenance, write -e state=off.

run:
  description: >-
    Runs a command in an application's live release. See L(Running a command, applications.md#running-a-command).
  options:
    application:
      description: The application. Required if there are several.
      type: list
      mistaken: *application
    command:
      description: The command, for the shell. Quote it twice, as in C(-e "command='php --version'").
      mistaken: [cmd]
    install:
      description: Run the application's own command C(install) instead.
      type: bool
      default: false
    servers:
      description: On how many web servers it runs.
      choices: [one, all]
      default: one
      mistaken: [all, everywhere]
    command_timeout:
      description: Seconds that it may take. By default the application's C(once_timeout).
      type: int
      min: 1
      mistaken: [timeout]
    node:
      description: The web servers to run it on, each of them.
      type: list
      explicit: true
  instead:
    host: &name_nodes Write -e node=NAME.

clear_cache:
  description: Purges the cached pages of applications. See L(Page cache, page-cache.md).
  options:
    application: *applications

drain:
  description: >-
    Takes real servers out of the pool, until C(undrain) puts them back. See L(Draining, operating.md#draining).
  options:
    node: &node
      description: The real servers.
      type: list
      required: true
    drain_timeout:
      description: Seconds to wait for connections to end. The playbook reports those that remain.
      type: float
      min: 0
      default: 60
    drain_reload:
      description: Units to reload on the server. This closes idle keep-alive connections, so their clients move on.
      type: list
      default: [nginx]
    drain_force:
      description: Drain even the last server of a service, or without reaching the holder of the VIP.
      type: bool
      default: false
    drain_services:
      description: The virtual services to leave. All if it is empty.
      type: list
      default: []
  instead:
    host: *name_nodes
    undo: To put a server back, run lvs.ha_web.undrain -e node=NAME.

undrain: &undrain
  description: Puts drained servers back into the pool. See L(Draining, operating.md#draining).
  options:
    node: *node
    restore_timeout:
      description: Seconds to wait for the health checks to pass.
      type: float
      min: 0
      default: 60
    restore_services:
      description: The virtual services to return to. All if it is empty.
      type: list
      default: []
    weight:
      description: The server's weight until the next undrain. By default the declared one.
      type: int
      min: 0
  instead:
    host: *name_nodes
    undo: To take a server out of the pool, run lvs.ha_web.drain -e node=NAME.
    database: *data

restore:
  <<: *undrain
  description: The older name of C(undrain). Data is restored by C(backup_restore).

rolling_update:
  description: >-
    Updates hosts in turn, each out of service meanwhile. See L(Updates, updates.md#by-hand).
  options:
    tier:
      description: >-
        V(web), V(directors), V(servers) (other real servers), V(routers) (other hosts of virtual routers),
        V(database), V(replicated_storage) or V(storage). Clients wait while a storage host restarts its NFS server.
        V(all) takes each host of the cluster once.
      default: web
      mistaken: [group]
    node:
      description: The hosts of the tier to update. All by default.
      type: list
      explicit: true
    batch:
      description: How many web servers at once. It is never all servers of a service.
      type: int
      min: 1
      default: 1
      mistaken: [serial, batch_size]
    update_packages:
      description: Packages to upgrade where they are installed.
      type: list
      default: []
    update_all:
      description: Upgrade all packages, also where that installs or removes others.
      type: bool
      default: false
      mistaken: [upgrade, upgrade_all, all_packages, full_upgrade, dist_upgrade]
    update_reboot:
      description: >-
        V(needed) reboots a host that has a new kernel or runs replaced code. That is the default with O(update_all),
        and V(never) without.
      choices: [needed, always, never]
      mistaken: [reboot]
    update_debian:
      description: >-
        Upgrade hosts of Debian 12 to this release, and reboot them. It needs O(tier=all). See
        L(From Debian 12 to 13, debian-13.md).
      choices: ["13"]
    update_tasks:
      description: A file of your own tasks. They run after O(update_packages), and before O(update_all).
      type: path
    update_roles:
      description: The roles to apply to each host. By default those of the tier.
      type: list
  borrows: [drain_timeout, drain_reload, drain_force, drain_services, restore_timeout, restore_services, weight]
  instead:
    host: Choose the tier with -e tier=NAME, and hosts of it with -e node=NAME.
    database: For the members of the database, write -e tier=database.

switchover:
  description: Moves VIPs from the director that holds them to another. See L(Switchover, operating.md#switchover).
  options:
    director:
      description: The director that gives its VIPs up. Required if several hold some.
    back:
      description: End the switchover, so that the VIPs follow the priorities again.
      type: bool
      default: false
  instead:
    host: -e director=NAME names the director that gives its VIPs up. They go to the next by priority.
    undo: To move the VIPs back, write -e back=true.
    database: To move the database's writer, run lvs.ha_web.database_switchover.

rehearse_failover:
  description: Breaks a host, measures what clients see, and repairs the host. See L(Failover rehearsal, rehearsal.md).
  options:
    rehearse_confirm:
      description: Skip the question. Required without a terminal.
      type: bool
      default: false
    rehearse_kill:
      description: What to break. By default V(keepalived), with O(node) V(interface).
      choices: [keepalived, interface, loss, host]
      mistaken: [fault]
    node:
      description: The host to break. By default the holder of the VIP.
      explicit: true
      mistaken: [host]
    rehearse_node:
      description: The older name of O(node).
    rehearse_director:
      description: The director to break. A backup is refused, because no client would notice.
    rehearse_probe:
      description: The host that sends the requests. By default the first of the group C(outside).
    rehearse_out:
      description: The report's folder on the controller.
      type: path
      default: ha-web-rehearsal
    rehearse_service:
      description: The service to ask, over plain HTTP. By default the first HTTP service.
    rehearse_path:
      description: The path of the requests.
      default: /
    rehearse_host:
      description: The C(Host) header of the requests, not the host to break. By default the service's address.
    rehearse_rate:
      description: Requests per second.
      type: float
      min: 10
      max: 1000
      default: 100
    rehearse_timeout:
      description: A request that takes more seconds counts as failed.
      type: float
      min: 0.05
      max: 0.99
      default: 0.8
    rehearse_tolerance:
      description: By how many seconds the outage may exceed the bound.
      type: float
      min: 0
      max: 60
      default: 0.25
    rehearse_baseline_s:
      description: How long requests must succeed before the fault.
      type: float
      min: 1
      max: 60
      default: 5
    rehearse_settle_s:
      description: How long requests must succeed after the fault.
      type: float
      min: 1
      max: 60
      default: 2
    rehearse_down_s:
      description: >-
        When the host mends its link by itself. With a longer bound than VRRP's, 5 s after that at the earliest.
      type: float
      min: 2
      max: 600
      default: 10
    rehearse_return_s:
      description: How long to wait until all is as before.
      type: float
      min: 10
      max: 3600
      default: 600
    rehearse_power_off:
      description: >-
        A command on the controller that cuts the host's power, such as C(ipmitool). Required for V(host) if it is a
        container.
    rehearse_power_on:
      description: The command that starts the host again.
  instead:
    host: To choose the host that is broken, write -e node=NAME.
    database: To break the database's writer, run lvs.ha_web.database_rehearse.

database_switchover:
  description: Moves the database's VIP from the writer to another member. See L(Database, database.md).
  options:
    writer:
      description: The member that becomes the writer. By default the playbook chooses.
  instead:
    host: &writer To choose the next writer, write -e writer=NAME.
    undo: *writer
    database: All databases have the same writer. Leave it out.

database_import:
  description: Loads a dump into a database. See L(Database, database.md).
  options:
    database:
      description: The declared database to load it into.
      required: true
      mistaken: [db, db_name, name, into, target, schema]
    dump:
      description: The dump, a file on the controller.
      type: path
      required: true
      mistaken: [file, dump_file, sql, src, source, path, from]
    import_overwrite:
      description: Replace what the database holds. It is first saved to a file.
      type: bool
      default: false
      mistaken: [force, replace]
  instead:
    host: The dump is loaded on the writer, and reaches all members. Leave it out.
    application: Name the application's database with -e database=NAME.

database_recover:
  description: >-
    Starts a database that does not come back by itself, from the member with the newest data. See
    L(Database, database.md).
  options:
    without:
      description: Members to go on without. What only they have is lost.
      type: list
      default: []
      mistaken: [exclude, except, skip, ignore]
  instead:
    host: It starts from the member with the newest data. To leave one out, write -e without=NAME.
    database: It starts all databases. To restore one, run lvs.ha_web.backup_restore -e restore_database=NAME.

database_rehearse:
  description: Breaks the database's writer, and measures what clients see. See L(Rehearsal, database.md#rehearsal).
  options:
    rehearse_confirm:
      description: Without it nothing is broken.
      type: bool
      default: false
    rehearse_kill:
      description: What to break.
      choices: [mariadb, network]
      default: mariadb
      mistaken: [fault]
  instead:
    host: It breaks the writer. To break another host, run lvs.ha_web.rehearse_failover -e node=NAME.

backup_restore:
  description: Restores a database, a folder or the whole site from a backup. See L(Backups, backups.md).
  options: &restores
    restore_database:
      description: The database to restore.
      mistaken: [db, db_name, restore_db]
    restore_folder:
      description: The folder to restore.
      mistaken: [path, share, restore_path, restore_share, restore_file, restore_dir]
    restore_site:
      description: Restore the whole site.
      type: bool
      default: false
      mistaken: [restore_all]
    restore_from:
      description: A backup's ID, or the UTC date of one of this cluster. By default its newest.
      mistaken: [date, snapshot, backup_id, restore_date, restore_id, restore_snapshot, restore_backup]
    restore_into:
      description: Another database or folder to restore into.
      mistaken: [to, target, dest, restore_to, restore_target]
    restore_overwrite:
      description: Replace tables, files, releases and secrets, after a backup of them.
      type: bool
      default: false
    restore_backup_first:
      description: V(false) does without that backup.
      type: bool
      default: true
  borrows: *site
  instead: &of_backups
    host: Backups are of the whole cluster. To end a drain, run lvs.ha_web.undrain -e node=NAME.
    application: &what Say what to restore, with -e restore_database=NAME, restore_folder=PATH or restore_site=true.
    undo: *what
    release: *rollback

backups:
  description: >-
    Lists the backups, or makes or verifies one. It also restores, as C(backup_restore) does. See
    L(Backups, backups.md).
  options:
    backup_now:
      description: Make a backup.
      type: bool
      default: false
      mistaken: [backup]
    prove_now:
      description: Verify that the newest backup restores.
      type: bool
      default: false
      mistaken: [prove, proof, verify, verify_now]
    prune_now:
      description: Remove old backups. For a repository by C(ssh:), it logs in to that server as you.
      type: bool
      default: false
      mistaken: [prune]
    <<: *restores
  borrows: *site
  instead: *of_backups

renew_keys:
  description: Renews the WireGuard keys of an overlay. See L(Keys, rented-hosts.md#keys).
  options:
    node:
      description: The hosts that get a new key. All by default.
      type: list
      explicit: true
  instead:
    host: *name_nodes

renew_secrets:
  description: >-
    Renews the database's passwords and the applications' secrets, and logs everybody out. See L(After a break-in,
    break-in.md).
  options:
    application:
      description: The applications. By default all, and the passwords of the scheduler and of backups too.
      type: list
      mistaken: *application
    grace:
      description: Seconds for which connections to the database may go on before they are ended.
      type: int
      min: 0
      default: 30
      explicit: true
  instead:
    host: All web servers get the new secrets together. For the keys between rented hosts, run lvs.ha_web.renew_keys.

status:
  description: Shows the cluster on one screen, and fails if it has a fault. See L(Status and logs, status.md).
  options:
    node:
      description: The host to ask. By default the first that answers.
      type: list
      explicit: true
    status_json:
      description: A file on the controller for the result as JSON.
      type: path
  instead:
    host: *name_nodes

logs:
  description: Shows the logs of all hosts, merged by time. See L(Logs, status.md#logs).
  options:
    application:
      description: Only the logs of this application.
      explicit: true
      mistaken: *application
    tier:
      description: Only the logs of this tier.
      choices: [directors, web, servers, routers, database, arbitrator, storage, replicated_storage, monitor]
      explicit: true
      mistaken: [group, role, service, unit]
    node:
      description: Only the logs of these hosts.
      type: list
      explicit: true
    lines:
      description: How many of the last entries.
      type: int
      min: 1
      max: 10000
      default: 50
      explicit: true
      mistaken: ["n", tail, last]
    since:
      description: How far back, such as V(30m) or V(2h), or a time in UTC such as V(2030-01-31T14:30).
      default: 1d
      explicit: true
      mistaken: [from]
    requests:
      description: With nginx's line for each request.
      type: bool
      default: false
      explicit: true
      mistaken: [access]
  instead:
    host: *name_nodes
    database: Write -e tier=database.
    follow: A playbook cannot follow logs. Run ha-web logs --follow on a host.

audit:
  description: Compares every node with the inventory, and changes nothing. See L(Audit, audit.md).
  options:
    audit_json:
      description: A file on the controller for the result as JSON.
      type: path
    audit_publish:
      description: Whether the monitor's page shows the result.
      type: bool
      default: true
    audit_certificate_days:
      description: A certificate that ends in fewer days is a finding.
      type: float
      default: 14
    audit_clock_offset:
      description: A clock that is more seconds from the controller's is a finding.
      type: float
      min: 0
      default: 1

adopt:
  description: >-
    Writes an inventory for directors that were set up by hand, and changes no host. See
    L(Adopting keepalived, migrating.md).
  options:
    write_to:
      description: The file to write, which must not exist yet. A relative path starts where you run Ansible.
      type: path
      required: true
      mistaken: [to, out, output, dest]
    read_from:
      description: Where each director has its configuration. By default keepalived's and ldirectord's usual places.
      mistaken: [from, config, src]
  instead:
    host: Name the directors with -i lvs1,lvs2, or choose among them with --limit.

uninstall:
  description: >-
    Takes the cluster, or the nodes of C(--limit), back to what the roles found. C(site --tags uninstall) does the
    same. See L(Uninstalling, uninstalling.md).
  options:
    uninstall_confirm:
      description: Without it nothing is done.
      type: bool
      default: false
    uninstall_force:
      description: Skip the checks that no remaining host depends on these.
      type: bool
      default: false
  instead:
    host: To choose hosts, use --limit. Without it, all hosts are uninstalled.
    application: uninstall removes all. To remove one application, take it out of ha_web_applications and run site.
    database: uninstall removes all. To choose hosts, use --limit.
    part: uninstall removes all roles. To choose hosts, use --limit.
