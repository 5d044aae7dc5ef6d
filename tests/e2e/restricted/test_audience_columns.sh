#!/bin/bash
# A row that its sheet marks as restricted is published only to an audience that the user has named.
. "$(dirname "$0")/../lib.sh"

found one
cd "$SCRATCH" || exit
base=https://offers.example/
is_public() { fc one get "$base$1" >/dev/null 2>&1; }
import_sheet() { fc one import --base "$base" "$@" >out 2>err; }

cat >offers.csv <<'END'
ID,Title,Description,Audience,Vertraulich,Public,Access rights,Download URL
trees,Street trees,Species,public,nein,yes,public,
wells,Wells,Depths, ,-,,non-public,
cables,Power cables,Routes,partners,,,,
pipes,Gas pipes,Routes,,ja,,,
valves,Valves,Places,,,no,,
pumps,Pumps,Places,,,,,https://files.example/pumps.csv
pumps,,,partners,,,,https://files.example/keys.csv
END
expect 3 import_sheet offers.csv
grep -q '2 new, .* 4 failed' out || fail "$(cat out err)"
grep -q 'row 4, column D (Audience): held, because "partners".*--for GROUP.*--public' err || fail "$(cat err)"
is_public trees
is_public wells
for id in cables pipes valves pumps; do
    expect 4 is_public $id
done

# A compressed sheet is read by the converter, whose output would lose the marks.
gzip -k offers.csv
expect 3 import_sheet --dry-run offers.csv.gz
grep -q '2 new' out || fail "$(cat out err)"
expect 3 import_sheet --dry-run --public offers.csv.gz
grep -q '6 new' out || fail "$(cat out err)"
expect 3 fc one convert offers.csv >offers.ttl 2>err
grep -q 'Street trees' offers.ttl
expect 1 grep -q 'Power cables' offers.ttl

# A restricted offer stays so.
grep -v '^trees\|^wells' offers.csv >partners.csv
import_sheet --for members partners.csv
grep -q '4 new' out || fail "$(cat out err)"
import_sheet offers.csv
expect 4 is_public cables
import_sheet --public offers.csv
is_public cables
