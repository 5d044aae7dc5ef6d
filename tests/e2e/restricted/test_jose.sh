#!/bin/bash
# npm's jose opens the restricted entries that fedcat writes, and still writes those that
# test_restricted_vectors opens.
here=$(cd "$(dirname "$0")/.." && pwd)
. "$here/lib.sh"
require node
"$here/../tools/install_modules" "$here/../clients/jose" || fail "what package-lock.json names cannot be installed"

node "$here/../clients/jose/vectors.mjs" >"$SCRATCH/written.json" || fail "jose does not open restricted.json"
cmp "$SCRATCH/written.json" "$here/../vectors/restricted_jose.json" ||
    fail "jose no longer writes restricted_jose.json"
