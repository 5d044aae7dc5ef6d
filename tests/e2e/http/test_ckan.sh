#!/bin/bash
# CKAN's read API, with PortalJS's client, the requests of ckanapi and of CKAN's harvester, and
# fedcat's own CKAN harvester.
here=$(cd "$(dirname "$0")/.." && pwd)
. "$here/lib.sh"
require node
"$here/../tools/install_modules" "$here/../clients/ckan" || fail "the CKAN client cannot be installed"

found solo other
site_of() { sed -n 's/.*answers at //p' "$SCRATCH/$1.log" | tail -n 1; }
site=$(site_of solo)

# fails_harvest STATUS URL: the error is not JSON, which CKAN's harvesters take for the last page
fails_harvest() {
    [ "$(curl -s -o "$SCRATCH/error" -w '%{http_code}' "$2")" = "$1" ] || fail "not $1: $2"
    grep -q "^Error $1" "$SCRATCH/error" || fail "$2: $(cat "$SCRATCH/error")"
}
harvest='api/3/action/package_search?rows=100&start=0&sort=id+asc'

# A new node shows no empty catalogue, whether or not it knows a member.
stop solo
fc late init --listen "tcp://127.0.0.1:*" >/dev/null 2>&1
fc late join "$SCRATCH/bootstrap.json" >/dev/null 2>&1
sed -i 's/^http:.*/&\n  private: rule/' "$SCRATCH/other/fedcat.yaml"
for node in late other; do
    start $node
    new=$(site_of $node)
    fails_harvest 503 "$new/$harvest"
    fails_harvest 503 "$new/dcat/catalog.jsonld"
    [ "$(curl -s "$new/oai?verb=ListRecords&metadataPrefix=oai_dc" | jq .status)" = 503 ]
    [ "$(curl -s -d '{}' "$new/api/action/package_search" | jq .success)" = false ]
done
stop late
fc alone init --listen "tcp://127.0.0.1:*" >/dev/null 2>&1
fc alone join "$SCRATCH/charter.fcr" >/dev/null 2>&1
start alone
fails_harvest 503 "$(site_of alone)/$harvest"
stop alone
start solo
eventually 60 curl -fsS "$new/$harvest"

client() { node "$here/../clients/ckan/client.mjs" "$site" "$@"; }
has() { curl -fsS "$site/api/3/action/package_search?rows=0" | grep -q "\"count\":$1,"; }

client catalogue >"$SCRATCH/catalogue.ttl"
fc solo import "$SCRATCH/catalogue.ttl" >/dev/null
offer "$SCRATCH/in" storage
fc other publish "$SCRATCH/in" >/dev/null
eventually 60 has 1011
client read

since=$(client latest)
fc solo set-status deprecated https://data.example/set/1 >/dev/null
fc solo set-status revoked https://data.example/set/2 >/dev/null
fc solo delete https://data.example/set/3 >/dev/null
fc solo takedown "Operator of solo" https://data.example/set/4 --local --reason "a test" >/dev/null
eventually 60 has 1008
client changed "$since"

# The copies must not match the source's filter, as both nodes are in one federation.
owner=$(curl -fsS "$site/api/action/organization_list?q=solo" | grep -o 'operator-of-solo-[0-9a-f]*')
fc other source add "$site/api/3/action/package_search?q=even&fq=organization:$owner" --name ckan \
    --any-address >/dev/null
eventually 120 has $((1008 + 503))
after_own_harvest fc other source run ckan >"$SCRATCH/out" 2>&1
grep -q '0 new, 0 changed, 503 unchanged, 0 deleted' "$SCRATCH/out" || fail "$(cat "$SCRATCH/out")"

# tag_show, and the filter by publisher
echo '{"@context":{"dcat":"http://www.w3.org/ns/dcat#","dct":"http://purl.org/dc/terms/"},
    "@id":"urn:ferries","@type":"dcat:Dataset","dct:title":"Ferries",
    "dcat:keyword":["Sea lanes","Überfahrt","Straße","λιμένας"],
    "dct:publisher":{"@id":"https://port.example/","http://xmlns.com/foaf/0.1/name":"Port Office"}}' |
    fc solo publish - >/dev/null
action() { curl -sG "$site/api/3/action/$1" --data-urlencode "$2" | jq -r "$3"; }
tag=$(action tag_show 'id=Sea lanes' .result.id)
[ "$(action tag_show "id=$tag" .result.name)" = "Sea lanes" ] || fail "a tag by its id"
[ "$(action tag_show id=Sea .error.__type)" = "Not Found Error" ] || fail "half a tag is found"
for publisher in "Port Office" https://port.example/; do
    [ "$(action package_search "fq=publisher:\"$publisher\"" '.result.results[].title')" = Ferries ] ||
        fail "packages of $publisher"
