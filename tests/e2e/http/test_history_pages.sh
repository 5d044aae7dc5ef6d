#!/bin/bash
# A page of a feed's history ends early after large versions, and the next pages have the others.
# Large versions can be shortened, and large pages are compressed.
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

# `ops` shortens the list of each version, and counts what it leaves out.
shortened=$(curl -sf "$history?limit=1" | jq -c '.heads[0].ops | [.[:3], length, 0, 0]')
summary='[.ops, .op_counts.put, .op_counts.status, .op_counts.delete]'
told=$(curl -sf "$history?ops=3" | jq -c ".heads[0] | $summary")
[ "$told" = "$shortened" ] || fail "the history has ${told:0:200}"
told=$(curl -sf "$url/v1/changes?ops=3" | jq -c "[.changes[].feed | values][-1] | $summary")
[ "$told" = "$shortened" ] || fail "the changes have ${told:0:200}"

# Replies above 4 MiB, the largest frame between nodes, are compressed too.
for batch in 7 8 9; do
    seq 8000 | sed "s/.*/{\"id\":\"urn:${padding:0:50}:$batch:&\"}/" |
        fc solo publish --quiet --ndjson - >/dev/null 2>&1
done
plain_bytes=$(curl -sf "$history" | wc -c)
[ "$plain_bytes" -gt $((4 << 20)) ] || fail "the history has only $plain_bytes bytes"
curl -sf -D - -o /dev/null -H "Accept-Encoding: zstd" "$history" | grep -qi '^content-encoding: zstd' ||
    fail "a large reply is not compressed"
