#!/bin/bash
# Every reader of sheets takes a cell to mean what its number format shows.
. "$(dirname "$0")/../lib.sh"
here=$(cd "$(dirname "$0")/.." && pwd)
cd "$SCRATCH" || exit
found solo

workbook() { python3 "$here/formatted_workbook.py" book.xlsx; }
imports() { # SUMMARY OPTION...
    fc solo import book.xlsx "${@:2}" >out 2>err || fail "$(cat out err)"
    grep -q -- "$1" out || fail "$(cat out err), not $1"
}
says() { grep -qF -- "$1" err || fail "no \"$1\" in: $(cat err)"; }

# The same offers, typed as text, change nothing.
workbook <"$here/formatted_offers.txt"
imports '3 new' --strict
workbook <<'END'
ID|Title|vCPU|RAM (GB)|Disk (GB)|Availability (%)|Price|Minimum term|Notice period (months)
urn:x:a|A|2|16|2000|99.95|5 EUR/month|2 years|30 days
urn:x:b|B|2|0.5|500|99.95|on request
urn:x:c|C|2|4|500|57|7 CAD/month
END
imports '3 unchanged' --strict

# A new format is an edit, even if the number stays.
printf '%s\n' 'ID|RAM' 'urn:x:c|4 as 0" TB"' | workbook
imports '1 changed' --dry-run
printf '%s\n' 'ID|Price' 'urn:x:c|7 as [$$-1009]0"/year"' | workbook
imports '1 changed' --dry-run --force=price

# Two prefixes make two IDs, and a size in an unknown unit is not a number of bytes.
workbook <<'END'
ID|Title|Description|Download URL|Size
7 as "DS-"000|Trees|x|https://town.example/1|2500000 as 0.0,," MB"
7 as "API-"000|Wells|x|https://town.example/2|
8|Parks|x|https://town.example/3|16000 as 0,"k rows"
END
expect 3 fc solo import book.xlsx >out 2>err
grep -q '2 new' out || fail "$(cat out err)"
says 'row 4, column E (Size): "16k rows" is not a valid number'

workbook <<'END'
ID|Title|vCPU|Price|Currency|Remarks
urn:y:a|A|2 as 0 GB|5 EUR/month||
urn:y:b|B|2|5 as ;;;|EUR|
urn:y:c|C|2|5 as 0" €/month"|USD|
urn:y:d|D|2|5 as $0"/month"|CAD|1 as 0 GB
END
expect 3 fc solo import book.xlsx >out 2>err
grep -q '1 new.*3 failed' out || fail "$(cat out err)"
says 'row 2, column C (vCPU): its number format 0 GB cannot be interpreted'
says 'row 3, column D (Price): its number format hides its value'
says 'row 4, column E (Currency): the price is in EUR'

workbook <<'END'
holder|website|scheme|status|number|valid until
Nimbus|https://nimbus.example|C5|valid|17 as "2026-"000|
Cirrus|https://cirrus.example|C5|valid|18|47000 as 0 GB
END
expect 3 fc solo register import book.xlsx >out 2>err
says 'its number format 0 GB cannot be interpreted'
fc solo register list --out register.csv >out 2>err
grep -q '2026-017' register.csv || fail "$(cat register.csv)"

# A mapping gets the amount of a price, but any other number with its unit.
cat >list.jq <<'END'
def service: {Title: "Compute", Provider: "Nimbus"};
def records: .[][];
def row: {ID: .sku, Title: .sku, vCPU: 2, Disk: .disk, Price: (.price | charge("EUR"; "month"))};
END
printf '%s\n' 'sku|disk|price' 's|2000 as 0," TB"|5 as 0.00" €"' | workbook
imports 'new' --map list.jq --dry-run
grep -q 'disk:2000 .*monthly:5.00EUR' out err || fail "$(cat out err)"
printf '%s\n' 'sku|disk|price' 's|2000 as 0 GB|5' | workbook
if fc solo import book.xlsx --map list.jq >out 2>err; then fail "a format was guessed"; fi
says 'row 2, column B: its number format 0 GB'

printf '%s\n' 'ID,Title,vCPU,RAM' 'urn:z:a,A,2,#REF!' >errors.csv
expect 2 fc solo import errors.csv >out 2>err
says 'column D (RAM): its formula has no result'
