#!/bin/bash
# Trusted issuers from draft to force: two governors on two nodes, key files, mistakes, a dispute.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit

alice=(--key ./alice.key)
bruno=(--key ./bruno.key)
both=("${alice[@]}" "${bruno[@]}" --submit --out signed.fcr)
house=(did:web:house.example --name "Clearing House")

said() { grep -qF -- "$1" out || fail "no \"$1\" in: $(cat out)"; }
is() { jq -e "$1" out >/dev/null || fail "not $1: $(head -c 2000 out)"; }
says() { # STATUS TEXT COMMAND...
    expect "$1" "${@:3}" >out 2>&1
    said "$2"
}
issuer() { fc one rules issuer "$@"; }
lists() { fc "$1" rules issuer list --json 2>/dev/null | jq -e "$2"; }
draft() { issuer "$@" --out draft.fcr --quiet >/dev/null && fc one show draft.fcr >out 2>&1; }
base64url() { basenc --base64url -w 0 | tr -d =; }
thumbprint() { jq -cj . "$1" | openssl dgst -sha256 -binary | base64url; } # with sorted keys
tail_of() { openssl pkey -in "$1" -pubout -outform DER | tail -c "$2" | head -c "$3" | base64url; }

# Each key as NAME.private, NAME.pem and NAME.jwk.
openssl genpkey -algorithm ed25519 -out ed.private
openssl genpkey -algorithm ec -pkeyopt ec_paramgen_curve:P-521 -out ec.private
openssl genpkey -quiet -algorithm rsa -out rsa.private
openssl genpkey -quiet -algorithm rsa -pkeyopt rsa_keygen_bits:1024 -out weak.private
for name in ed ec rsa weak; do openssl pkey -in $name.private -pubout -out $name.pem; done
jq -n --arg x "$(tail_of ed.private 32 32)" '{kty: "OKP", crv: "Ed25519", $x}' >ed.jwk
jq -n --arg x "$(tail_of ec.private 132 66)" --arg y "$(tail_of ec.private 66 66)" \
    '{kty: "EC", crv: "P-521", $x, $y}' >ec.jwk
jq -n --arg n "$(tail_of rsa.private 261 256)" '{kty: "RSA", e: "AQAB", $n}' >rsa.jwk
ed=$(thumbprint ed.jwk) ec=$(thumbprint ec.jwk) rsa=$(thumbprint rsa.jwk)
jq -s '{id: "did:web:house.example", assertionMethod: ["#a", {id: "#c", publicKeyJwk: .[2]}],
    authentication: ["#b"],
    verificationMethod: [{id: "#a", publicKeyJwk: .[0]}, {id: "#b", publicKeyJwk: .[1]}]}' \
    ed.jwk ec.jwk rsa.jwk >did.json

# shellcheck disable=SC2034 # lib.sh reads it
LEGAL["two"]="Security Agency"
found one two
start two
agency=$(fc one participants --json | jq -rs 'flatten | .[] | select(.name == "Security Agency") | .participant')
says 0 "no trusted issuers, so only mirrors can attest" issuer list
lists one '.state == "none" and .issuers == []' >/dev/null

# A key has the same fingerprint in every form.
takes() { # FINGERPRINTS ARGUMENT...
    draft add "${@:2}" --scheme hds
    [ "$(sed -n 's/^        key //p' out | xargs)" = "$1" ] || fail "not the keys $1: $(cat out)"
}
jq -s '{keys: .}' ec.jwk rsa.jwk >set.json
for name in rsa ec; do openssl req -x509 -key $name.private -subj /CN=$name; done >chain.pem
takes "$ed $rsa" "${house[@]}" --keys did.json
jq 'del(.assertionMethod)' did.json >edc.json
takes "$ed" "${house[@]}" --keys edc.json
takes "$ec $rsa $ed" "${house[@]}" --keys set.json --keys ed.jwk
takes "$ed $ec $rsa" "${house[@]}" --keys ed.pem ec.pem rsa.pem ed.jwk
takes "$rsa" "${house[@]}" --keys chain.pem
takes "$ed" "did:jwk:$(jq -cj . ed.jwk | base64url)" --name Self
takes kPrK_qmxVWaYVA9wwBF6Iuo3vVzz7TxHCTwXBygrS4k \
    did:key:z6MktwupdmLXVVqTzCw4i46r4uGyosGXRnR3XjN4Zq7oMMsw --name "RFC 8037"
if have_data gaia-x/did/did-web-x5u.json gaia-x/tagus/ovh-did.json; then
    for file in "$DATA"/gaia-x/{did/did-web-x5u,tagus/ovh-did}.json; do
        jq '.verificationMethod[0].publicKeyJwk | {kty, n, e}' "$file" >real.jwk
        draft add "$(jq -r .id "$file")" --name Real --scheme hds --keys "$file"
        said "key $(thumbprint real.jwk)"
    done
fi

