#!/bin/bash
# A new node stores a large catalogue first and builds its search index afterwards. A small
# catalogue is indexed as it arrives, and so is a large feed that an established node gains.
. "$(dirname "$0")/../lib.sh"

found source early late stalled
publish() { # FIRST LAST
    seq "$1" "$2" | awk '{ printf "{\"id\":\"urn:offer:%d\",\"name\":\"Storage %d\"}\n", $1, $1 }' |
        fc source publish --quiet --ndjson - >/dev/null
}
finds() { [ "$(fc "$1" search storage --json | jq .total)" = "$2" ]; }
ready() { fc "$1" status --check >/dev/null; }
was_deferred() { grep -q 'search index' "$SCRATCH/$1.log"; }

publish 1 300
start early
eventually 60 same_digest source early
finds early 300 || fail "a small catalogue is not searchable right after the sync"
stop early
publish 301 20500
start early
eventually 120 same_digest source early
finds early 20500 || fail "an established node does not find what it has gained"
! was_deferred early || fail "an established node gave up its index"
stop early

start late
eventually 120 same_digest source late
grep -q 'first sync: fetching 20500 entries' "$SCRATCH/late.log" || fail "the index was not deferred"
fc late get urn:offer:20500 | grep -q 'Storage 20500' || fail "an entry is not served"
kill_hard late
start late
eventually 120 ready late
finds late 20500 || fail "the node is ready, but does not find everything"
fc late verify >/dev/null || fail "the index is not what the entries say"

# Changes to several feeds during an absence are applied together.
stop late
start early
seq 200 | awk '{ printf "{\"id\":\"urn:offer:%d\",\"name\":\"Zebra\"}\n", $1 }' >"$SCRATCH/changes"
for node in source early; do fc $node publish --quiet --ndjson "$SCRATCH/changes" >/dev/null; done
eventually 60 same_digest source early
stop early
start late
eventually 60 same_digest source late
finds late 20300 || fail "replaced entries are still found"
[ "$(fc late search zebra --json | jq .total)" = 400 ] || fail "the changes are not found"
fc late verify >/dev/null || fail "after the changes, the index is not what the entries say"
[ "$(fc late status --json | jq -c '[has("transfer"), .transfer]')" = '[true,null]' ] || fail "a transfer after the sync"
stop late

# `status` counts the entries of a feed that has only partly arrived.
port=$(sed -n 's/.*takes connections at.*://p' "$SCRATCH/source.log")
link=$(new_port)
python3 "$(dirname "$0")/../stall.py" "$link" "$port" 500000 2>/dev/null &
PID["link"]=$!
sed -i "s|^announce:.*|announce: ['tcp://127.0.0.1:$link']|" "$SCRATCH/source/fedcat.yaml"
kill -HUP "${PID[source]}"
is_announced() { fc source bootstrap | grep -q ":$link"; }
eventually 60 is_announced
sed -i "s/127.0.0.1:$port/127.0.0.1:$link/" "$SCRATCH/stalled/bootstrap.json"
sed -i 's/^listen:.*/listen: []/; /tcp:/d' "$SCRATCH/stalled/fedcat.yaml"
start stalled
shows_progress() {
    fc stalled status --json | jq -e '.transfer | .feeds_complete < .feeds_known and
        .entries_received > 200 and .entries_received < 20500 and .entries_expected == 20700' &&
        fc stalled status | grep '^transfer  *[0-9] of [0-9] feeds complete, [0-9]* of 20700 entries received$'
}
eventually 60 shows_progress
