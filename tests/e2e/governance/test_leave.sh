#!/bin/bash
# `fedcat leave`: for a hosted participant and for an operator with two nodes.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit

both=(--key alice.key --key bruno.key)
entries() { [ "$(fc "$1" digest --json | field entries)" = "$2" ]; }
nodes() { [ "$(curl -s "$(sed -n 's/.*answers at //p' one.log | tail -n 1)/v1/nodes" | jq '.nodes | length')" = "$1" ]; }
leave() { fc two leave "$@" </dev/null; }

found one two
printf 'name,country,url\nAlpha,FR,https://alpha.example\n' >hosted.csv
fc two host hosted.csv >/dev/null
fc two review applications.fcr "${both[@]}" --yes >/dev/null
for name in a b c; do offer own $name; done
offer hosted d
fc two publish own >/dev/null
fc two publish hosted --as alpha.example >/dev/null
fc two node add "$(fc spare init --json | jq -r .node_key)" 2>/dev/null

# nothing happens without a peer, without confirmation, or while others depend on the node
refused 6 "not running" leave --as alpha.example --yes
start two
eventually 60 entries one 4
expect 2 leave --as Alpha 2>err
grep -q "deletes 1 entry of Alpha" err
expect 5 leave --yes 2>err
grep -q '"Alpha" is hosted on this node' err
entries two 4 || fail "entries were deleted"

# a peer that does not answer confirms nothing; the command continues where it stopped
mkdir -p two/sources/portal
echo '{"next_ms": 4102444800000}' >two/sources/portal/state.json # a harvest could outlast --wait
echo '{"url": "http://127.0.0.1:1/", "catalogue": "http://127.0.0.1:1/", "as": "alpha.example",
       "every_ms": 3600000}' >two/sources/portal/source.json
kill -STOP "${PID[one]}"
status=0
leave --as alpha.example --yes --wait 1s 2>err || status=$?
kill -CONT "${PID[one]}"
[ $status = 3 ] || fail "status $status without a confirmation: $(cat err)"
jq -e .paused two/sources/portal/source.json >/dev/null || fail "the source was not paused"
leave --as alpha.example --yes --json -o alpha.fcr | jq -e '.confirmed_by_peer and .nodes_retired == 0' >/dev/null
entries one 3 || fail "the peer still has the hosted participant's entry"
fc one review alpha.fcr "${both[@]}" --yes | grep "remove all entries of Alpha" >/dev/null
fc one review applications.fcr </dev/null 2>/dev/null | grep "signing lifts the revocation" >/dev/null
removed() { leave --as alpha.example --yes | grep -q "already been removed"; }
eventually 60 removed
# Its key has signed versions that the node has now dropped, but nobody should wait for those.
stop two
start two
eventually 60 same_digest one two
grep "cannot sign for" two.log && fail "the removed participant's feed counts as behind"

leave --yes --json >out 2>err
[ ! -s err ] || fail "$(cat err)"
jq -e '.deleted == 3 and .nodes_retired == 2' out >/dev/null || fail "$(cat out)"
entries one 0 || fail "the peer still has entries"
eventually 60 nodes 1
fc two status >status.txt
grep -q "^operator *has left" status.txt || fail "$(cat status.txt)"
grep -q "not admitted\|ask the governors" status.txt && fail "$(cat status.txt)"
stop two
leave --yes --json | jq -e '.deleted == 0 and .file' >/dev/null
fc one review "$(jq -r .file out)" "${both[@]}" --yes | grep "1 complete" >/dev/null

# the last hub, with a governor's key
fc three init >/dev/null 2>&1
fc three join bootstrap.json >/dev/null 2>&1
admit three 2>/dev/null
fc one submit three.cert >/dev/null
cp -p alice.key one/keys/governor-alice.key
expect 5 fc one leave --yes 2>err
grep -q "last hub" err
grep -q "governor-alice.key is a current governor's key" err

# a member whose feed has no version yet
fc brief setup --federation Brief --name Brief --country FR --url https://brief.example \
    --address none </dev/null >/dev/null 2>&1
fc brief leave --yes --force --json 2>err | jq -e '.deleted == 0 and .file' >/dev/null || fail "$(cat err)"
