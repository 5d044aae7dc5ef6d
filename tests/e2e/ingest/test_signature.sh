#!/bin/bash
# Signed credentials: what get and list say of them, with and without the DID document as an entry.
. "$(dirname "$0")/../lib.sh"
vectors="$(dirname "$0")/../../vectors/credentials.json"
integrity="$(dirname "$0")/../../vectors/integrity.json"
did=did:web:alpha.example
key=https://alpha.example/vc/1

document() { # NAME: the document of a case
    jq -r --arg name "$1" '.cases[] | select(.name == $name) | .document' "$vectors"
}
signature() { # the state of the entry's signature
    fc solo get $key --json | jq -r '.signature.state'
}
root() {
    sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1
}
over_http() { # KEY FILTER: of what is known of that entry
    local url href
    url=$(root)
    href=$(curl -s "$url/v1/entries?list=1&key=$1" | jq -r '.entries[0].href')
    curl -s "$url$href/meta" >"$SCRATCH/meta"
    jq -e "$2" "$SCRATCH/meta" >/dev/null || fail "not $2: $(cat "$SCRATCH/meta")"
}
is() {
    [ "$(signature)" = "$1" ] || fail "$(fc solo get $key --about)"
    [ $mode = stopped ] || over_http $key ".signature.state == \"$1\""
}

stands() { # STATE FILTER: what lists say of it, in hits too
    fc solo get $key --json | jq -e ".signature | .state == \"verified\" and .status == \"$1\" and $2" >/dev/null ||
        fail "$(fc solo get $key --about)"
    [ $mode = stopped ] || over_http $key ".signature | .status == \"$1\" and $2"
    [ $mode = stopped ] || curl -s "$(root)/v1/search" | jq -e --arg key $key \
        ".hits[] | select(.key == \$key) | .credential_status == \"$1\"" >/dev/null || fail "hits do not say $1"
    fc solo search --json | jq -e --arg key $key \
        ".hits[] | select(.key == \$key) | .credential_status == \"$1\"" >/dev/null || fail "search does not say $1"
    [ "$1" != revoked ] || fc solo search | grep -A2 "^  $key" | grep -q "^  active, credential revoked," ||
        fail "$(fc solo search)"
}

found solo
for mode in running stopped; do
    [ $mode = running ] || stop solo
    document "PS256, did:web, with a certificate" | fc solo publish - >/dev/null
    is "not verifiable here"
    fc solo get $key --about | grep -q "^signature  *not verifiable here: the replica has no DID document of $did"

    jq -r ".documents[\"$did\"]" "$vectors" | fc solo publish - >/dev/null
    is verified
    fc solo get $key --about >"$SCRATCH/about"
    grep -q "^signature  *verified$" "$SCRATCH/about" || fail "$(cat "$SCRATCH/about")"
    grep -q "^  certificate *C=FR,CN=alpha.example$" "$SCRATCH/about"
    grep -q "^  key from *Operator of solo, whose certificate does not name it$" "$SCRATCH/about"
    fc solo get $key --json | jq -e '.signature | .algorithm == "PS256" and .issuer == "'$did'" and
        .key_id == "'$did'#rsa" and .key_vouched == false and .why == null' >/dev/null
    [ $mode = stopped ] || over_http $key '.signature | .key_published_by == "Operator of solo" and
        .key_vouched == false and .algorithm == "PS256" and .period == "current" and .why == null'
    [ $mode = stopped ] || over_http $did '.signature == {"state": "unsigned", "why": "it has no signature of its own", "why_code": "BARE", "why_about": {}}'
    fc solo list --long | grep -q "^ .*  verified$"
    fc solo list --long | grep -q "^ .*  unsigned$" # the DID document
    fc solo list --long --json | jq -r .signature.state | sort | tr '\n' ' ' | grep -qx "unsigned verified "

    document "payload changed" | sed 's/^/ /' >"$SCRATCH/changed"
    fc solo publish "$SCRATCH/changed" >/dev/null # it has another key
    fc solo get urn:x --about | grep -q "^signature  *wrong: "
    [ $mode = stopped ] || over_http urn:x '.signature.state == "wrong" and .signature.why != null'
    fc solo delete urn:x >/dev/null

    # proofs that stand in a document, whose issuer is its own key
    other=https://provider.example/storage
    jq -r '.cases[] | select(.name == "statements, Ed25519") | .document' "$integrity" >"$SCRATCH/graph"
    fc solo publish "$SCRATCH/graph" >/dev/null
    fc solo get $other --json | jq -e '.signature | .state == "verified" and .algorithm == "EdDSA"' >/dev/null
    [ $mode = stopped ] || over_http $other '.signature.state == "verified" and .signature.key_vouched'
    sed 's/Gent/Genf/' "$SCRATCH/graph" | fc solo publish - >/dev/null
    fc solo get $other --json | jq -e '.signature.why_code == "BYTES_DIFFER"' >/dev/null
    fc solo delete $other >/dev/null

    # what an SD-JWT discloses is part of it everywhere, and the proof of its holder's key is looked at
    bound=https://beta.example/vc/1
    document "SD-JWT with its holder's key" | fc solo publish - >/dev/null
    fc solo get $bound --about | grep -q "^signature  *verified$"
    fc solo export --format dcat-turtle --quiet >"$SCRATCH/exported.ttl"
    grep -q 'dct:title "Storage of Beta"' "$SCRATCH/exported.ttl" || fail "$(cat "$SCRATCH/exported.ttl")"
    document "SD-JWT bound by another key" | fc solo publish - >/dev/null
    fc solo get $bound --about | grep -q "^signature  *wrong: in the holder's key binding proof, \"signature\"" ||
        fail "$(fc solo get $bound --about)"
    fc solo delete $bound >/dev/null

    # what its time is over for says so, as long as it is there
    printf '{"@context":"https://schema.org/","@id":"https://alpha.example/old","name":"Old","validUntil":"2020-01-01T00:00:00Z"}' |
        fc solo publish - >/dev/null
    fc solo search old | grep -q "^  active, expired," || fail "$(fc solo search old)"
    fc solo search old --json | jq -e '.hits[0].valid_until == "2020-01-01T00:00:00Z"' >/dev/null
    fc solo delete https://alpha.example/old >/dev/null

    # what its issuer revoked, by a list that is an entry too
    jq -r '.revocations[] | select(.name == "revoked") | .document' "$vectors" | fc solo publish - >/dev/null
    stands unknown '.status_why == "MISSING"'
    jq -r '.lists["https://alpha.example/status/1"][0]' "$vectors" | fc solo publish - >/dev/null
    stands revoked '.status_why == null and .status_list == "https://alpha.example/status/1"'
    fc solo get $key --about | grep -q "^  status *revoked, according to the list https://alpha.example/status/1$"
    jq -r '.revocations[] | select(.name == "another place") | .document' "$vectors" |
        fc solo publish - >/dev/null
    stands valid '.status_why == null'
    fc solo delete https://alpha.example/status/1 >/dev/null

    # a document that its publisher took back does not vouch for anything
    fc solo set-status ended $did >/dev/null
    is "not verifiable here"
    fc solo delete $did $key >/dev/null
