#!/bin/bash
# A sheet without "Other plans" changes the plan that its row means, or is refused. Plans are stored
# in an order that depends on their contents, so each case tries several amounts.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit
found solo

imports() { # SUMMARY FILE OPTION...
    fc solo import "$ANY_EDIT" "${@:2}" >out 2>err || fail "$(cat out err)"
    grep -q -- "$1" out || fail "$(cat out err), not $1"
}
publish_plans() { # PRICE OTHER_PLANS
    printf 'ID,Type,Title,Price,Other plans\nurn:x:vm,Service,VM,%s,%s\n' "$1" "$2" >whole.csv
    imports '0 failed' whole.csv
}
write_price() { printf 'ID,%s\nurn:x:vm,%s\n' "$1" "$2" >price.csv; } # HEADING CELL
plans() {
    fc solo get urn:x:vm --about --json |
        jq -r '[.description.prices[].components[] | "\(.amount)/\(.period)"] | sort | join(" ")'
}
has_plans() { [ "$(plans)" = "$1" ] || fail "the plans are $(plans), not $1"; }
# Exports the offer with only its ID, price and token, replaces the amount, and prints the old one.
edit_export() { # AMOUNT
    fc solo export --out export.csv >out 2>err
    python3 - "$1" <<'END'
import csv, sys
rows = csv.DictReader(open("export.csv", encoding="utf-8-sig"))
row, kept = next(rows), ["ID", "Price", rows.fieldnames[-1]]
shown = row["Price"].split()[0]
row["Price"] = row["Price"].replace(shown, sys.argv[1], 1)
with open("price.csv", "w") as file:
    csv.writer(file).writerows([kept, [row[it] for it in kept]])
print(shown)
END
}

# The unit tells an hourly price from its monthly cap.
publish_plans '0.02 EUR/hour' '10 EUR/month'
for amount in 0.03 0.04 0.05 0.06; do
    write_price Price "$amount €/h"
    imports '1 changed' price.csv
    has_plans "$amount/hour 10/month"
    imports '1 unchanged' price.csv
done
for amount in 11 12 13 14; do
    write_price 'Price (EUR/month)' $amount
    imports '1 changed' price.csv
    has_plans "0.06/hour $amount/month"
done

# So does the currency.
publish_plans '10 EUR/month' '20 CHF/month'
for amount in 11 12 13 14; do
    write_price Price "$amount EUR/month"
    imports '1 changed' price.csv
    has_plans "$amount/month 20/month"
done

# A price that could be either plan's is refused, and so is an empty cell. An unchanged one is not.
for cell in 15 15/month '15 EUR/year' ''; do
    write_price Price,Title "$cell,VM"
    expect 2 fc solo import price.csv >out 2>err
    grep -q 'several plans.*Other plans' err || fail "$cell: $(cat out err)"
    has_plans '14/month 20/month'
done
write_price 'Title,Other plans' 'VM,Swiss: 21 CHF/month'
expect 2 fc solo import price.csv >out 2>err
grep -q 'several plans' err || fail "$(cat out err)"
write_price Price 20
imports '1 unchanged' price.csv

# The only plan without a name is replaced whatever its unit. Several columns replace their own.
publish_plans '60 EUR/month' 'Reserved: 45 EUR/month'
write_price Price '0.09 EUR/hour'
imports '1 changed' price.csv
has_plans '0.09/hour 45/month'
publish_plans '60 EUR/month' '600 EUR/year; Reserved: 45 EUR/month'
write_price 'Price (EUR/hour),Price (EUR/month)' 0.09,62
imports '1 changed' price.csv
has_plans '0.09/hour 45/month 600/year 62/month'

# An export's token says which plan its row shows.
for conditions in '' ' (minimum term 12 months)'; do
    for amount in 31 32 33 34; do
        publish_plans "20 EUR/month$conditions" "40 EUR/year$conditions"
        before=$(plans)
        shown=$(edit_export $amount)
        imports '1 changed' price.csv
        has_plans "${before/$shown/$amount}"
        imports '1 unchanged' price.csv
        imports '1 unchanged' price.csv --force
    done
done

# In a whole export too, an edited price with conditions replaces the old one.
publish_plans '20 EUR/month (minimum term 12 months)' ''
fc solo export --out export.csv >out 2>err
sed -i 's|,20 EUR/month|,25 EUR/month|' export.csv
imports '1 changed' export.csv
has_plans 25/month
