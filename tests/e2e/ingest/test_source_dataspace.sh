#!/bin/bash
# A connector of the Dataspace Protocol as a source: what it offers is offered here as it was, and
# whoever wants it is told where to negotiate.
here=$(cd "$(dirname "$0")/.." && pwd)
. "$here/lib.sh"
require node
. "$here/../clients/interop/lib.sh"

connector() { # NAME MODE ID...: one that offers these; its address is in $address
    mkdir -p "$SCRATCH/$1"
    echo "$2" >"$SCRATCH/$1/mode"
    printf '%s\n' "${@:3}" >"$SCRATCH/$1/assets"
    python3 "$here/serve_connector.py" "$SCRATCH/$1" &
    # shellcheck disable=SC2034 # lib.sh ends them
    PID[$1]=$!
    eventually 60 test -s "$SCRATCH/$1/port"
    address=http://127.0.0.1:$(cat "$SCRATCH/$1/port")/api/v1/dsp
}
says() { # WORDS COMMAND...: its output has them
    local words=$1
    shift
    "$@" >"$SCRATCH/out" 2>&1 || true
    grep -q -- "$words" "$SCRATCH/out" || fail "no \"$words\": $* said $(cat "$SCRATCH/out")"
}
entries() {
    fc solo list --json | grep -o '"key"' | wc -l
}
is() { # NAME RESULT: of its last harvest
    fc solo source list --json | grep "\"name\":\"$1\"" | grep -q "\"result\":\"$2\""
}
version() {
    fc solo participants --json | grep -o '"version":"[^"]*"'
}

found solo

# ids as people give them, two offers each, more than a page has, and catalogues within: one that is
# there whole, and one that is elsewhere
mapfile -t many < <(seq -f 'asset-%g' 49)
connector edc departments my-asset 'Traffic data 2024' urn:x:iri 86cee14d-1fe7-4227-9a7b-a7b59513127d "${many[@]}"
edc=$address
refused 5 'private network: use --any-address' "$FEDCAT" source check "$edc"
fc solo source add "$edc" --name edc --any-address >/dev/null 2>&1
eventually 60 is edc good
cp "$SCRATCH/edc/offered.json" "$SCRATCH/offered.json"
[ "$(entries)" = 56 ] || fail "$(entries) entries"
[ "$(grep -c '200 POST' "$SCRATCH/edc/asked")" = 4 ] || fail "asked: $(cat "$SCRATCH/edc/asked")"
grep -q 'POST .*continuationToken=50' "$SCRATCH/edc/asked" || fail "no second page"

# the connector calls each offer otherwise in each answer: nothing is signed for that
before=$(version)
says '0 new, 0 changed, 56 unchanged, 0 deleted' fc solo source run edc
cmp -s "$SCRATCH/edc/offered.json" "$SCRATCH/offered.json" && fail "the offers have their old ids"
[ "$(version)" = "$before" ] || fail "signed"

# a dataset is found by what its connector calls it, and says where to negotiate for which offer
for id in my-asset Traffic%20data%202024 86cee14d-1fe7-4227-9a7b-a7b59513127d; do
    curl -sf "$(url solo)/dsp/2025-1/catalog/datasets/$id" >"$SCRATCH/dataset" || fail "no dataset $id"
    jq -e --arg at "$edc/2025-1" --arg id "$(printf '%b' "${id//%/\\x}")" --slurpfile all "$SCRATCH/offered.json" '
        .["@id"] == $id and .distribution[0].accessService.endpointURL == $at and
        ([.hasPolicy[]["@id"]] | sort) == ([$all[0][$at + " " + $id].hasPolicy[]["@id"]] | sort)' \
        "$SCRATCH/dataset" >/dev/null || fail "$(cat "$SCRATCH/dataset")"
done
curl -sf "$(url solo)/dsp/2025-1/catalog/request" -H 'Content-Type: application/json' -d '{
    "@context": ["https://w3id.org/dspace/2025/1/context.jsonld"], "@type": "CatalogRequestMessage",
    "filter": [{"filterExpression": [{"operandLeft": "https://w3id.org/edc/v0.0.1/ns/id",
        "operator": "=", "operandRight": "asset-7"}]}]}' |
    jq -e '[.dataset[]["@id"]] == ["asset-7"]' >/dev/null || fail "it is not found by a query"

# all of it, statement by statement, by another reader of JSON-LD
have_data dsp-2025-1/context gaia-x/ontology-2511/gx.context.jsonld || true # else built-in copies
look dsp-source "$(url solo)" "$DATA" "$SCRATCH/offered.json"

