#!/bin/bash
# After a recovery the old keys add no node and read nothing new, and no removed member is back.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../recovery.sh"

said() { grep -q -- "$1" "$SCRATCH/said" || fail "no word of \"$1\": $(cat "$SCRATCH/said")"; }
gaps() { fc "$1" status --json | jq -r '[.key_gaps[] | "\(.gap) \(.name)"] | sort | join(", ")'; }
has_gaps() { [ "$(gaps "$1")" = "$2" ] || fail "gaps of $1: $(gaps "$1")"; }
reads() { fc "$1" get --reader "$2" "https://offers.example/$3" >/dev/null 2>&1; }
new_nodes() { curl -s "$(page "$1")/metrics" | grep -x "fedcat_new_own_nodes_total $2"; }
is_reader() { fc hub group show sellers | grep "Operator of a: $1"; }
# take_all FROM TO: what a thief gets from any member, and can send to any member
take_all() { fc "$1" records -o "$SCRATCH/all.fcr" && fc "$2" submit -q "$SCRATCH/all.fcr"; }

# shellcheck disable=SC2034,SC2154 # lib.sh declares and reads it
LEGAL[hub]=Hub
found hub a
start a
host_tenant a
fc hub reading-key new -q
eventually 60 same_digest hub a
fc a group new partners Hub -q
fc a group new buyers Hub --as tenant.example -q
fc hub group new sellers "Operator of a" -q
put a before --for partners
put a typed --for buyers --as tenant.example

# Keys that exist only on this disk are named until one command has exported them.
fc a backup "$SCRATCH/backup" 2>"$SCRATCH/said"
said "reading key was never exported for .*Tenant"
has_gaps a "reading-key-unsaved Operator of a, reading-key-unsaved Tenant, \
recovery-key-unsaved Operator of a, recovery-key-unsaved Tenant"
fc a key export "$SCRATCH/safe"
fc a key export "$SCRATCH/safe"
has_gaps a ""
rm "$SCRATCH"/a/keys/recovery-*.key

# An ordinary recovery keeps the nodes and the reading key, and the old key adds no node.
fc second init >/dev/null
fc second join "$SCRATCH/bootstrap.json"
fc a node add "$(node_key second)"
eventually 60 new_nodes a 1
stop a
cp -a "$SCRATCH/a" "$SCRATCH/copy"
start a
key=$(fc a reading-key list --json | sort)
fc a recover "Operator of a" --recovery "$SCRATCH/safe/recovery-operator.key" \
    >"$SCRATCH/out" 2>"$SCRATCH/said"
said "fedcat node drop"
said "$(node_key second)"
grep -q "^member .* Hub" "$SCRATCH/out" || fail "the group's members are not listed"
[ "$(fc a reading-key list --json | sort)" = "$key" ] || fail "the reading key was replaced"
fc a recover Tenant --recovery "$SCRATCH/safe/recovery-tenant.example.key" -q >/dev/null
intruders=("$(printf 'ab%.0s' {1..32})" "$(printf 'cd%.0s' {1..32})")
fc copy node add "${intruders[0]}"
fc copy node add "${intruders[1]}" --as tenant.example
take_all copy hub
for intruder in "${intruders[@]}"; do knows hub "$intruder" && fail "an old key added a node"; done
knows hub "$(node_key second)"
fc a node drop "$(node_key second)"

