#!/bin/bash
# The pages of a large federation list a part of its nodes and participants, and say so.
. "$(dirname "$0")/../lib.sh"

cd "$SCRATCH" || exit
{
    "$FEDCAT" key new governor --out governor.key
    "$FEDCAT" federation new --name Large --governor Governor,FR,governor.key --key governor.key --out charter.fcr --home .
    fc solo init --listen 'tcp://127.0.0.1:*'
    fc solo join charter.fcr
    fc solo apply --name 'Operator of solo' --country FR --url https://solo.example --out solo.app
    fc solo admit solo.app --key governor.key --submit --out solo.cert
} >setup.log 2>&1
"$ADD_MEMBERS" solo/store governor.key 1001 "$(date +%s%3N)"
sed -i 's/^http:/http:\n  private: false/' solo/fedcat.yaml # no peer will tell it
start solo
eventually 60 grep -q 'answers at' solo.log
site=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)
page() { curl -fsS "$site$1" >"$SCRATCH/page"; }
rows() { grep -c '<th scope="row"' "$SCRATCH/page"; }

eventually 60 page /federation
grep -q 'The map shows 1,000 of 1,002 nodes. Showing 200 of 1,002 nodes' "$SCRATCH/page" || fail "no note on the cut"
[ "$(rows)" = 200 ] || fail "$(rows) nodes are listed"
[ "$(grep -o '&quot;hub&quot;' "$SCRATCH/page" | wc -l)" = 1000 ] || fail "not 1,000 nodes for the map"
grep -m 1 '<th scope="row"' "$SCRATCH/page" | grep -q 'This node' || fail "this node is not first"

page /participants
grep -q '1,002 participants' "$SCRATCH/page" || fail "the participants are not counted"
page '/participants?q=operator+of+solo'
[ "$(rows)" = 1 ] || fail "the filter finds $(rows) participants"
