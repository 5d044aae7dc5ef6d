#!/bin/bash
# Repositories that speak OAI-PMH as sources: their best form, pieces, changes, deletions and errors.
here=$(cd "$(dirname "$0")/.." && pwd)
. "$here/lib.sh"

repository() { # NAME MODE: its address is in $address
    mkdir -p "$SCRATCH/$1"
    echo "$2" >"$SCRATCH/$1/mode"
    python3 "$here/serve_repository.py" "$SCRATCH/$1" &
    # shellcheck disable=SC2034 # lib.sh ends them
    PID[$1]=$!
    eventually 30 test -s "$SCRATCH/$1/port"
    address=http://127.0.0.1:$(cat "$SCRATCH/$1/port")
}
says() { # WORDS COMMAND...: its output has them
    local words=$1
    shift
    "$@" >"$SCRATCH/out" 2>&1 || true
    grep -q -- "$words" "$SCRATCH/out" || fail "no \"$words\": $* said $(cat "$SCRATCH/out")"
}
is() { # NAME RESULT: of its last harvest
    fc solo source list --json | grep "\"name\":\"$1\"" | grep -q "\"result\":\"$2\""
}

found solo

# from a portal's front page; DCAT before Dublin Core; as many pieces as there are
repository data ''
for i in $(seq 25); do echo "set-$i 2024-05-01 Data & more $i"; done >"$SCRATCH/data/records"
says '25 entries, 6 pages' "$FEDCAT" source check "$address" --any-address
fc solo source add "$address/oai" --name data --any-address >/dev/null 2>&1
eventually 60 is data good
fc solo get https://repo.example/set/set-7 | grep -q 'Data & more 7' || fail "not as it is there"

# then only what changed since the day before, deletions among it
today=$(date -u +%F)
sed -i "s/^set-3 .*/set-3 $today renewed/; s/^set-4 .*/set-4 $today -/; \$a set-26 $today new" "$SCRATCH/data/records"
: >"$SCRATCH/data/asked"
says '1 new, 1 changed, 23 unchanged, 1 deleted' fc solo source run data
grep 'ListRecords' "$SCRATCH/data/asked" | grep -v 'from=' && fail "all of it was asked for again"
says '0 new, 0 changed, 25 unchanged, 0 deleted' fc solo source run data

# errors are said in its own words, and a list that it has forgotten is begun anew
echo refuses >"$SCRATCH/data/mode"
refused 2 'the repository reports cannotDisseminateFormat: not today' fc solo source run data
echo expired >"$SCRATCH/data/mode"
refused 1 'badResumptionToken: it has expired; the next harvest restarts from the beginning' fc solo source run data --anew
echo >"$SCRATCH/data/mode"
says '0 new, 0 changed, 25 unchanged, 0 deleted' fc solo source run data

# one that has Dublin Core alone and tells of no deletions: what it lists no longer is gone
repository old forgets
for i in $(seq 12); do echo "oai:repo.example:$i 2024-05-01 Thesis $i"; done >"$SCRATCH/old/records"
fc solo source add "$address/oai?verb=Identify" --name old --any-address >/dev/null 2>&1
eventually 60 is old good
fc solo get oai:repo.example:7 >"$SCRATCH/record"
for words in 'Thesis 7' 'Ada & Co' landingPage 'dcat:Dataset'; do
    grep -q "$words" "$SCRATCH/record" || fail "no $words: $(cat "$SCRATCH/record")"
done
sed -i 5d "$SCRATCH/old/records"
says '0 new, 0 changed, 11 unchanged, 1 deleted' fc solo source run old

# a web page in the list, or a malformed record, deletes nothing
printf 'forgets\nclosed\n' >"$SCRATCH/old/mode"
refused 2 'instead of an OAI-PMH response' fc solo source run old
echo forgets >"$SCRATCH/old/mode"
fc solo source run old >/dev/null 2>&1
sed -i 's/Thesis 7/<br>/' "$SCRATCH/old/records"
says 'oai:repo.example:7": the record is skipped' fc solo source run old
says '10 unchanged, 0 deleted' fc solo source run old
fc solo get oai:repo.example:7 | grep -q 'Thesis 7' || fail "the malformed record lost its entry"

# Invenio: errors with status 422, DataCite, and a set that stays selected in the list of changes
repository zen invenio
for i in $(seq 120); do echo "oai:zen.example:$i 2024-05-01 Survey $i"; done >"$SCRATCH/zen/records"
says 'ones  *The ones' "$FEDCAT" source check "$address/oai?set=ones" --any-address
says 'has no set "twos"' "$FEDCAT" source check "$address/oai?set=twos" --any-address
fc solo source add "$address/oai?set=ones" --name zen --any-address >/dev/null 2>&1
eventually 60 is zen good
says second fc solo get oai:zen.example:11
says 'verb=GetRecord&metadataPrefix=datacite&identifier=oai%3Azen.example%3A11' fc solo get oai:zen.example:11
printf "oai:zen.example:%s $today New\n" 121 122 >>"$SCRATCH/zen/records"
says '1 new, 0 changed, 12 unchanged, 0 deleted' fc solo source run zen
printf 'invenio\nexpired\n' >"$SCRATCH/zen/mode"
refused 1 badResumptionToken fc solo source run zen --anew

# pycsw's base URL and tokens, from a pasted request; EPrints' RDF
sed -i '16,$d' "$SCRATCH/zen/records"
echo pycsw >"$SCRATCH/zen/mode"
says '15 entries' "$FEDCAT" source check "$address/oai?verb=ListRecords&mode=oaipmh&metadataPrefix=oai_dc" --any-address
echo eprints >"$SCRATCH/zen/mode"
says '15 entries' "$FEDCAT" source check "$address/oai" --any-address

# pycsw's Dublin Core has downloads and boxes. It cannot confirm a deletion, so that takes two harvests.
repository geo pycsw
for i in $(seq 12); do echo "oai:geo.example:$i 2024-05-01 Map $i"; done >"$SCRATCH/geo/records"
stop solo
fc solo source add "$address/oai?mode=oaipmh&metadataPrefix=oai_dc" --name geo --any-address >/dev/null 2>&1
says '12 new' fc solo source run geo
says 'POLYGON((2.5 47.5,3.5 47.5,3.5 48.5,' fc solo get oai:geo.example:7
[ "$(jq -r '.["@graph"][]["dcat:downloadURL"] | values | .["@id"]' "$SCRATCH/out")" = https://repo.example/map.zip ] ||
    fail "not the one download: $(cat "$SCRATCH/out")"
sed -i 5d "$SCRATCH/geo/records"
says '11 unchanged, 0 deleted' fc solo source run geo
says '11 unchanged, 1 deleted' fc solo source run geo
