#!/bin/bash
# A CSV export escapes each sign that starts a formula, and the import gets the same text back.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit
found solo
signs=('=' + - @ ＝ ＋ － ＠)
{
    echo ID,Type,Title,Description
    for i in "${!signs[@]}"; do echo "urn:x:$i,Service,Offer $i,${signs[i]}SUM(A1)"; done
    echo 'urn:x:plain,Service,Plain,（SUM）'
} >offers.csv
fc solo import offers.csv >out 2>&1 || fail "$(cat out)"
fc solo export --quiet --out all.csv
for sign in "${signs[@]}"; do
    grep -qF ",'${sign}SUM(A1)," all.csv || fail "$sign is not escaped"
done
grep -qF ',（SUM）,' all.csv || fail "other full-width text is escaped"
sed -i 's/,Offer /,Renamed /' all.csv
fc solo import all.csv >out 2>&1 || fail "$(cat out)"
for i in "${!signs[@]}"; do
    [ "$(fc solo get --json "urn:x:$i" | jq -r '.description.descriptions[0].text')" = "${signs[i]}SUM(A1)" ] ||
        fail "the apostrophe before ${signs[i]} was imported"
done
