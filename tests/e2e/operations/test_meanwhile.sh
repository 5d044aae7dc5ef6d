#!/bin/bash
# What goes through the whole store is nobody else's matter: offers are published while it is checked,
# and a node that is to stop does not wait for the end.
. "$(dirname "$0")/../lib.sh"

found solo
awk 'BEGIN { for (i = 0; i < 30000; i++)
    printf "{\"id\":\"urn:offer:%d\",\"type\":\"ServiceOffering\",\"name\":\"Storage %d\",\"description\":\"room %d of word%d\"}\n",
        i, i, i, i % 997 }' | fc solo publish --quiet --ndjson - >/dev/null

free_bytes() { df --block-size=1 --output=avail "$SCRATCH" | tail -n 1; }
free_before=$(free_bytes)

published=0
# If publishing waited for the check, no round could get beyond its second offer.
publishes_during_check() {
    local check before=$published
    fc solo verify >"$SCRATCH/verified" &
    check=$!
    while kill -0 $check 2>/dev/null; do
        echo "{\"id\":\"urn:late:$published\",\"name\":\"Late\"}" | fc solo publish --quiet - ||
            fail "an offer was refused during the check"
        published=$((published + 1))
    done
    wait $check || fail "the store is not sound: $(cat "$SCRATCH/verified")"
    [ $((published - before)) -ge 4 ]
}
eventually 120 publishes_during_check

# the map cannot grow while somebody reads, so it had room for a quarter of what the disk can take
room=$(curl -s "$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log")/metrics" | awk '$1 == "fedcat_store_map_bytes" { print $2 }')
free=$(free_bytes)
free=$((free < free_before ? free : free_before)) # other programs may have made room since
[ "$room" -ge $(((free < 1 << 40 ? free : 1 << 40) / 4)) ] ||
    fail "publishing would have had to wait after $room bytes"

fc solo verify --repair | grep -q sound || fail "a repair of what is sound"

# The stop has to fall into the check. If a node waited for the end, that would never cut one off.
stop_cuts_check_off() {
    local check status=0
    start solo
    fc solo verify >/dev/null 2>"$SCRATCH/cut" &
    check=$!
    # A command that finds the node stopped checks the store itself, so wait for the node's thread.
    while kill -0 $check 2>/dev/null && ! grep -qsx backup-verify "/proc/${PID[solo]}"/task/*/comm; do
        sleep 0.01
    done
    stop solo
    wait $check || status=$?
    [ $status = 0 ] || [ $status = 6 ] || fail "status $status: $(cat "$SCRATCH/cut")"
    [ $status = 6 ]
}
stop solo # an idle thread still has its name from the checks above
eventually 120 stop_cuts_check_off
grep -q 'the node was shut down before it answered; it has changed nothing' "$SCRATCH/cut" ||
    fail "a check that was cut off says: $(cat "$SCRATCH/cut")"
