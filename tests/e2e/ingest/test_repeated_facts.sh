#!/bin/bash
# A size that repeats cells of its service, or whose statements are reordered, passes the same filters.
. "$(dirname "$0")/../lib.sh"
script=$(realpath "$(dirname "$0")/repeated_facts.py")
. "$(dirname "$0")/../standing.sh"

python3 -B "$script" "${SEED:-1}" "$FEDCAT" "$SCRATCH/hub"
