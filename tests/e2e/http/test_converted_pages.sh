#!/bin/bash
# The served pages convert monthly costs by default, and count the offers that state nothing.
. "$(dirname "$0")/../lib.sh"
rates=$(realpath "$(dirname "$0")/../../../node/examples/machines/exchange-rates")
# shellcheck source=tests/e2e/standing.sh
. "$(dirname "$0")/../standing.sh"

page() { # PATH [PARAMETER=VALUE...]: writes it to "out", with ordinary spaces
    local parameter options=()
    for parameter in "${@:2}"; do options+=(--data-urlencode "$parameter"); done
    curl -sG "$NODE$1" -H 'Cache-Control: no-cache' "${options[@]}" | sed 's/\xc2\xa0/ /g' >out
}
lacks() { ! grep -q -- "$1" out || fail "\"$1\" is in: $(cat out)"; }

import_offers <<'CSV'
ID,Type,Title,Provider,vCPU,Architecture,Data stored in,Price
euro,Service,Euro,Ash,2,x86-64,DE,100 EUR/month
dollar,Service,Dollar,Birch,2,x86-64,US,110 USD/month
dinar,Service,Dinar,Cedar,2,,,50 RSD/month
backup,Service,Backup,Douglas,,,DE,10 USD/month
CSV
finds vcpu:2 "dinar dollar euro"
page /search q=vcpu:2
said "no current exchange rates.*<code>fedcat source add https://"
lacks plain-currency

"$rates" >rates.xml
quietly import rates.xml
has_rates() { [ "$(search "" currency=auto | jq -r .conversion.rates)" = current ]; }
eventually 30 has_rates
signed="Invented rates for the demo, signed by Hub"
page /search q=vcpu:2
said '≈ €88.00</td>.*>USD 110<'
said "≈ rate 1 EUR = 1.25 USD of .*$signed"
said "exchange rates lack a currency"
said " selected>EUR"
page /search q=backup
said "≈ €8 (USD 10, rate 1 EUR = 1.25 USD of "
said "$signed"

# The reader's choice comes first, then the budget's currency. Links carry it.
page /search "q=vcpu:2 monthly:<90CHF"
said "≈ CHF 83.60"
said 'search.atom?[^"]*currency%3ACHF"'
said 'href="/entry/[0-9a-f/]*?currency=CHF"'
page /search "q=vcpu:2 monthly:<90CHF" currency=GBP
said "≈ GBP 74.80"
said 'currency=GBP[^"]*&amp;sort=name"'
[ "$(search vcpu:2 "monthly_max=90 CHF" currency=auto | jq -r .conversion.currency)" = CHF ] || fail "auto ignores the budget"

offer=$(search name:dollar | jq -r '.hits[0].page')
page "$offer"
said "≈ €88 (USD 110"
page "$offer" currency=CHF
said "≈ CHF 83.60 (USD 110"
said "$signed"
page /v1/search q=name:dollar rows=true
lacks "≈"

page /search "q=vcpu:2 arch:arm64"
said "Nothing matches"
said 'unstated=arch">1 more does not state its architecture</a>'
page /search "q=vcpu:2 arch:arm64" lang=de
said "ohne diese Angabe: Architektur (1)"
page /search "q=vcpu:2 arch:arm64" unstated=arch
said "not known to meet your filter"
said ">Dinar<"
said 'arm64&amp;sort=monthly" class="chip" aria-label="Remove Architecture: not stated"'
page /search "q=vcpu:2 -hosting:US"
said "1 of these passes only because it states nothing about its data location.*hosting-only:"
page /search "q=vcpu:2 price:<50EUR/hour"
said "For a budget, use the monthly cost"
