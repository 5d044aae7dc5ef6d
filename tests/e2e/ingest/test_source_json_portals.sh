#!/bin/bash
# CKAN's API and OGC API - Records as sources: addresses, paging, changes and deletions.
here=$(cd "$(dirname "$0")/.." && pwd)
. "$here/lib.sh"

portal=$SCRATCH/portal
mkdir "$portal"
mode() { echo "$1" >"$portal/mode"; }
edit() { # JQ-FILTER
    jq --arg now "$(date -u +%FT%T)" "$1" "$portal/packages.json" >"$portal/new"
    mv "$portal/new" "$portal/packages.json"
}
says() { # WORDS COMMAND...: its output has them
    local words=$1
    shift
    "$@" >"$SCRATCH/out" 2>&1 || true
    grep -q -- "$words" "$SCRATCH/out" || fail "no \"$words\": $* said $(cat "$SCRATCH/out")"
}
check() { says "$1" "$FEDCAT" source check "$address$2" --any-address; } # WORDS PATH
is_good() { fc solo source list --json | grep "\"name\":\"$1\"" | grep -q '"result":"good"'; }

mode ''
jq -n '[range(10; 21) | {id: "id-\(.)", name: "set-\(.)", title: "Set \(.)",
    type: (if . == 20 then "harvest" else "dataset" end),
    license_id: "cc-by", license_title: "Namensnennung",
    metadata_modified: "2024-05-\(.)T10:00:00.5",
    organization: {name: (if . < 16 then "roads" else "parks" end)}}]' >"$portal/packages.json"
python3 "$here/serve_json_portal.py" "$portal" &
# shellcheck disable=SC2034 # lib.sh ends it
PID[portal]=$!
eventually 30 test -s "$portal/port"
address=http://127.0.0.1:$(cat "$portal/port")

for path in /ckan /ckan/api/3 '/ckan/api/3/action/package_search?rows=2&start=4' /ogc \
    /ogc/collections/record/items; do
    check '10 entries' "$path"
done
for path in 3/action/package_list action/tag_list '3/action/package_list?limit=5'; do
    check "$address/ckan/api/3/action/package_search?rows=0" "/ckan/api/$path"
done
says '10 entries' "$FEDCAT" source check " $address/ckan "$'\r' --any-address
says 'put http:// before' "$FEDCAT" source check "${address#http://}/ckan" --any-address
check '6 entries' /ckan/de/organization/roads
check '6 entries' /udata/organizations/roads/
check '6 entries' '/dcat/catalog.ttl?fq=organization:%22roads%22'
check '10 entries' '/data/catalogues/city?locale=en'
check '10 entries' '/api/hub/repo/catalogues/city/datasets?valueType=metadata&limit=3'
check 'no catalogue was found' /ckan/organization/raods

# A withdrawal shifts no page, and servers that cannot sort or filter are read by offset.
for word in busy no-sort no-filter; do
    mode $word
    check '10 entries' /ckan/api/3
done
check 'ignores the filter' /ckan/de/organization/roads
mode ''

found solo
fc solo source add "$address/ckan" --name ckan --any-address >/dev/null 2>&1
fc solo source add "$address/ogc" --name ogc --any-address >/dev/null 2>&1
eventually 60 is_good ckan
eventually 60 is_good ogc
says 'package_show?id=id-12' fc solo get "$address/ckan/dataset/id-12"
says '"CC BY"' fc solo get "$address/ckan/dataset/id-12"
says 'Set 12' fc solo search license:cc-by 12
says 'id-12?f=json' fc solo get "$address/ogc/collections/record/items/id-12"

# Only changes are requested, and a new name keeps the key.
# shellcheck disable=SC2016 # a variable of jq
edit '.[2] += {name: "renamed", title: "Renamed", metadata_modified: $now}'
for name in ckan ogc; do
    : >"$portal/asked"
    says '0 new, 1 changed, 9 unchanged, 0 deleted' after_own_harvest fc solo source run $name
    [ "$(wc -l <"$portal/asked")" -le 3 ] || fail "more than the changes: $(cat "$portal/asked")"
done

mode maintenance
says ' 0 deleted' fc solo source run ckan --anew
mode ''
edit 'del(.[5])'
says ' 1 deleted' fc solo source run ckan
says ' 1 deleted' fc solo source run ogc

# A server that refuses filters is read completely every time.
mode no-filter
says '9 unchanged' fc solo source run ogc --anew
edit '.[0].title = "Edited without a new date"'
says '1 changed' fc solo source run ogc