done

# nor does one that a freeze hides
mode=running
mkdir "$SCRATCH/roots"
jq -r '.chains[0].roots[0]' "$vectors" >"$SCRATCH/roots/top.pem"
sed -i "1i credential_roots: $SCRATCH/roots" "$SCRATCH/solo/fedcat.yaml"
start solo

# certificates that stand beside a signature, and the roots that the operator trusts
jq -r ".documents[\"$did\"]" "$vectors" | fc solo publish - >/dev/null
jq -r '.chains[0].document' "$vectors" | fc solo publish - >/dev/null
over_http $key '.signature | .certificates == ["CN=alpha.example", "CN=Below", "CN=Top"] and
    .certificates_state == "trusted"'
fc solo get $key --about | grep -q "^  chain *leads to a root that this node trusts$"
echo hello >"$SCRATCH/roots/none.pem"
refused 2 "credential_roots: $SCRATCH/roots/none.pem: it contains no certificate" fc solo run --check
rm "$SCRATCH/roots/none.pem"
fc solo delete $did $key >/dev/null

# A proof that fails with an approximated context is not verifiable until the operator supplies the
# exact one. Here that is the context which the signer had inline.
sed 's|{"@vocab": "[^"]*"}|"https://w3id.org/gaia-x/2411#"|' "$SCRATCH/graph" >"$SCRATCH/gaia"
fc solo publish "$SCRATCH/gaia" >/dev/null
said="not verifiable here: .*/2411#, of which this node has only an approximation: put the exact context"
fc solo get $other --about | grep -q "^signature  *$said" || fail "$(fc solo get $other --about)"
over_http $other '.signature | .state == "not verifiable here" and .why_code == "PROOF_APPROXIMATION" and
    .why_about.context == "https://w3id.org/gaia-x/2411#"'
curl -s --data-binary "@$SCRATCH/gaia" "$(root)/xfsc/verification" | grep -q "$said" || fail "XFSC says otherwise"
stop solo
mkdir -p "$SCRATCH/contexts/w3id.org/gaia-x"
jq '{"@context": ."@context"[1]}' "$SCRATCH/graph" >"$SCRATCH/contexts/w3id.org/gaia-x/2411"
sed -i "1i contexts: $SCRATCH/contexts" "$SCRATCH/solo/fedcat.yaml"
start solo
fc solo get $other --about | grep -q "^signature  *verified$" || fail "$(fc solo get $other --about)"
over_http $other '.signature.state == "verified"'
fc solo delete $other >/dev/null

document "PS256, did:web, with a certificate" | fc solo publish - >/dev/null
version=$(fc solo participants --json | jq -r .version)
jq -r ".documents[\"$did\"]" "$vectors" | fc solo publish - >/dev/null
is verified
fc solo revoke "Operator of solo" --freeze --last-valid "$version" --reason "a test" --quiet \
    --key "$SCRATCH/alice.key" --key "$SCRATCH/bruno.key" --out "$SCRATCH/freeze" --submit >/dev/null
is "not verifiable here"
over_http $did '.hidden and .signature == null'