# what is gone is deleted; a bad night deletes nothing, and is forgotten the morning after
sed -i '/^asset-9$/d' "$SCRATCH/edc/assets"
says '1 entry is missing from the source but kept' fc solo source run edc
says '55 unchanged, 1 deleted' fc solo source run edc
before=$(version)
echo 'departments down' >"$SCRATCH/edc/mode"
refused 1 'temporarily unavailable (status 503)' fc solo source run edc
echo empty >"$SCRATCH/edc/mode"
says 'are no longer in the source' fc solo source run edc
echo departments >"$SCRATCH/edc/mode"
says '0 changed, 55 unchanged, 0 deleted' fc solo source run edc
[ "$(version)" = "$before" ] || fail "signed"

# an old release, which has the same words under another context and no links to pages
connector old 'old offset' "${many[@]}" fifty 1 2
says '52 entries, 3 pages' "$FEDCAT" source check "$address/" --any-address
fc solo source add "$address" --name old --any-address >/dev/null 2>&1
eventually 60 is old good
eventually 60 fc solo source run old # the node's own harvest has ended, too
curl -sf "$(url solo)/dsp/2025-1/catalog/datasets/fifty" |
    jq -e --arg at "$address" '.distribution[0].accessService.endpointURL == $at and
        ([.hasPolicy[].permission[0].constraint[0].leftOperand | select(.)] == ["Membership"])' >/dev/null ||
    fail "what an old release offers is not offered again"

# it wants to know who asks
echo 'Basic c2VjcmV0' >"$SCRATCH/old/token"
refused 5 'requires a token: put one in a file.*--token-file' "$FEDCAT" source check "$address" --any-address
refused 5 'requires a token: put one in a file.*--token-file' fc solo source run old
echo 'not this one' >"$SCRATCH/token"
fc solo source add "$address" --token-file "$SCRATCH/token" --public >/dev/null 2>&1
refused 5 'rejected the token' fc solo source run old
cp "$SCRATCH/old/token" "$SCRATCH/token"
says '52 unchanged' fc solo source run old
grep -rq c2VjcmV0 "$SCRATCH"/solo "$SCRATCH"/*.log && fail "the token was written somewhere"

# one that knows neither links nor filters has no more than one page, as far as anybody can tell
connector deaf deaf "${many[@]}" fifty
says '50 entries' "$FEDCAT" source check "$address" --any-address
[ "$(grep -c '400 POST' "$SCRATCH/deaf/asked")" = 1 ] || fail "asked: $(cat "$SCRATCH/deaf/asked")"

# an offer without rules is offered again as one; and where connectors call things alike, each is found
connector free '' free-1 asset-7
fc solo source add "$address" --name free --any-address >/dev/null 2>&1
eventually 60 is free good
curl -sf "$(url solo)/dsp/2025-1/catalog/datasets/free-1" |
    jq -e --slurpfile all "$SCRATCH/free/offered.json" --arg id "$address/2025-1 free-1" '
        .["@id"] == "free-1" and .hasPolicy[0].permission == [] and
        [.hasPolicy[]["@id"]] == [$all[0][$id].hasPolicy[]["@id"]]' >/dev/null || fail "it is not free"
found_at() { # ID: the endpoints of what a query for it finds
    curl -sf "$(url solo)/dsp/2025-1/catalog/request" -H 'Content-Type: application/json' -d '{
        "@context": ["https://w3id.org/dspace/2025/1/context.jsonld"], "@type": "CatalogRequestMessage",
        "filter": [{"filterExpression": [{"operandLeft": "id", "operator": "=", "operandRight": "'"$1"'"}]}]}' |
        jq -r '.dataset[].distribution[0].accessService.endpointURL' | sort
}
[ "$(found_at asset-7 | uniq | wc -l)" = 3 ] || fail "asset-7 is at $(found_at asset-7)"
[ "$(found_at "$address#asset-7")" = "$address/2025-1" ] || fail "its own is at $(found_at "$address#asset-7")"
curl -s "$(url solo)/dsp/2025-1/catalog/datasets/asset-7" >"$SCRATCH/error"
jq -e '.code == "AMBIGUOUS"' "$SCRATCH/error" >/dev/null || fail "one of three: $(cat "$SCRATCH/error")"
grep -o 'http://[^", ]*%23asset-7' "$SCRATCH/error" | while read -r id; do
    curl -sf "$(url solo)/dsp/2025-1/catalog/datasets/$id" | jq -r '.distribution[0].accessService.endpointURL'
done | sort >"$SCRATCH/each"
[ "$(cat "$SCRATCH/each")" = "$(found_at asset-7)" ] || fail "found are $(cat "$SCRATCH/each")"
