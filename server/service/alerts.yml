# For Prometheus (rule_files), where the nodes are scraped as the job "sawt" with the admin-key as bearer token.
groups:
  - name: sawt
    rules:
      - alert: SawtNodeDown
        expr: up{job="sawt"} == 0
        for: 30s
        annotations:
          summary: "{{ $labels.instance }} does not answer. Its phones have gone to other nodes; its journal says why. If that speaks of lost entries, stop all nodes."
      - alert: SawtNotSaving
        expr: sawt_saving == 0
        for: 10s
        annotations:
          summary: "{{ $labels.instance }} takes no ballots. See that the database has a primary with a standby."
      - alert: SawtSlowCommits
        expr: histogram_quantile(0.99, rate(sawt_log_flush_seconds_bucket[2m])) > 0.5
        for: 2m
        annotations:
          summary: "Receipts at {{ $labels.instance }} take long. Look at the disks of the database servers and the line between them."
      - alert: SawtTwoPrimaries
        expr: max(sawt_log_timeline) != min(sawt_log_timeline)
        for: 30s
        annotations:
          summary: "Some nodes have not found the new primary. Stop the old one, and see that they reach the new one."
      - alert: SawtClocksDiffer
        expr: abs(sawt_clock_difference_seconds) > 2
        for: 5m
        annotations:
          summary: "The clocks of {{ $labels.instance }} and the primary differ. Run NTP everywhere, or a failover moves a countdown."
