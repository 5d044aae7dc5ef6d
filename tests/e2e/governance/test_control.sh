#!/bin/bash
# setup, status, join, the API and the page say who controls the federation.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit

said() { grep -qF -- "$1" out || fail "no \"$1\" in: $(cat out)"; }
holds() { # WORDS: what the keys on the hub are enough for, or nothing
    local got
    got=$(fc hub status | sed -n 's/^ *this machine holds enough governor keys to //p')
    [ "$got" = "$1" ] || fail "the keys are said to be enough to \"$got\", not to \"$1\""
}
tells() { # SENTENCE
    fc hub status >out
    grep -qxF "governors   $1" out || fail "status does not say \"$1\": $(cat out)"
    [ "$(fc hub status --json | jq -r .control.sentence)" = "$1" ]
    [ "$(curl -s "$url/v1/charter" | jq -r .control)" = "$1" ]
    curl -s "$url/federation" >out
    said "<dd>$1</dd>"
}
rotate() { fc hub charter rotate "$@" --key ./first.key --key ./bruno.key --key ./carla.key --submit --quiet -o charter.fcr >/dev/null; }

alone="1 key controls this federation: it can admit, remove and take down alone"
fc hub setup --federation Example --name Hub --country FR --url https://hub.example \
    --listen "tcp://127.0.0.1:*" --quiet >out
said "  governors   $alone"
start hub
url=$(sed -n 's/.*answers at //p' hub.log | tail -n 1)
url=${url%/}
id=$(fc hub status --json | field federation)
tells "$alone"
holds "decide, and to replace the governors"
mv hub/keys/governor-operator.key first.key
holds ""
cp first.key hub/keys/governor-operator.key
cp first.key hub/keys/governor-copy.key # one governor's key counts once
for name in bruno carla; do "$FEDCAT" key new governor --out $name.key >/dev/null 2>&1; done

rotate --add Bruno,IT,./bruno.key --add Carla,DE,./carla.key --quorum 2 --admit 1
tells "any 1 of 3 keys can admit, remove and take down alone; 2 can replace the governors"
holds decide
rotate --quorum 3 --admit 2
tells "any 2 of 3 keys decide; all are needed to replace the governors"
holds ""
rotate --quorum 3 --admit 3
tells "all keys (3 of 3) must sign each decision; all are needed to replace the governors"
rotate --quorum 2 --admit 3
tells "all keys (3 of 3) must sign each decision; 2 can replace the governors"
cp bruno.key hub/keys/governor-bruno.key
holds "replace the governors"
rotate --quorum 2 --admit 2
shared="any 2 of 3 keys decide; 2 can replace the governors"
tells "$shared"

# A newcomer is told of the charter in force, and not of the first.
fc alpha join "$url" --federation "$id" --name Alpha --country FR --url https://alpha.example >out 2>&1
said "governors   $shared"
fc alpha status >out
said "governors   $shared"
said "under charter 6, whose records have not all arrived yet"
fc hub bootstrap -o join.json
fc beta init >/dev/null 2>&1
fc beta join join.json >out 2>&1
said "governors   $shared"
# An endpoint brings no charter, so nothing is claimed.
fc gamma init >/dev/null 2>&1
fc gamma join "$(jq -r '"\(.nodes[0].endpoint)#\(.nodes[0].key)@\(.federation)"' join.json)" >out 2>&1
fc gamma status >>out
! grep "^governors" out || fail "a node without a charter says who is in control"
fc gamma status --json | jq -e '.control == null' >/dev/null

curl -si "$url/v1/charter" -H 'Accept-Language: de' >out
said "beliebige 2 von 3 Schlüsseln entscheiden; 2 können die Verwalter ersetzen"
grep -qi '^Vary:.*Accept-Language' out
