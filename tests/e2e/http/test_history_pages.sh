#!/bin/bash
# A page of a feed's history ends early after large versions, and the next pages have the others.
. "$(dirname "$0")/../lib.sh"
found solo
url=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)
history="$url/v1/participants/$(curl -s "$url/v1/status" | field operator)/history"
padding=$(printf 'x%.0s' $(seq 400))
for batch in 1 2 3 4 5 6; do
    seq 2000 | sed "s/.*/{\"id\":\"urn:$padding:$batch:&\"}/" |
        fc solo publish --quiet --ndjson - >/dev/null 2>&1
done

curl -sf "$history?limit=64" >"$SCRATCH/page"
[ "$(jq .next "$SCRATCH/page")" != null ] || fail "one page has $(wc -c <"$SCRATCH/page") bytes"
changes=0
while :; do
    changes=$((changes + $(jq '[.heads[].ops[]?] | length' "$SCRATCH/page")))
    next=$(jq -r .next "$SCRATCH/page")
    [ "$next" != null ] || break
    curl -sf "$history?limit=64&below=$next" >"$SCRATCH/page"
done
[ "$changes" = 12000 ] || fail "the pages have $changes changes"
