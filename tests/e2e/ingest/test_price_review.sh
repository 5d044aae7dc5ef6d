#!/bin/bash
# Each suspicious price is caught in a sheet, a list, a catalogue, a source and an upload, and in
# their dry runs. All is done twice, because a held offer must not be cached as current.
e2e=$(cd "$(dirname "$0")/.." && pwd)
. "$e2e/lib.sh"
cd "$SCRATCH" || exit
mkdir site
python3 "$e2e/serve_documents.py" site &
# shellcheck disable=SC2034 # lib.sh ends it
PID["site"]=$!
eventually 30 test -s site/port
url=http://127.0.0.1:$(cat site/port)
found hub
stop hub
sed -i 's/^http:.*/&\n  sign_in: {offers: true}/' hub/fedcat.yaml
start hub
eventually 60 fc hub reading-key new

says() { # STATUS WORDS COMMAND...
    local status=0
    "${@:3}" </dev/null >out 2>&1 || status=$?
    [ $status = "$1" ] || fail "line ${BASH_LINENO[0]}: status $status instead of $1: $(cat out)"
    grep -q -- "$2" out || fail "line ${BASH_LINENO[0]}: no \"$2\" in: $(cat out)"
}
said() { grep -q -- "$1" out || fail "line ${BASH_LINENO[0]}: no \"$1\" in: $(cat out)"; }

# Each line is an ID, the old price, the new price, and what is said about the change.
cat >cases <<'END'
zero|10 EUR/month|0 EUR/month|becomes zero: from EUR 10.00 to 0
hundredth|0.02 EUR/hour|0.0002 EUR/hour|falls to a tenth or less: from EUR 14.60 to EUR 0.15
tenth|29.99 EUR/month|2.999 EUR/month|falls to a tenth or less: from EUR 29.99 to EUR 3.00
unit|10 EUR/month|10 EUR/hour|rises tenfold or more: from EUR 10.00 to EUR 7300.00
currency|10 EUR/month|10 USD/month|changes its currency: from EUR 10.00 to USD 10.00
tax|29.9 EUR/month excl. VAT|32.9 EUR/month|loses its tax statement: from EUR 29.90 excl. VAT to EUR 32.90
term|9 EUR/month (minimum term 12 months)|9 EUR/month|loses its minimum term: from EUR 9.00 (minimum term 12 months) to EUR 9.00
lost|10 EUR/month|on request|the monthly cost is lost: from EUR 10.00 to none
ninth|90 EUR/month|10 EUR/month|
usual|10 EUR/month|11 EUR/month|
END
said_all() {
    local words
    while IFS='|' read -r _ _ _ words; do
        grep -qF -- "$words" out || fail "line ${BASH_LINENO[0]}: no \"$words\" in: $(cat out)"
    done <cases
}
write() { # FIELD [EXTRA_ID]: writes the old (2) or the new (3) prices as a sheet and as a list
    { cut -d'|' -f "1,$1" cases && [ -z "${2:-}" ] || echo "$2|5 EUR/month"; } >prices
    { echo 'ID|Type|Title|Price' && sed 's/^\([^|]*\)|/\1|Service|\1|/' prices; } | tr '|' ';' >sheet.csv
    jq -Rn '{sizes: [inputs | split("|") | {id: .[0], price: .[1]}]}' <prices >site/list.json
}
cat >nimbus.jq <<'JQ'
def recognises: .sizes | type == "array";
def service: {Title: "Nimbus Compute", Provider: "Nimbus SAS"};
def records: .[].sizes[];
def row: {ID: .id, Title: .id, Price: .price};
JQ

check_import() { # ARGUMENT...
    local import=(fc hub import --decimal point --force=duplicate "$@")
    write 2 gone
    says 0 ' 0 failed' "${import[@]}"
    write 3
    for _ in 1 2; do
        says 3 'dry run: 0 new, 2 changed, .* 8 failed' "${import[@]}" --dry-run
        said_all
        said 'usual: the monthly cost changes: from EUR 10.00 to EUR 11.00'
        said 'tax: would drop the tax statement of the plan 29.9 EUR/month'
        said 'term: would drop the minimum term of the plan 9 EUR/month'
    done
    says 3 '0 changed, .* 0 deleted, 8 failed' "${import[@]}" --strict --max-delete 1
    says 3 '2 changed, .* 1 deleted, 8 failed' "${import[@]}" --max-delete 1
    said_all
    says 3 '0 changed, .* 8 failed' "${import[@]}"
    says 0 '8 changed, .* 0 failed' "${import[@]}" --force=price,loses
    [ "$(grep -c 'warning: the monthly cost' out)" = 8 ] || fail "not 8 warnings: $(cat out)"
}
check_import --base urn:sheet: sheet.csv
check_import --base urn:list: --map nimbus.jq site/list.json
check_import --base urn:secret-sheet: --for members sheet.csv
check_import --base urn:secret-list: --for members --map nimbus.jq site/list.json
printf 'name,country,url\nAlpha,FR,https://alpha.example\n' >hosted.csv
fc hub host hosted.csv >out 2>&1
fc hub review applications.fcr --key alice.key --key bruno.key --yes >out 2>&1
check_import --base urn:sheet: --as alpha.example sheet.csv

