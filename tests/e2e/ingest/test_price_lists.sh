#!/bin/bash
# Price lists as files and as sources: nothing vanishes, and every node sees who speaks.
# shellcheck disable=SC2154 # labels.sh sets e2e
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/labels.sh
. "$(dirname "$0")/../labels.sh"
site=$SCRATCH/site
mkdir "$site"
python3 "$e2e/serve_documents.py" "$site" &
# shellcheck disable=SC2034 # lib.sh ends it
PID[site]=$!
eventually 30 test -s "$site/port"
url=http://127.0.0.1:$(cat "$site/port")
found hub peer
start peer
eventually 60 fc hub reading-key new
stop hub # so that nothing is harvested on a schedule

says() { # STATUS WORDS COMMAND...
    local status=0
    "${@:3}" >out 2>&1 || status=$?
    [ $status = "$1" ] || fail "line ${BASH_LINENO[0]}: status $status instead of $1: $(cat out)"
    grep -q -- "$2" out || fail "line ${BASH_LINENO[0]}: no \"$2\" in: $(cat out)"
}
ids() { # QUERY [OPTION...]
    fc "${node:-hub}" search --json --limit 100 "$@" | jq -r '
        if .pending_offers > 0 then "pending" else [.hits[].key | split("[:/]"; null)[-1]] | sort | join(" ") end'
}
page() { # NAME NEXT ID:PRICE...
    printf '%s\n' "${@:3}" | jq -Rn --arg next "$2" '{next: $next, total: 3, sizes: [inputs | split(":") |
        {id: .[0], cores: 2, euros: (.[1] | tonumber), note: "note"}]}' >"$site/$1.json"
}
edit() { jq "$2" "$site/$1.json" >edited && mv edited "$site/$1.json"; } # NAME FILTER
pages() {
    page first second.json s:5 m:10
    page second "" l:20
}
cat >nimbus.jq <<'JQ'
def recognises: .sizes | type == "array";
def service: {Title: "Nimbus Compute", Provider: "Nimbus SAS"};
def requests: .next;
def total: .[0].total;
def records: .[].sizes[];
def row: if .retired then skip("retired") else . end
  | {ID: .id, Title: .id, Description: .note, vCPU: .cores, Price: (.euros | charge("EUR"; "month"))};
JQ

# -- a source --
pages
fc hub source add "$url/first.json?key=zyxwvut" --any-address --name nimbus --map nimbus.jq \
    --public >/dev/null
says 0 '4 new' fc hub source run nimbus
is "m s" ids "monthly:<15EUR origin:copy list:current"
is "" ids "origin:own OR list:stale"
is "" ids "country:EU kind:service"
is null eval "fc hub search --json --limit 1 vcpu:2 | jq '.hits[0].country'"
says 0 "Copied by Operator of hub from $url/first.json, checked on" fc hub search 'monthly:<6EUR'
before=$(digest hub)
says 0 '0 new, 0 changed\|unchanged' fc hub source run nimbus
[ "$(digest hub)" = "$before" ] || fail "an unchanged list was signed again"
page second "" l:12
says 0 '1 changed' fc hub source run nimbus
is "l m s" ids "monthly:<15EUR"

keeps_all() { # STATUS WORDS: of two harvests, since the second would delete
    for _ in 1 2; do says "$1" "$2" fc hub source run nimbus --max-delete 100%; done
    is "l m s" ids "monthly:<25EUR"
    pages
}
edit second '.sizes[] |= {id, cores, note, price: .euros}'
keeps_all 3 'record 3.*it has no price'
for name in first second; do edit $name '.sizes[] |= {id, cores, note, price: .euros}'; done
keeps_all 2 'no record gave a row'
page second "" s:20
keeps_all 3 'same ID'
rm "$site/second.json"
keeps_all 3 'page is missing.*404'
page first "" s:5 m:10
keeps_all 3 'pages are missing'
echo '{"sizes": []}' >"$site/first.json"
keeps_all 2 'no records'
: >"$site/first.json"
keeps_all 2 empty
echo '{"error": "moved"}' >"$site/second.json"
keeps_all 3 'does not recognise'
page first http://elsewhere.example/more.json s:5
keeps_all 2 "own host"
edit second 'del(.sizes[].cores)'
says 3 'vcpu would become unknown' fc hub source run nimbus
says 0 '1 changed' fc hub source run nimbus --force
pages
says 0 '1 changed' fc hub source run nimbus

