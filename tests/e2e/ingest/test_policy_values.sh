#!/bin/bash
# A constraint's value is shown whole, although it has a colon or a slash. Only IRIs are shortened.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit
found solo
site=$(sed -n 's/.*answers at //p' solo.log | tail -n 1)

# Each line has a value as JSON, and how it is shown.
while read -r value shown; do
    jq -n --argjson value "$value" '{"@context": {"@vocab": "http://www.w3.org/ns/odrl/2/"},
        "@id": "https://data.example/set", "@type": "http://www.w3.org/ns/dcat#Dataset",
        hasPolicy: {"@type": "Offer", permission: {action: "use",
            constraint: {leftOperand: "Agreement", operator: "eq", rightOperand: $value}}}}' >set.json
    fc solo publish set.json >out 2>&1 || fail "$(cat out)"
    fc solo get --about https://data.example/set >out
    grep -q "Agreement eq $shown\$" out || fail "$value: $(grep Agreement out)"
    page=$(curl -fsS -H 'Cache-Control: no-cache' "$site/v1/search?q=kind:dataset" | jq -r '.hits[0].page')
    curl -fsS -H 'Cache-Control: no-cache' "$site$page" >out
    grep -q "Agreement = $shown<" out || fail "the page lacks $shown"
done <<'END'
"TraceTerms:2.1" TraceTerms:2.1
"org.fleet.repair:3" org.fleet.repair:3
{"@id":"org.fleet.repair:4"} org.fleet.repair:4
"terms:eu/basic" terms:eu/basic
"did:web:buyer.example" did:web:buyer.example
"https://terms.example/TraceTerms:2.2" TraceTerms:2.2
"https://terms.example/trace/2.1" https://terms.example/trace/2.1
"https://terms.example/trace/v2" https://terms.example/trace/v2
"https://terms.example/trace/" https://terms.example/trace/
{"@id":"https://terms.example/ns#Research"} Research
"urn:iso:std:iso:3166:FR" FR
"https://www.iso.org/obp/ui/#iso:code:3166:EU" EU
END
