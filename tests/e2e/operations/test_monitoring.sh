#!/bin/bash
# The shipped alerts and dashboard use only metrics that a node exports, and each alert fires when it
# should, one of them in a real Prometheus. tests/runbooks/pages checks the links to the runbooks, and
# the names of conditions.
. "$(dirname "$0")/../lib.sh"
require promtool prometheus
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
mkdir -p "$SCRATCH/site"
echo '<urn:set> a <http://www.w3.org/ns/dcat#Dataset>; <http://purl.org/dc/terms/title> "Set" .' >"$SCRATCH/site/c.ttl"
site=http://127.0.0.1:$(new_port)
python3 -m http.server --bind 127.0.0.1 --directory "$SCRATCH/site" "${site##*:}" >/dev/null 2>&1 &
# shellcheck disable=SC2034 # lib.sh ends these processes
PID["site"]=$!
eventually 60 curl --silent --fail "$site/c.ttl"
for name in x y; do fc solo source add "$site/c.ttl?$name" --name $name --any-address --quiet >/dev/null; done
fc solo source pause y >/dev/null
url=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)
curl --silent --fail "$url/metrics" >"$SCRATCH/metrics" || fail "no metrics"
grep -qx 'fedcat_source_paused{source="x"} 0' "$SCRATCH/metrics" || fail "an active source counts as paused"
grep -qx 'fedcat_source_paused{source="y"} 1' "$SCRATCH/metrics" || fail "a paused source counts as active"
promtool check metrics <"$SCRATCH/metrics" || fail "promtool rejects the metrics"
grep -ohE '(fedcat|process)_[a-z_]+' "$shipped"/* | sort -u >"$SCRATCH/names"
while read -r name; do
    grep -q "^${name}[ {]" "$SCRATCH/metrics" || fail "a node does not export $name"
done <"$SCRATCH/names"
grep -ohE 'fedcat_[a-z_]+\{[^}]*\}' "$rules" "$(dirname "$0")/../../runbooks/alert_cases.txt" |
    grep -v '^fedcat_condition' | tr -d '!' | sort -u >"$SCRATCH/selectors"
while read -r selector; do
    grep -qF "$selector " "$SCRATCH/metrics" || fail "a node does not export $selector"
done <"$SCRATCH/selectors"

# The rules as they are shipped, but for the time that a fault must last.
sed 's/for: 15m/for: 1s/' "$rules" >"$SCRATCH/rules.yml"
cat >"$SCRATCH/prometheus.yml" <<END
global: {scrape_interval: 1s, evaluation_interval: 1s}
rule_files: [$SCRATCH/rules.yml]
scrape_configs: [{job_name: fedcat, static_configs: [{targets: ['${url#http://}']}]}]
END
prometheus=127.0.0.1:$(new_port)
prometheus --config.file "$SCRATCH/prometheus.yml" --storage.tsdb.path "$SCRATCH/series" \
    --web.listen-address "$prometheus" 2>"$SCRATCH/prometheus.log" &
# shellcheck disable=SC2034
PID["prometheus"]=$!
alerts_are() { # FILTER
    curl --silent --fail "http://$prometheus/api/v1/alerts" | jq -se ".[0].data.alerts | $1"
}
eventually 60 alerts_are 'any(.labels.alertname == "FedcatBackupOld" and .state == "pending")'
alerts_are 'all(.state != "firing")' >/dev/null || fail "an alert fires for a sound node"
offer "$SCRATCH/docs" first
fc solo publish "$SCRATCH/docs" --quiet >/dev/null
rm "$SCRATCH/solo/keys/feed-operator.key"
eventually 60 alerts_are 'map(select(.state == "firing").labels | [.alertname, .reason]) == [["FedcatKeyCannotSign", "missing"]]'
