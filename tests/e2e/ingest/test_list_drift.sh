#!/bin/bash
# What a mapping says of its provider and of the list's date, the warnings when a list drifts, and
# OpenStack's way of taking a token.
. "$(dirname "$0")/../lib.sh"
e2e=$(cd "$(dirname "$0")/.." && pwd)
# shellcheck source=tests/e2e/standing.sh
. "$e2e/standing.sh"
for name in site elsewhere; do
    mkdir $name
    python3 "$e2e/serve_documents.py" $name &
    # shellcheck disable=SC2034 # lib.sh ends it
    PID["$name"]=$!
    eventually 30 test -s $name/port
done
site=http://127.0.0.1:$(cat site/port)

cat >nimbus.jq <<'JQ'
def service: {
  Title: "Nimbus Compute", Provider: "Nimbus SAS", "Registered office": "FR", Headquarters: "FR",
  Documentation: ["https://nimbus.example/imprint"], Modified: "2026-03-01"
};
def aliases: "Nimbo", "Hub";
def dated: .[0].exported;
def records: .[].items[];
def is_machine: .kind == "machine";
def row: if .kind != "machine" or .retired then skip("not sold") else . end
  | {ID: .id, Title: .id, vCPU: 2, "Data stored in": .site, "Valid until": .until, Price: "5 EUR/month"};
JQ
jq -n '{items: ([{id: "paris", site: "Paris (FR)", until: "2999-01-01"}, {id: "oslo", site: "NO"},
    {id: "ohio", site: ["FR", "US"]}, {id: "moon", site: "site moon1"}, (range(6) | {id: "s\(.)", site: "DE"})]
    | map(.kind = "machine") + [range(30) | {kind: "option"}])}' >original.json
harvest() { jq "$1" original.json >site/list.json && quietly source run nimbus --force=loses; }
never() { ! grep -q -- "$1" out || fail "line ${BASH_LINENO[0]}: \"$1\" in: $(cat out)"; }

cp original.json site/list.json
stop hub # so that nothing is harvested on a schedule
quietly source add "$site/list.json" --any-address --name nimbus --map nimbus.jq
# The signer answers for the statements about the company.
said "Nimbus SAS.*registered office: FR"
said "https://nimbus.example/imprint"
harvest .
never "API may have changed"
quietly source pause nimbus
start hub
finds "vcpu:2 jurisdiction-only:EEA -hosting:DE" "oslo paris"
finds "jurisdiction:US" "ohio"
finds "provider:nimbo hosting:NO" "oslo"
finds "nimbo hosting:NO" "oslo"
# An alias that is the signer's name does not make the offers its own.
finds "origin:own" ""

# A column that few rows have may become empty, and two retired sizes are no drift.
harvest 'del(.items[0].until) | .items[2,3].site = "FR" | .items[4,5].retired = true'
never "API may have changed"
harvest '.items[4:9][].retired = true'
said "35 records were skipped, against 32 last time"
never "machines were skipped"
harvest '.items[4:10][].retired = true'
said "6 of its 10 machines were skipped"
never "last time"
quietly source list
said "6 of its 10 machines were skipped"

# A list counts from its own date, unless that is in the future.
harvest ".exported = \"$(date -u -d '200 days ago' +%F)\""
said "longer ago than --max-age"
finds "list:stale hosting:NO" "oslo"
harvest '.exported = "2999-01-01T00:00:00.000Z"'
never "max-age"
finds "list:current hosting:NO" "oslo"
jq '.exported = "last week"' original.json >site/list.json
! fc hub source run nimbus >out 2>&1 || fail "a list with an unreadable date was accepted"
said 'dated "last week"'

# OpenStack's token goes in X-Auth-Token, and only to its own host.
flavours() { jq -n --arg id "$1" '{flavors: [{id: $id, name: $id, vcpus: 64, ram: 4096, disk: 20}]}'; }
flavours here >site/flavors.json
flavours there >elsewhere/flavors.json
echo made-up-token | tee site/flavors.json.token >token
chmod 600 token
quietly source add "$site/flavors.json" --name cloud --token-file token --public --any-address
quietly source pause cloud
finds_after_harvest() { wait_until 30 fc hub source run cloud >out 2>&1 && finds vcpu:64 "$1"; }
finds_after_harvest here || fail "$(cat out)"
echo "http://127.0.0.1:$(cat elsewhere/port)/flavors.json" >site/flavors.json.moved
finds_after_harvest "here there" || fail "$(cat out)"
[ ! -e elsewhere/tokens ] || fail "another host got the token"
