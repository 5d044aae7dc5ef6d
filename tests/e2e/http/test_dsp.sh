#!/bin/bash
# The catalogue of the Dataspace Protocol, at 0, 1 and 20 entries: every answer against the schemas.
. "$(dirname "$0")/../lib.sh"
require node
. "$(dirname "$0")/../../clients/interop/lib.sh"

policy=', "odrl:hasPolicy": {"@type": "odrl:Offer", "odrl:permission": [{"odrl:action": {"@id": "odrl:use"}}]}'
service() { # NUMBER [MORE]: an offer with a policy
    cat <<END
{"@context": ["https://www.w3.org/ns/credentials/v2", "https://w3id.org/gaia-x/2511#"],
 "id": "https://offers.example/$1", "type": ["VerifiableCredential"], "issuer": "did:web:x.example",
 "credentialSubject": {"id": "https://offers.example/$1#s", "type": "gx:ServiceOffering",
  "gx:name": "Offer $1", "gx:description": "compute in a nearby region",
  "gx:keyword": ["compute", "n$1"], "gx:endpoint": {"gx:endpointURL": "https://offers.example/api/$1"}
  ${2-$policy}}}
END
}
lines() { tr -d '\n'; echo; }

found solo
look dsp "$(url solo)" 0
service 1 | fc solo publish - >/dev/null
look dsp "$(url solo)" 1

for i in $(seq 2 20); do service "$i" | lines; done | fc solo publish --ndjson - >/dev/null
look dsp "$(url solo)" 20 7
look dsp "$(url solo)" 20 20
look dsp "$(url solo)" 20 1

# What cannot be a dataset is left out, and counted: no policy; one that is no ODRL, or says more
# than the protocol's form can hold; no address; not an offer at all.
service without-policy ' ' | fc solo publish - >/dev/null
service rego ', "gx:policy": "default: allow"' | fc solo publish - >/dev/null
service refined ', "odrl:hasPolicy": {"@type": "odrl:Offer", "odrl:permission": [{"odrl:action":
 {"rdf:value": {"@id": "odrl:print"}, "odrl:refinement": []}}]}' | fc solo publish - >/dev/null
service elsewhere ', "odrl:hasPolicy": {"@id": "https://policies.example/7"}' |
    fc solo publish - >/dev/null
service nowhere | sed 's/gx:endpoint"/gx:nothing"/' | fc solo publish - >/dev/null
fc solo publish "$(dirname "$0")/../../../node/samples/de/moselfin/participant.json" >/dev/null
look dsp "$(url solo)" 20 7 >"$SCRATCH/found"
[ "$(ordered_jq -c .leftOut "$SCRATCH/found")" = '{"urn:fedcat:withoutPolicy":1,"urn:fedcat:policyNotExpressible":3,"urn:fedcat:withoutEndpoint":1}' ] ||
    fail "$(cat "$SCRATCH/found")"

# what is deleted is gone
fc solo delete https://offers.example/20 >/dev/null
look dsp "$(url solo)" 19 >/dev/null

# An import writes each node by itself: policies are found through references, and a connector that is
# an entry of its own by its identifier.
cat >"$SCRATCH/catalogue.ttl" <<END
@prefix dcat: <http://www.w3.org/ns/dcat#> .
@prefix dct: <http://purl.org/dc/terms/> .
@prefix odrl: <http://www.w3.org/ns/odrl/2/> .
<urn:x:level> a dcat:Dataset ; dct:title "Level" ; dct:description "Of a river" ;
    odrl:hasPolicy [ a odrl:Offer ; odrl:permission [ odrl:action odrl:read ] ] ;
    dcat:distribution [ a dcat:Distribution ; dcat:accessService <urn:x:connector> ] .
<urn:x:connector> a dcat:DataService ; dct:title "Connector" ; dcat:endpointURL <https://edc.example/dsp> .
END
fc solo import "$SCRATCH/catalogue.ttl" >/dev/null
curl -sf "$(url solo)/dsp/2025-1/catalog/datasets/urn:x:level" | jq -e '
    .hasPolicy[0].permission == [{action: "http://www.w3.org/ns/odrl/2/read"}] and
    .distribution[0].accessService == {"@id": "urn:x:connector", "@type": "DataService",
                                       endpointURL: "https://edc.example/dsp"}' >/dev/null ||
    fail "an imported dataset is not offered as it was published"
fc solo delete urn:x:level urn:x:connector >/dev/null

# A policy may be an entry too: each dataset that refers to it has an offer of its own.
fc solo publish - >/dev/null <<END
{"@context": "http://www.w3.org/ns/odrl.jsonld", "@id": "https://policies.example/7", "@type": "Set",
 "permission": [{"action": "use"}]}
END
offer() { # ENTRY: the identifier of its only offer
    curl -sf "$(url solo)/dsp/2025-1/catalog/datasets/https://offers.example/$1" |
        jq -er '.hasPolicy | select(length == 1 and .[0].permission == [{action: "use"}])[0]["@id"]'
}
service also-elsewhere ', "odrl:hasPolicy": {"@id": "https://policies.example/7"}' | fc solo publish - >/dev/null
[ "$(offer elsewhere)" != "$(offer also-elsewhere)" ] || fail "two datasets have one offer"
fc solo delete https://policies.example/7 https://offers.example/also-elsewhere >/dev/null

# why an entry is none
curl -s "$(url solo)/dsp/2025-1/catalog/datasets/https://offers.example/refined" |
    jq -e '.reason[0] | contains("its action has more than one term, or a refinement")' >/dev/null ||
    fail "no reason"

# the operator's default stands in where a document has no policy, and nowhere else
cat >"$SCRATCH/policy.json" <<END
{"@type": "Offer", "permission": [{"action": "use", "constraint": [
  {"leftOperand": "spatial", "operator": "eq", "rightOperand": "http://example.org/EU"}]}]}
END
stop solo
cp "$SCRATCH/solo/fedcat.yaml" "$SCRATCH/kept.yaml"
sed -i '/^http:/,$d' "$SCRATCH/solo/fedcat.yaml"
printf 'http:\n  dsp_default_policy: %s\n' "$SCRATCH/policy.json" >>"$SCRATCH/solo/fedcat.yaml"
start solo
look dsp "$(url solo)" 20 >"$SCRATCH/found"
[ "$(ordered_jq -c .leftOut "$SCRATCH/found")" = '{"urn:fedcat:withoutPolicy":0,"urn:fedcat:policyNotExpressible":3,"urn:fedcat:withoutEndpoint":1}' ] ||
    fail "$(cat "$SCRATCH/found")"
curl -sf "$(url solo)/dsp/2025-1/catalog/datasets/https://offers.example/without-policy" |
    jq -e '.hasPolicy[0].permission[0].constraint[0].rightOperand == "http://example.org/EU"' >/dev/null

# one that is none is refused at the start, with its place
stop solo
echo '{"@type": "Offer", "permission": [{"action": "use", "target": "urn:x"}]}' >"$SCRATCH/policy.json"
refused 2 "dsp_default_policy: .*not a valid ODRL offer" fc solo run
echo '{' >"$SCRATCH/policy.json"
refused 2 "dsp_default_policy: .*line" fc solo run
