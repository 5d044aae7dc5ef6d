#!/bin/bash
# CSW servers as sources: discovery, paging, bad records, changes and deletions.
here=$(cd "$(dirname "$0")/.." && pwd)
. "$here/lib.sh"

says() { # WORDS COMMAND...: its output has them
    local words=$1
    shift
    "$@" >"$SCRATCH/out" 2>&1 || true
    grep -q -- "$words" "$SCRATCH/out" || fail "no \"$words\": $* said $(cat "$SCRATCH/out")"
}
checks() { # MODE WORDS URL
    echo "$1" >"$server/mode"
    says "$2" "$FEDCAT" source check "$3" --any-address
}
uuid() { printf '00000000-0000-4000-8000-%012d' "$1"; }
harvested() { fc solo source list --json | grep -q '"result":"good"'; }

server=$SCRATCH/csw
mkdir "$server"
for i in $(seq 23); do echo "$(uuid "$i") 2024-05-01 Map $i"; done >"$server/records"
python3 "$here/serve_csw.py" "$server" &
# shellcheck disable=SC2034 # lib.sh ends it
PID[csw]=$!
eventually 60 test -s "$server/port"
site=http://127.0.0.1:$(cat "$server/port")
csw=$site/geonetwork/srv/eng/csw
found solo

for url in "$site" "$site/geonetwork/srv/eng/catalog.search#/home" "$csw" \
    "$csw?SERVICE=CSW&REQUEST=GetCapabilities" "$csw?request=GetRecords&startPosition=20"; do
    checks '' '23 entries' "$url"
done
checks '' '5 entries' "$csw?request=GetRecords&constraintLanguage=CQL_TEXT&constraint=title='Map+2'"
for mode in next-zero next-asked unsorted dc; do
    checks "$mode" '23 entries' "$csw"
done
checks indexing 'Catalog is indexing records' "$csw"

# Later harvests ask for changes only, and a deletion is confirmed with GetRecordById.
echo >"$server/mode"
fc solo source add "$csw" --name geo --any-address >/dev/null 2>&1
eventually 60 harvested
says "GetRecordById.*id=$(uuid 7)" fc solo get "urn:uuid:$(uuid 7)"
sed -i "s/2024-05-01 Map 3$/$(date -u +%F) renewed/" "$server/records"
: >"$server/asked"
says '0 new, 1 changed' fc solo source run geo
grep 'resultType=results' "$server/asked" | grep -v Modified && fail "the whole list was requested"
sed -i '/ Map 4$/d' "$server/records"
says '1 deleted' fc solo source run geo
echo no-filter >"$server/mode"
sed -i 's/ Map 5$/ unfiltered/' "$server/records"
says '0 new, 1 changed' fc solo source run geo

# A record without ISO comes in as Dublin Core; one that cannot be read costs only itself.
echo >"$server/mode"
sed -i 's/ Map 1$/ no-iso/; s/ Map 10$/ broken/; s/ Map 20$/ dc-only/' "$server/records"
says 'record 9 of the list.*Raised exception' fc solo source run geo --anew
says "$(uuid 1).*read as Dublin Core" fc solo source run geo --anew
says 'DC no-iso' fc solo get "urn:uuid:$(uuid 1)"
says 'ISO Map 10' fc solo get "urn:uuid:$(uuid 10)"
says 'DC dc-only' fc solo get "urn:uuid:$(uuid 20)"
says 'ISO Map 21' fc solo get "urn:uuid:$(uuid 21)"

# Earlier releases stored a GetRecords URL with the kind "dcat", and read only its first page.
for i in $(seq 101 123); do echo "$(uuid "$i") 2024-05-01 Map $i"; done >"$server/records"
stop solo
fc solo source add "$csw?request=GetRecords&outputSchema=http://www.isotc211.org/2005/gmd" \
    --name old --any-address >/dev/null 2>&1
settings=$(find "$SCRATCH" -path '*/sources/old/source.json')
sed -i 's/"kind": *"csw"/"kind":"dcat"/' "$settings"
says '23 new' fc solo source run old --dry-run
[ "$(jq -r .kind "$settings")" = dcat ] || fail "a dry run changed the source"
says '23 new' fc solo source run old
[ "$(jq -r .kind "$settings")" = csw ] || fail "the source is still of kind dcat"
