# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Each query names all alerts that fire at that moment: the others must not. test_alerts.py has each finding.
---
rule_files: [../../../../../roles/monitor/files/rules.yml]
evaluation_interval: 15s

tests:
  - name: A router and a server come and go
    interval: 1m
    input_series:
      - series: 'ha_web_vrrp_transitions_total{node="lvs1", router="web", state="master"}'
        values: '0 1 2 3 4 5 6 7x20'
      - {series: 'ha_web_vrrp_transitions_total{node="lvs2", router="web", state="master"}', values: '0 0 1 1 2 2x20'}
      - {series: 'ha_web_server_up{node="lvs1", service="web", server="web1"}', values: '1 0 1 0 1 0 1 1x30'}
      - {series: 'ha_web_server_up{node="lvs1", service="web", server="web2"}', values: '1 0 1 1x30'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 8m
        exp_samples:
          - value: 1
            labels: >-
              ALERTS{alertname="HaWebRouterFlaps", alertstate="firing", node="lvs1", router="web", severity="warning"}
          - value: 1
            labels: >-
              ALERTS{alertname="HaWebServerFlaps", alertstate="firing", server="web1", service="web",
              severity="warning"}
      - {expr: 'ALERTS', eval_time: 27m}

  - name: The monitor restarts, and later stays silent
    interval: 10s
    input_series:
      - {series: 'up{job="findings", node="lvs1"}', values: 1 0 0 1 0x9}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 25s}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 75s
        exp_samples:
          - value: 1
            labels: >-
              ALERTS{alertname="HaWebMonitorSilent", alertstate="firing", job="findings", node="lvs1",
              severity="critical"}

  - name: A moment of a failover, and an exporter that is switched off
    interval: 10s
    input_series:
      - {series: 'ha_web_finding{code="no_master", router="web"}', values: 1 stale}
      - {series: 'ha_web_finding{code="exporter_down", node="web1", job="opcache"}', values: 1x9}
      - {series: 'up{node="web1", job="opcache"}', values: 0x9}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[2m])', eval_time: 1m}

  - name: An alert lasts while its words change, and has its own
    interval: 10s
    input_series:
      - {series: 'ha_web_finding{code="node_down", node="a", text="Unknown.", remedy="Wait."}', values: 1 1 stale}
      - {series: 'ha_web_finding{code="node_down", node="a", text="Down.", remedy="Start."}', values: _ _ 1}
      - {series: 'ha_web_finding{code="node_down", node="b", text="Refuses.", remedy="Look."}', values: 1 1 1}
    alert_rule_test:
      - eval_time: 30s
        alertname: HaWebNodeDown
        exp_alerts:
          - exp_labels: {code: node_down, node: a, severity: critical}
            exp_annotations: {summary: Down., description: Start.}
          - exp_labels: {code: node_down, node: b, severity: critical}
            exp_annotations: {summary: Refuses., description: Look.}
