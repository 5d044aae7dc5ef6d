#!/bin/bash
# Governors give a member a key of their own. Every node marks it, restricted offers wait for their
# provider, and the owner signs nothing on top of it unasked.
# shellcheck disable=SC2154 # governance.sh sets the keys and hashes
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../governance.sh"

victim="Operator of victim"
secret=https://offers.example/secret
reads() { fc "$1" get $secret --reader "$victim"; }
reading_key() { fc "$1" get urn:fedcat:reading-key -p "$victim"; }
same_reading_key() { [ "$(reading_key shop)" = "$(reading_key "$1")" ]; }
reader_is() { fc shop group show partners --json | jq -e --arg state "$1" '[.. | .state?] | any(. == $state)'; }
recover() { fc victim recover "$victim" --recovery victim/keys/recovery-operator.key "$@" >out 2>&1 || fail "$(cat out)"; }

found hub shop victim old
for node in shop victim old; do start $node; done
reaches victim hub shop old
fc victim reading-key new >/dev/null 2>&1
eventually 60 same_reading_key victim
fc shop group new partners "$victim" >/dev/null 2>&1
offer docs secret
fc shop publish docs/secret.json --for partners >/dev/null 2>&1
eventually 60 reads victim

# The owner's recovery, and a renewal after it, raise no mark.
recover
reaches victim hub shop
save_records
by_hand certificate --like held.fcr --name "$victim" g=+1 r=0 "${first_governors[@]}" >renewal.fcr
fc hub submit renewal.fcr >/dev/null
reaches hub shop victim
for node in hub shop victim; do
    member $node victim '.g == 2 and .imposed_keys == null' >/dev/null || fail "$node marks a renewal"
done

# The governors' key. Whoever reviews the certificate is warned.
fc hub key new feed imposed >/dev/null 2>&1
imposed=(certificate --like renewal.fcr g=+1 incarnation=+1 feed_key=@hub/keys/feed-imposed.key
    floor="$(member hub victim '.version | tostring | split(".")[1]')")
by_hand "${imposed[@]}" --key alice.key >draft.fcr
fc hub review draft.fcr --key ./bruno.key >out 2>&1 </dev/null || true
said "keys set by the governors"
by_hand "${imposed[@]}" "${first_governors[@]}" >imposed.fcr
fc hub submit imposed.fcr >/dev/null 2>&1
for node in hub shop victim; do
    eventually 60 warns $node imposed_keys
    member $node victim '.imposed_keys | .kind == "feed_key" and .current' >/dev/null
done
fc shop participants >out
said "$victim.*keys set by the governors"
fc shop prove $secret -p "$victim" -o marked.proof >out 2>&1
said "is marked: keys set by the governors"
fc shop log >out
said "keys set by the governors"
eventually 60 grep -q "governors" victim.log
! grep -q "recovery key" <(sed -n '/keys set by the governors/,$p' victim.log | grep -v -- --recovery) ||
    fail "the victim's log blames its recovery key"

# Their reading key opens nothing.
fc hub reading-key new --replace --as imposed >/dev/null 2>&1
eventually 60 same_reading_key hub
reaches shop hub
eventually 60 reader_is unconfirmed
! reads hub >/dev/null 2>&1 || fail "the imposed key reads the offer"
offer docs later
fc shop publish docs/later.json --for partners >out 2>&1
said "1 member of the group cannot read its offers until you confirm"
eventually 60 same_digest hub old

# Handing the feed back hides nothing, and the owner must accept what was published meanwhile.
by_hand certificate --like renewal.fcr g=+2 incarnation=+2 "${first_governors[@]}" \
    floor="$(member hub victim '.version | tostring | split(".")[1]')" >back.fcr
fc hub submit back.fcr >/dev/null 2>&1
reaches hub shop victim
member shop victim '.imposed_keys | .kind == "feed_key" and (.current | not)' >/dev/null
offer docs mine
! fc victim publish docs/mine.json >out 2>&1 || fail "the owner signed on top of a foreign head"
said "repair --stolen"
recover --stolen
reaches victim hub shop old
fc victim reading-key new --replace >/dev/null 2>&1
eventually 60 same_reading_key victim
reaches shop victim
reader_is unconfirmed >/dev/null || fail "the owner's recovery counted as the provider's consent"

# The provider confirms the key that it has checked.
refused 5 "not the reading key" fc shop group confirm "$victim" --reading-key "$(printf '9%.0s' {1..64})"
expect 2 fc shop group confirm "$victim" 2>out
said "needs --reading-key"
own_key=$(fc victim reading-key list | awk '$4 == "current" { print $1 }')
fc shop group confirm "$victim" --reading-key "$own_key" >/dev/null 2>&1
reader_is reads >/dev/null
eventually 60 reads victim
! reads hub >/dev/null 2>&1 || fail "the imposed key reads the offer after the confirmation"
stop shop
start shop
member shop victim .imposed_keys >/dev/null || fail "the mark was lost"
