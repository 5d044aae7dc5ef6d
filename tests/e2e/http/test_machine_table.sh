#!/bin/bash
# The table of machines says what sets each row apart: on the served page, in its CSV file and at a
# terminal.
. "$(dirname "$0")/../lib.sh"
rates=$(realpath "$(dirname "$0")/../../../node/examples/machines/exchange-rates")
# shellcheck source=tests/e2e/standing.sh
. "$(dirname "$0")/../standing.sh"

page() { # PATH [PARAMETER=VALUE...]: writes it to "out", with ordinary spaces
    local parameter options=()
    for parameter in "${@:2}"; do options+=(--data-urlencode "$parameter"); done
    curl -sG "$NODE$1" -H 'Cache-Control: no-cache' "${options[@]}" | sed 's/\xc2\xa0/ /g' >out
}
rows() { # [PARAMETER=VALUE...]: writes the text of each row to "out"
    page /search "$@"
    grep '^<tr><td class="provider"' out | sed 's/<[^>]*>/ /g; s/  */ /g' >rows.txt || true
    mv rows.txt out
}
follow() { # the first link that has this text in its tag
    page "$(grep -o '<a [^>]*>' out | grep -F -- "$1" | sed -n '1s/.*href="\([^"]*\)".*/\1/p' | sed 's/&amp;/\&/g')"
}
lacks() { ! grep -q -- "$1" out || fail "\"$1\" is in: $(cat out)"; }
at_terminal() { # WIDTH ARGUMENT...
    python3 -c 'import pty, sys; pty.spawn(sys.argv[1:])' sh -c "stty cols $1; exec \"\$@\"" sh \
        "$FEDCAT" search --home hub "${@:2}" | sed 's/\x1b\[[0-9;]*m//g; s/\r//; s/\xc2\xa0/ /g' >out
    [ "$(LC_ALL=C.UTF-8 wc -L <out)" -le "$1" ] || fail "wider than $1: $(cat out)"
}

import_offers <<'CSV'
ID,Type,Title,Provider,Variant of,Certifications,Data stored in,vCPU,RAM (GB),Disk (GB),Architecture,Dedicated CPU,Price
alder,Service,Alder Compute,Alder GmbH,,BSI C5,DE,,,,,,
heron,Service,Heron,,alder,,Leipzig (DE),8,32,0,x86-64,yes,0.10 EUR/hour excl. VAT
birch,Service,Birch Compute,Birch Cloud and Hosting Services Lda,,,PT,,,,,,
porto,Service,=Porto,,birch,,Porto (PT),8,32,60,x86-64,yes,110 USD/month excl. VAT
cedar,Service,Cedar Compute,Cedar Oy,,,FI,,,,,,
k7,Service,k7.large,,cedar,,Helsinki (FI),4,8,80,x86-64,yes,30 EUR/month excl. VAT
k7lite,Service,k7.large lite,,cedar,,Helsinki (FI),4,8,80,x86-64,no,22 EUR/month excl. VAT
lynx,Service,Lynx,,cedar,,Helsinki (FI),16,64,320,arm64,no,24 EUR/month excl. VAT
bare,Service,Bare,Douglas SA,,,,3,,,,,
CSV
"$rates" >rates.xml
quietly import rates.xml
finds vcpu:stated "bare heron k7 k7lite lynx porto"
has_rates() { [ "$(search "" currency=auto | jq -r .conversion.rates)" = current ]; }
eventually 30 has_rates
big='vcpu:>=8 ram:>=32GB'

marks() {
    rows "q=$big"
    head -1 out | grep -q 'Lynx.*ARM shared cores' || fail "the cheapest row: $(cat out)"
    said 'Heron.*no disk copy.*Claimed: BSI C5'
    said 'Porto.*≈ €88.* USD 110'
    lacks 'VAT\|730'
    page /search "q=$big"
    said 'All rows: excl. VAT'
    said '<li>assumes 730'
    lacks 'class="gpu'
    rows q=arch:arm64
    said 'ARM shared cores copy'
    page /search q=vcpu:3
    lacks 'class="monthly\|class="site'
}

columns() {
    page /search "q=$big"
    lacks 'class="per-vcpu'
    page /search "q=$big" column=per-vcpu column=per-gb column=arch column=nonsense
    said 'data-label="Per vCPU">€1.50<.*data-label="Per GB of RAM">€0.38<.*>arm64<'
    said 'column=arch&amp;sort=ram'
    said 'type="hidden" name="column" value="arch"'
    lacks nonsense
}

named() {
    rows q=k7.large
    head -1 out | grep -q '€30' || fail "the named size is not first: $(cat out)"
    rows 'q=Cedar k7.large vcpu:4'
    said '€30'
    rows 'q=k7.large OR Lynx'
    said '€30'
    said Lynx
}

# The names of the rows, in their order.
names_are() { # NAMES PARAMETER=VALUE...
    page /search "${@:2}"
    local names
    names=$(sed -n 's/.*class="name" title="\([^"]*\)".*/\1/p' out | paste -sd ,)
    [ "$names" = "$1" ] || fail "${*:2} gives $names, and not $1"
}

sorted() {
    local all='q=vcpu:>=4'
    names_are 'k7.large lite,Lynx,k7.large,Heron,=Porto' "$all"
    names_are 'Lynx,Heron,=Porto,k7.large lite,k7.large' "$all" sort=-ram
    names_are 'Lynx,k7.large lite,k7.large,Heron,=Porto' "$all" sort=per-vcpu
    said 'class="per-vcpu[^>]*aria-sort="ascending"'
    names_are 'k7.large,k7.large lite,=Porto,Heron,Lynx' "$all" sort=-per-gb
    names_are '=Porto,Heron,k7.large lite,Lynx,k7.large' "$all" sort=-site
    names_are 'Heron,=Porto,k7.large lite,Lynx,k7.large' "$all" sort=provider
    [ "$(search 'vcpu:>=4 sort:per-vcpu' | jq -r '.hits[0].name.text')" = Lynx ] || fail "the API's order"
}

hourly() {
    rows "q=$big" per=hour
    said 'Heron.* €0.1000 '
    said 'Porto.*≈ €0.1205 USD 0.1507 '
}

# One provider has more machines than the page has rows.
filled() {
    { echo ID,Type,Title,Provider,vCPU,RAM,Price && seq 30 | sed 's|.*|w&,Service,W&,Willow AB,96,& GB,& EUR/month|'; } |
        import_offers
    eventually 30 test "$(search vcpu:96 | jq .total)" = 30
    names_are "$(seq -f W%g 20 | paste -sd ,)" q=vcpu:96
    follow 'class="siblings"'
    [ "$(grep -c '<li><a [^>]*class="chip"' out)" = 2 ] || fail "\"10 more\" does not add one chip: $(cat out)"
    page /search q=vcpu:96
    follow 'download href="/search/all.csv'
    [ "$(wc -l <out)" = 31 ] || fail "the export is not of all matches: $(cat out)"
    page /provider 'id=Willow AB'
    [ "$(grep -c '<td class="provider"' out)" = 20 ] || fail "the provider's page has no table: $(cat out)"
}

download() {
    page /search "q=$big" column=per-gb currency=USD sort=-monthly
    follow /search/table.csv
    said 'Provider,Name,vCPU,RAM (GB),Disk (GB),Site,Monthly cost (USD),Per GB of RAM (USD),Marks,Link'
    said "^Birch.*,'=Porto,8,32,60,Porto (PT),110.00,3.44,"
    [ "$(cut -d , -f 2,7 out | sed 1d | paste -sd ' ')" = "'=Porto,110.00 Heron,91.25 Lynx,30.00" ] ||
        fail "not the page's rows: $(cat out)"
    page /search "q=$big" lang=de
    follow /search/table.csv
    said '^Cedar Oy;Lynx;16;64;320;.*;"24,00";.*ARM'
    page /search "q=$big"
    follow /search/all.json
    [ "$(jq -r '[.hits[].name.text] | join(" ")' out)" = 'Lynx Heron =Porto' ] || fail "the JSON export: $(cat out)"

    page /search.csv 'q=vcpu:>=4' currency=EUR
    [ "$(wc -l <out)" = 6 ] || fail "not every match: $(cat out)"
    said '^Lynx,Cedar Oy,24.00,EUR,24.00,EUR,.*ARM · shared cores.*,16,64,320,'
    said "^'=Porto,.*,110.00,USD,88.00,EUR,"
    page /search.csv q=arch:arm64 lang=de
    said '^Lynx;Cedar Oy;"24,00";EUR'
    page /search.csv vcpu_min=many
    said '"status":400'
}

csv_at_the_command_line() {
    local query='vcpu:>=4'
    curl -sG "$NODE/search.csv" --data-urlencode "q=$query" >served.csv
    fc hub search --csv "$query" >printed.csv
    [ "$(wc -l <printed.csv)" = 6 ] || fail "not every match: $(cat printed.csv)"
    cmp served.csv printed.csv
    fc hub search --csv --interpret 'at least 4 vCPU' | cmp - served.csv
    fc hub search --csv Lynx Heron 2>out >/dev/null
    said 'rows have only some of the words'
    refused 2 --json fc hub search --csv --json "$query"

    fc hub search --json 'cheapest server with 8 cores and 32 GB' >out || true
    [ "$(jq -r .note_code out)" = sentence ] || fail "no note on the sentence: $(cat out)"
    said --interpret
}

terminal() {
    at_terminal 160 'cheapest server with 8 cores and 32 GB'
    said '^Read as: '
    said '^Provider  *Name  *vCPU  *RAM  *Disk  *Site  *Monthly cost$'
    said '^Cedar Oy  *Lynx  *16  64 GB  320 GB  Helsinki (FI)  *€24.00  ARM, shared cores, copy'
    said 'Porto.*≈ €88.00  USD 110'
    said '^All rows: excl. VAT'
    said '≈ rate 1 EUR = 1.25 USD of .*signed by'
    for width in 80 60; do
        at_terminal $width "$big currency:EUR"
        said 'Lynx.* 16  64 GB.*€24'
        said 'ARM, shared cores'
    done
    quietly search "$big"
    said '^  active, service'
    lacks '^Provider'
    quietly search 'vcpu:>=1 ram:>=1GB'
    said '1 more does not state "RAM"; add unstated:ram'
}

inherited() {
    import_offers <<'CSV'
ID,Type,Title,Provider,Variant of,vCPU,Price
https://alpha.example/elm,Service,Elm Compute,Alpha SARL,,,
https://alpha.example/elm7,Service,Elm 7,,https://alpha.example/elm,7,9 EUR/month
CSV
    register active elm
    finds 'vcpu:7 attested:iso-27001' elm7
    page /search q=vcpu:7
    said 'data-standing="attested".*27001</span></summary>.*Attested for its service'
    lacks '<tr>.*badge warn'
    at_terminal 120 vcpu:7
    said 'Elm 7.*Attested: ISO.*27001$'
}

owners() {
    import_offers <<'CSV'
ID,Type,Title,Provider,Registered office,Headquarters,Parent companies,vCPU,Price
fir,Service,Fir,Fir SA,FR,FR,,9,9 EUR/month
oak,Service,Oak,Oak SA,FR,FR,none,9,10 EUR/month
yew,Service,Yew,Yew SA,FR,FR,Yew AG (DE),9,11 EUR/month
CSV
    local european='vcpu:9 jurisdiction-only:EU'
    finds "$european" "fir oak yew"
    page /search "q=$european"
    said 'No known legal ties outside: European Union'
    rows "q=$european"
    said 'Fir.*owners not stated'
    lacks '\(Oak\|Yew\).*owners'
    at_terminal 120 "$european"
    said 'Fir.*owners not stated'
    lacks '\(Oak\|Yew\).*owners'
}

for part in ${PART:-marks columns named sorted hourly download csv_at_the_command_line terminal inherited owners filled}; do "$part"; done
