#!/bin/bash
# Joining through several addresses and DNS seeds, with dnsmasq on loopback and no upstream server.
. "$(dirname "$0")/../lib.sh"
PATH=$PATH:/usr/sbin
require dnsmasq

dns_port=$(new_port)
dns=dns://127.0.0.1:$dns_port
dead=http://127.0.0.1:$(new_port)

dns_stop() {
    kill "${PID[dns]}"
    wait "${PID[dns]}" || true
    unset "PID[dns]"
}
dns_listens() { : <"/dev/tcp/127.0.0.1/$dns_port"; }
# dns_start: serves the records in $SCRATCH/zone
dns_start() {
    dnsmasq --no-daemon --conf-file="$SCRATCH/zone" --no-resolv --no-hosts --local=/test/ \
        --listen-address=127.0.0.1 --bind-interfaces --port="$dns_port" 2>>"$SCRATCH/dns.log" &
    PID[dns]=$!
    eventually 30 dns_listens
}
# records NODE NAME: the node's own zone file line, in dnsmasq's syntax
records() {
    fc "$1" bootstrap --txt "$2" | sed -n '1{s/\. 300 IN TXT /,/; s/" "/","/g; s/^/txt-record=/p}'
}
page_of() { sed -n 's/.*answers at //p' "$SCRATCH/$1.log" | tail -n 1; }
status_is() { fc "$1" status --json | jq -e "$2" >/dev/null; }
connected() { status_is "$1" '.operator and .peers_open > 0 and .bootstrap.problem == null'; }
joins() { fc "$1" join "${@:2}" --name "Org $1" --country DE --url "https://$1.example" --quiet; }
admits() { fc later review "$SCRATCH/$1/application.fcr" --yes --quiet --key "$governor" >/dev/null; }
founds() {
    fc "$1" setup --federation "$1" --name "$1" --country FR --url "https://$1.example" \
        --listen "tcp://127.0.0.1:*" --quiet >/dev/null
}

# Founding day: one file without a seed, and one with.
founds founder
governor=$SCRATCH/founder/keys/governor-operator.key
start founder
eventually 30 has_endpoint founder
id=$(fc founder status --json | jq -r .federation)
fc founder bootstrap --out "$SCRATCH/plain.json"
fc founder bootstrap --seed "$dns/Seed.test." --out "$SCRATCH/seeded.json"
gone=$(jq -r '.nodes[0].endpoint' "$SCRATCH/plain.json")
records founder old.test >"$SCRATCH/zone"
founds stranger
fc stranger bootstrap --quiet --out "$SCRATCH/stranger.json"

# Addresses that fail are named and skipped; another federation's stop the command.
refused 5 "different federations" joins later "$SCRATCH/plain.json" "$SCRATCH/stranger.json"
expect 1 joins later "$dead" "$SCRATCH/none.json" 2>"$SCRATCH/err"
[ "$(wc -l <"$SCRATCH/err")" = 2 ] || fail "not every failure is reported"
refused 4 "put http:// or https:// before" joins later "${dead#http://}"
[ ! -e "$SCRATCH/later" ] || fail "a node was created all the same"
joins later "$dead" "$(page_of founder)" --federation "$id" --listen "tcp://127.0.0.1:*" --json \
    2>"$SCRATCH/err" >"$SCRATCH/out"
grep -qF "$dead" "$SCRATCH/err"
jq -e --arg dead "$dead" '.failed == [$dead] and .applied_at and .nodes == 1' "$SCRATCH/out" >/dev/null
fc founder review --yes --quiet >/dev/null
page=http://127.0.0.1:$(new_port)
sed -i "s|^http:|&\n  listen: '${page#http://}'\n  public_url: '$page'|" "$SCRATCH/later/fedcat.yaml"
start later
eventually 60 connected later
lists_both() { fc later bootstrap | jq -e '.nodes | length == 2'; }
eventually 60 lists_both # the descriptors follow the admission
unconnected() { fc later bootstrap --txt seed.test 2>&1 >/dev/null | sed -n 's/.*\(tcp:.*\): not connected.*/\1/p'; }
[ -z "$(unconnected)" ] || fail "a connected node is noted"
stop founder
founder_noted() { [ "$(unconnected)" = "$gone" ]; }
eventually 30 founder_noted

