#!/bin/bash
# Commands that talk to another node understand its reverse proxy.
# shellcheck disable=SC2154 # nodeless.sh sets these variables
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../nodeless.sh"

found_hub hub
join_provider shop
start_front
offer offers first
fc shop publish --quiet offers/first.json >said 2>&1

# A proxy that never gets its node back. This takes a while, so the rest runs meanwhile.
cp -a shop twin
fc twin submit --to "$front/502-1000-0" >gave_up 2>&1 &
giving_up=$!

first_pause_ms() { awk -v mode="/$1/" 'index($4, mode) == 1 && n++ < 2 { ms = $1 - ms } END { print ms }' requests; }
prove() { fc shop prove https://offers.example/first --participant "$participant" --ask "$1" --out proof; }

fc shop submit --to "$front/503-1-2" >said 2>&1 || fail "$(cat said)"
[ "$(first_pause_ms 503-1-2)" -ge 2000 ] || fail "Retry-After was not honoured"
[ "$(hub_shows entries)" = 1 ]
apply_through "$front/429-1-0" second >said 2>&1 || fail "$(cat said)"
prove "$front/504-1-0" >said 2>&1 || fail "$(cat said)"

# A long wait is left to the user.
for status in 429 502 503; do
    refused 6 "busy or unavailable (HTTP $status); try again in 600 s" \
        fc shop submit --to "$front/$status-1000-600"
done
expect 6 apply_through "$front/503-1000-600" third 2>said
grep -q 'busy or unavailable' said || fail "$(cat said)"
expect 6 prove "$front/503-1000-600" 2>said
grep -q 'busy or unavailable' said || fail "$(cat said)"

refused 5 'proxy or firewall denies access' fc shop submit --to "$front/403-1000-0"
refused 2 'not a fedcat node' fc shop submit --to "$front/404-1000-0"

expect 6 wait $giving_up
grep -q 'busy or unavailable (HTTP 502); try again later' gave_up || fail "$(cat gave_up)"
[ "$(grep -c /502-1000-0/ requests)" = 5 ]