# The machine is stolen. The reading keys are withdrawn, and replaced once they are imported.
eventually 60 is_reader "can read"
eventually 60 same_digest hub a
stolen_node=$(node_key a)
kill_hard a
mv "$SCRATCH/a" "$SCRATCH/loot"
mkdir "$SCRATCH/recovery-keys"
cp -p "$SCRATCH"/safe/recovery-*.key "$SCRATCH/recovery-keys"
fc a restore "$SCRATCH/backup" --recovery "$SCRATCH/recovery-keys" --via "$(page hub)" --stolen
unconfirmed="groups-unconfirmed Operator of a, groups-unconfirmed Tenant"
has_gaps a "$unconfirmed, reading-key-withdrawn Operator of a, reading-key-withdrawn Tenant"
eventually 60 is_reader "cannot read"
put hub secret --for sellers
expect 5 put a early --for partners
fc a reading-key import "$SCRATCH/safe" >"$SCRATCH/out"
grep -q "^group   buyers of Tenant" "$SCRATCH/out" || fail "the groups are not listed"
refused 5 "fedcat group confirm" put a early --for partners # the thief may have added a reader
fc a group confirm --all </dev/null
has_gaps a "reading-key-unsaved Operator of a, reading-key-unsaved Tenant"
start a
put a after --for partners
put a hosted --for buyers --as tenant.example
for name in before typed after hosted; do eventually 60 reads hub Hub $name; done
eventually 60 reads a "Operator of a" secret
knows hub "$stolen_node" && fail "the stolen node is still a member"
fc hub backup "$SCRATCH/everything"
fc loot restore "$SCRATCH/everything" --force --caught-up
reads loot "Operator of a" before
for name in secret after; do reads loot "Operator of a" $name && fail "the thief reads $name"; done
reads loot Tenant hosted && fail "the thief reads the hosted participant's offer"

# A restore that asks nobody may undo a removal, so restricted publishing waits for a confirmation.
rm -r "$SCRATCH/backup"
fc a key export "$SCRATCH/safe"
fc a backup "$SCRATCH/backup"
stop hub
fc a group remove partners Hub -q
stop a
cp -a "$SCRATCH/a" "$SCRATCH/repaired"
rm -r "$SCRATCH/a"
fc a restore "$SCRATCH/backup" --recovery "$SCRATCH/safe" --caught-up >"$SCRATCH/out"
grep -q "^member .* Hub" "$SCRATCH/out" || fail "the member that is back is not listed"
has_gaps a "groups-unconfirmed Operator of a, groups-unconfirmed Tenant"
refused 5 "fedcat group confirm" put a leak --for partners
refused 5 "fedcat group confirm" fc a set-status deprecated https://offers.example/after
put a open
fc a group remove partners Hub -q
fc a group confirm </dev/null
put a safe --for partners
refused 5 "fedcat group confirm" put a leak --for buyers --as tenant.example
fc a group confirm --all </dev/null
put a safe --for buyers --as tenant.example

# The same holds for a node that kept its keys, lost its store, and replaces the key itself.
fc repaired restore "$SCRATCH/backup" --force --caught-up
fc repaired recover "Operator of a" --recovery "$SCRATCH/safe/recovery-operator.key" >/dev/null
refused 5 "fedcat group confirm" put repaired leak --for partners

# A frozen participant does not keep the others from being restored, and keeps its nodes.
governors=(--key "$SCRATCH/alice.key" --key "$SCRATCH/bruno.key" --submit -q)
tenant_node=$(printf 'ef%.0s' {1..32})
fc a node add "$tenant_node" --as tenant.example
fc a revoke Tenant --freeze --reason stolen "${governors[@]}" -o "$SCRATCH/freeze" >/dev/null
fc a backup "$SCRATCH/frozen"
expect 3 fc last restore "$SCRATCH/frozen" --recovery "$SCRATCH/safe" --caught-up 2>"$SCRATCH/said"
said "recovery-tenant.example.key was left out"
put last restored
fc a recover Tenant --recovery "$SCRATCH/safe/recovery-tenant.example.key" >/dev/null 2>"$SCRATCH/said"
said "fedcat node drop NODE-KEY --as tenant.example"
fc a apply --keys tenant.example --recovery "$SCRATCH/safe/recovery-tenant.example.key" --name Tenant \
    --country NL --url https://tenant.example --node-key none -o "$SCRATCH/again.app" >/dev/null
fc a admit "$SCRATCH/again.app" "${governors[@]}" -o "$SCRATCH/again.cert" >/dev/null
fc a node --as tenant.example | grep "$tenant_node"
