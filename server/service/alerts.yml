# Prometheus alert rules; list this file under rule_files. Scrape the nodes as the job "sawt", with the admin key as the bearer token.
groups:
  - name: sawt
    rules:
      - alert: SawtNodeDown
        expr: up{job="sawt"} == 0
        for: 30s
        annotations:
          summary: "{{ $labels.instance }} is not responding. Its phones reconnect to other nodes. Check its journal, and stop all nodes if it reports lost entries."
      - alert: SawtNotSaving
        expr: sawt_saving == 0
        for: 10s
        annotations:
          summary: "{{ $labels.instance }} is not accepting ballots. Check that the database has a primary and a standby."
      - alert: SawtSlowCommits
        expr: histogram_quantile(0.99, rate(sawt_log_flush_seconds_bucket[2m])) > 0.5
        for: 2m
        annotations:
          summary: "Commits on {{ $labels.instance }} are slow. Check the database servers' disks and the network between them."
      - alert: SawtTwoPrimaries
        expr: max(sawt_log_timeline) != min(sawt_log_timeline)
        for: 30s
        annotations:
          summary: "Some nodes have not found the new primary. Stop the old one, and check that they can reach the new one."
      - alert: SawtClocksDiffer
        expr: abs(sawt_clock_difference_seconds) > 2
        for: 5m
        annotations:
          summary: "The clocks of {{ $labels.instance }} and the primary differ. Run NTP on every machine; otherwise a failover can shift a running timer."
