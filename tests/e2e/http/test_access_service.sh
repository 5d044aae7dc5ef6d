#!/bin/bash
# A dataset whose access service is an entry of its own links to that service's endpoint.
. "$(dirname "$0")/../lib.sh"
key=https://river.example/id/levels
endpoint=https://api.river.example/v3

found solo
site=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)
cat >"$SCRATCH/portal.ttl" <<END
@prefix dcat: <http://www.w3.org/ns/dcat#> .
@prefix dct: <http://purl.org/dc/terms/> .
<$key> a dcat:Dataset ; dct:title "Water levels" ; dct:description "Hourly readings." ;
    dcat:distribution [ a dcat:Distribution ; dcat:accessService <https://river.example/id/gauges> ] .
<https://river.example/id/gauges> a dcat:DataService ; dct:title "Gauges" ; dcat:endpointURL <$endpoint> .
END
fc solo import "$SCRATCH/portal.ttl" >/dev/null 2>&1

assembled() { fc solo get --json $key | jq -e .description.assembled_from; }
links() { # WHERE TEXT: it has the endpoint, and not the service's identifier
    [[ $2 = *"$endpoint"* && $2 != *id/gauges* ]] || fail "$1 does not link to the endpoint: $2"
}
ckan() { curl -fsS "$site/api/3/action/$1" | jq .result; }

eventually 30 assembled
[ -z "$(fc solo get --urls $key 2>/dev/null)" ] || fail '--urls lists a service as a file'
links /v1/files "$(curl -fsS "$site/v1/files?key=$key" | jq '.files[].url')"
entry=$(fc solo search --json levels | jq -r '.hits[0] | "\(.participant)/\(.key_hash)"')
links 'the schema.org markup' "$(curl -fsS "$site/entry/$entry" | grep '<script type="application/ld+json"')"

package=$(ckan 'package_search?q=levels' | jq '.results[0]')
links package_search "$(jq '.resources[].url' <<<"$package")"
links package_show "$(ckan "package_show?id=$(jq -r .id <<<"$package")" | jq '.resources[].url')"
links resource_show "$(ckan "resource_show?id=$(jq -r '.resources[-1].id' <<<"$package")" | jq .url)"

# The entry's own statements stay as they were imported.
[[ $(fc solo get $key) != *"$endpoint"* ]] || fail 'the entry has statements of its service'
