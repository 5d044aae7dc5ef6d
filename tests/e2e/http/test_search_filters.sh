#!/bin/bash
# Filters as parameters of the API, in structured queries, in feeds and on the page without scripts.
. "$(dirname "$0")/../lib.sh"

found solo
url=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)
dataset() { # name licence format modified place
    printf '{"@context":{"dcat":"http://www.w3.org/ns/dcat#","dct":"http://purl.org/dc/terms/"},
        "@id":"urn:x:%s","@type":"dcat:Dataset","dct:title":"%s","dct:license":{"@id":"%s"},
        "dct:publisher":{"@id":"urn:org:7","http://xmlns.com/foaf/0.1/name":"Town hall"},
        "dcat:distribution":{"dct:format":"%s"},"dct:modified":"%s","dct:spatial":"%s"}' "$1" "$@"
}
service() { # name country hosting
    printf '{"id":"urn:x:%s","type":"gx:ServiceOffering","name":"%s",
        "gx:legalAddress":{"gx:countryCode":"%s"},
        "gx:hostedOn":{"gx:location":{"gx:countryCode":"%s"}}}' "$1" "$@"
}
{
    dataset trees https://creativecommons.org/licenses/by/4.0/ csv 2020-01-01 "City of Ghent"
    dataset wells https://creativecommons.org/licenses/by-nc/4.0/ json 2024-06-30 Spain
    dataset roads https://creativecommons.org/publicdomain/zero/1.0/ csv 2015-03-01 Spain
    service backup DE US
    service mail CH FI
} | jq -c . | fc solo publish --quiet --ndjson - >/dev/null

names() { jq -r '[.hits[].name.text] | join(" ")'; }
finds() { # names query
    local got
    got=$(curl -sg "$url/v1/search?$2" | names)
    [ "$got" = "$1" ] || fail "$2 finds \"$got\", not \"$1\""
}
finds "trees roads" 'license=open&sort=modified'
finds "roads wells" 'licence=CC0-1.0&license=cc-by-nc&sort=-modified'
finds trees 'format=CSV&modified_from=2016&modified_to=2020'
finds wells 'place=Espagne&modified=2020..'
finds trees 'place_name=ghent'
finds backup 'kind=service&country=EU'
finds mail 'hosting=EU'

counts=$(curl -s "$url/v1/search?format=json&facets=format,open" |
    ordered_jq -c '.facets | map_values([.values[] | "\(.name) \(.count)"])')
[ "$counts" = '{"open":["no 1"],"format":["CSV 2","JSON 1"]}' ] || fail "counts: $counts"
fc solo search --facets=licence | grep -q 'CC BY 4.0 1' || fail "the command does not name licences"
fc solo search --facets=provider | grep -q 'Town hall 3' || fail "nor providers"

got=$(curl -s -H 'Content-Type: application/json' "$url/v1/search" --data '{"sort":"modified",
    "chosen":{"place":["ES"]},"clauses":[{"any":[{"field":"modified","to":"2015"},
    {"field":"modified","value":">2023"}]}]}' | names)
[ "$got" = "wells roads" ] || fail "a structured query finds $got"
got=$(curl -s "$url/v1/search.json-feed?format=csv&modified_to=2016" | jq -r '.items[].title')
[ "$got" = roads ] || fail "the feed has $got"

refuses() { # query remedy
    curl -sg "$url/v1/search?$1" | jq -r 'select(.status == 400) | .detail' | grep -qF "$2" ||
        fail "$1 is not refused with \"$2\""
}
refuses modified=yesterday 'a date such as'
refuses 'time_from=2022&time_to=2020' 'swap the dates'
refuses bbox=1,2,3 west,south,east,north
refuses price=cheap 'free, paid'
refuses colour=red 'offset, cursor.'

curl -s "$url/search?q=&format=CSV&place_name=&modified_from=2016&modified_to=&kind=dataset&sort=" \
    >"$SCRATCH/page"
[ "$(grep -c 'class="card hit"' "$SCRATCH/page")" = 1 ] || fail "the page does not filter"
for field in 'name="format" value="CSV" checked' 'name="modified_from" value="2016"' \
    'name="kind" value="dataset" checked'; do
    grep -qF "$field" "$SCRATCH/page" || fail "the page lacks $field"
done
curl -s "$url/search?q=B%C3%A4ume" >"$SCRATCH/page"
grep -qF 'Found in – Name: <bdi>Bäume</bdi> → <bdi>trees<' "$SCRATCH/page" ||
    fail "the page does not say why a hit matched"
curl -s "$url/search?modified_from=%3Cb%3E" >"$SCRATCH/page"
grep -q 'must be a date.*&lt;b&gt;' "$SCRATCH/page" || fail "the page does not explain a bad date"
