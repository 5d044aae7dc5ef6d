#!/bin/bash
# Signed labels: what makes one count, and everything that ends it. The shop's node is stopped until
# the end, so each command there does the background work itself and the answers are exact.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/labels.sh
. "$(dirname "$0")/../labels.sh"
s=https://shop.example

found shop
stop shop
state() { attestations shop "key:$s/$1"; }

# A label may come before its offer, its linked entries and its issuer.
put shop 'label("a")'
put shop 'shop.offer("a"), shop.offer("claims", more={"schema:hasCertification": {"schema:name": "Gaia-X Label Level 3"}})'
is gaia-x-l2:issuer_not_trusted state a
fc shop search attested:gaia-x >out || true
grep -q "have not named any issuers" out || fail "$(cat out)"
trust_house shop gaia-x-l1,gaia-x-l2,gaia-x-sc
put shop '*shop.linked()'
is gaia-x-l2:current state a
for filter in attested:gaia-x-l2 attested:gaia-x 'attested:"Gaia-X Label Level 2"' certified:gaia-x-l2 label:gaia-x-l2; do
    is a hits shop "kind:service $filter"
done
is "" hits shop attested:gaia-x-l3
is "" hits shop attested:gaia-x-l1
is "" hits shop provider-attested:gaia-x-l2
is claims hits shop "kind:service certified:gaia-x-l3"
is claims hits shop "kind:service -attested:gaia-x"
is '[["gaia-x-l2","attested","current","Clearing House"]]' describe shop $s/a '.certifications | map([.scheme, .basis, .state, .issuer_name])'
counts() { fc shop search --json --facets="$1" kind:service | jq -r ".facets[].values | map(\"\(.value)=\(.count)\") | join(\" \")"; }
is "gaia-x-l2=1" counts attested
is "gaia-x-l2=1 gaia-x-l3=1" counts certified

# Neither a title nor a misspelt scheme gets past the filter.
put shop 'shop.offer("titled", "attested:gaia-x-l3"), shop.offer("misspelt", "Storage attested:gaia-y")'
is "" hits shop attested:gaia-x-l3
is "" hits shop "attested:gaia-x-l3 match:all"
note() { { fc shop search --json "$1" 2>/dev/null || true; } | jq -r .note_code; }
is value note attested:gaia-y

# An edit ends it, and undoing the edit restores it. Another layout of the same JSON is no edit.
put shop 'shop.offer("a", "Cheaper storage")'
is gaia-x-l2:offer_changed state a
put shop 'dict(reversed(shop.offer("a").items()))'
is gaia-x-l2:current state a
put shop 'shop.place("site", "US")'
is gaia-x-l2:entry_unlisted state a
is $s/site describe shop $s/a '.attestations[0].detail'
is "" hits shop attested:gaia-x
put shop shop.site
is a hits shop attested:gaia-x

# Without a linked entry it still counts, and what that stated is unknown.
fc shop delete $s/terms >/dev/null
is a hits shop attested:gaia-x
is "" hits shop "attested:gaia-x jurisdiction-only:EU"
fc shop search attested:gaia-x | grep -i "unknown" >/dev/null || fail "the card does not say so"
put shop shop.terms
is a hits shop certified:gaia-x-l2

# What it must list, and who must have signed it.
put shop 'shop.offer("b"), house.label("https://house.example/b", [shop.offer("b"), shop.company])'
is gaia-x-l2:entry_unlisted state b
put shop 'house.label("https://house.example/b", shop.linked())'
is "" state b
put shop 'label("b", level="L3")'
is gaia-x-l3:scheme_not_permitted state b
put shop 'label("b", by=Signer(house.did, "forged"))'
is gaia-x-l2:signature state b
put shop 'label("b", by=Signer("did:web:shop.example"))'
is gaia-x-l2:issuer_not_trusted state b
put shop 'label("b", validFrom=moment(1))'
is gaia-x-l2:not_yet_valid state b
put shop 'label("b", validUntil=moment(seconds=-5))'
is gaia-x-l2:expired state b
is a hits shop "kind:service certified:gaia-x-l2"

# The catalogue's DID documents name no issuer's keys.
put shop 'label("b", by=Signer(house.did, "forged")), {"@context": "https://www.w3.org/ns/did/v1", "id": house.did,
    "assertionMethod": [house.did + "#key"], "verificationMethod": [{"id": house.did + "#key", "type": "JsonWebKey2020",
    "controller": house.did, "publicKeyJwk": Signer(house.did, "forged").jwk}]}'
is gaia-x-l2:signature state b
is a hits shop attested:gaia-x

