#!/bin/bash
# A dataset that is larger than an entry may be comes in as several that belong together. All of it is
# there, nobody sees more than the one dataset, and what changes is small.
. "$(dirname "$0")/../lib.sh"

set=https://data.example/set/large
count=5000
write() { # LAST DISTRIBUTION, of which 77 is called TITLE
    awk -v last="$1" -v title="$2" -v set="$set" 'BEGIN {
        print "@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> .",
            "@prefix odrl: <http://www.w3.org/ns/odrl/2/> ."
        print "<" set "> a dcat:Dataset ; dct:title \"Gauges\"@en ; dct:description \"A file for each\"@en ;",
            "odrl:hasPolicy [ a odrl:Offer ; odrl:permission [ odrl:action odrl:use ] ] ."
        print "<https://data.example/set/small> a dcat:Dataset ; dct:title \"Small\" ; dct:description \"x\" ."
        for (i = 0; i < last; i++) {
            one = "<" set "/" i ">"
            printf "<%s> dcat:distribution %s . %s a dcat:Distribution ; dct:title \"%s pegel%d\"@en ;", set,
                one, one, i == 77 ? title : "Gauge", i
            print " dct:description \"Every quarter of an hour, in centimetres above the zero of the gauge, as",
                "they were measured and not corrected, from the beginning of the series until today\"@en ;",
                "dct:format <http://publications.europa.eu/resource/authority/file-type/CSV> ;",
                "dct:license \"" (i == 77 ? "CC-BY-NC-4.0" : "CC0") "\" ;",
                "dcat:accessURL <https://data.example/files/" i ".csv> ." } }'
}
import() { # WORDS FILE [OPTION...]: what the command says
    local words=$1
    shift
    fc one import "$@" >"$SCRATCH/out" 2>&1 || fail "import $*: $(cat "$SCRATCH/out")"
    grep -q "$words" "$SCRATCH/out" || fail "not \"$words\": $(cat "$SCRATCH/out")"
}
entries() { # all that the feed has, with parts: keys and versions
    fc one export 2>/dev/null | jq -r '"\(.key) \(.version)"' | sort
}

found one two
start two
write $count Gauge >"$SCRATCH/all.ttl"
write $count Weir >"$SCRATCH/changed.ttl"
write 3 Gauge >"$SCRATCH/few.ttl"
import '2 new, 0 changed, 0 unchanged, 0 deleted, 0 failed' "$SCRATCH/all.ttl"
entries >"$SCRATCH/before"
[ "$(wc -l <"$SCRATCH/before")" -gt 4 ] || fail "no parts: $(cat "$SCRATCH/before")"
import '0 new, 0 changed, 2 unchanged, 0 deleted, 0 failed' "$SCRATCH/all.ttl"
entries | cmp -s - "$SCRATCH/before" || fail "the same catalogue was signed again"

fc one search open:partly --json | grep -qF "$set" || fail "a closed licence is hidden in a part"

# a distribution that changes changes its part, and the entry that names it
import '0 new, 1 changed, 1 unchanged, 0 deleted, 0 failed' "$SCRATCH/changed.ttl"
entries >"$SCRATCH/after"
[ "$(comm -13 "$SCRATCH/before" "$SCRATCH/after" | wc -l)" -le 2 ] ||
    fail "more than a part changed: $(comm -13 "$SCRATCH/before" "$SCRATCH/after")"

# one dataset, on the other node as well, whatever word of it is looked for
url=$(sed -n 's/.*answers at //p' "$SCRATCH/two.log" | tail -n 1)
eventually 60 same_digest one two
eventually 60 fc two status --check # a new node serves entries only once it is in sync
for word in pegel0 pegel77 pegel4999 weir gauges; do
    [ "$(fc two search "$word" --json | jq -c '[.total, .hits[0].key]')" = "[1,\"$set\"]" ] ||
        fail "$word: $(fc two search "$word" --json | head -c 300)"
