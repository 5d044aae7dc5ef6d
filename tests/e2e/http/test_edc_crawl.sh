#!/bin/bash
# An EDC crawls the catalogue: its requests, both of its ways from page to page, and every dataset and
# policy compared, statement by statement, with what was published. For the project's samples, for the
# documents of interop/dsp-cases.mjs, and for a catalogue whose datasets share a policy.
here=$(cd "$(dirname "$0")/.." && pwd)
. "$here/lib.sh"
require node
. "$here/../clients/interop/lib.sh"

found solo
stop solo
cat >"$SCRATCH/policy.json" <<END
{"@id": "https://operator.example/offer", "@type": "Offer", "permission": [{"action": "use"}]}
END
sed -i "s|^http:|http:\n  dsp_default_policy: $SCRATCH/policy.json|" "$SCRATCH/solo/fedcat.yaml"
start solo

look dsp-statements --cases >"$SCRATCH/cases.ndjson"
fc solo publish --ndjson "$SCRATCH/cases.ndjson" >/dev/null
mapfile -t samples < <(
    find "$here/../../node/samples" -name '*.json*' ! -name participant.json ! -name did.json
)
if have_data gaia-x/loire dcat-ap-3.0.1/example dsp-2025-1/example/dataset.json; then
    mapfile -t public < <(find "$DATA"/gaia-x/loire "$DATA"/dcat-ap-3.0.1/example -name '*.json*')
    samples+=("${public[@]}" "$DATA/dsp-2025-1/example/dataset.json")
fi
fc solo publish "${samples[@]}" >/dev/null

cat >"$SCRATCH/catalogue.ttl" <<END
@prefix dcat: <http://www.w3.org/ns/dcat#> .
@prefix dct: <http://purl.org/dc/terms/> .
@prefix foaf: <http://xmlns.com/foaf/0.1/> .
@prefix odrl: <http://www.w3.org/ns/odrl/2/> .
<urn:x:level> a dcat:Dataset ; dct:title "Level"@en, "Pegel"@de ; dct:description "Of a river" ;
    dct:publisher <urn:x:office> ; odrl:hasPolicy <urn:x:policy> ; dcat:distribution <urn:x:file> .
<urn:x:flow> a dcat:Dataset ; dct:title "Flow" ; dct:description "Of a river" ;
    dct:publisher <urn:x:office> ; odrl:hasPolicy <urn:x:policy> ;
    dcat:distribution [ a dcat:Distribution ; dcat:accessService [ a dcat:DataService ;
        dct:endpointUrl "https://edc.example/api/dsp" ] ] .
<urn:x:file> a dcat:Distribution ; dcat:accessURL <https://files.example/level.csv> ;
    dct:format <http://publications.europa.eu/resource/authority/file-type/CSV> ;
    dcat:byteSize 1024 ; odrl:hasPolicy [ a odrl:Set ; odrl:permission [ odrl:action odrl:use ] ] .
<urn:x:policy> a odrl:Offer ; odrl:permission [ odrl:action odrl:read ] .
<urn:x:office> a foaf:Organization ; foaf:name "River office" .
END
fc solo import "$SCRATCH/catalogue.ttl" >/dev/null
for key in urn:x:level urn:x:flow; do fc solo get $key >"$SCRATCH/$key.json"; done

look edc-crawl "$(url solo)" "$DATA" "$SCRATCH/cases.ndjson" "$SCRATCH"/urn:x:*.json "${samples[@]}" |
    tee "$SCRATCH/found"
jq -e '.datasets > 90 and .policies > 60 and .statements > 4000 and .strange == 0' "$SCRATCH/found" >/dev/null ||
    fail "few were looked at"
