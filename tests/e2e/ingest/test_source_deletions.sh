#!/bin/bash
# Sources delete only on positive evidence, also when a portal changes and fails while it is read.
# CHANGING_SEEDS=N runs the property test with N seeds in place of one.
here=$(dirname "$0")/..
# shellcheck source=tests/e2e/lib.sh
. "$here/lib.sh"

found solo
stop solo # each test harvests into its own copy of this home
export FEDCAT SCRATCH
python3 -B -m unittest discover --start-directory "$here/changing" --pattern 'check_*.py' "$@"
