#!/bin/bash
# Offers as marketplaces and national portals write them, and the warnings for those that stay empty.
. "$(dirname "$0")/../lib.sh"

found solo
stop solo
cd "$SCRATCH" || exit
publishes() { fc solo publish --ndjson - >out 2>err || fail "$(cat out err)"; }
warns() { grep -q -- "$1" err || fail "no \"$1\" in: $(cat err)"; }
is_silent() { if grep warning: err; then fail "a needless warning"; fi; }
finds() { # QUERY KEY...: by the ends of the keys
    local keys
    keys=$(fc solo search "$1" --json | jq -r '.hits[:.total][].key | sub(".*[:/]"; "")' | sort | xargs)
    [ "$keys" = "${*:2}" ] || fail "$1 finds \"$keys\", not \"${*:2}\""
}
shows() { fc solo get --about "$1" >about; grep -q -- "$2" about || fail "no \"$2\" in: $(cat about)"; }

gx='"@context":{"gx":"https://w3id.org/gaia-x/2511#","x":"https://w3id.org/ascs-ev/envited-x/v3/"}'
ocean='"chainId":1,"services":[{"id":"1","type":"access","serviceEndpoint":"https://provider.example"}]'
publishes <<END
{$gx,"@id":"urn:x:product","@type":"gx:DataProduct","gx:digitalServiceOfferingName":"Harvests","gx:digitalServiceOfferingProvider":{"@id":"did:web:farm.example"},"gx:dataProductDescription":{"gx:dataLicense":{"gx:genericLicense":"CC-BY-4.0"}}}
{$gx,"@id":"urn:x:simulation","@type":"x:Thing","x:hasServiceOffering":{"gx:name":"Traffic","gx:providedBy":{"@id":"did:web:road.example"}}}
{$gx,"@id":"urn:x:map","@type":"x:HdMap","x:hasResourceDescription":{"gx:name":"Lanes","gx:license":"MIT"}}
{"id":"did:op:spindle",$ocean,"metadata":{"type":"dataset","name":"Spindle","license":"CC0"},"stats":{"price":{"value":5,"tokenSymbol":"EUROe"}}}
{"@context":"https://www.w3.org/ns/did/v1","id":"did:op:sorter",$ocean,"metadata":{"type":"algorithm","name":"Sorter"}}
{"id":"urn:x:public","type":"PublicService","name":"Trade marks"}
END
is_silent
finds 'kind:dataset' map product spindle
finds 'kind:service' public simulation sorter
finds 'license:open' map product spindle
finds 'price:paid' spindle
finds 'name:harvests' product
finds 'name:traffic' simulation
shows urn:x:product '^provider .*farm.example'
shows urn:x:simulation '^provider .*road.example'
shows did:op:sorter '^endpoint .*provider.example'

asset() { echo "{\"id\":\"did:op:$1\",$ocean,\"metadata\":{\"type\":\"algorithm\",\"name\":\"Aged\"},$2}"; }
{
    asset unlisted '"nft":{"state":5},"purgatory":{"state":false}'
    asset ended '"nft":{"state":1}'
    asset revoked '"indexedMetadata":{"nft":{"state":3}}'
    asset blocked '"nft":{"state":0},"purgatory":{"state":true}'
} | publishes
finds 'aged lifecycle:current' unlisted

# Ocean's newer indexer has prices for each service, and names a token only by its address.
usdc='"accessDetails":{"baseToken":{"address":"0xAB","symbol":"USDC"}}'
priced() { asset "$1" "$usdc,\"indexedMetadata\":{\"stats\":[{\"symbol\":\"DT1\",\"prices\":[$2]}]}"; }
{
    priced dollars '{"type":"fixedrate","price":"2","token":"0xab"}'
    priced foreign '{"type":"fixedrate","price":"3","token":"0xcd"}'
    priced gift '{"type":"dispenser","price":"0"}'
    priced unpriced ''
} | publishes
finds 'aged price:paid' dollars foreign
finds 'aged price:free' gift
finds 'aged price:<10USD' gift
shows did:op:dollars '^currency *USDC'
shows did:op:foreign '^currency *tokens'

