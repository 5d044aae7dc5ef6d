#!/bin/bash
# One bit of a store flips. The node finds that, says so, and heals it from a peer.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../machines.sh"
entry='/v1/entries?key=https%3A%2F%2Foffers.example%2Flarge'
reader_gets() { [ "$(curl -sL -o /dev/null -w '%{http_code}' "$(page hub)$entry")" = "$1" ]; }
expect_healed() {
    eventually 60 has_condition hub store_repaired
    eventually 60 lacks_condition hub store_damaged
    fc hub verify >out 2>&1 || fail "$(cat out)"
}
damage() { # [TEXT]: leaves the hub stopped
    stop hub
    flip_bit hub "$@"
}

found hub old newcomer
start old
publish_large old large
reaches old hub

echo "a reader finds it, while no peer has a copy"
stop old
damage
start hub
reader_gets 503
eventually 60 has_condition hub store_damaged
fc hub status >out
said "Run fedcat repair"
restart hub
eventually 60 has_condition hub store_damaged
start old
expect_healed
reader_gets 200

echo "the background check finds it"
damage
set_option hub verify_every 1
start hub
expect_healed
set_option hub verify_every never

echo "a backup of the stopped node finds it"
damage
expect 1 fc hub backup --keep 2 backups >out 2>&1
has_condition hub store_damaged
start hub
expect_healed
fc hub backup --keep 2 backups >out 2>&1 || fail "$(cat out)"

echo "repair ends only once the document is back"
damage
start hub
reaches old hub
kill -STOP "${PID[old]}"
expect 3 fc hub repair --yes --wait 1s >out 2>&1 </dev/null
said "no peer has sent 1 of the damaged documents"
kill -CONT "${PID[old]}"
eventually 60 reader_gets 200
damage
fc hub repair --yes >out 2>&1 </dev/null || fail "$(cat out)"
has hub large || fail "the document is not back: $(cat out)"
start hub

echo "a newcomer is not sent it"
stop old
damage
start hub
start newcomer
reaches hub newcomer
eventually 60 has_condition hub store_damaged
! grep -q "is dishonest" newcomer.log || fail "$(grep "is dishonest" newcomer.log)"
start old
expect_healed
eventually 120 has newcomer large
stop newcomer

echo "a feed's rows are damaged"
publish old row-to-damage
reaches old hub
damage offers.example/row-to-damage
set_option hub verify_every 1
start hub
expect_healed
eventually 60 has hub row-to-damage

echo "the entry is deleted while it is damaged"
stop old
damage
set_option hub verify_every never
start hub
reader_gets 503
eventually 60 has_condition hub store_damaged
fc old delete https://offers.example/large >/dev/null 2>&1
start old
expect_healed
reader_gets 404
# The index cannot tell from a damaged document which words to remove. Erasing makes it try.
fc hub erase >out 2>&1 || fail "$(cat out)"
fc hub verify >out 2>&1 || fail "$(cat out)"
