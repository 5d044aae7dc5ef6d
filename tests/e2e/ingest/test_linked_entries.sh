#!/bin/bash
# Offers that are made of linked entries: which entries they use, and what becomes of their facts when
# one is changed, deleted, taken down or erased.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/labels.sh
. "$(dirname "$0")/../labels.sh"
s=https://shop.example
facts='[.provider.name, .provider.country, .hosting, (.jurisdictions // [] | map(.country))]'
whole='["Shop Cloud","AT",["FI"],["AT","AT","AT"]]'

found hub shop
start shop
services() { hits "$1" "kind:service $2"; }
fact() { describe "$1" "$s/$2" "${3:-$facts}" --participant "Operator of shop"; }

# Only entries of the offer's own feed count, and unknown passes no filter that promises something.
put hub '*shop.linked()'
put shop 'shop.offer("a"), shop.company, shop.centre, shop.terms'
becomes "[\"$s/address#cs\",\"$s/site#cs\"]" fact hub a '.unresolved | sort'
is "" services hub hosting-only:EU
is "" services hub jurisdiction-only:EU
put shop 'shop.address, shop.site, presentation([Signer(shop.did).sign(one) for one in [shop.offer("whole"), *shop.linked()]])'
becomes "a whole" services hub "category:object-storage hosting-only:EU jurisdiction-only:EU country:AT"
is "$whole" fact hub whole
is "$whole" fact hub a
is "a whole" services hub 'provider:"Shop Cloud"'
is 5 fact hub a '.assembled_from | length'
fc shop delete $s/whole >/dev/null

# The page lists offers and companies; a program gets everything unless it asks otherwise.
listed() { curl -fsS "$(site_of shop)/v1/search?participant=shop&$1" | jq -r '[.hits[].key | split("/")[-1]] | sort | join(" ")'; }
becomes "a address centre company site terms" listed supporting=true
is "a company" listed supporting=false
is site listed "supporting=false&q=key:$s/site"
names() { fc shop search --json participant:shop | jq '[.hits[].name.text | select(. == "")] | length'; }
is 0 names

# A subscriber hears of an offer that matches only through its links, and of one that comes to.
"$FEDCAT" search --home hub --follow --json kind:service hosting:SE >followed 2>follow.log &
# shellcheck disable=SC2034 # lib.sh ends it
PID["follow"]=$!
followed() { jq -rs 'map(.key | split("/")[-1]) | unique | join(" ")' followed; }
subscribed() {
    put shop "shop.make('probe', 'gx:ServiceOffering', {'schema:name': '$RANDOM', 'gx:hostedOn': {'gx:location': {'gx:countryCode': 'SE'}}})"
    [ -s followed ]
}
eventually 60 subscribed
put shop 'shop.place("site", "SE", "Erasemann")'
becomes "a probe" followed
put shop 'shop.offer("b")'
becomes "a b probe" followed
fc shop delete $s/probe $s/b >/dev/null

# Only an active entry is used, and nothing cascades to or from one.
fc shop set-status deprecated $s/site >/dev/null
becomes "" services hub hosting:SE
fc shop set-status active $s/site >/dev/null
becomes a services hub hosting:SE
fc shop set-status ended $s/a >/dev/null
becomes "address centre company site terms" hits hub "participant:shop state:active"
fc shop set-status active $s/a >/dev/null

# Two entries about one subject leave the link unresolved. An entry cannot add to the offer itself.
about='lambda key, country: {**shop.place(key, country), "credentialSubject": {"id": "urn:place:1", "gx:countryCode": country}}'
put shop "shop.make('c', 'gx:ServiceOffering', {'schema:name': 'C', 'gx:hostedOn': {'gx:location': {'id': 'urn:place:1'}}}), ($about)('first', 'PT')"
becomes c services hub hosting-only:PT
put shop "($about)('second', 'US')"
becomes '["urn:place:1"]' fact hub c .unresolved
is "" services hub hosting:PT,US
put shop '{**shop.terms, "credentialSubject": [shop.terms["credentialSubject"], {**shop.link("a"), "schema:hasCertification": {"schema:name": "HDS"}}]}'
eventually 60 same_digest hub shop
becomes "" services hub certified:hds

# A chain of links ends at the limit, and a circle ends too.
put shop '*(shop.make(f"parent{n}", "gx:LegalPerson", {"schema:name": f"Parent {n}", "gx:subOrganisationOf": shop.link(f"parent{(n + 1) % 12}"),
        "gx:legalAddress": {"gx:countryCode": "AT"}, "gx:headquartersAddress": {"gx:countryCode": "AT"}}) for n in range(12)),
    shop.make("chain", "gx:ServiceOffering", {"schema:name": "Chain", "gx:providedBy": shop.link("parent0")})'
becomes '[true,6]' fact hub chain '[.links_cut, (.assembled_from | length)]'
is "" services hub "key:$s/chain jurisdiction-only:EU"

# TM Forum: an offering, its specification and its price.
put shop '{"id": "urn:ngsi-ld:product-offering:1", "@type": "ProductOffering", "name": "Vault", "lifecycleStatus": "Launched",
        "productSpecification": {"id": "urn:ngsi-ld:product-specification:1"}, "productOfferingPrice": [{"id": "urn:ngsi-ld:product-offering-price:1"}]},
    {"id": "urn:ngsi-ld:product-specification:1", "@type": "ProductSpecification", "name": "Vault specification", "productSpecCharacteristic": [
        {"name": "ISO/IEC 27001:2022", "productSpecCharacteristicValue": [{"value": "https://shop.example/27001.pdf"}]}]},
    {"id": "urn:ngsi-ld:product-offering-price:1", "@type": "ProductOfferingPrice", "name": "Monthly", "priceType": "recurring-prepaid",
        "recurringChargePeriodType": "month", "price": {"unit": "EUR", "value": 8}}'
becomes urn:ngsi-ld:product-offering:1 services hub "certified:iso-27001 price:<10EUR/month"

# The index can be checked and rebuilt with what it has copied.
fc hub verify >out 2>&1 || fail "$(cat out)"
fc hub reindex >/dev/null 2>&1
becomes a services hub "hosting:SE country:AT"

# A takedown and a deletion reach the offers, and erasure reaches their copies: on a running node,
# and on one that was stopped before it could update them.
put shop '{**shop.company, "credentialSubject": {**shop.company["credentialSubject"], "schema:name": "Courtmann"}}'
becomes a services hub Courtmann
stop shop
fc shop delete $s/site >/dev/null
fc shop erase >out 2>&1 || fail "$(cat out)"
is "" traces shop Erasemann
start shop
decide hub takedown "Operator of shop" $s/company --reason "court order"
is null fact hub a .provider.name
eventually 60 same_digest hub shop
fc hub erase >out 2>&1 || fail "$(cat out)"
is "" traces hub Courtmann
is "" traces hub Erasemann
is "" services hub "key:$s/a jurisdiction-only:EU"
fc hub verify >out 2>&1 || fail "$(cat out)"
