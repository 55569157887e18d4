# For `promtool test rules`: the shipped rules, with their real waiting times, on made-up series.
rule_files:
  - ../../deploy/monitoring/alerts.yml
evaluation_interval: 15s

tests:
  - name: an election raises no alert, but a minute without a leader does
    interval: 15s
    input_series:
      - series: quorate_server_has_leader{job="quorate", instance="a"}
        values: 1 0 0 1 1 0x10
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 30s
        exp_samples: []
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 2m30s
        exp_samples:
          - labels: '{alertname="QuorateNoLeader", instance="a"}'
            value: 1

  - name: a replica that stands still is lagging, and one that is scraped a little earlier is not
    interval: 15s
    input_series:
      - series: quorate_server_proposals_applied_total{job="quorate", instance="a"}
        values: 1000+1000x80
      - series: quorate_server_proposals_applied_total{job="quorate", instance="b"}
        values: 0+1000x80
      - series: quorate_server_proposals_applied_total{job="quorate", instance="c"}
        values: 0x80
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="QuorateReplicaLagging", instance="c"}'
            value: 1

  - name: with four of seven replicas up, PBFT has no quorum, but Paxos has one
    interval: 15s
    input_series:
      - {series: 'up{job="quorate-paxos", instance="a"}', values: 1x20}
      - {series: 'up{job="quorate-paxos", instance="b"}', values: 1x20}
      - {series: 'up{job="quorate-paxos", instance="c"}', values: 1x20}
      - {series: 'up{job="quorate-paxos", instance="d"}', values: 1x20}
      - {series: 'up{job="quorate-paxos", instance="e"}', values: 1x8 0x11}
      - {series: 'up{job="quorate-paxos", instance="f"}', values: 0x20}
      - {series: 'up{job="quorate-paxos", instance="g"}', values: 0x20}
      - {series: 'up{job="quorate-pbft", instance="a"}', values: 1x20}
      - {series: 'up{job="quorate-pbft", instance="b"}', values: 1x20}
      - {series: 'up{job="quorate-pbft", instance="c"}', values: 1x20}
      - {series: 'up{job="quorate-pbft", instance="d"}', values: 1x20}
      - {series: 'up{job="quorate-pbft", instance="e"}', values: 1x8 0x11}
      - {series: 'up{job="quorate-pbft", instance="f"}', values: 0x20}
      - {series: 'up{job="quorate-pbft", instance="g"}', values: 0x20}
      - {series: 'quorate_pbft_view{job="quorate-pbft", instance="a"}', values: 0x20}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 2m
        exp_samples: []
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - labels: '{alertname="QuorateMajorityDown", job="quorate-pbft"}'
            value: 1

  - name: logins that several replicas refuse raise one alert
    interval: 15s
    input_series:
      - {series: 'quorate_auth_rejected_logins_total{job="quorate", instance="a"}', values: 0+15x80}
      - {series: 'quorate_auth_rejected_logins_total{job="quorate", instance="b"}', values: 0+15x80}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="QuorateRefusedLogins"}'
            value: 1

  - name: a relay that stops reporting raises an alert, but a replica with old reports does not
    interval: 1m
    input_series:
      - series: quorate_outbox_report_age_seconds{job="quorate", instance="a"}
        values: 20x10 80+60x10
      - series: quorate_outbox_report_age_seconds{job="quorate", instance="cut off"}
        values: 20+60x21
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 17m
        exp_samples:
          - labels: '{alertname="QuorateOutboxNotReported"}'
            value: 1