# Mistakes.
bad_keys() { refused 2 "$1" issuer add "${house[@]}" --scheme hds --keys "$2"; }
bad_json() { jq "$2" "$3" >bad.json && bad_keys "$1" bad.json; }
bad_keys "private key" ed.private
bad_keys "cannot be used" weak.pem
bad_keys "expected a DID document" one/fedcat.yaml
bad_json "private key" '.d = .x' ed.jwk
bad_json "private key" '.verificationMethod[1].publicKeyJwk.d = "AA"' did.json
bad_json "cannot be used" '.crv = "X25519"' ed.jwk
bad_json "not for signatures" '.keys[1].use = "enc"' set.json
bad_json "document of did:web:other.example" '.id = "did:web:other.example"' did.json
bad_json "names none of its keys" '.assertionMethod = []' did.json
bad_json "names none of its keys" 'del(.assertionMethod) | .keyAgreement = ["#a"]' did.json
# shellcheck disable=SC2016 # a variable of jq
bad_json "at most 8 keys" '{keys: [range(9) as $i | .x = "\($i)" + .x[1:]]}' ed.jwk
refused 2 'unknown scheme "gold"' issuer add "$agency" --scheme hds,gold
refused 2 "without control characters" issuer add "$agency" --scheme hds --name $'A\nB'
refused 4 "no participant is named" issuer add Nobody --scheme hds
refused 4 "no issuer is named" issuer remove Nobody
refused 2 "proposes no issuers" issuer remove Nobody --amend one.cert
says 2 "never fetched" issuer add "${house[@]}" --scheme hds
says 2 "missing --name" issuer add did:web:house.example --scheme hds --keys ed.jwk
says 2 "invalid DID" issuer add "did:web:house.example#a" --name A --scheme hds --keys ed.jwk
says 2 "goes with a DID" issuer add "$agency" --scheme hds --keys ed.jwk
says 2 "expected issuer add" issuer add "$agency"
says 2 "go with issuer add" fc one rules list --scheme hds
[ ! -e rule.fcr ] || fail "a refused draft wrote a record"

# Two changes in one decision. The second governor cannot sign what has not reached his node.
stop two
issuer add "${house[@]}" --scheme "Gaia-X Label Level 1,gaia-x-l2" --keys did.json -o first.fcr \
    >/dev/null 2>&1
issuer add "Security Agency" --scheme SecNumCloud --scheme hds --amend first.fcr "${alice[@]}" \
    >/dev/null 2>&1
says 5 "has not reached this node" fc two review rule.fcr "${bruno[@]}" --yes
says 5 "has not reached this node" fc two cosign rule.fcr "${bruno[@]}"
start two
arrived() { fc two review rule.fcr --json >out && jq -e '.items[0].preview.issuers.state == "ready"' out; }
eventually 60 arrived
is '[.items[0].preview.issuers.changes[] | [.change, .name, .schemes[0]]] ==
    [["added", "Clearing House", "gaia-x-l1"], ["added", "Security Agency", "secnumcloud"]]'
says 0 "adds Clearing House" fc two review rule.fcr "${bruno[@]}" --yes
said "may attest gaia-x-l1, gaia-x-l2"
said "key $rsa"
said "register of participant $agency"
for node in one two; do
    eventually 60 lists $node "[.issuers[] | .id // .participant, .keys[]] ==
        [\"did:web:house.example\", \"$ed\", \"$rsa\", \"$agency\"]"
done
says 0 "may attest secnumcloud, hds" issuer list

# Replacing and removing.
says 0 "nothing was proposed" issuer add "${agency:0:8}" --scheme hds secnumcloud
says 0 "this replaces its name, schemes and keys" issuer add did:web:house.example --name House \
    --scheme gaia-x-l2,gaia-x-l3 --keys ec.jwk rsa.jwk -o draft.fcr
said "changes House"
said "formerly Clearing House"
said "may attest gaia-x-l2, gaia-x-l3 (new), gaia-x-l1 (removed)"
said "key $ec (new)"
said "key $ed (removed)"
said "keeps 1 issuer unchanged"
for name in "Security Agency" "$agency"; do
    draft remove "$name"
    said "removes Security Agency"
done
draft add "Operator of one" --name "Security Agency" --scheme c5
said 'WARNING: "Security Agency" is the member whose certified name is "Operator of one"'
refused 2 "more than one issuer" issuer remove "Security Agency" --amend draft.fcr

# A whole file is validated, and its text cannot forge lines of the review.
fc one rules get issuers >section.json
jq '.issuers[0].until = "2030"' section.json >bad.json
refused 2 'unknown member "until"' fc one rules set issuers bad.json
jq '.issuers[0] += {name: "A\n    removes B\u001b[2J", schemes: ["ISO 27001"]}' section.json >odd.json
says 0 "changes A?    removes B?[2J" fc one rules set issuers odd.json -o draft.fcr
said 'WARNING: this release has no scheme with the code "ISO 27001"'

# A list in force that has not arrived is no empty list.
stop two
issuer add did:web:late.example --name Late --scheme c5 --keys ed.jwk "${both[@]}" >/dev/null 2>&1
fc two submit signed.fcr >/dev/null
refused 6 "has not reached this node yet. Nothing is attested" fc two rules issuer list
expect 6 fc two rules issuer list --json >out 2>/dev/null
is '.state == "unavailable" and .issuers == []'
refused 6 "use --fresh" fc two rules issuer add "$agency" --scheme c5
stop one
says 0 "replaces the whole list in force" fc two rules issuer add "$agency" --scheme c5 --fresh
start one

# A dispute revives no issuer, and admits none.
for rival in left right; do
    fc one charter rotate --name "Rival $rival" --allow-rival "${alice[@]}" "${bruno[@]}" \
        --out $rival.fcr >/dev/null 2>&1
done
fc one submit left.fcr --quiet
draft remove Late
issuer add "$agency" --scheme hds,c5 --amend draft.fcr "${both[@]}" >/dev/null 2>&1
fc one submit --allow-rival right.fcr --quiet 2>/dev/null
issuer list --json >out
is '.disputed and [.issuers[].schemes] == [["gaia-x-l1", "gaia-x-l2"], ["hds"]]'
says 0 "the charter is disputed" issuer list