done
fc two search '' --facets --json | jq -c '[.total, .facets.kind.values[0].count]' >"$SCRATCH/out"
[ "$(cat "$SCRATCH/out")" = '[2,2]' ] || fail "counted: $(cat "$SCRATCH/out")"
[ "$(fc two list --json | wc -l)" = 2 ] || fail "listed: $(fc two list)"
participant=$(fc two search gauges --json | jq -r '.hits[0].participant')
[ "$(curl -fsS "$url/v1/participants/$participant/entries" | jq '.entries | length')" = 2 ] || fail "in the API"
[ "$(curl -fsS "$url/xfsc/assets" | jq .totalCount)" = 2 ] || fail "as assets"
curl -fsS -X POST -H 'Content-Type: application/json' "$url/dsp/2025-1/catalog/request" \
    -d '{"@context":["https://w3id.org/dspace/2025/1/context.jsonld"],"@type":"CatalogRequestMessage"}' |
    jq -c '[.dataset[]."@id"]' >"$SCRATCH/out"
[ "$(cat "$SCRATCH/out")" = "[\"$set\"]" ] || fail "for connectors: $(cat "$SCRATCH/out")"

# exports have all of it, and nothing else
whole() { # FILE: each distribution with its address
    [ "$(grep -o "$set/[0-9]*>" "$1" | sort -u | wc -l)" = $count ] &&
        [ "$(grep -o 'files/[0-9]*.csv' "$1" | sort -u | wc -l)" = $count ] && ! grep -q fedcat-part "$1"
}
fc two export --format dcat-turtle --out "$SCRATCH/export.ttl" 2>/dev/null
whole "$SCRATCH/export.ttl" || fail "the export: $(grep -c accessURL "$SCRATCH/export.ttl")"
next=$url/dcat/catalog.ttl
while [ -n "$next" ]; do
    curl -fsS -D "$SCRATCH/head" "$next" >>"$SCRATCH/pages.ttl"
    next=$(sed -n 's/^[Ll]ink: <\([^>]*\)>; rel="next".*/\1/p' "$SCRATCH/head")
done
whole "$SCRATCH/pages.ttl" || fail "over HTTP: $(grep -c accessURL "$SCRATCH/pages.ttl")"
told() {
    curl -fsS "$url/ldes/feed.trig" | grep -o "http[^>]*volumes/[0-9]*.trig" | sort -u | while read -r volume; do
        curl -fsS "$volume" | grep -o "http[^>]*parts/[0-9]*.trig" | sort -u | xargs -n 1 curl -fsS
    done >"$SCRATCH/feed.trig"
    whole "$SCRATCH/feed.trig" && [ "$(grep -c 'activitystreams#published> "' "$SCRATCH/feed.trig")" = 2 ]
}
eventually 120 told

# what shrinks loses its parts, and so does what goes
import '0 new, 1 changed, 1 unchanged, 0 deleted, 0 failed' "$SCRATCH/few.ttl"
[ "$(entries | wc -l)" = 2 ] || fail "parts are left: $(entries)"
import '0 new, 1 changed' "$SCRATCH/all.ttl"
fc one delete "$set" >"$SCRATCH/out"
grep -q ' 1 deleted, 0 not found' "$SCRATCH/out" || fail "$(cat "$SCRATCH/out")"
[ "$(entries | wc -l)" = 1 ] || fail "deleted, and its parts are left: $(entries)"
import '1 new, 0 changed, 1 unchanged' "$SCRATCH/all.ttl"
sed -n '1p; /set\/small/p' "$SCRATCH/all.ttl" >"$SCRATCH/gone.ttl"
import '0 new, 0 changed, 1 unchanged, 1 deleted' "$SCRATCH/gone.ttl"
[ "$(entries | wc -l)" = 1 ] || fail "gone, and its parts are left: $(entries)"
fc one verify >/dev/null || fail "the store is not sound"
