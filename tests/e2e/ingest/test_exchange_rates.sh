#!/bin/bash
# Whose exchange rates count, when they go stale, and what they do to a search. The rates are invented.
. "$(dirname "$0")/../lib.sh"
e2e=$(cd "$(dirname "$0")/.." && pwd)
# shellcheck source=tests/e2e/standing.sh
. "$e2e/standing.sh"
mkdir site
python3 "$e2e/serve_documents.py" site &
# shellcheck disable=SC2034 # lib.sh ends it
PID["site"]=$!
eventually 30 test -s site/port
url=http://127.0.0.1:$(cat site/port)/daily.xml

rates() { # DAYS_AGO USD: a file in the ECB's form, in which an older day comes last
    cat <<XML
<?xml version="1.0" encoding="UTF-8"?>
<gesmes:Envelope xmlns:gesmes="http://www.gesmes.org/xml/2002-08-01" xmlns="http://www.ecb.int/vocabulary/2002-08-01/eurofxref">
<gesmes:Sender><gesmes:name>Invented Bank</gesmes:name></gesmes:Sender>
<Cube><Cube time='$(date -u -d "$1 days ago" +%F)'>
<Cube currency='USD' rate='$2'/><Cube currency='CHF' rate='0.8'/><Cube currency='THB' rate='38'/></Cube>
<Cube time='2020-01-02'><Cube currency='USD' rate='77'/></Cube></Cube></gesmes:Envelope>
XML
}
equals() { [ "$("${@:2}")" = "$1" ]; }
is() { wait_until 30 equals "$@" || fail "line ${BASH_LINENO[0]}: ${*:2} gives \"$("${@:2}")\", not \"$1\""; }
ranked() { ids_of "vcpu:2 $1" "${@:2}" | xargs; }
answer() { search "vcpu:2 $1" "${@:3}" | jq -c "$2"; } # QUERY FILTER [PARAMETER...]
refused() { ! fc hub import "${@:2}" >out 2>&1 || fail "${*:2} was accepted"; said "$1"; }

# shellcheck disable=SC2119 # it needs no options
import_offers <<'CSV'
ID,Type,Title,vCPU,Price
euro,Service,Euro,2,100 EUR/month
dollar,Service,Dollar,2,110 USD/month
franc,Service,Franc,2,76 CHF/month
dinar,Service,Dinar,2,50 RSD/month
CSV
unconverted="euro franc dinar dollar"
is "$unconverted" ranked currency:EUR
is '"rates"' answer currency:EUR .note_code
quietly search vcpu:2 currency:EUR
said "no exchange rates.*fedcat source add https://www.ecb.europa.eu/"
is null answer "" .note
is null answer "name:euro currency:EUR" .note

# A member that is neither the operator nor a mirror changes nothing.
rates 0 1000 >false.xml
quietly import false.xml --as audit.example --from "$url"
is '"missing"' answer currency:EUR .conversion.rates
is "$unconverted" ranked currency:EUR

# A mirror counts only for rates from the governors' URL, and for as long as they allow.
rates 4 1.25 >mirror.xml
decide rules mirror add "Alpha SARL" --name Rates --url "$url" --scheme exchange-rates --max-age 3d
quietly import mirror.xml --as alpha.example --from https://elsewhere.example/daily.xml
is '"missing"' answer currency:EUR .conversion.rates
quietly import mirror.xml --as alpha.example --from "$url"
is '"stale"' answer currency:EUR .conversion.rates
rates 1 1.25 >mirror.xml
quietly import mirror.xml --as alpha.example --from "$url"
is "dollar franc euro dinar" ranked currency:EUR
is "[110,88,\"EUR\",1.25,\"$(date -u -d '1 day ago' +%F)\",\"Alpha SARL\"]" answer currency:EUR \
    '.hits[0].monthly | [.amount + 0, (.converted | .amount + 0, .currency, .rate, .date, .participant_name)]'
is '"no_rate"' answer currency:EUR .note_code
is "$unconverted" ranked ""
is "dollar franc" ranked "monthly:<=95EUR" currency=EUR
is "dollar" ranked "monthly:<76CHF currency:EUR"
is "dollar franc" ranked "monthly:<=76 currency:CHF"
is "franc euro" ranked "monthly:>88 currency:EUR"
is "dollar" ranked currency:USD collapse=provider
is "euro" ranked "price:<200EUR/month currency:EUR"
quietly search vcpu:2 currency:EUR
said "about 88.00 EUR a month (110.00 USD, rate 1.25 of .*, Invented Bank, signed by Alpha SARL)"
cursor=$(answer currency:EUR .next limit=1 | tr -d '"')
is "franc" ranked currency:EUR limit=1 "cursor=$cursor"

# Older rates replace no newer ones, whether they are imported or published as a document.
newest=$(fc hub get urn:fedcat:list:rates --participant "Alpha SARL" | tee newest.json | cksum)
rates 2 9 >older.xml
for dry_run in --dry-run ""; do
    quietly import older.xml --as alpha.example --from "$url" $dry_run
    said "older than the published ones"
    said "0 changed, 1 unchanged"
done
sed "s/$(date -u -d '1 day ago' +%F)/$(date -u -d '2 days ago' +%F)/" newest.json >older.json
expect 2 fc hub publish older.json --as alpha.example >out 2>&1
said "older than the published ones"
equals "$newest" cksum < <(fc hub get urn:fedcat:list:rates --participant "Alpha SARL")

# The newest rates count, whoever has them. On the same day, the operator's come first.
rates 2 2 >own.xml
quietly import own.xml
is "dollar franc euro dinar" ranked currency:EUR
is 1.25 answer currency:EUR '.hits[0].monthly.converted.rate'
rates 1 2 >own.xml
quietly import own.xml
is 2 answer currency:EUR '.hits[0].monthly.converted.rate'

# Other rates end the pages of the earlier ones.
rates 0 1.0 >site/daily.xml
quietly source add "$url" --name rates --any-address
is "franc euro dollar dinar" ranked currency:EUR
is 410 answer currency:EUR .status limit=1 "cursor=$cursor"
quietly source pause rates
rates 30 1.0 >site/daily.xml
eventually 30 fc hub source run rates
is "franc euro dollar dinar" ranked currency:EUR

# To go back to older rates, the operator deletes the newer ones.
quietly delete urn:fedcat:list:rates
eventually 30 fc hub source run rates --anew --take-over
is "dollar franc euro dinar" ranked currency:EUR
decide rules mirror remove "Alpha SARL" --url "$url"
is '"fedcat source run"' answer currency:EUR .note_meant
is "$unconverted" ranked currency:EUR

for rate in 0 -1.1 1,1 N/A ""; do
    rates 0 "$rate" >bad.xml
    refused "of USD is not a positive number" bad.xml
done
rates -9 1.1 >bad.xml
refused "in the future" bad.xml
refused "on its own" mirror.xml false.xml
quietly import mirror.xml --dry-run
is '"stale"' answer currency:EUR .conversion.rates
