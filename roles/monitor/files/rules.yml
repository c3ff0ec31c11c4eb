# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# The monitor's service finds faults and has the words for them (findings/). Here they get a name and a severity.
# It is asked every 10 s, so "for: 15s" wants a fault twice in a row: a failover alerts nobody.
---
groups:
  - name: ha_web_found
    rules:
      - alert: HaWebNoMaster
        expr: max without (text, remedy) (ha_web_finding{code="no_master"})
        for: 15s
        labels: {severity: critical}
        # Looked up, as words may change while a fault lasts, and other labels would make it another alert.
        annotations: &words
          summary: >-
            {{ $is := "" }}{{ range $name, $it := $labels }}{{ $is = printf "%s%s=%q," $is $name $it }}{{ end -}}
            {{ printf "ha_web_finding{%s}" $is | query | first | label "text" }}
          description: >-
            {{ $is := "" }}{{ range $name, $it := $labels }}{{ $is = printf "%s%s=%q," $is $name $it }}{{ end -}}
            {{ printf "ha_web_finding{%s}" $is | query | first | label "remedy" }}
      - alert: HaWebTwoMasters
        expr: max without (text, remedy) (ha_web_finding{code="two_masters"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebVipTwice
        expr: max without (text, remedy) (ha_web_finding{code="vip_twice"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebVipNowhere
        expr: max without (text, remedy) (ha_web_finding{code="vip_nowhere"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebVipWithoutMaster
        expr: max without (text, remedy) (ha_web_finding{code="vip_without_master"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebRouterFault
        expr: max without (text, remedy) (ha_web_finding{code="fault"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebKeepalivedDown
        expr: max without (text, remedy) (ha_web_finding{code="keepalived_down"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebTablesDiffer
        expr: max without (text, remedy) (ha_web_finding{code="tables_differ"})
        for: 30s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebStale
        expr: max without (text, remedy) (ha_web_finding{code="stale"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebServerDown
        expr: max without (text, remedy) (ha_web_finding{code="server_down"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebLastServer
        expr: max without (text, remedy) (ha_web_finding{code="last_server"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebNoServer
        expr: max without (text, remedy) (ha_web_finding{code="all_down"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebBelowQuorum
        expr: max without (text, remedy) (ha_web_finding{code="below_quorum"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebDatabaseNoWriter
        expr: max without (text, remedy) (ha_web_finding{code="no_writer"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebDatabaseTwoWriters
        expr: max without (text, remedy) (ha_web_finding{code="two_writers"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebDatabaseDegraded
        expr: max without (text, remedy) (ha_web_finding{code="database_degraded"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebDatabaseLag
        expr: max without (text, remedy) (ha_web_finding{code="database_lag"})
        for: 30s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebStorageNoQuorum
        expr: max without (text, remedy) (ha_web_finding{code="storage_no_quorum"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebStorageDegraded
        expr: max without (text, remedy) (ha_web_finding{code="storage_degraded"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebStorageUnhealed
        expr: max without (text, remedy) (ha_web_finding{code="storage_unhealed"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebStorageFilling
        expr: max without (text, remedy) (ha_web_finding{code="storage_filling"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebStorageOwner
        expr: max without (text, remedy) (ha_web_finding{code="storage_owner"})
        # A run that gives an application another user tells the watchers of it first.
        for: 15m
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebStorageGone
        expr: max without (text, remedy) (ha_web_finding{code="storage_gone"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebPagesFailing
        expr: max without (text, remedy) (ha_web_finding{code="pages_failing"})
        # The errors of a moment stay in the figures for 30 s.
        for: 45s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebMaintenanceDiffers
        expr: max without (text, remedy) (ha_web_finding{code="maintenance_differs"})
        for: 30s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebHtaccessIgnored
        expr: max without (text, remedy) (ha_web_finding{code="htaccess_ignored"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebWordpressOutdated
        expr: max without (text, remedy) (ha_web_finding{code="wordpress_outdated"})
        for: 30s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebWordpressUnknown
        expr: max without (text, remedy) (ha_web_finding{code="wordpress_unknown"})
        for: 30s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebMailQueueStuck
        expr: max without (text, remedy) (ha_web_finding{code="mail_queue_stuck"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebMailQueueDown
        expr: max without (text, remedy) (ha_web_finding{code="mail_queue_down"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebOpcacheFull
        expr: max without (text, remedy) (ha_web_finding{code="opcache_full"})
        for: 30s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebTaskFailed
        expr: max without (text, remedy) (ha_web_finding{code="task_failed"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebTaskLate
        expr: max without (text, remedy) (ha_web_finding{code="task_late"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebTasksStalled
        expr: max without (text, remedy) (ha_web_finding{code="tasks_stalled"})
        for: 30s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebTasksOutdated
        expr: max without (text, remedy) (ha_web_finding{code="tasks_outdated"})
        for: 30s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebWorkerDown
        expr: max without (text, remedy) (ha_web_finding{code="worker_down"})
        for: 30s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebBackupFailed
        expr: max without (text, remedy) (ha_web_finding{code="backup_failed"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebBackupIncomplete
        expr: max without (text, remedy) (ha_web_finding{code="backup_incomplete"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebBackupRepository
        expr: max without (text, remedy) (ha_web_finding{code="backup_repository"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebBackupOverdue
        expr: max without (text, remedy) (ha_web_finding{code="backup_overdue"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebBackupProofOverdue
        expr: max without (text, remedy) (ha_web_finding{code="proof_overdue"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebFloatingAddressAstray
        expr: max without (text, remedy) (ha_web_finding{code="floating_address_astray"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebFloatingAddressApi
        expr: max without (text, remedy) (ha_web_finding{code="floating_address_api"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebQuarantined
        expr: max without (text, remedy) (ha_web_finding{code="quarantined"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebSnapshot
        expr: max without (text, remedy) (ha_web_finding{code="snapshot"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebSnapshots
        expr: max without (text, remedy) (ha_web_finding{code="snapshots"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebMailFailing
        expr: max without (text, remedy) (ha_web_finding{code="mail_failing"})
        for: 30s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebWebhookFailing
        expr: max without (text, remedy) (ha_web_finding{code="webhook_failing"})
        for: 30s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebHeartbeatFailing
        expr: max without (text, remedy) (ha_web_finding{code="heartbeat_failing"})
        for: 30s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebHeartbeatStopped
        expr: max without (text, remedy) (ha_web_finding{code="heartbeat_stopped"})
        for: 30s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebNodeDown
        expr: max without (text, remedy) (ha_web_finding{code="node_down"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebUnitDown
        expr: max without (text, remedy) (ha_web_finding{code="unit_down"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebExporterDown
        # One that has never answered may be switched off in the inventory.
        expr: >-
          max without (text, remedy) (ha_web_finding{code="exporter_down"})
          and on (node, job) max_over_time(up{job!~"node|findings"}[7d]) == 1
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebDiskFull
        expr: max without (text, remedy) (ha_web_finding{code="disk_full"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebReadOnly
        expr: max without (text, remedy) (ha_web_finding{code="read_only"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebClockWrong
        expr: max without (text, remedy) (ha_web_finding{code="clock_wrong"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebCertificateExpires
        expr: max without (text, remedy) (ha_web_finding{code="certificate_ends"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebCertificateNotRenewed
        expr: max without (text, remedy) (ha_web_finding{code="certificate_not_renewed"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebCertificateNotLoaded
        expr: max without (text, remedy) (ha_web_finding{code="certificate_not_loaded"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebCertificateMissing
        expr: max without (text, remedy) (ha_web_finding{code="certificate_missing"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebCertificateEnded
        expr: max without (text, remedy) (ha_web_finding{code="certificate_ended"})
        for: 15s
        labels: {severity: critical}
        annotations: *words
      - alert: HaWebUpdateStopped
        expr: max without (text, remedy) (ha_web_finding{code="update_stopped"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebSecurityUpdates
        expr: max without (text, remedy) (ha_web_finding{code="security_updates"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebRebootNeeded
        expr: max without (text, remedy) (ha_web_finding{code="reboot_needed"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebUpdateSources
        expr: max without (text, remedy) (ha_web_finding{code="update_sources"})
        for: 15s
        labels: {severity: warning}
        annotations: *words
      - alert: HaWebUpdatesUnknown
        expr: max without (text, remedy) (ha_web_finding{code="updates_unknown"})
        for: 15s
        labels: {severity: warning}
        annotations: *words

  # What the service cannot know: that it is silent itself, and the past.
  - name: ha_web_watched
    rules:
      - alert: HaWebMonitorSilent
        expr: up{job="findings"} == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: The monitor on {{ $labels.node }} tells no findings
          description: >-
            This host alerts of no fault until it does. Look at systemctl status ha-web-monitor ha-web-monitor-front
            there.
      - alert: HaWebRouterFlaps
        expr: sum by (node, router) (increase(ha_web_vrrp_transitions_total{state="master"}[15m])) > 2.5
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} becomes master of {{ $labels.router }} again and again"
          description: >-
            Three times or more in a quarter of an hour. Look for lost adverts: a busy director, a bad link between the
            directors, an advert interval that is too short for them.
      - alert: HaWebServerFlaps
        expr: max by (service, server) (changes(ha_web_server_up[15m])) >= 6
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.server }} comes and goes in {{ $labels.service }}"
          description: >-
            Its check changed {{ $value }} times in a quarter of an hour. Drain it and look at its load and its web
            server, or give the check more time.

  # For the charts: a week of every site on every server would be too much for one query.
  - name: ha_web_sites
    interval: 15s
    rules:
      - record: site_result:ha_web_site_requests:rate1m
        expr: sum by (site, result) (rate(ha_web_site_requests_total[1m]))
      - record: site_le:ha_web_site_answered:rate1m
        expr: sum by (site, le) (rate(ha_web_site_answered_total[1m]))
