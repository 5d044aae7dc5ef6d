#!/bin/bash
# One request tests a limited number of parts. A feed with more is not counted, but all its strays
# are still listed.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../recovery.sh"
: "${AGE_INDEX:?the program that makes an index old}"

o=https://offers.example
owner="Operator of shop"

# publish_parts KEY COUNT: an entry, and the parts that it refers to
publish_parts() {
    python3 - "$1" "$2" <<'EOF' | fc shop publish - --public >/dev/null
import json, sys
ends = [f"#fedcat-part-{n:b}" for n in range(int(sys.argv[2]))]
print(json.dumps({"id": sys.argv[1], "type": "x", "description": " ".join(ends)}))
for end in ends:
    print(json.dumps({"id": sys.argv[1] + end, "type": "x"}))
EOF
}
sorted() { printf '%s\n' "$@" | LC_ALL=C sort; }
parts_of() { jq -rs 'map(select(.stray).key) | sort[]'; }
listed() { fc shop list --json | parts_of; }
counted() { fc shop participants --json | jq .stray_entries; }
api() { curl -sf "$(page shop)/v1/participants$1"; }

found shop
cd "$SCRATCH" || exit
id=$(fc shop participants --json | jq -r .participant)

# Exactly as many parts as are counted. Most requests of `list` find no stray among them.
strays=("$o/big#fedcat-part-00" "$o/absent#fedcat-part-0" "$o/other#fedcat-part-1")
printf '{"id": "%s", "type": "x"}\n' "${strays[@]}" | fc shop publish - --public >/dev/null
publish_parts $o/big 19997
[ "$(counted)" = 3 ]
[ "$(api "" | jq '.participants[].stray_entries')" = 3 ]

# One more is too many.
publish_parts $o/more 1
[ "$(counted)" = null ]
[ "$(api "/$id" | jq .stray_entries)" = null ]
[ "$(api "" | jq '.participants[].stray_entries')" = null ]
fc shop participants >said 2>&1
grep "$owner" said | grep -q 'stray entries not counted (too many parts; see fedcat list)$'
expect 1 grep -q 'search index' said
[ "$(listed)" = "$(sorted "${strays[@]}")" ]

# A page of the feed's list ends early among so many parts, and the next one continues.
publish_parts $o/more 10
api "/$id/entries?limit=1000" >page.json
api "/$id/entries?limit=1000&after=$(jq -er .next page.json)" >last.json
[ "$(jq .next last.json)" = null ]
[ "$(jq '.entries[]' page.json last.json | parts_of)" = "$(sorted "${strays[@]}")" ]
curl -sf "$(page shop)/participants/$id" >page.html
grep -q "after=$(jq -r .next page.json)" page.html

# The list also continues without the index.
stop shop
"$AGE_INDEX" shop/store
[ "$(listed)" = "$(sorted "${strays[@]}")" ]
