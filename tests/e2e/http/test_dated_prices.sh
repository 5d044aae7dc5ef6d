#!/bin/bash
# A price begins and ends on its date, on the publisher's node and on its peer, with no write.
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/machines.sh
. "$(dirname "$0")/../machines.sh"
day() { date -u -d "+$1 days" +%F; }

set_clock provider 0
set_clock buyer 0
found provider buyer
start buyer
cat >offers.csv <<END
ID,Type,Title,Price,Other plans
urn:x:rises,Service,rises,5 EUR/month (until $(day 2)),50 EUR/month (from $(day 3))
urn:x:starts,Service,starts,7 EUR/month (from $(day 3)),
urn:x:ends,Service,ends,free (until $(day 2)),
END
fc provider import --strict offers.csv >out 2>&1 || fail "$(cat out)"

# The same requests are repeated, so that a cached answer would show.
answers() { # NODE
    local url query
    url=$(sed -n 's/.*answers at //p' "$1.log" | tail -n 1)
    for query in 'monthly:<10+sort:monthly' 'price:>6EUR/month+sort:price' price:free; do
        curl -s "$url/v1/search?q=$query" | jq -r '[.hits[] | "\(.name.text)=\(.monthly.amount + 0)"] | join(",")'
    done | paste -s -d '|'
}
has_answers() { [ "$(answers "$1")" = "$2" ]; }
becomes() { wait_until 60 has_answers "$2" "$1" || fail "$2: $(answers "$2"), not $1"; }
for node in provider buyer; do
    becomes 'ends=0,rises=5||ends=0' $node
done
before=$(fc provider search --json kind:service | jq -c '[.hits[].version] | sort')
for node in provider buyer; do
    set_clock $node $((4 * 24 * 3600))
    becomes 'starts=7|starts=7,rises=50|' $node
    fc $node get --about urn:x:rises >out
    grep -q 'monthly *€50' out || fail "$(cat out)"
done
[ "$before" = "$(fc provider search --json kind:service | jq -c '[.hits[].version] | sort')" ] ||
    fail "the offers were published again"
