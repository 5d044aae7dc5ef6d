#!/bin/bash
# A price list crosses a link once and compressed, and keeps its history.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../server_prices.sh"
cd "$SCRATCH" || exit

found shop reader old
start reader
start old

import_prices() { # NODE ROWS SURCHARGE
    server_prices "$2" "$3" >prices.csv
    eventually 60 fc "$1" import --quiet --decimal point prices.csv
    eventually 120 same_digest shop reader old
}
received() { fc "$1" status --json | jq .bytes_in; }
url_of() { echo "http://$(sed -n "s/^  listen: '\(.*\)'/\1/p" "$1/fedcat.yaml")"; }
has_two_peers() { [ "$(fc "$1" peers --json | grep -o '"state":"open"' | wc -l)" -ge 2 ]; }
for node in shop reader old; do eventually 60 has_two_peers $node; done
eventually 60 same_digest shop reader old

# Deltas of each size, from two nodes. 9,000 rows are two versions.
for node in shop old; do
    import_prices $node 1 0
    import_prices $node 50 1
    import_prices $node 1000 2
done
import_prices shop 9000 3

# As separate documents, 1,000 prices take 450 kB.
before_reader=$(received reader) before_old=$(received old)
import_prices shop 1000 4
for cost in $(($(received reader) - before_reader)) $(($(received old) - before_old)); do
    [ "$cost" -le 60000 ] || fail "1,000 prices took $cost bytes"
done

# The reader has every version with its operations, although it fetched the large ones.
history_at() { # NODE PARTICIPANT
    curl -fs "$(url_of "$1")/v1/participants/$2/history?limit=64" |
        jq -c '[.heads[] | select(.entries > 0) | [.head, (.ops | length)]]'
}
for node in shop old; do
    participant=$(fc $node status --json | jq -r .operator)
    [ "$(history_at reader "$participant")" = "$(history_at $node "$participant")" ] ||
        fail "the history of $node differs: $(history_at reader "$participant")"
done
curl -fs "$(url_of reader)/v1/changes?limit=1000" |
    jq -e '[.changes[] | select(.feed.entries > 0) | .feed.ops] | length == 2 and all(. != null)' \
        >/dev/null || fail "/v1/changes lacks operations"
