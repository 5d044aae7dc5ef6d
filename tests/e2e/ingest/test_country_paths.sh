#!/bin/bash
# Wherever the Gaia-X shapes allow a country beneath an offer, the United States there fail an
# "-only" filter, unless the path is listed as harmless in country_paths.py.
. "$(dirname "$0")/../lib.sh"
have_data gaia-x/ontology-2511 || exit 77

for file in shapes ontology; do
    "$FEDCAT" convert --to ntriples "$DATA/gaia-x/ontology-2511/$file.ttl"
done >"$SCRATCH/ontology.nt"
python3 "$(dirname "$0")/../country_paths.py" "$SCRATCH/ontology.nt" >"$SCRATCH/offers.ndjson"
found solo
fc solo publish --quiet "$SCRATCH/offers.ndjson" >"$SCRATCH/out" 2>&1 || fail "$(tail "$SCRATCH/out")"

european='hosting-only:EU jurisdiction-only:EU'
answer() { fc solo search --json --limit 30 "$1" || [ $? = 4 ]; }
total() { answer "$1" | jq .total; }
has_none() { [ "$(total "$1")" = 0 ]; }
expect_none() { # QUERY PROBLEM
    wait_until 60 has_none "$1" ||
        fail "$(total "$1") offers $2, such as:"$'\n'"$(answer "$1" | jq -r '.hits[].key')"
}

[ "$(total name:abroad)" -gt 1000 ] || fail "only $(total name:abroad) paths count"
[ "$(total name:harmless)" -gt 1000 ] || fail "only $(total name:harmless) paths are harmless"
expect_none "name:abroad $european" "pass both filters"
for filter in $european; do
    expect_none "name:harmless -$filter" "lose $filter for a harmless country"
    expect_none "name:domestic -$filter" "lose $filter although they are German throughout"
done
