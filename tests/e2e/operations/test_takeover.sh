#!/bin/bash
# A standby node takes over publishing; the old node returns, stops signing and forks nothing.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../recovery.sh"

found hub main
start main
host_tenant main
to_safe main
fc standby init >/dev/null
fc standby join "$SCRATCH/bootstrap.json"
fc main node add "$(node_key standby)"
put main kept
put main hosted --as tenant.example
eventually 60 knows hub "$(node_key standby)"
eventually 60 same_digest hub main
for name in kept hosted; do eventually 60 holds hub $name; done
stop main
put main lost --force=unconfirmed # signed while no peer listens

# What interrupted attempts leave: a key without a counter, and a counter without a key.
fc standby key new feed operator-next-2 >/dev/null
fc standby key new feed tenant.example-next-2 >/dev/null
rm "$SCRATCH"/standby/keys/feed-{operator-next-2.key.count*,tenant.example-next-2.key}

# The standby has never run, so it has to catch up first.
fc standby takeover --recovery "$SCRATCH/safe-main" --json >"$SCRATCH/out"
jq -e '[.participants[] | select(.kept) | .key] == ["operator", "tenant.example"]' "$SCRATCH/out"
start standby
put standby new
put standby hosted-new --as tenant.example

start main
eventually 60 same_digest hub standby main
for name in kept hosted new hosted-new; do eventually 60 holds main $name; done
lacks main lost
refused 5 "was replaced with the recovery key" put main again
eventually 60 grep -q "stopped signing with keys/feed-operator.key" "$SCRATCH/main.log"
all_ok hub
[ "$(fc main node | wc -l)" = 2 ] || fail "a replaced key prevents the listing"
refused 4 "fedcat \(repair\|takeover\)" put hub other --as tenant.example

# Without peers nothing changes unless the operator insists; a copied key is never used.
stop hub
stop standby
stop main
cp "$SCRATCH"/standby/keys/feed-operator.key{,.count0,.count1} "$SCRATCH/standby/taken-over" \
    "$SCRATCH/main/keys"
mv "$SCRATCH/main/keys/taken-over" "$SCRATCH/main"
takeover=(fc main takeover --recovery "$SCRATCH/safe-main/recovery-operator.key")
expect 1 "${takeover[@]}" --wait 200ms 2>"$SCRATCH/said"
grep -q "nothing was taken over" "$SCRATCH/said"
# If the node that the command has started ends, as it does when its port is taken, its log is shown.
"$FEDCAT" "${takeover[@]:2}" --home "$SCRATCH/main" 2>"$SCRATCH/said" &
command=$!
eventually 60 grep -q "still waiting" "$SCRATCH/said"
pkill -P $command
expect 6 wait $command
grep -q "running in $SCRATCH/main" "$SCRATCH/said"
grep -q "catch-up.log" "$SCRATCH/said"
"${takeover[@]}" --caught-up --json | jq -e '.peers == 0 and .participants[0].recovered'
put main back
