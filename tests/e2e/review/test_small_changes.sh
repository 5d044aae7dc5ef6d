#!/bin/bash
# A small change does not fetch a large feed.
here=$(cd "$(dirname "$0")" && pwd)
. "$here/../lib.sh"
# shellcheck source=tests/e2e/review/small_changes.sh
. "$here/small_changes.sh"

cd "$SCRATCH" || exit
found solo
sizes_sheet large 5000 20 >large.csv
fc solo import --quiet large.csv >/dev/null

# The feed's documents have 5 MB, and its keys 0.4 MB. Only the import of a catalogue lists those.
stays_small() { # NAME ARGUMENT...
    local bytes limit=100000
    [[ $1 != *catalogue* ]] || limit=1000000
    bytes=$(python3 "$here/exchanged_bytes.py" solo "$FEDCAT" "${@:2}" --home "$SCRATCH/solo" 2>out) ||
        fail "$1: $(cat out)"
    [ "$bytes" -lt $limit ] || fail "$1: $bytes bytes"
}
small_changes stays_small --with-sizes
grep -q '24 deleted' out || fail "$(cat out)"
