#!/bin/bash
# Sheets that LibreOffice has opened and saved as CSV, XLSX and ODS, in an English and a German
# locale, while a colleague changed their offers; and one awkward workbook in both formats.
here=$(cd "$(dirname "$0")" && pwd)
. "$(dirname "$0")/../lib.sh"
if ! command -v soffice >/dev/null; then
    echo "SKIP: LibreOffice is not installed"
    exit 77
fi
require soffice

# save LANGUAGE LOCALE LOCALE_ID SEPARATOR_CODE: saves the files in LANGUAGE/ to LANGUAGE/saved/.
# Numbers and dates in CSV files are detected as eagerly as LibreOffice allows.
save() {
    local office=(soffice "-env:UserInstallation=file://$SCRATCH/$1/profile" --headless)
    mkdir -p "$1/profile/user"
    cat >"$1/profile/user/registrymodifications.xcu" <<END
<oor:items xmlns:oor="http://openoffice.org/2001/registry">
<item oor:path="/org.openoffice.Setup/L10N">
<prop oor:name="ooSetupSystemLocale"><value>$2</value></prop></item></oor:items>
END
    "${office[@]}" --infilter="CSV:$4,34,76,1,,$3,false,true" --convert-to ods \
        --outdir "$1/saved" "$1"/*.csv
    "${office[@]}" --convert-to xlsx --outdir "$1/saved" "$1"/saved/*.ods "$1/book.xlsx"
    "${office[@]}" --convert-to "csv:Text - txt - csv (StarCalc):$4,34,76" --outdir "$1/saved" \
        "$1"/saved/*.ods "$1/book.xlsx"
}

imports() { # SUMMARY FILE
    fc solo import --dry-run "$2" >out 2>err || fail "$2: $(cat out err)"
    grep -q -- "$1" out || fail "$2: $(cat out err), not $1"
    grep -v 'was kept, because\|was skipped, because\|from earlier sheets\|^audience: ' err &&
        fail "$2 had problems"
    return 0
}

found solo
cd "$SCRATCH" || exit
url=https://town.example
cat >offers.csv <<END
ID;Title;Description;Keywords;Version;Price;Modified;Size;Download URL
001;Bus stops;Old text;007, 2026;1.10;1500.25;2026-03-31;123456789012;$url/1
001;;;;;;;12;$url/2
002;Bäume;"Two lines,
and ""quotes""";1.50;1.2.3;12.50;2026-03-04T10:20:30.623456;;
1.10;Wells;All wells;;1.100;1.125;2026-03;;
12345678901234567;Oaks;'=1+1;;20260331120000123;0.00001;2026-03-04T10:20:30Z;;
12345678901234568;Elms;'- a list;;2.0;0;2026;;
END
fc solo import --strict --decimal point offers.csv >out
for language in en de; do
    mkdir $language
    fc solo export --quiet --language $language --out $language/book.xlsx
    fc solo export --quiet --language $language --format csv |
        sed 's/All wells/All public wells/' >$language/export.csv
done
cp offers.csv de/own.csv
python3 -c 'import csv, sys; csv.writer(sys.stdout).writerows(csv.reader(sys.stdin, delimiter=";"))' \
    <offers.csv >en/own.csv
# One after the other: instances share a cache even if their profiles differ.
save en en-US 1033 44 >en.log 2>&1
save de de-DE 1031 59 >de.log 2>&1
grep -q '^1,Bus stops,.*,1.1,' en/saved/own.csv || fail "not reformatted: $(cat en/saved/own.csv)"
grep -q ';01.02.03;' de/saved/own.csv || fail "not German: $(cat de/saved/own.csv)"

for file in {en,de}/saved/own.{csv,xlsx,ods}; do
    imports '0 new, 0 changed, 5 unchanged' "$file"
done
printf '%s\n' ID,Description '001,Corrected text' >fix.csv
fc solo import fix.csv >out 2>err
fc solo delete "$(grep -o '^urn:[^,]*:002' en/export.csv)" >out
for file in {en,de}/saved/export.{csv,xlsx,ods}; do
    imports '0 new, 1 changed, 2 unchanged, 0 deleted, 0 failed, 2 skipped' "$file"
    grep -q '^changed .*Wells (\(Description\|Beschreibung\))$' out || fail "$file: $(cat out)"
done
for file in {en,de}/saved/book.{csv,xlsx}; do
    imports '0 new, 0 changed, 3 unchanged, 0 deleted, 0 failed, 2 skipped' "$file"
done

# Both formats give each cell's own value, and no text of covered cells, drawings or notes.
for format in xlsx ods; do
    soffice "-env:UserInstallation=file://$SCRATCH/en/profile" --headless --convert-to $format \
        "$here/../awkward_workbook.fods" >>en.log 2>&1
    [ "$(python3 -c 'import sys, zipfile
book = zipfile.ZipFile(sys.argv[1])
print(sum(book.read(name).count(b"HIDDEN") for name in book.namelist()))' awkward_workbook.$format)" -ge 10 ] ||
        fail "LibreOffice dropped the hidden texts from the $format file"
done
awkward=(--strict --base https://awkward.example/)
fc solo import "${awkward[@]}" awkward_workbook.xlsx >out 2>err || fail "$(cat out err)"
grep -q '5 new' out || fail "$(cat out err)"
grep -q 'row 8: .*a row of totals' err || fail "$(cat err)"
ids=(007 parks wells lamps bins)
for id in "${ids[@]}"; do
    fc solo get "https://awkward.example/$id" >"$id.json"
    fc solo delete "https://awkward.example/$id" >out
done
fc solo import "${awkward[@]}" awkward_workbook.ods >out 2>err || fail "$(cat out err)"
grep -q '5 new' out || fail "$(cat out err)"
for id in "${ids[@]}"; do
    fc solo get "https://awkward.example/$id" | diff "$id.json" - || fail "$id differs between the formats"
done
entry_has() { # ID TEXT...
    local text
    if grep -qi 'HIDDEN\|CC0\|zero' "$1.json"; then fail "$1 has hidden text: $(cat "$1.json")"; fi
    for text in "${@:2}"; do grep -qF -- "$text" "$1.json" || fail "$1 lacks $text: $(cat "$1.json")"; done
}
entry_has 007 '"CAD"' 1234.567 town.example/trees.csv 1500000 2026-03-31 '"10:30"' by-nc
entry_has parks '"City Parks"' '"SEK"' 12.5 'parks.csv#part' by-nc
entry_has wells '"Public wells"' '"EUR"' 0.004
entry_has lamps '"DKK"' '"month"' '"TRUE"'
entry_has bins '"EUR"' '"year"' 120

# A total row is no participant either.
printf 'Name,Country,URL,Fee\nAlpha,FR,https://alpha.example,10\nTotal,,,=SUM(D2:D2)\n' >members.csv
soffice "-env:UserInstallation=file://$SCRATCH/en/profile" --headless --convert-to xlsx members.csv >>en.log 2>&1
fc solo host members.xlsx >out 2>err || fail "$(cat out err)"
grep -q '^1 applying' out || fail "$(cat out err)"
grep -q 'row 3: .*a row of totals' err || fail "$(cat err)"
