# Alerts for Prometheus. Scrape each node's /metrics under the job name fedcat:
#   scrape_configs: [{job_name: fedcat, static_configs: [{targets: ['localhost:7480']}]}]
# and list this file under rule_files. docs/troubleshooting.md has the remedies.
groups:
  - name: fedcat
    rules:
      - alert: FedcatDown
        expr: up{job="fedcat"} == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is not responding"
          description: "The node is stopped or cannot be reached: journalctl --unit fedcat"
      - alert: FedcatAlone
        expr: fedcat_open_peers == 0 and fedcat_participants > 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has no connection to any peer"
          description: "It can neither receive nor send updates. Check the network and the node's port: fedcat peers"
      - alert: FedcatBehind
        expr: fedcat_open_peers > 0 and time() - fedcat_synced_timestamp_seconds > 3600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not been in sync with any peer for an hour"
          description: "Its disk may be full, or its clock wrong: journalctl --unit fedcat"
      - alert: FedcatDiskFull
        expr: fedcat_store_failing == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot write to its database"
          description: "Usually its disk is full. It still serves reads, and resumes writing when there is space: fedcat status"
      - alert: FedcatNoNames
        expr: fedcat_unanswered_hosts > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot resolve its peers' host names"
          description: "No name server responds. Existing connections continue, but new ones fail: check /etc/resolv.conf"
      - alert: FedcatClock
        expr: fedcat_clock_doubtful == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} disagrees with its peers"
          description: "It signs nothing while its clock is ahead. Set the clock, and signing resumes: fedcat status"
      - alert: FedcatContentsMissing
        expr: fedcat_missing_contents > 0
        for: 6h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is waiting for {{ $value }} documents"
          description: "No reachable peer has them: the provider's own node may be down"
      - alert: FedcatGovernanceHalted
        expr: fedcat_disputed == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has two rival charters"
          description: "Nobody can be admitted or removed until governors agree and operators pin one: fedcat log --type evidence --full"
      - alert: FedcatFeedContested
        expr: increase(fedcat_contested_feeds[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "A participant's key signed two versions with the same number"
          description: "The key may have been stolen or copied with a disk. Its owner must replace it: fedcat recover"
      - alert: FedcatErrors
        expr: rate(fedcat_http_responses_total{class="5xx"}[10m]) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is returning server errors"
          description: "It may be overloaded, or its disk may be failing: journalctl --unit fedcat"
