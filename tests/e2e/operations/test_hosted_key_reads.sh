#!/bin/bash
# The event loop does not read every hosted key for each command, but notices a new one at once.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"

GUESTS=40

loop_reads() { awk '/^syscr/ { print $2 }' "/proc/${PID[hub]}/task/${PID[hub]}/io"; }

# Prints how many read calls the event loop makes for ten publishes.
reads_for_ten_publishes() { # PREFIX
    local before number
    before=$(loop_reads)
    for number in $(seq 10); do
        offer "$SCRATCH/offers" "$1$number"
        fc hub publish --quiet --as operator "$SCRATCH/offers/$1$number.json" >/dev/null
    done
    echo $(($(loop_reads) - before))
}

found hub
[ -r "/proc/${PID[hub]}/task/${PID[hub]}/io" ] || {
    echo "SKIP: this kernel does not count the reads of a thread"
    exit 77
}
alone=$(reads_for_ten_publishes first)
for number in $(seq $GUESTS); do
    fc hub key new feed "guest$number" >/dev/null 2>&1
done
with_guests=$(reads_for_ten_publishes second)
# The keys may be read a few times, by the first command and by periodic tasks.
[ "$with_guests" -lt $((alone + 10 * GUESTS)) ] ||
    fail "ten publishes took $alone reads alone, and $with_guests beside $GUESTS hosted keys"

fc hub key new feed late >/dev/null 2>&1
fc hub key new recovery late >/dev/null 2>&1
fc hub apply --name Latecomer --country DE --url https://late.example --keys late --node-key none \
    --federation "$SCRATCH/charter.fcr" --out "$SCRATCH/late.app" >/dev/null
fc hub admit "$SCRATCH/late.app" --records "$SCRATCH/charter.fcr" --days 2 \
    --key "$SCRATCH/alice.key" --key "$SCRATCH/bruno.key" --out "$SCRATCH/late.cert" >/dev/null
fc hub submit "$SCRATCH/late.cert" >/dev/null
fc hub status --json >"$SCRATCH/status.json" || true
jq -e '.certificates_ending | any(.name == "Latecomer")' "$SCRATCH/status.json" >/dev/null ||
    fail "status does not list the expiring certificate of a key that has just been made"
