#!/bin/bash
# A restore stores three records one by one: a provisional recovery, the dead node's retirement and
# the new node's descriptor. If it is interrupted after any of them, it can be repeated.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../recovery.sh"
cd "$SCRATCH" || exit

found old
host_tenant old
to_safe old
put old first --as operator
dead=$(node_key old)
fc old backup one-node
standby=$(fc standby init --json | jq -r .node_key)
fc old node add "$standby"
fc old backup two-nodes
lose old

# Without a peer, this restore stops once it has signed the records.
expect 1 fc unfinished restore one-node --recovery safe-old --wait 100ms

# interrupted BACKUP COUNT: makes the home "new", with the backup and the first COUNT records
interrupted() {
    rm -rf new
    fc new restore "$1"
    python3 - unfinished/new-node.fcr "$2" >stored.fcr <<'PYTHON'
import re, sys
records = open(sys.argv[1], "rb").read()
# Each record ends with an array of one signer and its signature.
ends = [it.end() for it in re.finditer(b"\x91\x92\xc4\x20.{32}\xc4\x40.{64}", records, re.S)]
assert len(ends) == 3
sys.stdout.buffer.write(records[:ends[int(sys.argv[2]) - 1]])
PYTHON
    fc new submit stored.fcr
}
repeat() { fc new restore --recovery safe-old --caught-up "$@"; }
# has_nodes [KEY]: the operator has the new node, this one, and no other
has_nodes() {
    diff <(fc new node list --json | jq -r '.nodes[].key' | sort) \
        <(printf '%s\n' "$(node_key new)" "$@" | sort)
}

for count in 1 2; do
    interrupted one-node $count
    repeat --replaces "$dead"
    has_nodes
    holds new first

    interrupted two-nodes $count
    repeat
    has_nodes "$standby"
done

# A wrong key is still refused.
interrupted one-node 2
expect 2 repeat --replaces "$standby" 2>said
grep -q "no node to replace" said

# The third record announces another machine's node, so the operator must decide about that one.
interrupted one-node 3
expect 2 repeat --replaces "$dead" 2>said
grep -q "$(node_key unfinished)" said
repeat --replaces "$(node_key unfinished)"
has_nodes

# Later, each new feed key is installed before its certificate is stored. A hosted participant keeps
# its key's name after an interruption in between, but a key that the operator made is left alone.
key=$(fc unfinished key new feed tenant.example --json | jq -er .key)
cp -a unfinished other
echo "$(node_key unfinished) $key" >unfinished/taken-over
cp other/keys/feed-tenant.example.key own.key
for home in unfinished other; do
    fc $home restore one-node --recovery safe-old --caught-up
done
put unfinished hosted --as tenant.example
cmp own.key other/keys/feed-tenant.example.key

# `recover` stores the certificate first, so an interruption leaves the key's temporary name.
recover=(fc unfinished recover Tenant --recovery safe-old/recovery-tenant.example.key)
"${recover[@]}"
path=unfinished/keys/feed-tenant.example
for part in '' .count0; do
    mv "$path.key$part" "$path-next-3.key$part"
    mv "$path.key.retired-2$part" "$path.key$part"
done
"${recover[@]}"
put unfinished recovered --as tenant.example
