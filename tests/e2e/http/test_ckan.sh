#!/bin/bash
# CKAN's read API, with PortalJS's client, the requests of ckanapi and of CKAN's harvester, and
# fedcat's own CKAN harvester.
here=$(cd "$(dirname "$0")/.." && pwd)
. "$here/lib.sh"
require node
"$here/../tools/install_modules" "$here/../clients/ckan" || fail "the CKAN client cannot be installed"

found solo other
start other
site=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)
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
    "@id":"urn:ferries","@type":"dcat:Dataset","dct:title":"Ferries","dcat:keyword":"Sea lanes",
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