done
[ "$(action package_search fq=publisher:Port .result.count)" = 0 ] || fail "half a name is found"
for pair in üBER:Überfahrt STRASSE:Straße ΛΙΜΈΝΑΣ:λιμένας; do
    [ "$(action tag_list "query=${pair%:*}" '.result[]')" = "${pair#*:}" ] || fail "the case of $pair"
done

# A resource is shown only while its package is public and has it.
tides() { # FILES OPTION...
    echo '{"@id":"urn:tides","@type":"dcat:Dataset","dct:title":"Tides","dcat:distribution":['"$1"']}' |
        fc solo publish "${@:2}" - >/dev/null 2>&1
}
newest() { action "organization_show?id=$owner" include_datasets=true "$1"; }
low='{"dcat:accessURL":"https://port.example/low"}'
tides "$low,${low/low/high}"
read -r first second < <(newest '[.result.packages[0].resources[].id] | join(" ")')
[ "$(action resource_show "id=$second" .result.position)" = 1 ] || fail "a new resource"
tides "$low"
[ "$(action resource_show "id=$second" .error.__type)" = "Not Found Error" ] || fail "a removed one"
[ "$(action resource_show "id=$first" .result.url)" = https://port.example/low ]
fc solo reading-key new >/dev/null 2>&1
fc solo group new partners >/dev/null 2>&1
tides "$low" --for partners
[ "$(action resource_show "id=$first" .error.__type)" = "Not Found Error" ] || fail "a restricted one"
[ "$(newest '.result.packages[0].title')" = Ferries ] || fail "a restricted package is listed"

# The area and the media types, in the fields that CKAN and its extensions have for them
buoys() { # GEOMETRY FILTER
    echo '{"@id":"urn:buoys","@type":"dcat:Dataset","dct:title":"Buoys",
        "dct:spatial":{"skos:prefLabel":"The bay","dcat:bbox":"'"$1"'"},"dcat:distribution":[
        {"dcat:accessURL":"https://port.example/a","dcat:mediaType":"text/csv"},
        {"dcat:accessURL":"https://port.example/b"},
        {"dcat:accessURL":"https://port.example/c",
         "dcat:mediaType":{"@id":"https://www.iana.org/assignments/media-types/image/png"}}]}' |
        fc solo publish - >/dev/null 2>&1
    newest ".result.packages[0] | .extras |= from_entries | $2 | tojson"
}
[ "$(buoys 'POINT(1 2)' '[.resources | sort_by(.url)[].mimetype]')" = '["text/csv",null,"image/png"]' ]
[ "$(buoys 'POINT(1 2)' .extras.spatial_text)" = '"The bay"' ]
shape='.extras.spatial | fromjson | [.type, .coordinates]'
[ "$(buoys 'POINT(1 2)' "$shape")" = '["Point",[1,2]]' ]
[ "$(buoys 'LINESTRING(1 2,3.5 4)' "$shape")" = '["Polygon",[[[1,2],[3.5,2],[3.5,4],[1,4],[1,2]]]]' ]
[ "$(buoys 'MULTIPOLYGON(((170 1,180 1,180 2,170 1)),((-180 1,-170 1,-170 2,-180 1)))' "$shape")" = \
    '["MultiPolygon",[[[[170,1],[180,1],[180,2],[170,2],[170,1]]],[[[-180,1],[-170,1],[-170,2],[-180,2],[-180,1]]]]]' ]

# A package is open only if all of it is, and has its files' licence only if every file has it.
licensed() { # MEMBERS FILES
    echo '{"@id":"urn:soil","@type":"dcat:Dataset","dct:title":"Soil",'"$1"'"dcat:distribution":['"$2"']}' |
        fc solo publish - >/dev/null 2>&1
    newest '.result.packages[0] | "\(.title) \(.license_id) \(.isopen)"'
}
sample='{"dcat:accessURL":"https://port.example/sample","dct:license":"CC0-1.0"}'
[ "$(licensed '' "$sample")" = "Soil CC0-1.0 true" ]
[ "$(licensed '' "$sample,$low")" = "Soil null false" ]
[ "$(licensed '"dct:license":"CC0-1.0",' "$low")" = "Soil CC0-1.0 true" ]
[ "$(licensed '"dct:license":"CC0-1.0",' "${sample/CC0-1.0/CC-BY-NC-4.0}")" = "Soil CC0-1.0 false" ]

# A harvester that exceeds the rate limit is slowed down. One without access is told so.
stop other
sed -i 's/^  private: rule/  private: true/; s/rate_per_second: .*/rate_per_second: 3/' \
    "$SCRATCH/other/fedcat.yaml"
token=$(fc other token new harvester --role reader 2>/dev/null)
start other
curl -s -H "Authorization: Bearer $token" "$new/$harvest&_=[1-8]" >"$SCRATCH/pages"
[ "$(jq '.result.results | length' "$SCRATCH/pages" | uniq -c | xargs)" = "8 100" ] ||
    fail "a page was refused: $(jq -c .error "$SCRATCH/pages")"
fails_harvest 401 "$new/$harvest"
