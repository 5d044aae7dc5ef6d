#!/bin/bash
# An XLSX export has simple prices as numbers, and changing them changes nothing else. The tokens of
# an earlier export hold.
# shellcheck disable=SC2154 # priced_sheet.sh sets $priced
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/priced_sheet.sh
. "$(dirname "$0")/../priced_sheet.sh"
# shellcheck source=tests/e2e/upgrading.sh
. "$(dirname "$0")/../upgrading.sh"

store() {
    found solo
    stop solo
    imports '13 new' --decimal point "$priced.csv"
    fc solo export --quiet --out first.xlsx
    fc solo export --quiet --out first.csv
}

upgrade_after store

cells() { # ID: its cells about the price, without the empty ones
    sheet rows en.xlsx | jq -c --arg id "urn:x:$1" '.[$id] | [.Price, .Currency, .["Price unit"],
        .["Set-up fee"], .["Minimum term"], .Tax, .["Monthly cap"], .["Other plans"]] | map(values)'
}
has_cells() { [ "$(cells "$1")" = "$2" ] || fail "$1 has $(cells "$1"), not $2"; }

languages=(bg cs da de el en es et "fi" fr ga hr hu it lt lv mt nl pl pt ro sk sl sv)
for language in "${languages[@]}"; do
    fc solo export --quiet --language "$language" --out "$language.xlsx"
    imports '0 changed, 13 unchanged' --strict "$language.xlsx"
done
imports '0 changed, 13 unchanged' --strict first.xlsx
has_cells net '[29.9,"EUR","month","excl. VAT"]'
has_cells term '[18.125,"EUR","month","12 months","excl. VAT"]'
has_cells term-fee '[40,"EUR","month",100,"2 years"]'
has_cells cap-a '[0.01,"EUR","hour","excl. VAT",5]'
has_cells cap-c '[0.3,"EUR","hour",9]'
has_cells from '["from 9 excl. VAT","EUR","month"]'
sheet hidden en.xlsx | jq -e 'index("Keywords") and index("Other plans") and (index("Tax") | not)' \
    >/dev/null || fail "the hidden columns are $(sheet hidden en.xlsx)"
fc solo export --quiet --out now.csv
grep -q ',29.9 excl. VAT,EUR,month,' now.csv || fail "the CSV export has other cells"
if grep -q 'Tax\|Monthly cap' now.csv; then fail "the CSV export has new columns"; fi

documents >before
sheet raise de.xlsx raised.xlsx
imports '10 changed, 3 unchanged' raised.xlsx
documents >after
sheet raised before after
imports '0 changed, 13 unchanged' raised.xlsx

# Unedited exports are now outdated. They neither undo the change nor conflict with it.
for file in first.xlsx first.csv en.xlsx de.xlsx; do
    imports '0 changed, 3 unchanged, 0 deleted, 0 failed, 10 skipped' --decimal point $file
done
sheet raise raised.xlsx twice.xlsx
expect 3 fc solo import twice.xlsx >out 2>err
grep -q '10 failed' out || fail "edited rows overwrite a later change: $(cat out err)"

# The columns can be typed too. A price that is no single amount, or no known tax, is not guessed.
cat >own.csv <<'END'
ID;Type;Title;Price;Currency;Price unit;Tax;Monthly cap
urn:y:a;Service;A;0,02;EUR;hour;zzgl. MwSt.;8,50
urn:y:b;Service;B;5;EUR;month;19 %;
urn:y:c;Service;C;5 incl. VAT;EUR;month;excl. VAT;
END
expect 3 fc solo import --force=unread own.csv >out 2>err
grep -q 'row 3, column G (Tax): warning: "19 %" is not imported' err || fail "$(cat err)"
grep -q 'row 4, column G (Tax): the price or its heading says the opposite' err || fail "$(cat err)"
[ "$(fc solo search --json 'monthly:8.5EUR..8.5EUR' | jq -c '[.hits[] | .key, .monthly.tax]')" = \
    '["urn:y:a","excluded"]' ] || fail "the cap is not the monthly cost: $(fc solo get urn:y:a)"
