#!/bin/bash
# A row of totals is left out of any sheet of offers, but an offer may be called "Total" too.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit
found solo

imports() { # SUMMARY TOTALS LINE...
    printf '%s\n' "${@:3}" >sheet.csv
    fc solo import sheet.csv >out 2>err || fail "$(cat out err)"
    grep -q -- "$1" out || fail "$(cat out err), not $1"
    [ "$(grep -c 'row of totals' err)" = "$2" ] || fail "not $2 totals: $(cat err)"
}
url=https://town.example

imports '1 new' 1 'Title,Description,Download URL,Size' "Trees,x,$url/1,5 MB" 'Total,,,5 MB'
imports '1 new' 1 'ID,Title,Description,Size' 'a,Wells,x,' 'Summe:,,,5 MB'
imports '1 unchanged' 1 'ID,Title,Description,Size' 'a,Wells,x,' ',Total,all of them,5 MB'
imports '2 new' 0 'ID,Title,Description' 'sum,Sums,x' 'b,Total,x'
imports '1 changed' 1 'ID,Price' 'sum,5 EUR' 'Total,5 EUR'
imports '2 new' 0 'Title,Description,Download URL' 'Result,Of the election,' "Summe,,$url/2"
imports '1 new' 0 'Chapter,Title,Keywords' 'Result,Budget,money'
