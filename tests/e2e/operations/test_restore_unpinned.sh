#!/bin/bash
# Without the operator's pin, a restored node keeps another member's feed under its old key, so no
# peer ever seems to have all that this node has. Waiting for peers is no remedy; the pin is.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../recovery.sh"

governors=(--key "$SCRATCH/alice.key" --key "$SCRATCH/carla.key")
found hub a
start a
to_safe a
to_safe hub
put hub first
eventually 60 holds a first
fc a backup "$SCRATCH/backup"
lose a

for rival in left right; do
    fc hub charter rotate --name "Rival $rival" --allow-rival "${governors[@]}" --out "$SCRATCH/$rival.fcr"
done
fc hub submit "$SCRATCH/left.fcr"
fc hub submit --allow-rival "$SCRATCH/right.fcr"
left=$(fc hub show "$SCRATCH/left.fcr" --json | jq -r '.[1].hash')
fc hub charter pin "$left"
fc hub admit "$SCRATCH/hub.app" "${governors[@]}" --out "$SCRATCH/renewed.cert" --submit
fc hub recover "Operator of hub" --recovery "$SCRATCH/safe-hub/recovery-operator.key"
put hub second

restore=(fc a restore "$SCRATCH/backup" --recovery "$SCRATCH/safe-a" --via "$(page hub)")
expect 3 "${restore[@]}" --wait 3s 2>"$SCRATCH/said"
grep -q "fedcat charter pin" "$SCRATCH/said" || fail "no advice to pin: $(cat "$SCRATCH/said")"
fc a charter pin "$left"
"${restore[@]}"
holds a second
