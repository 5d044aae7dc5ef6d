#!/bin/bash
# An export that is imported after its offers have changed.
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/upgrading.sh
. "$(dirname "$0")/../upgrading.sh"

imports() { # STATUS SUMMARY ARGUMENT...
    local status=0
    fc solo import "${@:3}" >out 2>err || status=$?
    [ $status = "$1" ] || fail "${*:3}: status $status instead of $1: $(cat out err)"
    grep -q -- "$2" out || fail "${*:3}: $(cat out err), not $2"
}
warns() { grep -q -- "$1" err || fail "no \"$1\" in: $(cat err)"; }
colleague() { # ROW...
    printf '%s\n' 'ID,Title,Description,Download URL,Format' "$@" >colleague.csv
    imports 0 '0 failed' "${as[@]}" colleague.csv
}
# columns HEADING... < CSV: only these columns, with the rows in reverse order
columns() {
    python3 -c 'import csv, sys
rows = list(csv.DictReader(open(0, encoding="utf-8-sig")))
out = csv.DictWriter(sys.stdout, sys.argv[1:], extrasaction="ignore")
out.writeheader()
out.writerows(reversed(rows))' "$@"
}

url=https://town.example as=()

store() {
    found solo
    colleague "urn:a,Bus stops,Old text,," "urn:b,Trees,All trees,," "urn:c,Wells,All wells,," \
        "urn:d,Maps,Two files,$url/1,CSV" "urn:d,,,$url/2,JSON" "urn:e,Parks,All parks,,"
    fc solo export --quiet --out monday.csv
}

upgrade_after store
start solo
head -n 1 monday.csv | grep -q ',Currency,Export token' || fail "$(head -n 1 monday.csv)"
imports 0 '5 unchanged' --strict monday.csv

as=(--force=replaces)
colleague "urn:a,Tram lines,Corrected text,," "urn:d,Maps,Two files,$url/1,JSON" "urn:d,,,$url/2,CSV" \
    "urn:f,Lamps,Added since,,"
fc solo delete urn:b >out
sed 's/All wells/All public wells/' monday.csv >edited.csv
imports 2 ' 0 changed' --strict edited.csv
imports 0 '^skipped  urn:b  row 3: Trees' --dry-run edited.csv
imports 0 '0 new, 1 changed, 1 unchanged, 0 deleted, 0 failed, 3 skipped' edited.csv
warns 'row 2: warning: "Bus stops" was skipped, because it was changed'
warns 'row 3: warning: "Trees" was skipped, because it was deleted'
warns '"Maps" was skipped'
[ "$(wc -l <err)" = 3 ] || fail "$(cat err)"
imports 0 '"changed":0,"unchanged":2,"skipped":3' --json edited.csv
columns 'Export token' Description ID <edited.csv >narrow.csv
imports 0 '0 new, 0 changed, 3 unchanged, 0 deleted, 0 failed, 2 skipped' narrow.csv
columns 'Export token' Title Description <edited.csv >no_id.csv
imports 2 '0 new' no_id.csv
warns 'the ID column of this export is missing'

# After its import, the sheet can be edited again in other cells.
sed -i 's/,Wells,/,Public wells,/' edited.csv
imports 0 '1 changed' edited.csv

sed 's/Old text/My text/; s/All trees/My trees/' edited.csv >both.csv
imports 3 '0 new, 0 changed, 2 unchanged, 0 deleted, 2 failed, 1 skipped' both.csv
warns 'row 2, column D (Description): held, because the offer now has "Corrected text", and the sheet has "My text"'
warns 'row 3: held, because "Trees" was edited, but the offer was deleted'
imports 3 '"code":"edit_conflict"[^}]*"value":"My text","published":"Corrected text"' --json both.csv

# A copy of a row is a new offer, and a row with nothing but a token is none.
sed 's/^urn:b,/urn:copy,/; s/^urn:a,.*,fc1/,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,fc1/' edited.csv >copy.csv
imports 0 '1 new, 0 changed, 2 unchanged, 0 deleted, 0 failed, 1 skipped' --dry-run copy.csv

for damage in 's/\(fc1-.\{30\}\).*/\1/' 's/\(fc1-...\).*/\1/' 's/\(fc1-.\{20\}\)./\1x/' 's/fc1-./fc1-x/'; do
    sed "$damage" edited.csv >damaged.csv
    imports 3 '0 new, 0 changed, 2 unchanged, 0 deleted, 3 failed' damaged.csv
    warns 'row 3, column AH (Export token): the token is damaged'
done
sed 's/fc1-.*z//' edited.csv >cleared.csv
imports 0 '1 new, 2 changed' --dry-run --force=replaces cleared.csv

# Only an offer that the export had, and that has not changed since, is missing from it.
sed '/^urn:[ae],/d' edited.csv >fewer.csv
imports 3 '1 deleted, 2 failed, 2 skipped' --max-delete 1 fewer.csv
warns 'urn:a was added or changed after the export, and would be deleted'
warns 'urn:f was added or changed after the export, and would be deleted'
imports 0 '2 new, 2 changed, 1 unchanged, 1 deleted' --force --max-delete 1 edited.csv
warns 'warning: urn:f was added or changed after the export'
fc solo get urn:b | grep -q 'All trees'

# An offer that was restricted after the export stays so.
fc solo reading-key new >out 2>err
sed -n '1p; /^urn:b,/p' edited.csv >trees.csv
imports 0 '1 changed' --dry-run --for members trees.csv
warns 'audience: the group "members"'
imports 0 '1 changed' --for members trees.csv
fc solo import edited.csv >out 2>err
expect 4 fc solo get urn:b 2>err
imports 0 '1 skipped' --public edited.csv
warns '"Trees" was skipped, because it was restricted'
imports 0 '1 changed' --dry-run --public --force edited.csv
warns 'audience: everyone'
warns 'restricted offers made PUBLIC: 1'
imports 0 '1 changed' --public --force edited.csv

# A token counts only for its participant. Every skipped offer is named, in any language.
printf 'name,country,url\nAlpha,FR,https://alpha.example\n' >hosted.csv
fc solo host hosted.csv >out
fc solo review applications.fcr --key alice.key --key bruno.key --yes >out
as=(--as alpha.example)
imports 0 '5 new' "${as[@]}" --strict edited.csv
colleague urn:{10..29},Lamps,Old,,
fc solo export --quiet --participant Alpha --language pl --out alpha.xlsx
colleague urn:{10..29},Lamps,New,,
imports 0 '5 unchanged, 0 deleted, 0 failed, 20 skipped' "${as[@]}" alpha.xlsx
[ "$(grep -c 'was skipped' err)" = 20 ] || fail "$(cat err)"
