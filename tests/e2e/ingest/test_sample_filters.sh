#!/bin/bash
# Which of the buyers' filters the samples and the public Gaia-X credentials pass. A change shows in
# tests/golden/filters-*.txt; FEDCAT_GOLDEN_WRITE=1 rewrites those.
. "$(dirname "$0")/../lib.sh"
root=$(cd "$(dirname "$0")/../../.." && pwd)
queries=(hosting-only:{EU,EEA} jurisdiction-only:{EU,EEA} {hosting,jurisdiction}:US
    certified:{iso-27001,iso-27017,secnumcloud,c5,hds,cyber-essentials,pci-dss,csa-star,gaia-x}
    price:{free,paid,on-request} "price:<1000000EUR/month" exit:stated -lifecycle:current)

check() { # NODE FOLDER...
    local query golden=$root/tests/golden/filters-$1.txt
    # Some of the files are not documents, or repeat a key.
    find "${@:2}" -type f | LC_ALL=C sort | while read -r file; do
        fc "$1" publish --quiet "$file" >/dev/null 2>&1 || true
    done
    for query in "${queries[@]}"; do
        echo "$query"
        { fc "$1" search --json --limit 200 "kind:service $query" || [ $? = 4 ]; } |
            jq -r '.hits[] | select(.partial | not) | "    " + .key' | LC_ALL=C sort
    done >"$SCRATCH/got"
    if [ -n "${FEDCAT_GOLDEN_WRITE:-}" ]; then cp "$SCRATCH/got" "$golden"; fi
    diff -u "$golden" "$SCRATCH/got" || fail "the answers differ from $golden"
}

# A stopped node resolves links before a command ends.
found samples
stop samples
cp -r "$SCRATCH/samples" "$SCRATCH/published"
check samples "$root/node/samples"
if have_data gaia-x/loire gaia-x/tagus; then
    check published "$DATA/gaia-x/loire" "$DATA/gaia-x/tagus"
fi
