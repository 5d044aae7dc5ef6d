#!/bin/bash
# IDs, versions and prices that a spreadsheet program has reformatted.
. "$(dirname "$0")/../lib.sh"

imports() { # SUMMARY OPTION... < SHEET
    fc solo import --format csv "$ANY_EDIT" "${@:2}" - >out 2>err || fail "$(cat out err)"
    grep -q -- "$1" out || fail "$(cat out err), not $1"
}
sheet() { printf '%s\n' 'ID;Title;Description;Download URL' "$@"; }
warns() { grep -q -- "$1" err || fail "no \"$1\" in: $(cat err)"; }

found solo
cd "$SCRATCH" || exit
url=https://town.example
sheet "001;Stops;x;$url/1" "001;;;$url/1b" "002;Budget;x;" "003;Budget;x;" "4.10;Wells;x;$url/4" \
    "1234567890123451;Oaks;x;$url/5" "1234567890123451;;;$url/5b" "1234567890123452;Elms;x;$url/6" \
    "3-4;Parks;x;$url/7" | imports '7 new' --strict

# The title or the download URL must agree. Rounding gives the oaks and the elms the same ID.
sheet "1;Stops;x;$url/1" "1;;;$url/1b" "2;Budget;x;" "3;Budget;x;" "4,1;Old wells;x;$url/4" \
    "1,23457E+15;Oaks;x;$url/5" "1,23457E+15;;;$url/5c" "1,23457E+15;Elms;x;$url/6" |
    imports '0 new, 2 changed, 4 unchanged, 1 deleted' --strict --max-delete 1 --dry-run
grep -q '^deleted .*:3-4' out || fail "$(cat out)"

sheet "1;Lamps;x;$url/8" "04-Mar;Parks;x;$url/7" "9.87654E+15;Bins;x;" >others.csv
imports '3 new' --dry-run <others.csv
warns 'row 3: warning: "Parks" is published already, as .*:3-4'
warns 'may have rounded the ID "9.87654E+15"'
expect 2 fc solo import --strict others.csv >out 2>err

# An ID is taken literally if an entry has it, or if another row has the original.
sheet "002;Budget;x;" "2;Budget;x;" | imports '1 new, 0 changed, 1 unchanged' --strict
sheet "2;Budget;y;" | imports '1 changed' --strict --dry-run
grep -q '^changed .*:2 ' out || fail "$(cat out)"

# A restricted offer does not become public under its reformatted ID.
fc solo reading-key new >out 2>err
sheet "007;Secret;x;$url/9" | imports '1 new' --for members
sheet "7;Secret;x;$url/9" >secret.csv
imports '0 new, 0 changed, 1 unchanged' <secret.csv

priced() { printf '%s\n' 'ID;Title;Description;Version;Price' "urn:a;Maps;x;$1;$2"; }
priced 1.10 1500.25 | imports '1 new' --strict
priced 1.10 1.50025E+03 | imports '1 unchanged' --strict
priced 1.10 1,50025E+03 | imports '1 unchanged' --strict
priced 1.1 1.5E+03 | imports '1 unchanged'
warns '(Version): warning: "1.10" was kept.*"1.1"'
warns '(Price): warning: "1500.25" was kept.*"1.5E+03"'
priced 1.2 2,5E+01 | imports '1 changed' --strict
priced 1.20 25 | imports '1 changed' --strict --dry-run
grep -q '(Version)$' out || fail "$(cat out)"

# A script that joins an amount to its currency may write the amount with an exponent.
priced 1.2 '2E-05 EUR/hour' | imports '1 changed'
for price in '0.00002 EUR/hour' 'EUR 2e-05/hour' '2,0E-05 €/hour' '€2e-05 per hour'; do
    priced 1.2 "$price" | imports '1 unchanged' --strict
done
priced 1.2 '12.5 USD' | imports '1 changed'
priced 1.2 '1.25E+01 USD' | imports '1 unchanged' --strict
# "E" also stands for the euro, so these are ranges, and not tiny amounts.
priced 1.2 '5 - 10 EUR' | imports '1 changed'
for price in '5E-10E' '5E-10 EUR'; do
    priced 1.2 "$price" | imports '1 unchanged' --strict
done
