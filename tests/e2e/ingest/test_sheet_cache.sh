#!/bin/bash
# An import remembers the rows that it has applied, and gives the same results as without that.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit
found hub
eventually 60 fc hub reading-key new

imports() { # WORDS OPTION...
    fc hub import offers.csv --base urn:x: --force=price "${@:2}" >out 2>&1 || true
    grep -q -- "$1" out || fail "line ${BASH_LINENO[0]}: $(cat out)"
}
cached_rows() { echo $((($(find hub/imports -type f ! -name 'sheets-*' -exec cat {} + | wc -c) - 32) / 48)); }

printf 'ID;Type;Title;Price (EUR/month);Data stored in\na;Service;A;1.250;FR\nb;Service;B;7;DE\n' >offers.csv
imports '2 new' --decimal point
[ "$(cached_rows)" = 2 ] || fail "$(cached_rows) rows are cached"
imports '0 changed, 2 unchanged' --decimal point
sed -i 's/;7;/;8;/' offers.csv
imports '1 changed, 1 unchanged' --decimal point
sed -i 's|EUR/month|EUR/year|' offers.csv
imports '2 changed' --decimal point

# An entry that has changed or gone by another route is brought back to its row.
printf 'ID,Title\na,A renamed\n' >edit.csv
fc hub import edit.csv --base urn:x: >out 2>&1
fc hub delete urn:x:b >/dev/null
imports '1 new, 1 changed' --decimal point

# An error is reported each time, and the audience is still checked.
echo 'c;Service;;1;FR' >>offers.csv
for _ in 1 2; do imports 'the title is missing' --decimal point; done
sed -i '$d' offers.csv
imports '2 changed' --decimal point --for members
imports '0 changed, 2 unchanged' --decimal point
expect 4 fc hub get urn:x:a 2>/dev/null
