#!/bin/bash
# Which entry XFSC's routes take for a participant's description of itself.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../../clients/interop/lib.sh"
cd "$SCRATCH" || exit

did=did:web:solo.example
governors=(--key alice.key --key bruno.key)
credential() { # ID NAME
    jq -nc --arg id "$1" --arg name "$2" --arg did $did '{id: $id, issuer: $did,
        type: ["VerifiableCredential", "gx:LegalPerson"],
        credentialSubject: {id: $did, type: "gx:LegalPerson", "gx:legalName": $name}}'
}
send() { # METHOD [BODY]; prints the status
    curl -s -o body -w '%{http_code}' -X "$1" -H "Authorization: Bearer $bearer" \
        -H 'Content-Type: application/json' ${2:+-d "$2"} "$(url solo)/xfsc/participants/$did"
}
has_did_document() { fc solo get $did | jq -e .verificationMethod >/dev/null || fail "$1 removed it"; }

found solo
fc solo apply --name Solo --country DE --url $did --federation charter.fcr -o did.app >/dev/null
fc solo review did.app "${governors[@]}" --yes >/dev/null
bearer=$(token solo writer)

# A DID document is neither replaced nor deleted in place of a credential about its DID.
jq -n --arg did $did '{"@context": ["https://www.w3.org/ns/did/v1"], id: $did, verificationMethod: []}' >did.json
fc solo publish did.json >/dev/null
[ "$(send PUT "$(credential urn:example:solo Solo)")" = 200 ] || fail "$(cat body)"
has_did_document PUT
[ "$(send DELETE)" = 200 ] || fail "$(cat body)"
[ "$(send DELETE)" = 404 ] || fail "$(cat body)"
has_did_document "a second DELETE"
[ "$(send PUT "$(credential $did Solo)")" = 409 ] || fail "$(cat body)"
has_did_document "PUT under the DID"

# What a freeze hides is not shown.
fc solo delete $did >/dev/null
credential $did Thief >thief.json
fc solo publish thief.json >/dev/null
[ "$(send GET)" = 200 ] || fail "$(cat body)"
grep -q Thief body
fc solo revoke Solo --freeze --last-valid 1.1 --reason "key stolen" "${governors[@]}" --submit -o freeze.fcr >/dev/null
[ "$(send GET)" = 200 ] || fail "$(cat body)"
! grep -q Thief body || fail "a hidden credential is shown"
