#!/bin/bash
# The example script sign-label: a node accepts its labels and status lists, and it refuses bad input.
. "$(dirname "$0")/../lib.sh"
examples=$(cd "$(dirname "$0")/../../../node/examples" && pwd)
sign=$examples/sign-label
house=did:web:house.example

has() { # SCHEME STATE: of the offer's only attestation
    fc aurora search --json category:object-storage |
        jq -e --arg scheme "$1" --arg state "$2" \
            '[.hits[].attestations[]? | [.scheme, .state]] == [[$scheme, $state]]'
}
publish_signed() { # ARGUMENT...
    "$sign" "$@" >signed.jwt
    fc aurora publish signed.jwt >/dev/null
}

found aurora
cd "$SCRATCH" || exit
openssl genpkey -algorithm ed25519 -out ed25519.key
openssl genpkey -algorithm rsa -out rsa.key 2>/dev/null
for kind in ed25519 rsa; do openssl pkey -in $kind.key -pubout -out $kind.pem; done
fc aurora rules issuer add $house --name House --scheme gaia-x --keys ed25519.pem --keys rsa.pem \
    --key ./alice.key --key ./bruno.key --submit --out issuers.fcr >/dev/null 2>&1

# One credential is a JWT, and one has text and a number that its digest must normalise.
cp -r "$examples/clouds/aurora" offer
PYTHONPATH=$examples/../../tests/e2e python3 -B -c 'import json, labels, sys
print(labels.Signer("did:web:aurora.example").sign(json.load(sys.stdin)))' \
    <offer/terms.json >offer/terms.jwt
rm offer/terms.json
sed -i 's/"8"/8.0/; s/town of Oulu/town of Ule\\u00e5borg/' offer/storage.json
credentials=(offer/{storage,company,address,data-centre}.json offer/terms.jwt)
fc aurora publish offer >/dev/null 2>&1

publish_signed ed25519.key $house L1 "${credentials[@]}"
eventually 30 has gaia-x-l1 current
publish_signed --index 9 rsa.key $house L2 "${credentials[@]}"
eventually 30 has gaia-x-l2 invalid
publish_signed --list ed25519.key $house 8 10 131071
eventually 30 has gaia-x-l2 current
publish_signed --list rsa.key $house 9
eventually 30 has gaia-x-l2 ended

refused 2 'unknown level' "$sign" rsa.key $house L4 offer/storage.json
refused 2 'expected a DID' "$sign" rsa.key house.example L1 offer/storage.json
refused 2 'cannot read' "$sign" rsa.key $house L1 missing.json offer/storage.json
refused 2 'invalid index' "$sign" --list rsa.key $house 131072
echo '{"type": "VerifiableCredential"}' >unnamed.json
refused 2 'one credential with an id' "$sign" rsa.key $house L1 unnamed.json
refused 2 'expected a private' "$sign" --list rsa.pem $house
