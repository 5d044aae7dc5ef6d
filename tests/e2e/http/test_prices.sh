#!/bin/bash
# No trick or accident makes an offer look cheaper, and every interface shows a price's conditions.
# shellcheck disable=SC2154 # cloud_offers.sh sets $cloud
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/cloud_offers.sh
. "$(dirname "$0")/../cloud_offers.sh"
python3 -B "$(dirname "$0")/../priced_offers.py" >"$SCRATCH/offers.ndjson"
cd "$SCRATCH" || exit
said() { grep -qF -- "$1" out || fail "no \"$1\" in: $(cat out)"; }

found solo old
start old
url=$(sed -n 's/.*answers at //p' solo.log | tail -n 1)
fc old publish --quiet offers.ndjson >out 2>&1 || fail "$(cat out)"
has_all() { fc solo search --json kind:service | jq -e ".total == $(wc -l <offers.ndjson)"; }
eventually 60 has_all

finds solo <<'END'
price:free =>
price:<5EUR/month => choice cores students
price:41..43EUR/month => sum
price:7..9EUR/month => sizes
price:>100EUR/month => parts
price:30..39EUR/month => ended future rebate negative
price:45..47EUR/month => opening
price:0.01..1EUR/GB-month => allowance volume hourly
monthly:<5EUR => choice hourly
monthly:<5CHF => francs
min-term:>1 => yearly
monthly:24..26 min-term:<=1 =>
END

curl -s "$url/v1/search?q=kind:service&sort=monthly&limit=50" |
    jq -r '.hits[] | select(.monthly) | "\(.key | split("/")[-1]) \(.monthly.amount + 0)"' | xargs >out
said "choice 3 hourly 4.65 sizes 8 gibibyte 8.38 seat 19 allowance 21 gross 23.8 yearly 25 \
blocks 28 regional 29 ended 31 future 32 volume 33 rebate 34 negative 35 sum 42 \
bound 44 opening 46 named 71 parts 128 range 499 minute 657 francs 2"
[ "$(wc -w <out)" = 46 ] || fail "further offers have a figure: $(cat out)"
curl -s "$url/v1/search?monthly_max=4,65&min-term=<=1" | ordered_jq -c '[.total, .other_currencies]' >out
said '[2,1]'
fc solo search 'monthly:<5' >out
said 'in another currency: 1'

# shows NAME TEXT...: the offer's page and `get --about` have each text
shows() {
    local text
    curl -s "$url$(curl -s "$url/v1/search?q=key:$cloud/$1" | jq -r '.hits[0].page')" >page
    fc solo get --about "$cloud/$1" >about
    for text in "${@:2}"; do
        cp page out
        said "$text"
        cp about out
        said "$text"
    done
}
shows sum '(Server) + ' '€2 per month (IPv4 address)' '€42'
shows named Business
shows regional Finland 'the most expensive location'
shows bound 'minimum term 36 months'
shows gross 'incl. VAT'
shows sizes 'Size: L'
shows volume '≥ 500,000 GB'
shows range '€0 – €499 per month'
shows starting 'from €6 per month'
shows opening 'first 3 months' 'after 3 months'
shows ended 'Expired on March 31, 2021'
shows rebate 'discount: €3 per month'
shows hourly 'assumes 730 hours, a twelfth of the set-up fee' '€1 / TB (Traffic)'

described() { # NAME FILTER
    curl -s "$url$(curl -s "$url/v1/search?q=key:$cloud/$1" | jq -r '.hits[0].href')/meta" |
        ordered_jq -c ".description | $2" >out
}
described bound '[.prices[].components[].min_term_months]'
said '[36,null]'
described allowance '.prices[0].components[0].tiers'
said '[{"amount":"0","from":0,"to":50},{"amount":"0.021","from":50}]'
described future '[.prices[].state]'
said '[null,"not_yet_valid"]'
described students '.not_understood[0].text'
said students

curl -s "$url/mcp" -H 'Content-Type: application/json' -H 'Accept: application/json, text/event-stream' \
    -d '{"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": "search",
         "arguments": {"monthly": "4..5EUR", "sort": "monthly"}}}' >answer
ordered_jq -c '.result.structuredContent.hits[0].monthly | [.amount, .assumes[0], (.excludes | sort)]' <answer >out
said '[4.65,"730 hours",["0.05 EUR/GB-month (Disk)","1 EUR/TB (Traffic)"]]'