publishes <<END
{$gx,"@id":"urn:x:trace","x:hasDataResource":{"gx:name":"Trace"},"x:hasDataResourceExtension":{"x:hasFormat":{"x:formatType":"ASAM OSI"},"x:hasGeoreference":{"x:hasProjectLocation":{"x:country":"DE","x:city":"Edemissen"}}}}
END
finds 'trace place:Germany' trace
shows urn:x:trace '^formats .*ASAM OSI'

# A document is one entry, so further offers in it are refused, unless they belong to the first.
service() { echo "{\"@id\":\"urn:x:$1\",\"@type\":\"Service\",\"name\":\"$1\"${2:-}}"; }
schema='"@context":"https://schema.org"'
both="\"@id\":\"urn:x:both\",\"credentialSubject\":[$(service one ",$schema"),$(service two ",$schema")]"
echo "{$schema,\"@graph\":[$(service one),$(service two)]}" >graph.json
echo "{$both}" >both.json
for arguments in graph.json "graph.json --quiet" both.json; do
    read -ra words <<<"$arguments"
    if fc solo publish "${words[@]}" >out 2>err; then fail "$arguments: an offer is lost"; fi
    warns 'it describes several offers.*publish each'
done
# A signed document cannot be split.
publishes <<<"{$both,\"proof\":{\"type\":\"JsonWebSignature2020\"}}"
warns 'it describes several offers'
publishes <<END
{$schema,"@graph":[$(service one ',"isRelatedTo":{"@id":"urn:x:two"}'),$(service two)]}
{$schema,"@id":"https://x.example/graph","@graph":[{"@type":"Service","name":"Alone"}]}
END
is_silent

if fc solo publish --ndjson - <<<"{\"selfDescription\":$(service inner ",$schema")}" >out 2>err; then
    fail "a wrapper is accepted"
fi
warns 'the description is inside the member "selfDescription"'

# The version of OpenAPI is not the address of an API's description.
publishes <<<'{"@id":"urn:x:api","openapi":"3.0.3","name":"Version"}'
fc solo get --about urn:x:api >about
if grep '^endpoint' about; then fail "a version is an endpoint"; fi

printf 'ID,Title,Type,Price\nurn:x:maple,Maple,Service,CA$ 12\n' >maple.csv
fc solo import maple.csv >out 2>err
shows urn:x:maple '^currency *CAD'

# TM Forum's offerings need no class, whatever their ids. Prices and sold products are none.
publishes <<'END'
{"id":"11111111-2222-3333-4444-555555555555","name":"Tmf","productOfferingPrice":[]}
{"id":"7","href":"https://shop.example/tmf-api/productOffering/7","name":"Tmf"}
{"id":42,"name":"Tmf","isSellable":true}
{"id":"A 1","href":"/productOffering/A%201","name":"Tmf"}
{"id":"urn:x:price","name":"Tmf","priceType":"recurring","productOfferingTerm":[]}
{"id":"urn:x:sold","name":"Tmf","productOffering":{"id":"7"},"productSpecification":{"id":"8"}}
END
finds 'kind:service tmf' 11111111-2222-3333-4444-555555555555 42 7 A%201
warns 'its local id is its key: urn:fedcat:product-offering:42'
warns ':6: no known class'

# Warnings that differ only in a key are one kind, and warnings that begin with a value may be two.
{
    schema='"@context":"https://schema.org","@type":"Service","name":"Keyless"'
    for i in $(seq 30); do echo "{$schema,\"url\":\"https://keyless.example/$i\"}"; done
    echo "{$schema,\"@id\":\"urn:x:soon\",\"dateModified\":\"soon\"}"
    echo "{$schema,\"@id\":\"urn:x:many\",\"additionalProperty\":{\"propertyID\":\"vcpu\",\"value\":\"plenty\"}}"
} | publishes
warns ':1 and 29 more: no id that is an IRI'
warns ':31: "soon" is not a date'
warns ':32: "plenty" is not understood'

# An empty entry is named, even after many other warnings, and inside a credential.
{
    for i in $(seq 25); do echo "{\"@context\":\"https://c.example/$i\",\"id\":\"urn:x:c$i\",\"type\":\"Dataset\",\"title\":\"C\"}"; done
    echo '{"id":"urn:x:empty","metadata":{"name":"Not an asset","license":"CC0"}}'
} | publishes
warns ':26: no title'
warns ':26: no known class'
finds 'license:open' map product spindle
vc='"@context":"https://www.w3.org/ns/credentials/v2","type":"VerifiableCredential","issuer":"did:web:a.example"'
publishes <<<"{$vc,\"credentialSubject\":{\"id\":\"urn:x:wrapped\",\"type\":\"Gadget\"}}"
warns 'no known class'