# -- a dropped plan, and the question at a terminal --
printf 'ID,Type,Title,Price,Other plans\na,Service,A,10 EUR/month,Pro: 20 EUR/month\nb,Service,B,10 EUR/month,\n' >two.csv
says 0 '2 new' fc hub import --base urn:ask: two.csv
sed -i 's/Pro: 20 EUR.month//; s/10 EUR/1 EUR/' two.csv
says 3 'a: would drop the plan "Pro" 20 EUR/month' fc hub import --base urn:ask: --dry-run two.csv
at_terminal=("$FEDCAT" import --home "$SCRATCH/hub" --base urn:ask: two.csv)
expect 3 answering no "${at_terminal[@]}" >out
said '0 changed, .* 2 failed'
answering yes "${at_terminal[@]}" >out
said '2 changed'

# -- an upload --
participant=$(fc hub import --json --dry-run --base urn:ask: two.csv | jq -r .participant)
token=$(fc hub token new test --participant "$participant" 2>/dev/null)
api=http://$(sed -n "s/^  listen: '\(127.*\)'/\1/p" hub/fedcat.yaml)/v1/account/participants/$participant/sheet
post() { curl -sS --fail-with-body -H "Authorization: Bearer $token" --data-binary @sheet.csv "$api$1"; }
upload() { # QUERY
    post "/preview?decimal=point$1" >out || fail "$(cat out)"
    post "?decimal=point$1&plan=$(jq -r .plan out)" >result || fail "$(cat result)"
}
write 2
upload '&force=duplicate'
write 3
for changed in 2 0; do
    upload ''
    jq -e --argjson changed $changed '.changed == $changed and .failed == 8 and
        any(.problems[]; .code == "suspicious_price" and .published == "EUR 10.00" and
            .value == "USD 10.00" and (.warning | not))' out >/dev/null || fail "$(cat out)"
done
upload '&force=true'
jq -e '.changed == 7 and .failed == 1' out >/dev/null || fail "$(cat out)"

# -- a source --
stop hub # so that nothing is harvested on a schedule
write 2 gone
fc hub source add "$url/list.json" --any-address --name nimbus --map nimbus.jq >/dev/null
says 0 '12 new' fc hub source run nimbus --force=duplicate,exposes
write 3
for _ in 1 2; do says 3 '2 changed, .* 8 failed' fc hub source run nimbus --dry-run; done
said_all
for changed in 2 0 0; do
    says 3 "$changed changed, .* 8 failed" fc hub source run nimbus
    said 'from EUR 14.60 to EUR 0.15. If that is right, run: fedcat source run nimbus --force'
done
says 0 'it held 8 of its changes' fc hub source list
says 0 '8 changed, .* 0 failed' fc hub source run nimbus --force

# -- a source of restricted offers, whose costs are shown but never stored --
write 2 gone
sed 's/Nimbus/Cirrus/g' nimbus.jq >cirrus.jq
cp site/list.json site/private.json
fc hub source add "$url/private.json" --any-address --name cirrus --map cirrus.jq --for members >/dev/null
says 0 '12 new' fc hub source run cirrus --force=duplicate
write 3
cp site/list.json site/private.json
for changed in 2 0 0; do
    says 3 "$changed changed, .* 8 failed" fc hub source run cirrus
    said 'becomes zero: from EUR 10.00 to 0'
done
if grep -rq 'EUR 10.00' hub/sources/cirrus; then fail "a restricted cost was stored"; fi
fc hub source run cirrus --force --quiet >out 2>&1
if grep -q 'EUR 10.00' out; then fail "a restricted cost would be logged: $(cat out)"; fi
says 0 '0 changed, .* 0 failed' fc hub source run cirrus

# -- a catalogue, whose held dataset keeps its parts --
catalogue() { # PRICE FILE_TITLE
    awk -v price="$1" -v title="$2" 'BEGIN {
        print "@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> ."
        print "@prefix s: <http://schema.org/> ."
        print "<urn:set> a dcat:Dataset ; dct:title \"Gauges\" ; dct:description \"Levels\" ; s:offers",
            "[ a s:Offer ; s:price " price " ; s:priceCurrency \"EUR\" ; s:unitText \"month\" ] ."
        for (i = 0; i < 2000; i++)
            printf "<urn:set> dcat:distribution <urn:file:%d> . <urn:file:%d> a dcat:Distribution ; " \
                "dct:title \"%s\" ; dct:description \"%0900d\" ; dcat:accessURL <https://x.example/%d> .\n",
                i, i, title, i, i }' >site/catalogue.ttl
}
entries() { fc hub export 2>/dev/null | jq -r 'select(.key | startswith("urn:set")) | "\(.key) \(.version)"' | sort; }
catalogue 100 Old
fc hub source add "$url/catalogue.ttl" --any-address --name gauges >/dev/null
says 0 '1 new' fc hub source run gauges
before=$(entries)
[ "$(wc -l <<<"$before")" -gt 1 ] || fail "the dataset has no parts"
catalogue 1 New
for _ in 1 2; do
    says 3 'from EUR 100.00 to EUR 1.00' fc hub source run gauges
    says 3 '1 failed' fc hub import --strict --keep site/catalogue.ttl
done
[ "$(entries)" = "$before" ] || fail "a held dataset or its parts have changed"
says 0 '1 changed' fc hub source run gauges --force
before=$(entries)
catalogue 2 Newer
says 0 '1 changed' fc hub source run gauges
[ -z "$(comm -12 <(entries) - <<<"$before")" ] || fail "parts that waited were not published"

# A set-up fee does not hide a wrong price.
with_fee() { printf '%s\n' 'ID,Type,Title,Price,Set-up fee' "fee,Service,With a fee,$1 EUR/month,49 EUR" >fee.csv; }
with_fee 156.45
fc hub import fee.csv >/dev/null 2>&1
with_fee 15.64
says 3 'falls to a tenth or less without its set-up fee' fc hub import --strict fee.csv
