#!/bin/bash
# A thief has retired the owner's node: `recover` succeeds only once another node has the recovery.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../recovery.sh"

found hub a
start a
put a first
eventually 60 same_digest hub a
fc a erase --json | jq -e .complete
stop a
fc a erase --json 2>"$SCRATCH/said" | jq -e '.caught_up == false'
grep -q "is stopped, and its newest data is of .* must catch up first" "$SCRATCH/said"

cp -p "$SCRATCH/a/keys/feed-operator.key" "$SCRATCH/hub/keys/feed-loot.key"
fc hub node drop "$(node_key a)" --as loot
rm "$SCRATCH/hub/keys/feed-loot.key"

# The node has not heard of it: it runs, but no peer confirms the recovery.
start a
expect 3 fc a recover "Operator of a" --wait 1s 2>"$SCRATCH/said"
grep -q "fedcat review recovery.fcr" "$SCRATCH/said"
knows hub "$(node_key a)" && fail "the hub has the recovery"
fc hub review "$SCRATCH/a/recovery.fcr"
knows hub "$(node_key a)"
stop a
# The daemon may have renewed its descriptor since, and the next retirement has to replace that one.
fc a records -o "$SCRATCH/latest.fcr"
fc hub submit "$SCRATCH/latest.fcr"

# The node knows that it was retired.
cp -p "$SCRATCH/a/keys/feed-operator.key" "$SCRATCH/hub/keys/feed-loot.key"
fc hub node drop "$(node_key a)" --as loot
rm "$SCRATCH/hub/keys/feed-loot.key"
fc hub records -o "$SCRATCH/records.fcr"
fc a submit "$SCRATCH/records.fcr"
fc a status | grep "this node was retired"
put a unseen 2>"$SCRATCH/said"
grep -q "peers refuse this node" "$SCRATCH/said"
rm "$SCRATCH/a/keys/feed-operator.key"
fc a node
fc a recover "Operator of a" --via "$(page hub)"
knows hub "$(node_key a)"
start a
put a second
eventually 90 holds hub second
holds hub unseen

# A connected node needs no page.
fc a recover "Operator of a"
stop a
fc hub participants --json | jq -se 'any(.name == "Operator of a" and .r == 3)'
