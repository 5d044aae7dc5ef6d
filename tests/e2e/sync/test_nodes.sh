#!/bin/bash
# An operator's second node, which no governor is asked for; and a node that moves to another machine
# with all that is on it, where the others find it.
. "$(dirname "$0")/../lib.sh"

page_of() { sed -n 's/.*answers at //p' "$SCRATCH/$1.log" | tail -n 1; }
has() { fc "$1" get "https://offers.example/$2" >/dev/null; }
key_of() { fc "$1" key list | awk '$2 == "node" { print $1 }'; }
same_operator() { [ "$(fc "$1" status --json | field operator)" = "$(fc "$2" status --json | field operator)" ]; }
reaches() { fc "$1" peers --json | grep -q "$(key_of "$2")"; }

found one other
start other
offer "$SCRATCH/docs" first
fc one publish "$SCRATCH/docs" --quiet >/dev/null

# the second node of whoever runs the first: made there, added here
port=$(new_port)
fc second init --listen "tcp://127.0.0.1:$port" --quiet >/dev/null
fc second join "$SCRATCH/bootstrap.json" --quiet >/dev/null
refused 5 "no participant has this feed key" fc second node
refused 2 "is not a node key" fc one node add 5c1f
fc one node add "$(key_of second)" --endpoint "tcp://127.0.0.1:$port" --quiet
fc one node | grep -q "^$(key_of second) .*tcp://127.0.0.1:$port"
start second
eventually 30 has second first
eventually 70 same_operator one second
eventually 30 reaches second other

# given up, and taken again
fc one records -o "$SCRATCH/earlier.fcr"
fc one node drop "$(key_of second)" --quiet
[ "$(fc one node | wc -l)" = 1 ] || fail "it is still a node of this operator"
refused 4 "is not one of this operator's nodes" fc one node drop "$(key_of second)"
for _ in 1 2 3; do # also within one second
    fc one node add "$(key_of second)" --quiet
    fc one node drop "$(key_of second)" --quiet
done
fc one node add "$(key_of second)" --quiet
fc one node --json | jq -e '.nodes | length == 2' >/dev/null
# an earlier export of the records is no error, and changes nothing
fc one submit "$SCRATCH/earlier.fcr" 2>"$SCRATCH/said"
grep -q "descriptor of node $(key_of second | cut -c 1-16): skipped, a newer one is stored" "$SCRATCH/said"

# the first node moves: its folder goes along, and with it keys, counters, tokens and the catalogue
token=$(fc one token new shop --any 2>/dev/null)
node=$(key_of one)
stop one
mv "$SCRATCH/one" "$SCRATCH/moved"
sed -i "s|tcp://127.0.0.1:[0-9]*|tcp://127.0.0.1:*|" "$SCRATCH/moved/fedcat.yaml" # another address
offer "$SCRATCH/docs" meanwhile
start moved
[ "$(key_of moved)" = "$node" ] || fail "it is another node now"
fc moved publish "$SCRATCH/docs" --quiet >/dev/null
eventually 60 has other meanwhile
curl -s -H "Authorization: Bearer $token" -d '{"id":"https://offers.example/posted"}' \
    "$(page_of moved)/v1/participants/$(fc moved status --json | field operator)/entries" |
    jq -e .changed >/dev/null || fail "the token is lost"
eventually 60 has other posted
fc other participants --json | grep '"contested":true' && fail "the feed was forked"
stop other
start other # who looks for it anew finds it where it is now
eventually 60 reaches other moved
