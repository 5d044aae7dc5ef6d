#!/bin/bash
# An operator was frozen and admitted again under a charter that only the other nodes have pinned.
# If its new machine recovered the old certificate, the freeze would apply again on every node.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../recovery.sh"

governors=(--key "$SCRATCH/alice.key" --key "$SCRATCH/carla.key")
found hub a
start a
to_safe a
put a first
eventually 60 holds hub first
lose a

for rival in left right; do
    fc hub charter rotate --name "Rival $rival" --allow-rival "${governors[@]}" --out "$SCRATCH/$rival.fcr"
done
fc hub submit "$SCRATCH/left.fcr"
fc hub submit --allow-rival "$SCRATCH/right.fcr"
left=$(fc hub show "$SCRATCH/left.fcr" --json | jq -r '.[1].hash')
fc hub charter pin "$left"
fc hub revoke "Operator of a" --last-valid 1.1 --reason test "${governors[@]}" --out "$SCRATCH/freeze.fcr" --submit
fc hub admit "$SCRATCH/a.app" "${governors[@]}" --out "$SCRATCH/readmitted.cert" --submit
all_ok hub

federation=$(fc hub status --json | jq -r .federation)
restore=(fc a restore "$(page hub)" --federation "$federation" --recovery "$SCRATCH/safe-a" --address none)
status=0
"${restore[@]}" --wait 3s 2>"$SCRATCH/said" || status=$?
all_ok hub || fail "the restore has undone the readmission: $(fc hub participants)"
[ $status -eq 5 ] || fail "status $status: $(cat "$SCRATCH/said")"
grep -q "fedcat charter pin" "$SCRATCH/said" || fail "no advice to pin: $(cat "$SCRATCH/said")"

fc a charter pin "$left"
"${restore[@]}"
holds a first
start a
put a second
eventually 60 holds hub second
all_ok hub
