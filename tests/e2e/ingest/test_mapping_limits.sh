#!/bin/bash
# A mapping that runs away, stops early or reaches outside gives a clear error, and deletes nothing.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit
found hub
stop hub
echo '[{"name": "small"}, {"name": "large"}]' >list.json
mkdir good endless
row='{ID: .name, Title: .name, Provider: "Nimbus"}'
echo "def records: .[][]; def row: $row;" >good/nimbus.jq
fc hub import --map good/nimbus.jq list.json >/dev/null
before=$(digest hub)

echo 'def records: until(false; .); def row: .;' >endless/nimbus.jq
fc hub import --map endless/nimbus.jq --max-delete 100% list.json >endless.log 2>&1 &
endless=$!

fails() { # WORDS PROGRAM
    echo "$2" >nimbus.jq
    refused 2 "$1" fc hub import --map nimbus.jq --max-delete 100% list.json
}
mkdir home
echo 'def secret: "from a file";' | tee secret.jq >home/.jq
fails 'must not call halt' "def records: .[][]; def row: if .name == \"large\" then halt else $row end;"
fails 'cannot use include' "include \"secret\"; def records: .[][]; def row: $row;"
fails 'cannot use include' "import \"secret\" as s; def records: .[][]; def row: $row;"
HOME=$SCRATCH/home fails 'secret/0 is not defined' 'def records: .[][]; def row: {Title: secret};'
TOKEN=x fails 'no record gave a row' 'def records: .[][]; def row: {ID: .name, Title: (env.TOKEN | need("token"))};'
fails 'cannot use now' "def records: .[][]; def row: $row + {Description: now};"
fails 'line 2' $'def records: .[][];\ndef row: {;'
fails 'MiB of memory' 'def records: "x" | until(false; . + .); def row: .;'
fails 'unknown heading "Prise"' "def records: .[][]; def row: $row + {Prise: 5};"

expect 2 wait $endless
grep -q 'endless loop' endless.log || fail "$(cat endless.log)"
[ "$(digest hub)" = "$before" ] || fail "a failed mapping has changed the feed"
