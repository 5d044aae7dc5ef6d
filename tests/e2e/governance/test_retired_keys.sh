#!/bin/bash
# Once a charter is pinned, the keys that it retired can block nothing and close nothing.
# shellcheck disable=SC2154 # governance.sh sets the keys and hashes
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../governance.sh"

highest=9007199254740991
late() { # TYPE FIELD...
    by_hand "$1" "${first_governors[@]}" federation="$federation" charter="$federation" "${@:2}" >late.fcr
    post hub late.fcr
}
decide() { fc hub "$@" "${later_governors[@]}" -o decision.fcr --submit >out 2>&1 || fail "$(cat out)"; }
was_public() { jq -e --arg charter "$genuine" '.public_charter == $charter' "$1/privacy.json"; }

found hub shop old
start shop
start old
reaches shop hub old

# A draft cannot smuggle in a decision that the old keys would sign later.
by_hand carry federation="$(charter_of hub)" version=2 hashes="$(printf '%032d' 1)" >planted.fcr
by_hand charter --like charter.fcr --key alice.key version=2 federation="$(charter_of hub)" \
    previous="$(charter_of hub)" carried_count=1 carried="$(printf '%032d' 1 | od -An -v -tx1 | tr -d ' \n')" >>planted.fcr
expect 5 fc hub charter sign planted.fcr --key ./bruno.key --allow-lapse >out 2>&1
said "keeps 1 record in force that this node does not have"

retire_governors shop old
for node in hub shop old; do fc $node charter pin "$genuine" --quiet; done
for node in hub shop; do eventually 60 was_public $node; done
save_records
shop=$(member hub shop .participant)

# The highest incarnation does not block a recovery, nor the highest g a renewal or a freeze.
late certificate --like held.fcr --name "Operator of shop" g=2 incarnation=65535
late revocation participant="$shop" g=$highest
eventually 60 holds shop revocation 1
fc shop recover "$shop" --recovery shop/keys/recovery-operator.key >out 2>&1 || fail "$(cat out)"
reaches shop hub old
decide revoke "$shop" --freeze --reason "a test"
eventually 60 member old shop .revoked
decide revoke "$shop" --lift
eventually 60 member shop shop '.revoked | not'
reaches shop hub old
[ "$(member old shop .g)" -lt 10 ] || fail "the renewal has g $(member old shop .g)"

# Their rules hide no entries.
echo "some terms" >terms.txt
fc shop rules set terms terms.txt -o terms.fcr >/dev/null 2>&1 || [ -s terms.fcr ]
eventually 60 member hub shop '.stray_entries == 2'
late takedown --like terms.fcr
member hub shop '.stray_entries == 2' >/dev/null || fail "a rule that does not count hides entries"

# The highest serial neither closes a public node nor blocks the rule.
late rule section=private data=on serial=$highest
for node in hub shop old; do
    eventually 60 warns $node privacy_rule
    answers 200 $node /v1/search || fail "a retired key closed $node"
done
decide rules private on
eventually 60 answers 401 shop /v1/search
decide rules private off
eventually 60 answers 200 shop /v1/search
eventually 60 is_quiet shop

# A rival is evidence, and its successors are not stored.
rivals 40 >rivals.fcr
rivals 1 >rival.fcr
fc old submit --allow-rival rivals.fcr >/dev/null 2>&1 || true
for node in hub shop; do
    eventually 60 warns $node rival_charter
    follows $node "$genuine" || fail "$node has left the pinned charter"
done
reaches old hub shop
holds hub charter 3 || fail "the hub holds $(count_of hub charter) charters"
eventually 60 grep -q "retired governor keys have signed $(hash_in rival.fcr)" hub.log
curl -s "$(page hub)/metrics" >out
said 'fedcat_governance_warnings{kind="rival_charter"} 1'
fc hub charter pin "$genuine" --quiet
is_quiet hub || fail "a pin does not acknowledge the rival"
