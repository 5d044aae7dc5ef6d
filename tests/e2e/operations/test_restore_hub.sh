#!/bin/bash
# The only hub of a federation is replaced: alone, and then with a member that only dials out.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../recovery.sh"

found hub
to_safe hub
put hub first
fc hub backup "$SCRATCH/alone"
lose hub
restore=(fc hub restore "$SCRATCH/alone" --recovery "$SCRATCH/safe-hub")
expect 1 "${restore[@]}" --wait 100ms 2>"$SCRATCH/said"
grep -q "no other node, add --caught-up" "$SCRATCH/said"
"${restore[@]}" --caught-up
start hub
fc hub status --check
fc hub bootstrap --out "$SCRATCH/bootstrap.json"

fc spoke init >/dev/null
fc spoke join "$SCRATCH/bootstrap.json"
admit spoke
fc hub submit "$SCRATCH/spoke.cert"
start spoke
fc hub backup "$SCRATCH/backup"
# The governors renew the certificate after the backup; a restore from a file must not undo that.
fc hub apply --name "Renamed Hub" --country DE --url https://hub.example \
    --recovery "$SCRATCH/safe-hub/recovery-operator.key" --out "$SCRATCH/renewal.app" >/dev/null
fc hub admit "$SCRATCH/renewal.app" --key "$SCRATCH/alice.key" --key "$SCRATCH/bruno.key" \
    --out "$SCRATCH/renewal.cert" --submit >/dev/null
put hub later
eventually 60 holds spoke later
knows_renewal() { fc spoke participants --json | jq -se 'any(.name == "Renamed Hub")'; }
eventually 60 knows_renewal
lose hub

address=127.0.0.1:$(new_port)
restore=(fc hub restore "$SCRATCH/backup" --recovery "$SCRATCH/safe-hub" --address "$address"
    --listen "tcp://$address")
expect 1 "${restore[@]}" --wait 100ms 2>/dev/null
fc spoke submit "$SCRATCH/hub/new-node.fcr"
"${restore[@]}"
start hub
put hub last
eventually 90 holds spoke last
holds spoke later
fc spoke participants --json | jq -se 'any(.name == "Renamed Hub" and .g == 2)'
all_ok spoke
