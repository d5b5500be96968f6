# SPDX-License-Identifier: Apache-2.0
rule_files:
  - ../../../docs/operators/prometheus-rules.yml
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - series: up{job="assay",instance="a"}
        values: 1 0 0 1 0x10
      - series: up{job="other",instance="b"}
        values: 0x15
      - series: assayd_condition_bucket_level{instance="a"}
        values: 0 1x3 2x4 0x5
      - series: assayd_condition_disk_low_level{instance="a"}
        values: 0x4 2x4 0x5
    alert_rule_test:
      - { alertname: AssayDown, eval_time: 7m }
      - alertname: AssayDown
        eval_time: 10m
        exp_alerts:
          - exp_labels: { job: assay, instance: a, severity: critical }
            exp_annotations:
              summary: The node at a doesn't answer.
              description: "Find the cause: journalctl -u assayd"
      - { alertname: AssayCondition, eval_time: 4m }
      - alertname: AssayCondition
        eval_time: 5m
        exp_alerts:
          - exp_labels: { instance: a, condition: bucket, severity: warning }
            exp_annotations:
              summary: The node at a reports bucket.
              description: "See the cause and what to do: assay status"
          - exp_labels: { instance: a, condition: disk_low, severity: warning }
            exp_annotations:
              summary: The node at a reports disk_low.
              description: "See the cause and what to do: assay status"
      - { alertname: AssayCondition, eval_time: 11m }
  - interval: 1m
    input_series:
      - series: assayd_disk_free_bytes{instance="fast"}
        values: 1000-1x200
      - series: assayd_disk_free_bytes{instance="slow"}
        values: 100000-1x200
    alert_rule_test:
      - alertname: AssayDiskFillsUp
        eval_time: 2h
        exp_alerts:
          - exp_labels: { instance: fast, severity: warning }
            exp_annotations:
              summary: At this rate, the ledger's disk is full within a day.
              description: "See who uses the space: assay files"
