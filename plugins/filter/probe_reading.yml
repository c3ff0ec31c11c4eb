# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: probe_reading
  short_description: Compute outage and latency from the samples of an HTTP probe
  version_added: 0.3.0
  author: The lvs.ha_web authors (@lvs)
  description:
    - Counts the requests of M(lvs.ha_web.http_probe), and measures outage and latency, in seconds.
    - Without samples, every value is 0.
  options:
    _input:
      description: RV(lvs.ha_web.http_probe#module:samples), or the text of O(lvs.ha_web.http_probe#module:dest).
      type: raw
      required: true
    timeout:
      description: O(lvs.ha_web.http_probe#module:timeout), from which a probe that stalled is recognised.
      type: float
      default: 0.8
    since:
      description: Only requests sent then or later, seconds of the probe host's wall clock.
      type: float
    until:
      description: Only requests sent before that.
      type: float
  positional: timeout
  seealso:
    - module: lvs.ha_web.http_probe
EXAMPLES: |
  - name: Show the probe's result
    ansible.builtin.debug:
      msg: "{{ reading.failed }} of {{ reading.requests }} failed, outage {{ reading.outage_s }} s"
    vars:
      reading: "{{ probe.samples | lvs.ha_web.probe_reading }}"
RETURN:
  _value:
    description: The statistics.
    type: dict
    contains:
      requests:
        description: How many were sent.
        type: int
      failed:
        description: How many of them failed.
        type: int
      errors:
        description: How many failed by each error.
        type: dict
      servers:
        description: How many were answered successfully by each server.
        type: dict
      outage_s:
        description: From sending the first request that failed to sending the last; 0 with one or none.
        type: float
      longest_gap_s:
        description: The longest time between two successful requests.
        type: float
      latency:
        description: Of those that succeeded, RV(ignore:p50_s), RV(ignore:p95_s), RV(ignore:p99_s) and RV(ignore:max_s).
        type: dict
      probe_late_s:
        description: How late the probe itself was at worst. If that is much, its host stalled, not the service.
        type: float
      again:
        description: How many had the first packet of their connection sent again.
        type: int
