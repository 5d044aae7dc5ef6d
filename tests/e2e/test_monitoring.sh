#!/bin/bash
# The alerts and the dashboard that come with the package ask for what a node measures, and the alerts
# are raised when they should be.
. "$(dirname "$0")/lib.sh"
require promtool
shipped=$(cd "$(dirname "$0")/../../node/packaging/monitoring" && pwd)

found solo
url=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)
curl --silent --fail "$url/metrics" >"$SCRATCH/metrics" || fail "no metrics"
promtool check metrics <"$SCRATCH/metrics" || fail "promtool rejects the metrics"
grep -oh 'fedcat_[a-z_]*' "$shipped"/* | sort -u >"$SCRATCH/names"
while read -r name; do
    grep -q "^# TYPE $name " "$SCRATCH/metrics" || fail "a node does not measure $name"
done <"$SCRATCH/names"
jq -e '.panels | length > 5' "$shipped/fedcat-dashboard.json" >/dev/null || fail "the dashboard is no dashboard"

cat >"$SCRATCH/alerts.yml" <<END
rule_files: [$shipped/fedcat.rules.yml]
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="fedcat",instance="a"}', values: '1x5 0x30'}
      - {series: 'fedcat_open_peers{instance="b"}', values: '3x5 0x30'}
      - {series: 'fedcat_participants{instance="b"}', values: '4x40'}
      - {series: 'fedcat_open_peers{instance="first"}', values: '0x40'}
      - {series: 'fedcat_participants{instance="first"}', values: '1x40'}
    alert_rule_test:
      - {eval_time: 8m, alertname: FedcatDown}
      - {eval_time: 12m, alertname: FedcatDown, exp_alerts: [{exp_labels: {job: fedcat, instance: a, severity: critical}, exp_annotations: {summary: 'a is not responding', description: 'The node is stopped or cannot be reached: journalctl --unit fedcat'}}]}
      - {eval_time: 15m, alertname: FedcatAlone}
      - eval_time: 25m
        alertname: FedcatAlone
        exp_alerts:
          - exp_labels: {instance: b, severity: warning}
            exp_annotations:
              summary: b has no connection to any peer
              description: "It can neither receive nor send updates. Check the network and the node's port: fedcat peers"
END
promtool test rules "$SCRATCH/alerts.yml" >"$SCRATCH/out" 2>&1 || fail "alerts: $(cat "$SCRATCH/out")"
