#!/bin/bash
# What a provider submits stays within its quota, and out of the hub's disk reserve.
# shellcheck disable=SC2154 # nodeless.sh sets these variables
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../nodeless.sh"

mkdir hub
mount -t tmpfs -o size=30m,mode=0700 tmpfs hub 2>/dev/null || skip "only root can mount a small file system"
at_end() {
    cd /
    umount "$SCRATCH/hub"
}
found_hub hub # its reserve is 10 MiB
join_provider shop
fill() { # COUNT: submits that many datasets at a time, until the hub refuses
    local round
    for round in {1..40}; do
        readings "$1-$round" "$1" 5000 >readings.ndjson
        fc shop publish --quiet readings.ndjson >said 2>&1
        fc shop submit --to "$hub_url" >said 2>&1 || break
    done
    grep -q 'no disk space' said || fail "$(cat said)"
}
fill 800
[ "$(df --output=avail -k hub | tail -n 1)" -gt 5000 ] || fail "the reserve is used: $(df -k hub)"
[ "$(hub_shows missing)" = 0 ]
! grep -q 'cannot write to the store' hub.log || fail "a refusal counts as the store's failure"
readings own 400 5000 >readings.ndjson
fc hub publish --quiet readings.ndjson

# A small version is refused too.
join_provider kiosk
offer offers first
fc kiosk publish --quiet offers/first.json >said 2>&1
refused 5 'no disk space' fc kiosk submit --to "$hub_url"

mount -o remount,size=100m hub
eventually 60 fc kiosk submit --to "$hub_url"
fc shop submit --to "$hub_url" >said
