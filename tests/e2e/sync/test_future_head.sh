#!/bin/bash
# A version that is dated in the future does not make its owner's peers unready, and `repair` leaves
# the date behind.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../machines.sh"

set_clock hub 0
found hub shop old
start shop
start old
reaches hub shop old
for node in shop old hub; do stop $node; done
set_clock hub 2592000
force_publish hub early
set_clock hub 0
start hub
start shop
eventually 60 fc shop status --check
eventually 60 has_condition shop future_version
fc shop status >out
said "^behind: future date"
said "Operator of hub.* is dated"
lacks shop early
reaches shop hub

start old
fc hub status >out
said "fedcat repair"
fc hub repair --yes >out 2>&1 </dev/null || fail "$(cat out)"
! grep -q "would:" out || fail "$(cat out)"
eventually 60 has shop early
eventually 60 has old early
reaches hub shop old
status_has hub '.feeds_held_back == 0'
eventually 60 lacks_condition shop future_version
