#!/bin/bash
# The catalogue of the Dataspace Protocol over many pages: every page against the schemas, and each
# dataset once. FEDCAT_LARGE sets the number of entries, as tests/bench/dataspace does.
. "$(dirname "$0")/../lib.sh"
require node
. "$(dirname "$0")/../../clients/interop/lib.sh"

count=${FEDCAT_LARGE:-3000}
found solo
python3 - "$count" >"$SCRATCH/offers.ndjson" <<'END'
import json, sys
for i in range(int(sys.argv[1])):
    print(json.dumps({
        "@context": ["https://www.w3.org/ns/credentials/v2"], "id": f"https://offers.example/{i}",
        "type": ["VerifiableCredential"], "issuer": "did:web:offers.example",
        "credentialSubject": {"id": f"https://offers.example/{i}#s", "type": "gx:ServiceOffering",
            "gx:name": f"Offer {i}", "gx:endpoint": {"gx:endpointURL": f"https://offers.example/api/{i}"},
            "odrl:hasPolicy": {"@type": "odrl:Offer", "odrl:permission": [{"odrl:action": {"@id": "odrl:use"}}]}}}))
END
fc solo publish "$SCRATCH/offers.ndjson"
look dsp "$(url solo)" "$count" 500