# Not so what an offer links, before or after it, nor what never has a title.
offer() { echo "{$gx,\"@id\":\"urn:x:o$1\",\"@type\":\"gx:ServiceOffering\",\"gx:name\":\"O\",\"gx:hostedOn\":{\"@id\":\"urn:x:site$1\"}}"; }
{ echo '{"id":"urn:x:site1","countryCode":"FI"}'; offer 1; offer 2; } | publishes
is_silent
publishes <<END
{"id":"urn:x:site2","countryCode":"FI"}
{$gx,"@id":"urn:x:address","@type":"gx:Address","gx:countryCode":"FI"}
{"@id":"https://c.example/own","@context":{"name":"https://schema.org/name"}}
{"@context":"https://www.w3.org/ns/did/v1","id":"did:web:a.example"}
{$vc,"credentialSubject":{"id":"urn:x:list","type":"BitstringStatusList"}}
END
is_silent

publishes <<<'{"@context":{"ids":"https://w3id.org/idsa/core/"},"@id":"urn:x:ids","@type":"ids:DataResource","ids:title":"Ovens"}'
warns 'the IDS information model is not a known vocabulary'

printf '# An API\nopenapi: 3.0.3\ninfo:\n  title: Charging\n' >api.yaml
printf -- '---\nname: Tool\n' >publiccode.yml
for file in api.yaml publiccode.yml; do
    for command in publish import; do
        if fc solo "$command" "$file" >out 2>err; then fail "$command accepts $file"; fi
        warns 'it is YAML, which is not supported'
    done
done

cat >roads.ttl <<'END'
@base <https://roads.example/> .
@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> .
@prefix eu: <http://publications.europa.eu/resource/authority/licence/> .
@prefix m: <https://w3id.org/mobilitydcat-ap#> .
@prefix standard: <https://w3id.org/mobilitydcat-ap/mobility-data-standard/> .
@prefix fee: <https://w3id.org/mobilitydcat-ap/conditions-for-access-and-usage/> .
<belgian> a dcat:Dataset; dct:title "Roads"; dcat:distribution [ dct:license [ dct:type eu:CC_BY_4_0 ];
    m:mobilityDataStandard standard:datex-II; dct:rights [ dct:type fee:free-of-charge, fee:licence-provided ] ] .
<danish> a dcat:Dataset; dct:title "Roads"; dcat:distribution [ dct:licenseDocument eu:CC_BY_1_0;
    m:mobilityDataStandard standard:siri; dct:rights [ dct:type fee:contractual-arrangement-fee-required ] ] .
<fair> a dcat:Dataset; dct:title "Roads"; dct:license <http://rdflicense.appspot.com/rdflicense/cc-zero1.0> .
<closed> a dcat:Dataset; dct:title "Roads"; dct:license [ dct:type eu:CC0, eu:CC_BYNC_4_0 ] .
<mixed> a dcat:Dataset; dct:title "Roads"; dcat:distribution [ dct:rights [ dct:type fee:free-of-charge ] ],
    [ dct:rights [ dct:type fee:fee-required ]; m:mobilityDataStandard
        [ dct:conformsTo "https://w3id.org/mobilitydcat-ap/mobility-data-standard#netex" ] ] .
<unread> a dcat:Dataset; dct:title "Roads"; dcat:distribution [ <urn:x:ns#usageLicence> eu:CC0 ] .
<typo> a dcat:Dataset; dct:title "Roads"; dct:license <https://creativecommons.org/licenses/bye/4.0/> .
<own> a dcat:Dataset; dct:title "Roads"; dct:license <terms> .
END
fc solo import roads.ttl >out 2>err
finds 'roads license:open' belgian danish fair
finds 'roads price:free' belgian mixed
finds 'roads price:paid' danish mixed
finds DATEX belgian
finds SIRI danish
finds NeTEx mixed
warns 'unread: no licence was understood in "usageLicence"'
warns 'typo: the licence ".*/bye/4.0/" is not recognised'
