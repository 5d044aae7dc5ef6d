#!/bin/bash
# A backup from before a dispute lacks the operator's pin, so a later revocation does not count on
# the new machine, and every peer seems to lack a feed. The remedy is the pin, never --caught-up.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../recovery.sh"

governors=(--key "$SCRATCH/alice.key" --key "$SCRATCH/carla.key")
found hub a
start a
host_tenant hub
to_safe a
put hub hosted --as tenant.example
eventually 60 holds a hosted
fc a backup "$SCRATCH/backup"
put a later
eventually 60 holds hub later
lose a

for rival in left right; do
    fc hub charter rotate --name "Rival $rival" --allow-rival "${governors[@]}" --out "$SCRATCH/$rival.fcr"
done
fc hub submit "$SCRATCH/left.fcr"
fc hub submit --allow-rival "$SCRATCH/right.fcr"
left=$(fc hub show "$SCRATCH/left.fcr" --json | jq -r '.[1].hash')
fc hub charter pin "$left"
fc hub revoke Tenant --remove --reason test "${governors[@]}" --out "$SCRATCH/revocation.fcr" --submit
eventually 60 lacks hub hosted

restore=(fc a restore "$SCRATCH/backup" --recovery "$SCRATCH/safe-a" --via "$(page hub)")
names_the_pin() { ! "${restore[@]}" --wait 3s 2>"$SCRATCH/said" && grep -q "fedcat charter pin" "$SCRATCH/said"; }
eventually 60 names_the_pin
grep -q -- --caught-up "$SCRATCH/said" && fail "advice that loses entries: $(cat "$SCRATCH/said")"
fc a charter pin "$left"
"${restore[@]}"
holds a later
lacks a hosted

# Since the backup, the certificate was renewed under the pinned charter and its feed key replaced.
# A recovery of the old certificate would displace that key, and all nodes would drop the feed.
start a
fc hub admit "$SCRATCH/a.app" "${governors[@]}" --out "$SCRATCH/renewed.cert" --submit
renewed() { [ "$(fc a log --type certificate --json | grep -o '"g":2' | wc -l)" -gt 0 ]; }
eventually 60 renewed
fc a recover "Operator of a" --recovery "$SCRATCH/safe-a/recovery-operator.key"
put a last
eventually 60 holds hub last
restore+=(--replaces "$(node_key a)")
lose a
expect 5 "${restore[@]}" --wait 3s 2>"$SCRATCH/said"
grep -q "fedcat charter pin" "$SCRATCH/said"
holds hub last
fc a charter pin "$left"
"${restore[@]}"
holds a last