# The seed has the later member, split into short strings, among junk that needs TCP.
record=$(fc later bootstrap --txt seed.test --json | jq -r '.records[0]')
{
    records later new.test
    echo "txt-record=real.test,\"${record:0:50}\",\"${record:50:100}\",\"${record:150}\""
    echo "cname=seed.test,real.test"
    echo 'txt-record=real.test,"v=fedcat1 key=12"'
    echo "txt-record=real.test,\"${record/$id/${id//[0-9]/a}}\""
    echo "txt-record=foreign.test,\"${record/$id/${id//[0-9]/a}}\""
    echo 'txt-record=junk.test,"v=spf1 -all"'
    for i in $(seq 30); do printf 'txt-record=real.test,"verification=%0200d"\n' "$i"; done
} >>"$SCRATCH/zone"

# The founder is gone. One newcomer has no seed, and the other's seed is down.
joins stale "$SCRATCH/plain.json" >/dev/null
joins patient "$SCRATCH/seeded.json" >/dev/null 2>&1
admits stale
admits patient
start stale
start patient
eventually 60 status_is stale '.bootstrap | .problem == "unreachable" and .peers[0].state == .problem'
fc stale status >"$SCRATCH/out"
grep -qF "$gone (bootstrap.json): no answer" "$SCRATCH/out"
grep -q "^remedy .*newer bootstrap file" "$SCRATCH/out"
grep -q "not admitted yet" "$SCRATCH/out" && fail "status blames the governors"
eventually 30 grep -qF "bootstrap peer $gone: no answer" "$SCRATCH/stale.log"
eventually 60 status_is patient '.bootstrap.seeds[0].state == "failed"'

dns_start
eventually 90 connected patient
grep -q "seed.test: lists 1 peer; skipped records: 1 malformed, 1 of another" "$SCRATCH/patient.log"
fc patient bootstrap | jq -e --arg seed "$dns/seed.test" '.seeds == [$seed]' >/dev/null

# A newer file connects a running node.
fc later bootstrap --out "$SCRATCH/newer.json"
refused 5 "another federation" fc stale join "$SCRATCH/stranger.json"
fc stale join "$SCRATCH/newer.json" --quiet >/dev/null
eventually 60 connected stale

# Seeds on the command line.
refused 4 "does not exist" joins seeded "$dns/none.test"
refused 4 "no usable v=fedcat1 record" joins seeded "$dns/junk.test"
refused 5 "several federations" joins seeded "$dns/seed.test"
expect 5 joins seeded "$SCRATCH/plain.json" "$dns/foreign.test" 2>/dev/null
expect 2 joins seeded "$dns/new.test" 2>"$SCRATCH/err" </dev/null
grep -q "$id" "$SCRATCH/err" || fail "the seed's federation was not shown for comparison"
joins seeded "$dns/seed.test" --federation "$id" >"$SCRATCH/out"
grep -qF "fedcat join $page" "$SCRATCH/out" || fail "no page to apply at was suggested"
fc seeded join "$page" --quiet >/dev/null
fc later applications | grep -q "Org seeded"

# The configured lists are reloaded. This node is not admitted, so it stays at its bootstrap peers.
joins configured "$SCRATCH/plain.json" >/dev/null
echo "bootstrap: {seeds: ['$dns/old.test']}" >>"$SCRATCH/configured/fedcat.yaml"
start configured
eventually 60 status_is configured '.bootstrap | .problem == "unreachable" and .seeds[0].peers == 1'
sed -i 's/old\.test/new.test/' "$SCRATCH/configured/fedcat.yaml"
kill -HUP "${PID[configured]}"
eventually 60 status_is configured '.bootstrap | .problem == "not admitted" and (.seeds | length) == 1'
fc configured status | grep -q "^operator  *not admitted yet"
status_is configured '.bootstrap.remedy | test("already signed.*another member")'

# A seed's peers outlast its server, but not its removal from the configuration.
dns_stop
eventually 90 status_is configured '.bootstrap.seeds[0] | .state == "failed" and .peers == 1'
peer=$(jq -r '.nodes[0] | .endpoint + "#" + .key' "$SCRATCH/newer.json")
sed -i "s|^bootstrap:.*|bootstrap: {peers: ['$peer']}|" "$SCRATCH/configured/fedcat.yaml"
admits configured
kill -HUP "${PID[configured]}"
eventually 60 status_is configured \
    '.bootstrap | .seeds == [] and [.peers[].endpoints[].source] == ["fedcat.yaml", "bootstrap.json"]'
eventually 90 connected configured
for node in configured patient stale later; do stop $node; done
