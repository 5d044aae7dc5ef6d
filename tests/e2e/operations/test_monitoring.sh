#!/bin/bash
# The shipped alerts and dashboard use only metrics that a node exports, and each alert fires when it
# should. tests/runbooks/pages checks the links to the runbooks.
. "$(dirname "$0")/../lib.sh"
require promtool
shipped=$(cd "$(dirname "$0")/../../../node/packaging/monitoring" && pwd)
rules=$shipped/fedcat.rules.yml

"$(dirname "$0")/../../runbooks/alert_tests.py" "$rules" "$SCRATCH"
promtool check rules "$rules" >"$SCRATCH/out" 2>&1 || fail "rules: $(cat "$SCRATCH/out")"
promtool test rules "$SCRATCH"/alerts-*.yml >"$SCRATCH/out" 2>&1 || fail "alerts: $(cat "$SCRATCH/out")"

# The dashboard's queries are valid if they are valid as recording rules.
jq '{groups: [{name: "dashboard", rules: [.panels[].targets[].expr] | to_entries |
    map({record: "query_\(.key)", expr: .value})}]}' "$shipped/fedcat-dashboard.json" >"$SCRATCH/queries.yml"
promtool check rules "$SCRATCH/queries.yml" >"$SCRATCH/out" 2>&1 || fail "dashboard: $(cat "$SCRATCH/out")"

found solo
url=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)
curl --silent --fail "$url/metrics" >"$SCRATCH/metrics" || fail "no metrics"
promtool check metrics <"$SCRATCH/metrics" || fail "promtool rejects the metrics"
grep -ohE '(fedcat|process)_[a-z_]+' "$shipped"/* | sort -u >"$SCRATCH/names"
while read -r name; do
    grep -q "^${name}[ {]" "$SCRATCH/metrics" || fail "a node does not export $name"
done <"$SCRATCH/names"
grep -ohE 'fedcat_[a-z_]+\{[^}]*\}' "$rules" "$(dirname "$0")/../../runbooks/alert_cases.txt" |
    tr -d '!' | sort -u >"$SCRATCH/selectors"
while read -r selector; do
    grep -qF "$selector " "$SCRATCH/metrics" || fail "a node does not export $selector"
done <"$SCRATCH/selectors"
