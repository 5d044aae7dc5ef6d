#!/bin/bash
# Lists that page by offset while the catalogue changes: a client that pages in order misses nothing,
# and every other request counts in the current catalogue.
. "$(dirname "$0")/../lib.sh"

found solo
site=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)
seq 5000 | awk '{
    printf "{\"@context\":[\"http://www.w3.org/ns/odrl.jsonld\"],\"@id\":\"urn:set:%d\",", $1
    printf "\"hasPolicy\":{\"permission\":{\"action\":\"use\"}},\"@type\":\"dcat:Dataset\","
    print "\"dcat:distribution\":{\"dcat:accessURL\":\"https://x.example/f\"}}"
}' | fc solo publish --quiet --ndjson - >/dev/null

# Each prints the ids of a page: OFFSET LIMIT
xfsc() { curl -fsS "$site/xfsc/assets?offset=$1&limit=$2" | jq -r '.items[].meta.id'; }
dataspace() {
    curl -fsS -H 'Content-Type: application/json' "$site/dsp/2025-1/catalog/request" -d '{"@context":
        ["https://w3id.org/dspace/2025/1/context.jsonld"],"@type":"CatalogRequestMessage",
        "filter":[{"offset":'"$1"',"limit":'"$2"'}]}' | jq -r '.dataset[]?."@id"'
}
# has_lines LIST OFFSET FIRST: its page of ten is that of the original list from line FIRST on
has_lines() { "$1" "$2" 10 | cmp - <(sed -n "$3,$(($3 + 9))p" "$SCRATCH/original"); }

for list in xfsc dataspace; do
    "$list" 0 100 >"$SCRATCH/original"
    has_lines "$list" 0 1
    has_lines "$list" 10 11
    fc solo delete "$(head -n 1 "$SCRATCH/original")" --quiet >/dev/null
    has_lines "$list" 20 21 || fail "$list: the next page skips an entry"
    has_lines "$list" 20 22 || fail "$list: a repeated request ignores the deletion"
    has_lines "$list" 10 12 || fail "$list: an earlier page ignores the deletion"
    has_lines "$list" 15 17 || fail "$list: an offset within a page ignores the deletion"
done
