#!/bin/bash
# One hub serves 36 dial-only providers, also after a crash, and handles its open file limit.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../providers.sh"

mapfile -t providers < <(seq -f 'p%g' 36)
found hub
for node in "${providers[@]}"; do add_provider hub "$node"; done
start_all "${providers[@]}"
eventually 120 in_sync_with hub 36
# If a provider's first dial timed out, it may sync with the hub as a bootstrap peer, hang up, and
# only then choose it as its hub. So the list can be short for a few seconds.
lists_all_providers() { [ "$(fc hub peers --json | jq length)" = 36 ]; }
eventually 60 lists_all_providers
spreads p1 first hub "${providers[@]}"

# The hub comes back with a soft limit that is too low for its providers, and a low hard limit.
kill_hard hub
(ulimit -Sn 48 && ulimit -Hn 1024 && exec "$FEDCAT" run --home "$SCRATCH/hub") 2>>"$SCRATCH/hub.log" &
# shellcheck disable=SC2034 # lib.sh stops it
PID["hub"]=$!
eventually 120 in_sync_with hub 36
grep -q 'limit of 1024 open files allows only 170 of 2048 links' "$SCRATCH/hub.log" ||
    fail "no warning about the open file limit"
spreads p36 second hub "${providers[@]}"
