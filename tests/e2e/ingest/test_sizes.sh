#!/bin/bash
# Sizes inherit from their service, whatever the order of arrival, and lose what it loses.
# shellcheck disable=SC2154 # labels.sh sets the governors
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/labels.sh
. "$(dirname "$0")/../labels.sh"
s=https://shop.example
reader=(--reader "Operator of hub")
found hub shop
start shop
for node in hub shop; do eventually 60 fc $node reading-key new; done
eventually 60 same_digest hub shop
trust_house hub gaia-x

size() { # NAME VCPU [MEMBERS [SERVICE]]: prints it as Python
    echo "{'@context': {'@vocab': 'https://schema.org/', 'gx': 'https://w3id.org/gaia-x/development#'},
        '@id': '$s/$1', '@type': 'Service', 'name': '$1', 'isVariantOf': {'@id': '$s/${4:-compute}'},
        'additionalProperty': {'propertyID': 'vcpu', 'value': $2}, ${3:-}}"
}
site() { echo "'gx:hostedOn': {'@type': 'gx:Datacenter', 'gx:location': {'gx:countryCode': '$1'}}"; }
price() { echo "'offers': {'priceCurrency': 'EUR', 'priceSpecification': {'price': $1, 'unitText': 'month'}}"; }
sized() { hits "${node:-hub}" "vcpu:stated $1" "${@:2}"; }
node=hub
service="shop.offer('compute', more={'schema:additionalProperty': [
    {'schema:propertyID': 'availability', 'schema:value': '99.95'}, {'schema:propertyID': 'ram', 'schema:value': '8'}],
    'schema:offers': {'schema:priceCurrency': 'EUR', 'schema:price': 1}})"
put_label() { put hub "house.label('https://house.example/compute', [$service, *shop.linked()])"; }
promises="hosting-only:EU jurisdiction-only:EU"

# Before its service arrives, a size promises nothing, even if it states a site of its own.
put shop "$(size early 2 "$(site FI), $(price 20)")"
becomes early sized hosting:FI
is "" sized "hosting-only:EU OR jurisdiction-only:EU"
put_label
put shop "$service, *shop.linked()"
put shop "$(size late 8 "$(price 40)"), $(size abroad 8 "$(site US)"), $(size nearby 8 "$(site SE)"),
    $(size resold 8 "'provider': {'name': 'Other Ltd', 'address': {'addressCountry': 'GB'}}"),
    $(size grandchild 8 "" late), $(size database 8 "'additionalType': 'database'"),
    $(size larger 8 "'additionalProperty': [{'propertyID': 'vcpu', 'value': 8}, {'propertyID': 'ram', 'value': '64 GB'}]")"
becomes "database early larger late nearby" sized "$promises"
is "abroad database early larger late nearby resold" sized "availability:>=99.95 category:object-storage"
is 2026-01-01T00:00:00Z describe hub $s/late .valid_from
is "larger" sized "ram:>8"
is "early late" sized price:paid
is "grandchild" sized "variant-of:$s/late"

# An attestation passes only to a size that adds no party, country or unrelated category.
becomes "early larger late" sized attested:gaia-x-l2
is '["via_service"]' describe hub $s/late '.attestations[0].caveats'
is null describe hub $s/compute '.attestations[0].caveats'
fc hub get --about $s/late | grep -q 'Attested for its service' || fail "the caveat is not shown"
is "early grandchild" sized "" --collapse service
is 6 eval "fc hub search --json --collapse service 'variant-of:$s/compute' | jq '.hits[0].more'"
node=shop becomes "early larger late" sized attested:gaia-x-l2

# An edit to the service reaches its sizes.
put shop "shop.offer('compute', more={'gx:backupLocation': {'gx:countryCode': 'US'}})"
becomes "" sized "hosting-only:EU OR attested:gaia-x-l2 OR availability:stated"
put shop "$service"
becomes "early larger late" sized attested:gaia-x-l2

# A restricted size inherits from a public service. A public size never does from a restricted one.
put shop "$(size secret 8 "$(price 5)")" --for members
becomes "early larger late secret" sized attested:gaia-x-l2 "${reader[@]}"
is "grandchild secret" sized "" --collapse service "${reader[@]}"
put shop "$(size offshore 6 "$(site US)")" --for members
becomes offshore sized "vcpu:6 jurisdiction:US" "${reader[@]}"
is "" sized "vcpu:6 jurisdiction-only:EU" "${reader[@]}"
put shop "shop.offer('hidden', more={'schema:provider': {'schema:name': 'Zebramann'}})" --for members
put shop "$(size open 4 "" hidden)" --public
put shop "$(size closed 4 "" hidden)" --for members
becomes closed sized "vcpu:4 hosting-only:EU" "${reader[@]}"
is open sized vcpu:4
for file in $(traces hub Zebramann); do [[ $file = *views/* ]] || fail "restricted text in $file"; done

# A rebuilt index gives the same answers. A takedown of the service takes everything back.
stop hub
fc hub reindex >/dev/null 2>&1
start hub
becomes "early larger late" sized attested:gaia-x-l2
decide hub takedown "Operator of shop" $s/compute --reason "court order"
becomes "" sized "hosting-only:EU OR jurisdiction-only:EU OR attested:gaia-x-l2 OR availability:stated"
fc hub verify >out 2>&1 || fail "$(cat out)"
