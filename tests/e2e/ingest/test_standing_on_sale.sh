#!/bin/bash
# An offer that cannot be bought today is marked, fails lifecycle:current and comes last.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../standing.sh"

set_status() { quietly set-status "$1" "https://alpha.example/$2" --as alpha.example; }
warns() { search "key:https://alpha.example/$1" | jq -e --argjson all "$2" '.hits[0].warnings == $all'; }
# Pages through the hits one at a time, because a cursor must cross from the first to the last.
order_of() {
    local page cursor=()
    while page=$(search "$@" limit=1 "${cursor[@]}"); do
        jq -r '.hits[].key | sub(".*/"; "")' <<<"$page"
        cursor=("cursor=$(jq -r '.next // empty' <<<"$page")")
        [ "${cursor[0]}" != cursor= ] || break
    done | xargs
}
ordered() { [ "$(order_of "${@:2}")" = "$1" ] || fail "${*:2} gives: $(order_of "${@:2}")"; }
year=$(date +%Y)

import_offers <<END
ID,Type,Title,Variant of,vCPU,Price,Data stored in,Registered office,Headquarters,Certifications,Valid from,Valid until
https://alpha.example/plain,Service,Plain,,4,40 EUR/month,,,,,,$year
https://alpha.example/dear,Service,Dear,,16,90 EUR/month,,,,,,
https://alpha.example/compute,Service,Compute,,,,Lyon (FR),FR,FR,ISO 27001,,
https://alpha.example/small,Service,Small,https://alpha.example/compute,2,9 EUR/month,,,,,,
https://alpha.example/expired,Service,Expired,,,,,,,,,2020-08-31
https://alpha.example/future,Service,Future,,,,,,,,$((year + 1))-06-01,
END
register valid compute
inherited="vcpu:2 hosting-only:EU jurisdiction-only:EU certified:iso-27001 attested:iso-27001"
finds "$inherited" small
finds lifecycle:current "compute dear plain small"
finds lifecycle:unavailable "expired future"
ordered "small plain dear" "vcpu:>=1" sort=price

set_status deprecated compute
eventually 30 warns small '["deprecated"]'
finds "$inherited lifecycle:current" small

for status in ended revoked; do
    set_status $status compute
    eventually 30 warns small "[\"$status\"]"
    fc hub get https://alpha.example/small --about >out
    said "^its_service *$status"
    finds lifecycle:current "dear plain"
    finds "$inherited state:active" small
    for sort in price monthly vcpu; do ordered "plain dear small" "vcpu:>=1" sort=$sort; done
    [[ $(order_of "vcpu:>=1") = *" "*" small" ]] || fail "by relevance, the size is not last"
    search "" facets=lifecycle | jq -e '[.facets | .. | objects | select(.count) | [.value, .count]] ==
        [["unavailable", 4], ["current", 2]]' >/dev/null
    set_status active compute
    finds lifecycle:current "compute dear plain small"
done

decide takedown "Alpha SARL" https://alpha.example/compute --reason "court order"
eventually 30 warns small '["unavailable", "service_missing"]'
finds lifecycle:current "dear plain"
finds hosting-only:EU ""
quietly reindex
finds lifecycle:current "dear plain"
ordered "plain dear small" "vcpu:>=1" sort=price
quietly verify