# Neither a sheet nor another list may touch its entries.
printf 'ID,Type,Title\nown,Service,Our own\n' >own.csv
says 0 ' 0 deleted' fc hub import own.csv --max-delete 100%
is own ids origin:own
printf 'ID,Type,Title,Variant of\nsize,Service,Our size,own\n' >size.csv
fc hub import size.csv >out 2>&1
is "own size" ids "country:EU kind:service"
says 3 'another list.*--base.*source run' fc hub import --map nimbus.jq --from https://other.example/ "$site/second.json"

# A skipped record is absent, and the second harvest that lacks it deletes it.
edit second '.sizes[].retired = true'
says 0 '"skipped_records":.*retired' fc hub source run nimbus --json
fc hub source run nimbus >out 2>&1
is "m s" ids "vcpu:2"

# A source that has lost its keys reports the offer that left meanwhile, but not its list entry.
cp -a hub amnesic
rm -r amnesic/sources/nimbus
mv "$site/first.json" whole.json
page first "" s:5
edit first '.total = 1'
fc amnesic source add "$url/first.json?key=zyxwvut" --any-address --name nimbus --map nimbus.jq \
    --public >/dev/null
says 3 'fedcat delete --home .*amnesic <' fc amnesic source run nimbus
is urn:fedcat:list:nimbus:m cat amnesic/sources/nimbus/unowned
mv whole.json "$site/first.json"

mv hub/sources/nimbus/mapping.json saved.json
says 2 'mapping.json is missing' fc hub source run nimbus
mv saved.json hub/sources/nimbus/mapping.json

# -- saved lists --
import() { fc hub import --force=duplicate --map nimbus.jq --base urn:saved: --from https://nimbus.example/prices "$@"; }
pages
says 0 '4 new' import "$site"/{first,second}.json
says 0 'more pages, so nothing is deleted' import "$site/first.json" --max-delete 100%
is "l m s" ids "variant-of:urn:saved:service -list:current -list:stale"
says 0 'imported on' fc hub search variant-of:urn:saved:service
# A size from a file without a URL has its service's list, on its page as in a search.
fc hub import --map nimbus.jq --base urn:mixed: --from https://nimbus.example/mixed "$site"/{first,second}.json >/dev/null 2>&1
printf '%s\n' 'ID,Type,Title,Variant of,vCPU' 'urn:mixed:xl,Service,XL,urn:mixed:service,64' >extra.csv
fc hub import extra.csv >/dev/null 2>&1
is false eval "fc hub get --about --json urn:mixed:xl | jq '.. | .list? // empty | .stale'"
fc hub delete urn:mixed:{xl,s,m,l,service} >/dev/null 2>&1
# A damaged cache of rows is not believed.
for cache in hub/imports/rows-*; do printf 'damage' | dd of="$cache" bs=1 seek=200 conv=notrunc status=none; done
says 0 '4 unchanged' import "$site"/{first,second}.json

rm hub/imports/rows-*
says 0 '4 new' fc hub import --force=duplicate --map nimbus.jq --base urn:secret: --for members "$site"/{first,second}.json
[ -z "$(find hub/imports -name 'rows-*')" ] || fail "restricted rows are cached"
is "" ids variant-of:urn:secret:service
is "l m s" ids variant-of:urn:secret:service --reader "Operator of hub"
says 0 '4 unchanged' fc hub import --map nimbus.jq --base urn:secret: "$site"/{first,second}.json

# -- lists that need no mapping --
jq -n '{"@context": "https://schema.org", "@type": "OfferCatalog", itemListElement: [("small", "large") as $name |
    {"@type": "Service", "@id": "https://cloud.example/\($name)", name: $name, offers: {priceSpecification:
        {price: {small: 106, large: 160}[$name], priceCurrency: "EUR", unitText: "month"}}}]}' >"$site/catalogue.jsonld"
