#!/bin/bash
# A node's machine is rolled back to a snapshot, and then counts as many arrivals again. Positions
# from after the snapshot must not be taken for the new ones.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit 1

publish() { # NODE NAME...: one change for each
    local name
    for name in "${@:2}"; do
        offer "docs/$name" "$name" storage
        fc "$1" publish "docs/$name" --quiet >/dev/null
    done
}
cursor_now() { curl -sf "$url/v1/changes?after=now" | jq -er .cursor; }
last_event() { curl -sf "$url/credentials-events?size=100" | jq -er '.[-1].id'; }
answers() { # STATUS PATH
    local status
    status=$(curl -s -o answer -w '%{http_code}' "$url$2")
    [ "$status" = "$1" ] || fail "$2 answered $status instead of $1: $(head -c 300 answer)"
}
roll_back() {
    stop one
    rm -r one
    cp -a snapshot one
}

found one
url=$(sed -n "s|^  listen: '\(.*\)'|http://\1|p" one/fedcat.yaml)
publish one kept
early=$(cursor_now) early_event=$(last_event)
stop one
cp -a one snapshot

start one
"$FEDCAT" search storage --follow --json --home one >followed 2>follow.log &
PID["follow"]=$!
# Only what comes after its first request is reported.
lost=0
is_following() {
    publish one "lost$((++lost))"
    grep -q lost followed
}
eventually 60 is_following
publish one lost-last
eventually 60 grep -q lost-last followed
late=$(cursor_now) late_event=$(last_event)
[[ $late =~ ^[0-9a-f]{16}\.[0-9]{1,19}$ ]] || fail "released followers refuse the cursor $late"
stop one
start one
answers 200 "/v1/changes?after=$late"
answers 200 "/credentials-events?lastReceivedID=$late_event"

expect_late_positions_refused() {
    answers 410 "/v1/changes?after=$late"
    answers 400 "/credentials-events?lastReceivedID=$late_event"
    answers 200 "/credentials-events?lastReceivedID=$early_event"
    answers 200 "/v1/changes?after=$early"
}
mapfile -t again < <(seq -f again%g $((lost + 6)))

# Commands write while the node is stopped.
roll_back
publish one "${again[@]}"
start one
expect_late_positions_refused
eventually 60 grep -q 'again1"' followed
curl -sN --max-time 60 -H 'Accept: text/event-stream' "$url/v1/changes?after=$late" >stream &
# shellcheck disable=SC2034 # lib.sh reads it
PID["stream"]=$!
eventually 60 grep -q '^event: reset' stream

# The running node writes.
roll_back
start one
publish one "${again[@]}"
expect_late_positions_refused
