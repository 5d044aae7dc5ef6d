#!/bin/bash
# A size whose service is not in the catalogue is off sale, says why, and recovers with the service.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../standing.sh"
a=https://alpha.example
SENTENCE="ts service is not in the catalogue"

offer() { # NAME [MEMBERS]: prints a service; MEMBERS are an object in jq's syntax
    jq -cn --arg name "$1" --arg a $a '{"@context": {"@vocab": "https://schema.org/"},
        "@id": "\($a)/\($name)", "@type": "Service", name: $name} + '"${2:-{\}}"
}
size() { # NAME LINK [EUROS]
    offer "$1" "{isVariantOf: $2, additionalProperty: {propertyID: \"vcpu\", value: 2}, offers:
        {priceCurrency: \"EUR\", priceSpecification: {price: ${3:-20}, unitText: \"month\"}}}"
}
link() { echo "{\"@id\": \"$a/$1\"}"; }
publish() { cat >documents.ndjson && quietly publish documents.ndjson --as alpha.example "$@"; }
hit() { search "key:$a/$1" | jq -c '.hits[0]'; }
warns() { hit "$1" | jq -e --argjson all "$2" '.warnings == $all' >/dev/null; }
is_missing() { warns "$1" '["unavailable", "service_missing"]'; }
on_sale() { # OPTION...
    { fc hub search --json --limit 100 "vcpu:2 lifecycle:current" "$@" || true; } |
        jq -r 'if .pending_offers > 0 then "pending" else [.hits[].key | sub(".*/"; "")] | sort | join(" ") end'
}
has_on_sale() { [ "$(on_sale "${@:2}")" = "$1" ]; }
sells() { wait_until 60 has_on_sale "$@" || fail "line ${BASH_LINENO[0]}: on sale: $(on_sale "${@:2}")"; }
page_says() { curl -s "$NODE$1" >out && said "I$SENTENCE"; }

# -- every interface says it --
{
    size small "$(link compute)" 5
    offer plain '{additionalProperty: {propertyID: "vcpu", value: 2}, offers:
        {priceCurrency: "EUR", priceSpecification: {price: 90, unitText: "month"}}}'
} | publish
finds "vcpu:2 lifecycle:unavailable" small
sells plain
is_missing small || fail "the hit has the warnings $(hit small | jq -c .warnings)"
[ "$(ids_of vcpu:2 sort=price | xargs)" = "plain small" ] || fail "the cheapest size does not come last"
entry=$(hit small | jq -r '"\(.participant)/entries/\(.key_hash)"')
curl -s "$NODE/v1/participants/$entry/meta" | jq -e '.warnings == ["unavailable", "service_missing"]'
page_says "$(hit small | jq -r .page)"
page_says "/search?q=small"
page_says "/search?q=small+vcpu:2"
curl -s "$NODE/mcp" -H 'Content-Type: application/json' -H 'Accept: application/json, text/event-stream' \
    -d '{"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": "search", "arguments": {"query": "small"}}}' >out
said service_missing
quietly get $a/small --about
said "^its_service .*i$SENTENCE"
said "^passes .*lifecycle:unavailable"
quietly search small
said "$SENTENCE"
quietly search "small vcpu:2"
said "$SENTENCE"

# -- it recovers: without a node, after a restart, and after a rebuild --
stop hub
sells plain
offer compute | publish
sells "plain small"
size early "$(link later)" | publish
sells "plain small"
quietly get $a/early --about
said "$SENTENCE"
start hub
eventually 30 is_missing early
offer later | publish
sells "early plain small"
warns early '[]'
quietly reindex
sells "early plain small"

# -- only a single link that could name an entry, and finds none --
{
    size text '"Compute"'
    size two "[$(link one), $(link other)]"
    size described '{"@id": "https://alpha.example/inline", "@type": "Service", provider: {name: "Alpha"}}'
    size webpage '"https://maker.example/r750"'
    size model '{"@id": "https://maker.example/r750", "@type": "ProductModel"}'
    size string "\"$a/mistyped\""
    size foreign '{"@id": "https://alhpa.example/compute"}'
    size grandchild "$(link small)"
    offer sectioned '{productSpecification: {name: "Options"}}'
    size section "$(link sectioned)"
    offer data '{"@type": "Dataset"}'
    size ofdata "$(link data)"
} | publish
finds "vcpu:2 lifecycle:unavailable" "foreign ofdata string"
exempt="described early grandchild model plain section small text two webpage"
sells "$exempt"
quietly set-status ended $a/sectioned --as alpha.example
eventually 30 warns section '["ended"]'
quietly set-status active $a/sectioned --as alpha.example

# -- the items of a harvested OfferCatalog are exempt, and the sizes from a mapping are not --
list='{"http://www.w3.org/ns/prov#wasDerivedFrom": {"@id": "urn:fedcat:list:00000000000000000000000000000000"}}'
size item "$(link group)" | jq -c ". + $list" | publish
size mapped "$(link group)" | jq -c ". + $list" |
    sed 's|^{"@context":{|&"sheet":"urn:fedcat:sheet:","listed":"urn:fedcat:list:",|' | publish
exempt=${exempt/model/item model}
sells "$exempt"
is_missing mapped

# -- a restricted size needs a service that its reader can read --
reader=(--reader "Alpha SARL")
quietly reading-key new --as alpha.example
size secret "$(link public)" | publish --for members
size closed "$(link hidden)" | publish --for members
size open "$(link hidden)" | publish
sells "$exempt" "${reader[@]}"
quietly get $a/secret --about "${reader[@]}"
said "$SENTENCE"
offer public | publish
quietly group new partners --as alpha.example
offer hidden | publish --for partners
sells "closed ${exempt/section/secret section}" "${reader[@]}"
is_missing open

# -- a takedown reads the same --
decide takedown "Alpha SARL" $a/compute --reason "court order"
eventually 30 is_missing small
quietly get $a/small --about
said "$SENTENCE"
quietly verify
