#!/bin/bash
# A restore hears the other nodes before it replaces the key, and a rollback does not go unnoticed.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../recovery.sh"

said() { grep -q -- "$1" "$SCRATCH/said" || fail "no word of \"$1\": $(cat "$SCRATCH/said")"; }
rollbacks() { curl -s "$(page "$1")/metrics" | grep -x "fedcat_feed_rollbacks_total $2"; }
restore() { fc a restore "$SCRATCH/backup" --recovery "$SCRATCH/safe-a" "$@" 2>"$SCRATCH/said"; }

found hub a stale
fc spoke init >/dev/null
fc spoke join "$SCRATCH/bootstrap.json"
admit spoke
fc hub submit "$SCRATCH/spoke.cert"
for node in a stale spoke; do start $node; done
to_safe a
put a deleted
eventually 60 same_digest hub a stale spoke
has_both_hubs() { [ "$(curl -s "$(page "$1")/v1/nodes" | grep -o tcp:// | wc -l)" = 3 ]; }
for node in a stale spoke; do eventually 60 has_both_hubs $node; done
fc a backup "$SCRATCH/backup"

# Only a member that cannot be dialled gets the newest versions.
stop hub
stop stale
put a later
fc a delete https://offers.example/deleted
eventually 60 same_digest a spoke
stop spoke
lose a
start stale
expect 1 restore --via "$(page stale)" --wait 4s
# A busy machine may need more than one attempt to hear from the stale node.
has_heard_one() { grep -q "add --caught-up to go on regardless" "$SCRATCH/said" || { expect 1 restore --wait 8s && false; }; }
eventually 120 has_heard_one
said "Operator of hub (node .*) has not answered"
said "Operator of spoke (node .*) has not answered"

# Two of three are enough in the end, but the restore waits for the third.
start hub
restore --wait 10m &
restoring=$!
eventually 60 grep -q "still waiting" "$SCRATCH/said"
start spoke
wait $restoring || fail "$(cat "$SCRATCH/said")"
said "changes that never left the old machine are lost"
grep warning "$SCRATCH/said" && fail "a warning although all have answered"
start a
put a new
eventually 60 same_digest hub a stale spoke
holds hub later
lacks hub deleted
for node in hub stale spoke; do rollbacks $node 0; done

# What only a silent minority holds is lost, with a warning here and a report there.
rm -r "$SCRATCH/backup"
fc a backup "$SCRATCH/backup"
stop hub
stop spoke
put a doomed
eventually 60 holds stale doomed
held=$(fc stale participants --json | jq -r 'select(.name == "Operator of a").version')
stop stale
lose a
start hub
start spoke
restore --via "$(page hub)" --via "$(page spoke)" --wait 15s --json >"$SCRATCH/out" ||
    restore --wait 1m --json >"$SCRATCH/out" ||
    fail "$(cat "$SCRATCH/said")"
said "warning: any newer version that only these nodes hold is lost"
jq -e '[.unheard[].name] == ["Operator of stale"]' "$SCRATCH/out"
start stale
eventually 60 rollbacks stale 1
grep -q "(Operator of a) rolled back from version $held to" "$SCRATCH/stale.log"
lacks stale doomed
eventually 60 same_digest hub stale
[ "$(fc stale search offer --json | jq .total)" = 2 ] || fail "the feed is not searched again"
fc stale verify
