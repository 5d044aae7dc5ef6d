#!/bin/bash
# Entries are replaced again and again, and in each round one more stops changing. The store does not
# grow, and searches and cursors give what they gave.
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/recovery.sh
. "$(dirname "$0")/../recovery.sh"
cd "$SCRATCH" || exit
entries=400

rounds() { # FROM TO
    local round
    for round in $(seq "$1" "$2"); do
        seq "$round" $entries | awk -v round="$round" '{
            printf "{\"@context\":{\"dcat\":\"http://www.w3.org/ns/dcat#\",\"dct\":\"http://purl.org/dc/terms/\"},"
            printf "\"@id\":\"https://hub.example/%d\",\"@type\":\"dcat:Dataset\",\"dct:title\":\"Rainfall %d\",", $1, $1
            printf "\"dct:description\":\"Measured near a river in round%d\",\"dct:modified\":\"%d-%02d-01\",", round % 7,
                1980 + $1 / 12, $1 % 12 + 1
            printf "\"dct:language\":[\"%s\",\"en\"]}\n", $1 % 3 ? "de" : "fr"
        }' | fc hub publish --ndjson - --quiet >/dev/null 2>&1
    done
}
size() { # of a backup, which has no free pages and nothing left to purge; in KiB
    fc hub erase >/dev/null 2>&1
    fc hub backup "$1" --quiet
    du -k "$1/store/data.mdb" | cut -f1
}
search() { curl -sf "$(page hub)/v1/search?$1"; }
keys() { jq -c '[(.hits // .entries)[].key]'; }
answers() {
    search 'q=rainfall&facets=language,kind&limit=1' | jq -c '.total, .facets'
    search 'q=rain*+sort:name&limit=100' | keys
    search 'q=river+sort:-modified&limit=100' | keys
    search 'q=round3+language:fr+modified:<=1990+sort:name&limit=100' | keys
}

found hub
rounds 1 70
early=$(size early)
# The cursor is at an entry that will not change any more.
search 'q=river+modified:<=1984&limit=10' >first.json
cursor=$(jq -r '.cursor // .next | @uri' first.json)
search "q=river+modified:<=1984&limit=100&cursor=$cursor" | keys >rest.before
[ "$(jq length rest.before)" = 49 ] || fail "the second page has $(jq length rest.before) entries"

rounds 71 220
late=$(size late)
[ $((late * 4)) -lt $((early * 5)) ] || fail "the store grew from $early to $late KiB"
search "q=river+modified:<=1984&limit=100&cursor=$cursor" | keys | diff rest.before - || fail "the cursor gives other entries"
fc hub set-status deprecated https://hub.example/30 --quiet >/dev/null
fc hub verify >out 2>&1 || fail "$(cat out)"
answers >old
grep -qx $entries old || fail "not all are found: $(head -n 1 old)"
stop hub
fc hub reindex --quiet >/dev/null
start hub
eventually 60 fc hub status --check
answers | diff old - || fail "a new index gives other answers"
