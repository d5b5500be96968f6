# SPDX-License-Identifier: Apache-2.0
# Alarms for nodes that Prometheus reads as the job "assay".
groups:
  - name: assay
    rules:
      - alert: AssayDown
        expr: up{job="assay"} == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The node at {{ $labels.instance }} doesn't answer."
          description: "Find the cause: journalctl -u assayd"

      # The node decides when a condition has lasted long enough.
      - alert: AssayCondition
        expr: >
          label_replace({__name__=~"assayd_condition_.+"} == 2,
            "condition", "$1", "__name__", "assayd_condition_(.+)_level")
        labels:
          severity: warning
        annotations:
          summary: "The node at {{ $labels.instance }} reports {{ $labels.condition }}."
          description: "See the cause and what to do: assay status"

      - alert: AssayDiskFillsUp
        expr: predict_linear(assayd_disk_free_bytes[6h], 86400) < 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "At this rate, the ledger's disk is full within a day."
          description: "See who uses the space: assay files"
