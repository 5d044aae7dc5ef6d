#!/bin/bash
# A node signs and pins nothing by itself after its clock has jumped, or after a start with a wrong
# clock. Commands and HTTP writes go on.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../machines.sh"
hours=3600 days=86400

set_clock hub 0
set_clock old 0
found hub old
set_option hub checkpoint_seconds 2
set_option old checkpoint_seconds 2
restart hub
start old
reaches old hub
retire_governors old
eventually 60 status_has hub '.checkpoint_agreed and .governance.next_settles_at != null'
token=$(fc hub token new web --any 2>/dev/null)
own=$(fc hub status --json | jq -r .operator)
# A node that trusts its clock gets as far as saying that it holds another head.
receipt="/v1/participants/$(fc old status --json | jq -r .operator)/receipt?head=$own"
eventually 60 answers 409 hub "$receipt"

expect_nothing_signed() { # a heartbeat, a checkpoint and the pin would be due by now
    sleep 3
    [ "$(version_of hub hub)" = "$version" ] || fail "the node signed a heartbeat"
    status_has hub '.governance.settled_version == 1' || fail "the node pinned the charter"
    fc hub log --type checkpoint --json >out
    ! grep -q "\"$(date --utc --date '15 days' +%F)T" out || fail "the node signed a checkpoint"
    answers 503 hub "$receipt"
}

version=$(version_of hub hub)
set_clock hub $((15 * days))
expect_nothing_signed
eventually 60 signing_is hub clock_ahead
fc hub status >out
said "^signing  *only on request: this node's clock shows"
said "^differs  *Operator of old"

# Writes get the peer's time, so they spread at once.
publish hub during
said "The change is dated"
curl -sf -o /dev/null -H "Authorization: Bearer $token" -H 'Content-Type: application/json' \
    -d '{"id": "https://offers.example/posted"}' "$(page hub)/v1/participants/$own/entries"
eventually 60 has old posted
has old during

set_clock hub 0
signing_is hub open
status_has hub '.feeds_held_back == 0'
answers 409 hub "$receipt"

# Short jumps, at different points of the node's second.
for pause in 0.2 0.5 0.8; do
    set_clock hub $((8 * hours))
    sleep 1
    set_clock hub 0
    sleep $pause
done
status_has hub '.feeds_held_back == 0'
reaches hub old

version=$(version_of hub hub)
stop hub
set_clock hub $((15 * days))
start hub
eventually 60 status_has hub '.clock == "ahead"'
expect_nothing_signed

# The time has really passed.
set_clock old $((15 * days))
restart old
eventually 60 signing_is hub open
eventually 60 status_has hub '.governance.settled_version == 2'