# A member that is given twice could be read in two ways.
py 'print(json.dumps(shop.offer("twice")).replace("\"schema:name\"", "\"schema:name\": \"First\", \"schema:name\""))' >twice.json
expect 2 fc shop publish twice.json >out 2>&1

# Digests in base64, and the offer as a JWT or in one presentation with its label.
put shop 'house.sign({**payload_of(label("b")), "credentialSubject": {"gx:labelLevel": "L2", "gx:compliantCredentials": [
    {"id": one["id"], "digestSRI": "sha256-" + base64.b64encode(bytes.fromhex(digest(one)[7:])).decode()}
    for one in [shop.offer("b"), *shop.linked()]]}})'
is gaia-x-l2:current state b
put shop 'Signer(shop.did).sign(shop.offer("b"))'
is gaia-x-l2:current state b
put shop 'presentation([Signer(shop.did).sign(one) for one in [shop.offer("whole"), *shop.linked()]] + [label("whole")])'
is gaia-x-l2:current state whole

# Tagus: the level is in the provider's own answers, which the clearing house lists.
put shop 'shop.offer("tagus"), house.tagus_label("https://house.example/tagus", [shop.offer("tagus"), *shop.linked()])'
is gaia-x-sc:current state tagus
answers='shop.make("answers", "gx:ServiceOfferingLabelLevel1", {"gx:assignedTo": shop.link("tagus")})'
put shop "$answers"
is tagus hits shop "attested:gaia-x-sc"
is "" hits shop "attested:gaia-x-l1"
put shop "house.tagus_label('https://house.example/tagus', [shop.offer('tagus'), *shop.linked(), $answers])"
is tagus hits shop "attested:gaia-x-l1"

# Only the newest status list counts, whoever deletes it or sets its status. On a tie, any revocation does.
put shop 'shop.offer("c"), label("c", status=(LIST, 7))'
is gaia-x-l2:status_list_missing state c
put shop 'Signer(house.did, "forged").status_list(LIST, validFrom="2026-01-01T00:00:00Z")'
is gaia-x-l2:status_list_missing state c
put shop 'house.status_list(LIST, [6, 8], validFrom="2026-02-01T00:00:00Z", validUntil=moment(3))'
is gaia-x-l2:current state c
signature() { fc shop get --json https://house.example/c | jq -c '.signature | [.state, .key_listed, .status]'; }
is '["verified",true,"valid"]' signature
is '["2026-02-01T00:00:00Z",true]' describe shop $s/c '.attestations[0] | [.status_list_date, (.valid_until | fromdate) < now + 4 * 86400]'
put shop 'house.status_list(LIST, [7], validFrom="2026-03-01T00:00:00Z")'
is gaia-x-l2:revoked state c
put shop 'shop.offer("c", "Cheaper storage")' # an edit does not hide the revocation
is gaia-x-l2:revoked state c
put shop 'shop.offer("c")'
fc shop set-status revoked https://house.example/list >/dev/null
is gaia-x-l2:revoked state c
fc shop delete https://house.example/list >/dev/null # an older list cannot replace it
for day in 02-15 03-01; do
    put shop "house.status_list(LIST, validFrom='2026-${day}T00:00:00Z')"
    is gaia-x-l2:revoked state c
done
fc shop delete https://house.example/list >/dev/null
fc shop reindex >/dev/null 2>&1
is gaia-x-l2:revoked state c
put shop 'house.status_list(LIST, validFrom="2026-04-01T00:00:00Z")'
is gaia-x-l2:current state c

# Ten thousand forgeries do not crowd out the real label.
put shop '*(label("a", by=Signer(house.did, "forged"), key=f"https://house.example/forged/{n}") for n in range(10000))'
is a hits shop "key:$s/a attested:gaia-x-l2"
is '["current",8]' describe shop $s/a '.attestations | [.[0].state, (map(select(.problem == "signature")) | length)]'
fc shop verify >out 2>&1 || fail "$(cat out)"

# An expiry writes nothing, and outlasts no cached answer.
start shop
search() { curl -fsS "$(site_of shop)/v1/search?q=key:$s/$1&attested=gaia-x-l2" | jq .total; }
eventually 60 search a
put shop 'shop.offer("brief"), label("brief", validUntil=moment(seconds=15))'
ends=$(($(date +%s) + 15))
is gaia-x-l2:current state brief
before=$(digest shop)
until [ "$(date +%s)" -ge $ends ]; do
    search brief >/dev/null
    sleep 0.2
done
is 0 search brief
is gaia-x-l2:expired state brief
is "$before" digest shop