mkdir "$site/productOfferingPrice"
echo '{"id": "p1", "priceType": "recurring", "recurringChargePeriodType": "month", "price": {"unit": "EUR", "value": 109}}' \
    >"$site/productOfferingPrice/p1"
echo '[{"id": "urn:offering:backup", "@type": "ProductOffering", "name": "Nightly backup", "lifecycleStatus": "Launched",
    "productOfferingPrice": [{"id": "p1", "href": "@HERE@/productOfferingPrice/p1"}]}]' >"$site/offerings.json"
says 0 '2 new' fc hub import "$site/catalogue.jsonld"
for file in catalogue.jsonld offerings.json; do
    fc hub source add --any-address --name "${file%.*}" "$url/$file" >/dev/null 2>&1
done
says 0 '1 new' fc hub source run offerings
says 0 '2 changed' fc hub source run catalogue --take-over
is "backup small" ids "monthly:>100EUR monthly:<120EUR list:current origin:copy"

# -- a list that is priced in the account's currency --
mkdir -p "$site/v1" "$site/1.3/account/details"
cp "$e2e/price-lists/hetzner.json" "$site/v1/server_types"
echo '{"pricing": {"currency": "USD", "vat_rate": "0"}}' >"$site/v1/pricing"
cp "$e2e/price-lists/upcloud.json" "$site/1.3/price"
echo '{"plans": {"plan": []}}' >"$site/1.3/plan"
echo /1.3/self.json >"$site/1.3/account.moved"
echo '{"account": {"username": "ann"}}' >"$site/1.3/self.json"
echo '{"account": {"username": "ann", "currency": "USD"}}' >"$site/1.3/account/details/ann"
keys_of() { fc hub list --json | grep -o "urn:fedcat:list:$1:[^\"]*" | sort -u; } # MAPPING
in_dollars() { # MAPPING
    fc hub get "$(keys_of "$1" | grep -v ':service$' | sed -n 1p)" >offer
    ! grep -q EUR offer || fail "$1 is in euros: $(cat offer)"
    grep -q USD offer || fail "$1 is not in dollars: $(cat offer)"
}
for list in hetzner:v1/server_types:v1/pricing upcloud:1.3/price:1.3/account/details/ann; do
    IFS=: read -r name path currency <<<"$list"
    fc hub source add --any-address --name "$name" "$url/$path" >/dev/null 2>&1
    says 0 ' new' fc hub source run "$name"
    in_dollars "$name"
    says 0 '0 changed' fc hub import --dry-run --from "$url/$path" "$site/$path" "$site/$currency"
    echo 403 >"$site/$currency.status"
    ! fc hub source run "$name" >out 2>&1 || fail "$name: $(cat out)"
    grep -q 'it has no currency' out || fail "$name: $(cat out)"
    in_dollars "$name"
    fc hub source remove "$name" >/dev/null 2>&1
    mapfile -t keys < <(keys_of "$name")
    fc hub delete --force "${keys[@]}" >/dev/null
done

# -- other nodes --
for name in nimbus catalogue offerings; do fc hub source pause $name >/dev/null; done
start hub
eventually 60 same_digest hub peer
node=peer
becomes "l m m s s" ids "price:<25EUR/month"
becomes "m s" ids "list:current vcpu:2"
[ -z "$(traces peer zyxwvut)" ] || fail "the query of the list's URL has reached the peer"
