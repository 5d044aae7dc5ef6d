#!/bin/bash
# A machine is rolled back to yesterday's snapshot. By itself, the node does not fork its feed. If a
# command does, `recover` and `repair` name what is lost.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../machines.sh"
key=https://offers.example

# Takes a snapshot, changes the feed, and rolls back. Both nodes are stopped afterwards.
lose_changes() { # ROUND
    publish shop "changed$1" first
    publish shop "deleted$1"
    stop shop
    rm -rf shop.snapshot
    take_snapshot shop
    start shop
    offer "later$1" "added$1"
    offer "later$1" "changed$1" second
    fc shop publish "later$1" >/dev/null 2>&1
    fc shop delete "$key/deleted$1" >/dev/null 2>&1
    eventually 60 has old "added$1"
    eventually 60 lacks old "deleted$1"
    stop shop
    stop old
    roll_back shop
}

set_clock old 0
set_clock shop 0
found old shop
start shop
lose_changes 1
set_clock old 86400
set_clock shop 86400
start shop
version=$(version_of shop shop)
sleep 5
[ "$(version_of shop shop)" = "$version" ] || fail "the node signed a heartbeat without a peer"
start old
eventually 60 has shop added1
eventually 60 has_condition shop key_cannot_sign
expect 5 publish shop refused
member old shop '.state != "contested"' >/dev/null
fc shop recover "Operator of shop" --dry-run >out
said "would undo nothing"
fc shop recover "Operator of shop" >out 2>&1 || fail "$(cat out)"
reaches shop old
has old added1
lacks old deleted1

# Somebody publishes before a peer answers.
lose_changes 2
start shop
force_publish shop fork
said "signed, although no peer has confirmed"
fc shop recover "Operator of shop" --dry-run --json >losses.json
jq -e '.entries == [] and (.unheard | length) == 1' losses.json >/dev/null || fail "$(cat losses.json)"
start old
eventually 60 member shop shop '.state == "contested"'
fc shop recover "Operator of shop" --dry-run --json >losses.json
jq -e --arg key $key '.surveyed and .unheard == [] and
    (.entries | map({(.key | ltrimstr($key + "/")): .effect}) | add |
     .added2 == "discarded" and .changed2 == "reverted" and .deleted2 == "brought_back" and
     (has("added1") | not))' losses.json >/dev/null || fail "$(cat losses.json)"

expect 2 answering n "${PROGRAM[shop]}" recover "Operator of shop" --home shop >out
said "nothing was changed"
member shop shop '.state == "contested"' >/dev/null
fc shop recover "Operator of shop" >out 2>&1 </dev/null || fail "$(cat out)"
said "discard  *$key/added2"
said "revert  *$key/changed2"
said "bring back  *$key/deleted2"
eventually 60 has old deleted2
lacks old added2

# The peer is so far ahead that no two versions contradict each other.
sign_behind_peer() { # NAME LOST ROLLBACK: the clock when the lost versions are signed, and afterwards
    fc shop clock --confirm >/dev/null
    stop shop
    rm -r shop.snapshot
    take_snapshot shop
    set_clock shop "$2"
    start shop
    for number in 1 2 3; do force_publish shop "far$number" "$1"; done
    reaches shop old
    stop shop
    stop old
    roll_back shop
    set_clock shop "$3"
    set_clock old "$3"
    start shop
    force_publish shop "$1"
    start old
}
sign_behind_peer near 86400 86400
eventually 60 has_condition shop feed_forked
expect 5 publish shop overtaking
said "run fedcat repair"
fc shop clock --confirm >/dev/null
fc shop repair --keep-key >out 2>&1 </dev/null || fail "$(cat out)"
said "keeps its key"
said "discard  *$key/far3"
reaches shop old
eventually 60 lacks_condition shop feed_forked
has old near

# A day after the snapshot, the command gets an early date, so the peer's versions replace it.
sign_behind_peer overtaken 86500 172800
eventually 60 has_condition shop key_cannot_sign
fc shop clock --confirm >/dev/null
fc shop repair --keep-key >out 2>&1 </dev/null || fail "$(cat out)"
said "deleted  *$key/overtaken"
reaches shop old
member old shop '.state != "contested"' >/dev/null
