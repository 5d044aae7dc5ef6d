#!/bin/bash
# XFSC's verification does not take a key from a DID document that any member could have forged.
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/labels.sh
. "$(dirname "$0")/../labels.sh"

found hub shop
start shop
forger='Signer("did:web:bank.example", "forged")'
did_document="{'@context': ['https://www.w3.org/ns/did/v1'], 'id': $forger.did,
    'verificationMethod': [{'id': $forger.did + '#key', 'type': 'JsonWebKey2020',
                            'controller': $forger.did, 'publicKeyJwk': $forger.jwk}],
    'assertionMethod': [$forger.did + '#key']}"
py "print($forger.sign(credential('urn:x:loan', 'gx:ServiceOffering', $forger.did, {'name': 'Loan'})))" \
    >"$SCRATCH/loan.jwt"
status_at() {
    curl -s -o "$SCRATCH/out" -w '%{http_code}' -H 'Content-Type: application/vc+jwt' \
        --data-binary "@$SCRATCH/loan.jwt" "$(site_of "$1")/xfsc/verification"
}

put shop "$did_document"
eventually 60 same_digest hub shop
is 200 status_at shop
is 422 status_at hub
grep -q "does not name that DID" "$SCRATCH/out" || fail "$(cat "$SCRATCH/out")"
put hub "$did_document"
becomes 200 status_at hub
