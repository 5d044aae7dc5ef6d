#!/bin/bash
# Spreadsheets on the command line: template, preview, import, export and deletion.
. "$(dirname "$0")/../lib.sh"

says() { # TEXT COMMAND...
    fc solo "${@:2}" >out 2>err || fail "${*:2}: $(cat out err)"
    grep -q -- "$1" out || fail "${*:2}: $(cat out err), not $1"
}

found solo
mkdir "$SCRATCH/files"
cd "$SCRATCH/files" || exit
says 'Tytuł;Opis' import --template --language pl -
printf '%s\n' 'ID,Type,Title,Description,URL,Format,Price' '1,,Trees,=1+1,https://town.example/t,CSV,' \
    '2,API,Buses,Live,https://town.example/api,JSON,' '3,Service,Mapping,By hand,,,12 EUR' >offers.csv
echo '<https://town.example/d> a <http://www.w3.org/ns/dcat#Dataset> ;
    <http://purl.org/dc/terms/title> "Bänke"@de ; <https://town.example/colour> "green" .' >town.ttl
fc solo publish offers.csv >out 2>&1 && fail "a sheet was published as a document"
grep -q 'fedcat import' out || fail "$(cat out)"
says '^added .*row 2: Trees' import --dry-run offers.csv
says '3 new' import offers.csv
says '1 new, 0 changed, 0 unchanged, 0 deleted' import town.ttl
says Mapping search kind:service
for file in all.xlsx all.csv; do
    fc solo export --quiet --out "$file"
    says '0 new, 0 changed, 4 unchanged' import "$file"
done
grep -q ",'=1+1," all.csv || fail "a formula was exported: $(cat all.csv)"
sed 's/Bänke/Sitze/; /Buses/d' all.csv >edited.csv
says 'Sitze (Title (de))' import --dry-run edited.csv
status=0
fc solo import --max-delete 0 edited.csv >out 2>err || status=$?
[ $status = 3 ] || fail "too many deletions: status $status: $(cat out err)"
grep -q 'nothing was changed, because the input lacks 1 of' err || fail "$(cat err)"
says '1 changed, 2 unchanged, 1 deleted' import --max-delete 1 edited.csv
says 'green.*Sitze\|Sitze.*green' export
printf '%s\n' ID,Title '1,Bus stops' '3,Mapping by hand' >second.csv
says '2 changed' import --force=replaces second.csv
grep -q 'row 2: warning: "Bus stops" would replace the offer "Trees"' err ||
    fail "$(cat err)"
grep Mapping err && fail "a longer title was taken for another offer"

python3 - <<'PYTHON'
import struct
data = bytearray(open("all.xlsx", "rb").read())
for magic, offset in (b"PK\1\2", 24), (b"PK\3\4", 22):
    struct.pack_into("<I", data, data.rfind(magic) + offset, 600 << 20)
open("huge.xlsx", "wb").write(data)
PYTHON
fc solo import huge.xlsx >out 2>&1 && fail "an oversized workbook was imported"
grep -q 'limit of 512 MiB' out || fail "$(cat out)"

# rows that are left out are counted, and a title row needs no remedy
printf '%s\n' 'Our offers' ID,Title,Description 11,Parks,x ID,Title,Description 12,Lakes,x >titled.csv
says '2 new' import --strict titled.csv
grep -q 'row 1: 1 row above the headings in row 2 is not imported' err || fail "$(cat err)"
grep -q 'row 4: not imported, because it only repeats the headings' err || fail "$(cat err)"
{ echo ID,Title,Licence; seq -f 'n%g,Table,Ours' 300; } >many.csv
says '300 new' import --dry-run many.csv
[ "$(grep -c '(300 rows, the last is row 301)$' err) $(grep -c warning err)" = '2 2' ] || fail "$(cat err)"
{ echo ID,Title,Description,Licence; seq -f '%g' 300 | sed 's/.*/n&,Table,x,Ours &/'; } >many.csv
fc solo import --dry-run --json many.csv | jq -e '[.problems[].more_rows] | length == 11 and add == 289' >/dev/null
