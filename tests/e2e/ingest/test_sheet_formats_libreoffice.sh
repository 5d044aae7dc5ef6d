#!/bin/bash
# Number formats mean the same after LibreOffice has saved them as XLSX or as ODS.
. "$(dirname "$0")/../lib.sh"
here=$(cd "$(dirname "$0")/.." && pwd)
require soffice
cd "$SCRATCH" || exit
found solo
python3 "$here/formatted_workbook.py" book.xlsx <"$here/formatted_offers.txt"
fc solo import --strict book.xlsx >out 2>err || fail "$(cat out err)"
for format in xlsx ods; do
    soffice "-env:UserInstallation=file://$SCRATCH/profile" --headless --convert-to $format \
        --outdir saved book.xlsx >>office.log 2>&1
    fc solo import --strict "saved/book.$format" >out 2>err || fail "$format: $(cat out err)"
    grep -q '3 unchanged' out || fail "$format: $(cat out err)"
done
