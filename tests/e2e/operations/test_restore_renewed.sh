#!/bin/bash
# The governors have renewed the certificate since the backup. The old feed key therefore outranks
# the provisional one with which the restore retires the old node. That node must still end up
# retired, and stay a member if its owner adds it again.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../recovery.sh"

is_unknown() { ! knows "$@"; }

found hub a
start a
to_safe a
old=$(node_key a)
# The node's own descriptor, which the old feed key signs.
has_descriptor() { fc hub log --type descriptor | grep "node ${old:0:16}"; }
eventually 60 has_descriptor
fc a backup "$SCRATCH/backup"
lose a
fc hub admit "$SCRATCH/a.app" --key "$SCRATCH/alice.key" --key "$SCRATCH/bruno.key" \
    --out "$SCRATCH/renewed.cert" --submit

# Without --via, the node learns of the renewal only after it has announced itself.
restore=(fc a restore "$SCRATCH/backup" --recovery "$SCRATCH/safe-a")
expect 1 "${restore[@]}" --wait 1s
fc hub submit "$SCRATCH/a/new-node.fcr"
"${restore[@]}" 2>"$SCRATCH/said"
eventually 20 is_unknown hub "$old"
knows hub "$(node_key a)"
expect 1 grep "$old" "$SCRATCH/said" # among the nodes that stay

start a
fc a node add "$old"
fc a recover "Operator of a" --recovery "$SCRATCH/safe-a/recovery-operator.key" 2>"$SCRATCH/said"
grep -q "$old" "$SCRATCH/said" || fail "a node that was added again is not kept: $(cat "$SCRATCH/said")"
put a last
eventually 60 holds hub last
knows hub "$old"

# After a renewal and a new feed key, the announcement from that old backup would drop the feed.
fc hub admit "$SCRATCH/a.app" --key "$SCRATCH/alice.key" --key "$SCRATCH/bruno.key" \
    --out "$SCRATCH/again.cert" --submit
eventually 60 same_digest hub a
fc a backup "$SCRATCH/second"
fc hub admit "$SCRATCH/a.app" --key "$SCRATCH/alice.key" --key "$SCRATCH/bruno.key" \
    --out "$SCRATCH/third.cert" --submit
put hub after-renewal
eventually 60 holds a after-renewal
fc a recover "Operator of a" --recovery "$SCRATCH/safe-a/recovery-operator.key"
put a newest
eventually 60 holds hub newest
lose a
expect 1 fc a restore "$SCRATCH/second" --recovery "$SCRATCH/safe-a" --wait 1s
expect 5 fc hub submit "$SCRATCH/a/new-node.fcr" 2>"$SCRATCH/said"
grep -q "every node would drop the feed" "$SCRATCH/said" || fail "$(cat "$SCRATCH/said")"
holds hub newest
