#!/bin/bash
# Whatever price columns a sheet has, nothing that was typed or published is dropped silently.
. "$(dirname "$0")/../lib.sh"
here=$(cd "$(dirname "$0")/.." && pwd)
cd "$SCRATCH" || exit
found solo

import_file() { fc solo import "$ANY_EDIT" "$1" >out 2>err || fail "$(cat out err)"; }
imports() { # HEADINGS CELLS: the second import must find nothing to do
    printf 'ID|Type|Title|%s\nurn:x:vm|Service|VM|%s\n' "$1" "$2" | tr '|' '\t' >sheet.tsv
    import_file sheet.tsv
    fc solo import --dry-run sheet.tsv >again 2>&1
    grep -q '1 unchanged' again || fail "$1: $(cat again)"
}
publish() { imports 'Price|Currency|Price unit|Set-up fee|Other plans' "$1||||${2:-}"; }
says() { grep -qF -- "$1" err || fail "no \"$1\" in: $(cat err)"; }
has_plans() { # PLAN...
    local plans wanted
    fc solo export --quiet --out - --format csv >export.csv
    plans=$(python3 - <<'END'
import csv
row = next(csv.DictReader(open("export.csv", encoding="utf-8-sig")))
amount, _, tax = row["Price"].partition(" ")
price = row["Price"]
if row["Currency"]:
    price = f'{amount} {row["Currency"]}/{row["Price unit"]} {tax}'.strip()
    price += f' + {row["Set-up fee"]} {row["Currency"]} once' if row["Set-up fee"] else ""
print("\n".join(sorted(filter(None, [price, *row["Other plans"].split("; ")]))))
END
    )
    wanted=$(printf '%s\n' "$@" | LC_ALL=C sort)
    [ "$plans" = "$wanted" ] || fail "the plans are: $plans, not: $wanted"
}
# Imports a row of numbers with the token of a new export, as if its other columns were deleted.
imports_trimmed_export() { # HEADINGS CELLS
    local token
    token=$(fc solo export --quiet --out - --format csv | grep -o 'fc1-.*z')
    printf 'ID|%s|Export token\nurn:x:vm|%s|%s\n' "$1" "$2" "$token" |
        python3 "$here/formatted_workbook.py" export.xlsx
    import_file export.xlsx
}
reserved='Reserved: 4 EUR/month (minimum term 12 months)'

a_cap_replaces_only_the_monthly_plan() {
    publish '0.01 EUR/hour' "5 EUR/month; 50 EUR/year; $reserved"
    imports 'Price|Currency|Price unit|Monthly cap' '0.02|EUR|hour|6'
    has_plans '0.02 EUR/hour' '6 EUR/month' '50 EUR/year' "$reserved"
    imports 'Price (EUR/hour)|Monthly cap' '0.03|7'
    has_plans '0.03 EUR/hour' '7 EUR/month' '50 EUR/year' "$reserved"
    imports_trimmed_export 'Price|Currency|Price unit|Monthly cap' '0.04 as 0.00|EUR|hour|8 as 0'
    has_plans '0.04 EUR/hour' '8 EUR/month' '50 EUR/year' "$reserved"
    imports 'Price|Monthly cap' '0.03 EUR/hour|'
    has_plans '0.03 EUR/hour' '50 EUR/year' "$reserved"
    publish '' "$reserved"
    imports 'Price|Monthly cap' '0.03 EUR/hour|7'
    has_plans '0.03 EUR/hour' '7 EUR/month' "$reserved"
    publish '9 EUR/month' "$reserved"
    imports 'Price|Monthly cap' '10 EUR/month|'
    has_plans '10 EUR/month' "$reserved"
}

a_cap_shares_the_fee_and_the_term() {
    local rest='+ 20 EUR once (minimum term 3 months)'
    imports 'Price|Monthly cap|Set-up fee|Minimum term|Other plans' '0.01 EUR/hour|5|20|3|'
    has_plans "0.01 EUR/hour $rest" "5 EUR/month $rest"
}

price_columns_replace_only_their_own_plans() {
    publish '0.01 EUR/hour' '5 EUR/month; 50 EUR/year; 6 CHF/month; 4 EUR/month (in FI)'
    imports 'Price (EUR/hour)|Price (EUR/month)' '|7'
    has_plans '7 EUR/month' '50 EUR/year' '6 CHF/month' '4 EUR/month (in FI)'
    publish '0.01 EUR/hour' '5 EUR/month (minimum term 3 months)'
    imports 'Price (EUR/hour)|Price (EUR/month)' '0.02|7'
    has_plans '0.02 EUR/hour' '7 EUR/month'
}

an_export_keeps_what_its_deleted_columns_showed() {
    publish '18 EUR/month excl. VAT (minimum term 12 months)'
    imports_trimmed_export Price '19 as 0'
    has_plans '19 EUR/month excl. VAT (minimum term 12 months)'
    publish '18 EUR/month excl. VAT'
    imports_trimmed_export 'Price|Currency|Price unit' '19 as 0|EUR|month'
    has_plans '19 EUR/month excl. VAT'
    for cap in 5 6 7 8; do # the order in which plans are stored depends on their amounts
        publish '0.01 EUR/hour' "$cap EUR/month"
        imports_trimmed_export 'Price|Other plans' '0.02 as 0.00|'
        has_plans '0.02 EUR/hour' "$cap EUR/month"
        imports_trimmed_export 'Price|Monthly cap' '0.03 as 0.00|9 as 0'
        has_plans '0.03 EUR/hour' '9 EUR/month'
    done
}

the_tax_applies_to_a_whole_tariff() {
    imports 'Price|Tax|Other plans' '5 EUR/month + 20 EUR once (in FI)|excl. VAT|'
    has_plans '5 EUR/month excl. VAT + 20 EUR once excl. VAT (in FI)'
}

headings_give_their_currency_and_unit() {
    imports 'Price|Other plans (USD/month)' '5 EUR/month|Pro: 9'
    has_plans '5 EUR/month' 'Pro: 9 USD/month'
    publish '5 EUR'
    imports 'Price (EUR/month)' 6
    has_plans '6 EUR/month'
}

cells_without_a_price_are_reported() {
    imports 'Price (EUR/hour)|Price (EUR/month)|Set-up fee|Minimum term|Tax' '||20|12|excl. VAT'
    says '(Set-up fee): warning: this cell is not imported'
    says '(Minimum term): warning: this cell is not imported'
    says '(Tax): warning: this cell is not imported'
}

checks=(a_cap_replaces_only_the_monthly_plan a_cap_shares_the_fee_and_the_term
    price_columns_replace_only_their_own_plans an_export_keeps_what_its_deleted_columns_showed
    the_tax_applies_to_a_whole_tariff headings_give_their_currency_and_unit
    cells_without_a_price_are_reported)
[ $# = 0 ] || checks=("$@")
for check in "${checks[@]}"; do "$check"; done
