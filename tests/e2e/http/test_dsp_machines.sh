#!/bin/bash
# Machine sizes have no usage policy. However many they are, they add no page to the catalogue of
# the Dataspace Protocol, which only counts them.
. "$(dirname "$0")/../lib.sh"
found solo
url=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)
{
    echo "ID,Type,Title,Variant of,Service category,Data stored in,vCPU,Price"
    echo "compute,Service,Compute,,Virtual machine,DE,,"
    seq 3000 | sed 's/.*/m&,Service,Size &,compute,,Leipzig (DE),2,5 EUR\/month/'
} >"$SCRATCH/sizes.csv"
fc solo import "$SCRATCH/sizes.csv" --base https://shop.example/ >/dev/null 2>&1
fc solo publish --quiet --ndjson - >/dev/null <<'END'
{"@id": "urn:data", "@type": "dcat:Dataset", "dcat:distribution": {"dcat:accessURL": "https://shop.example/data.csv"}, "odrl:hasPolicy": {"odrl:permission": {"odrl:action": {"@id": "odrl:use"}}}}
END

curl -sf -D "$SCRATCH/headers" -H "Content-Type: application/json" "$url/dsp/2025-1/catalog/request" \
    -d '{"@context": ["https://w3id.org/dspace/2025/1/context.jsonld"], "@type": "CatalogRequestMessage"}' \
    >"$SCRATCH/page"
if grep -qi '^link:.*next' "$SCRATCH/headers"; then
    fail "one dataset takes several pages"
fi
counts=$(jq -c '[(.dataset | length), ."urn:fedcat:leftOut"."urn:fedcat:withoutPolicy"]' "$SCRATCH/page")
[ "$counts" = "[1,3001]" ] || fail "listed and left out: $counts"
