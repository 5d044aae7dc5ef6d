#!/bin/bash
# Reading keys and groups: the commands, what a running node does by itself, and the governors' rule.
. "$(dirname "$0")/../lib.sh"

found one two
start two
has_state() { [ "$(fc one group show partners --json | jq -r '.members[0].state')" = "$1" ]; }
unattended() { fc "$1" status --json | jq -r '.unattended_groups[] | "\(.reason) \(.out_of_date)"'; }
governors=(--key "$SCRATCH/alice.key" --key "$SCRATCH/carla.key")
offer "$SCRATCH/docs" d1

# A member without a reading key is named, and added by the node once it has one.
fc one group new partners "Operator of two" 2>/dev/null | grep 'two: cannot read yet' >/dev/null
refused 2 'exists already' fc one group new partners
refused 2 'no group "partner"' fc one group add partner "Operator of two"
refused 2 'built in' fc one group remove members "Operator of two"
fc one publish -q --for partners "$SCRATCH/docs"
eventually 60 same_digest one two
# Its node makes the key once a user may read for it, as after an application in the browser.
fc two grant add "$(printf '%064d' 1)" --participant "Operator of two" --role reader
eventually 60 has_state reads
refused 2 'has a reading key already' fc two reading-key new
[ "$(fc one group list --json | jq -r '"\(.name) \(.readers)"' | xargs)" = "members 1 partners 1" ] ||
    fail "list: $(fc one group list)"
[ "$(fc one group show partners --json | jq -r '.offers[].key')" = https://offers.example/d1 ] ||
    fail "the group's offers"
refused 5 'still has offers' fc one group delete partners

# A lent key reads but cannot sign, however the file was saved.
fc one reading-key export -q "$SCRATCH/lent"
[ "$(stat -c %a "$SCRATCH/lent")" = 600 ] || fail "the exported key is not private"
{ printf '\xef\xbb\xbf'; sed 's/$/ \r/' "$SCRATCH/lent"; } >"$SCRATCH/mailed"
eventually 60 same_digest one two
fc two reading-key import -q "$SCRATCH/mailed"
refused 2 'expected a file' fc two reading-key import "$SCRATCH/alice.key"
fc two group show partners --as "Operator of one" | grep offers.example/d1 >/dev/null
[ "$(unattended two)" = "feed-key-elsewhere 0" ] || fail "lent: $(unattended two)"
[ -z "$(unattended one)" ] || fail "the provider's own node: $(unattended one)"
key=$(fc two reading-key list --as "Operator of one" --json | jq -r .key)
refused 2 --force fc two reading-key delete "$key"
fc two reading-key delete "$key" --force
refused 5 'reading-key import' fc two group list --as "Operator of one"

# Backups name the key, and do not contain it.
fc one backup -q "$SCRATCH/backup"
! grep -rqF "$(sed -n 's/^secret //p' "$SCRATCH/lent")" "$SCRATCH/backup" || fail "a key in the backup"
grep -rqF "${key:0:16}" "$SCRATCH/backup" || fail "the backup does not name the key"

# The governors forbid restricted offers, and allow them again.
offer "$SCRATCH/docs" d2
fc one rules restricted forbid "${governors[@]}" --out "$SCRATCH/forbid" --submit >/dev/null 2>&1
refused 5 'rules forbid' fc one publish --for partners "$SCRATCH/docs"
fc one rules restricted allow "${governors[@]}" --out "$SCRATCH/allow" --submit >/dev/null 2>&1

# With a sealed feed key and no node, the commands do the work.
stop one
(umask 077 && echo 'a long passphrase' >"$SCRATCH/passphrase")
export FEDCAT_PASSPHRASE_FILE=$SCRATCH/passphrase
fc one key seal "$SCRATCH/one/keys/feed-operator.key" >/dev/null 2>&1
fc one revoke "Operator of two" --reason left --remove "${governors[@]}" --out "$SCRATCH/gone" \
    --submit >/dev/null 2>&1
[ "$(unattended one)" = "feed-key-sealed 1" ] || fail "sealed: $(unattended one)"
fc one publish -q --for partners "$SCRATCH/docs"
[ "$(unattended one)" = "feed-key-sealed 0" ] || fail "after a publish: $(unattended one)"
fc one group refresh 2>&1 | grep 'up to date' >/dev/null
has_state revoked || fail "the revoked member"

# A lost key is replaced only together with the groups.
rm "$SCRATCH"/one/keys/reading-*.key
refused 5 discard-groups fc one reading-key new --replace
fc one reading-key new -q --replace --discard-groups >/dev/null
[ "$(fc one reading-key list | wc -l)" = 1 ] || fail "keys: $(fc one reading-key list)"
[ "$(fc one group list --json | jq -r .name)" = members ] || fail "groups remain"
