#!/bin/bash
# Whatever is appended to a buyers' cell or heading voids its promise. SEED chooses other additions.
. "$(dirname "$0")/../lib.sh"

generator=$(realpath "$(dirname "$0")/appended_text.py")
found solo
cd "$SCRATCH" || exit
python3 "$generator" "${SEED:-1}" "$FEDCAT" "$SCRATCH/solo"

# All that was kept as text survives an export.
fc solo import --strict exported.csv >out 2>err || fail "$(cat err)"
grep -q ' 0 new, 0 changed' out || fail "$(cat out)"
