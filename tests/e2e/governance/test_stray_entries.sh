#!/bin/bash
# Lists leave a part out only if a dataset or a rule stands for it. All others are listed, counted,
# and can be deleted and taken down.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../recovery.sh"
: "${AGE_INDEX:?the program that makes an index old}"

o=https://offers.example
owner="Operator of shop"
signed=(--key "$SCRATCH/alice.key" --key "$SCRATCH/bruno.key" --submit --quiet --out signed.fcr)

# put_as NODE KEY [TEXT]
put_as() {
    jq -n --arg key "$2" --arg text "${3:-}" '{id: $key, type: "x", description: $text}' |
        fc "$1" publish - >/dev/null
}
# tiles KEY: a dataset that needs parts
tiles() {
    python3 - "$1" <<'END'
import sys
print("@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> .")
print(f'<{sys.argv[1]}> a dcat:Dataset; dct:title "Tiles" .')
for n in range(150):
    print(f'<{sys.argv[1]}> dcat:distribution [ a dcat:Distribution;',
          f'dct:description "{"tile " * 2000}"; dcat:accessURL <https://files.example/{n}> ] .')
END
}
sorted() { printf '%s\n' "$@" | LC_ALL=C sort; }
parts_of() { jq -rs 'map(select(.key | test("fedcat-part-")) | select(.stray).key) | sort[]'; }
listed() { fc "$1" list --participant "$owner" --json | parts_of; }
counted() { fc "$1" participants --json | jq --arg id "$id" 'select(.participant == $id).stray_entries'; }
api() { curl -sf "$(page hub)/v1/participants$1"; }
# shows COUNT KEY...: the other node lists these parts and no others, and counts that many
shows() {
    local count=$1 keys
    keys=$(sorted "${@:2}")
    [ "$(listed hub)" = "$keys" ] && [ "$(counted hub)" = "$count" ] &&
        [ "$(fc hub list | grep -c fedcat-part-)" = $(($# - 1)) ] &&
        [ "$(api "/$id/entries?about=1" | jq '.entries[]' | parts_of)" = "$keys" ] &&
        [ "$(api "/$id" | jq .stray_entries)" = "$count" ] &&
        [ "$(api "" | jq '[.participants[].stray_entries] | add')" = "$count" ]
}
settled() { same_digest hub shop && [ "$(api "/$id" | jq .missing)" = 0 ]; }
strays_are() {
    eventually 60 settled
    shows "$@" || fail "$(counted hub) counted, and listed: $(listed hub); expected: $*"
}

found hub shop
cd "$SCRATCH" || exit
start shop
id=$(fc hub participants --json | jq -r --arg name "$owner" 'select(.name == $name).participant')

# What belongs to a dataset, a restricted dataset or a rule, also a replaced one, is left out.
tiles $o/tiles >tiles.ttl
tiles $o/secret >secret.ttl
fc shop import tiles.ttl >/dev/null
fc shop group new own >/dev/null 2>&1
fc shop import secret.ttl --for own --keep >/dev/null 2>&1
seq 60000 >terms.txt # two pieces
fc shop rules set terms terms.txt "${signed[@]}" >/dev/null
carrier=$(fc shop history "$owner" | grep -o 'urn:fedcat:rules:[^ ]*' | sed -n 1p)
echo "shorter terms" >terms.txt
fc shop rules set terms terms.txt "${signed[@]}" >/dev/null
put_as shop $o/escaped 'https:\/\/offers.example\/escaped#fedcat-part-1'
put_as shop "$o/escaped#fedcat-part-1"
eventually 60 settled
eventually 60 shows 0 # the rules may arrive after their carriers
fc shop list --reader "$owner" >said
grep -q "$o/secret$" said
expect 1 grep -q fedcat-part- said
part=$(fc hub get $o/tiles | grep -o "$o/tiles#fedcat-part-[01]*" | sort -u | sed -n 1p)

# Every other part is listed.
put_as shop $o/plain
put_as shop $o/longer "$o/longer#fedcat-part-01"
strays=(
    "$o/absent#fedcat-part-0"
    "$o/absent#it/fedcat-part-10"
    "$o/absent#fedcat-part-0/fedcat-part-0"
    "$o/plain#fedcat-part-0"
    "$o/longer#fedcat-part-0"
    "$o/tiles#fedcat-part-000000000000"
    "$o/escaped#fedcat-part-1/fedcat-part-1"
    "$o/secret#fedcat-part-000000000000"
    "urn:fedcat:reading-key#fedcat-part-0"
    "urn:fedcat:rules:$(printf '%064d' 0)#fedcat-part-0"
    "$carrier" # a rule names its hash, but this content has another
)
for key in "${strays[@]}"; do
    jq -n --arg key "$key" '{id: $key, type: "x"}' | fc shop publish - --public >/dev/null
done
strays_are 11 "${strays[@]}"
fc hub participants | grep "$owner" | grep -q 'ok, 11 stray entries$'
[ "$(fc hub list --prefix $o/plain | grep -c '  stray$')" = 1 ]
curl -sf "$(page hub)/participants/$id" >page.html
grep -qF "$o/plain#fedcat-part-0" page.html
expect 1 grep -q 'Part [01]* of' page.html
next=
for _ in {1..50}; do
    api "/$id/entries?limit=2${next:+&after=$next}" >page.json
    jq '.entries[]' page.json
    next=$(jq -r '.next // empty' page.json)
    [ -n "$next" ] || break
done >paged.json
[ "$(parts_of <paged.json)" = "$(sorted "${strays[@]}")" ]
fc hub export --format dcat-turtle >export.ttl 2>/dev/null
expect 1 grep -q 'fedcat-part-[01]*>' export.ttl

# With the index of an earlier release they are listed at once, and counted after the rebuild.
stop hub
"$AGE_INDEX" hub/store
[ "$(listed hub)" = "$(sorted "${strays[@]}")" ]
[ "$(counted hub)" = null ]
start hub
eventually 60 shows 11 "${strays[@]}"

# The owner deletes each by its key, without --force.
for key in "${strays[@]}"; do fc shop delete "$key" >/dev/null; done
strays_are 0

# A part follows what its main entry says now.
put_as shop "$o/plain#fedcat-part-0"
strays_are 1 "$o/plain#fedcat-part-0"
put_as shop $o/plain "$o/plain#fedcat-part-0"
strays_are 0

# Governors take a stray down by its key. It stays listed, but no longer counts.
put_as shop "$o/absent#fedcat-part-0"
strays_are 1 "$o/absent#fedcat-part-0"
fc hub takedown "$owner" "$o/absent#fedcat-part-0" "${signed[@]}" >/dev/null
refused 4 "taken down" fc hub get "$o/absent#fedcat-part-0"
strays_are 0 "$o/absent#fedcat-part-0"
fc shop delete "$o/absent#fedcat-part-0" >/dev/null

# A dataset that is taken down stands for the parts that went with it, but for no later one.
fc hub takedown "$owner" $o/tiles --this-version "${signed[@]}" >/dev/null
fc hub takedown "$owner" $o/escaped "${signed[@]}" >/dev/null
strays_are 0
put_as shop "$part" "another text"
strays_are 1 "$part"
fc shop delete $o/tiles >/dev/null
strays_are 0

# More than one page of them.
seq 1100 | jq -c --arg o $o '{id: "\($o)/next/\(.)#fedcat-part-0", type: "x"}' >many.ndjson
fc shop publish many.ndjson --public >/dev/null
[ "$(listed shop)" = "$(jq -rs 'map(.id) | sort[]' many.ndjson)" ]

# An import deletes parts without a main entry, such as those of an interrupted import.
tiles $o/next/tiles >next.ttl
fc shop import next.ttl --prefix $o/next/ >/dev/null
strays_are 0
fc hub verify >/dev/null
fc shop verify >/dev/null
