#!/bin/bash
# A quota that is full is one line: which it is, how much, and what helps.
. "$(dirname "$0")/../lib.sh"

allow() { # OPTION VALUE
    fc solo admit "$SCRATCH/solo.app" --quiet --key "$SCRATCH/alice.key" --key "$SCRATCH/bruno.key" \
        --submit --out "$SCRATCH/solo.cert" "$@" >/dev/null
}
datasets() { # FROM TO: a catalogue of them
    echo '@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> .'
    for i in $(seq "$1" "$2"); do
        echo "<https://data.example/$i> a dcat:Dataset ; dct:title \"Set $i\" ."
    done
}

found solo
datasets 1 40 >"$SCRATCH/forty.ttl"
allow --quota-entries 25
refused 3 '^15 skipped: the participant.s quota of 25 entries is full; .*--quota-entries' \
    fc solo import "$SCRATCH/forty.ttl"
grep -q '25 new, 0 changed, 0 unchanged, 0 deleted, 15 failed' "$SCRATCH/out" || fail "$(cat "$SCRATCH/out")"
expect 3 fc solo import "$SCRATCH/forty.ttl" --json >"$SCRATCH/json" 2>/dev/null
jq -e '.failed | length == 15 and (.[0].entry | startswith("https://data.example/"))' \
    "$SCRATCH/json" >/dev/null || fail "$(cat "$SCRATCH/json")"
offer "$SCRATCH/offers" one
refused 2 '^1 skipped: the participant.s quota of 25 entries is full' fc solo publish "$SCRATCH/offers"

allow --quota-entries 1000 --quota-bytes 32KiB
refused 3 'skipped: the participant.s quota of 32 KiB is full; .*--quota-bytes' \
    fc solo import "$SCRATCH/forty.ttl"
allow --quota-bytes 1GB
fc solo import "$SCRATCH/forty.ttl" >/dev/null

# An entry that was taken down counts as new, and only as failed if the node rejects it.
fc solo takedown "Operator of solo" https://data.example/1 --local --reason test --quiet
allow --quota-bytes 32KiB
datasets 1 2 | sed 's/Set 1/A longer title than before/' >"$SCRATCH/two.ttl"
refused 3 'quota of 32 KiB is full' fc solo import --keep "$SCRATCH/two.ttl"
grep -q '\b0 new, 0 changed, 1 unchanged, 0 deleted, 1 failed' "$SCRATCH/out" || fail "$(cat "$SCRATCH/out")"

# The same goes for a row of a sheet.
printf '%s\n' ID,Title "https://data.example/1,$(printf 'Long %.0s' {1..40})" >"$SCRATCH/one.csv"
fc solo import --keep "$SCRATCH/one.csv" >"$SCRATCH/out" 2>&1 && fail "the quota was ignored"
grep -q '\b0 new, 0 changed, .* 1 failed' "$SCRATCH/out" || fail "$(cat "$SCRATCH/out")"
