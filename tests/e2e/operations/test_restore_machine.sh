#!/bin/bash
# One command replaces a dead machine, and nothing that was published after the backup is lost.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../recovery.sh"

found hub a
start a
host_tenant a
to_safe a
printf 'a long passphrase\n' | (umask 077; cat >"$SCRATCH/pass")
fc a key seal "$SCRATCH/safe-a/recovery-operator.key" --passphrase-file "$SCRATCH/pass"
export FEDCAT_PASSPHRASE_FILE=$SCRATCH/pass
expect 1 setsid --wait "$FEDCAT" key seal "$SCRATCH/safe-a/recovery-operator.key" 2>"$SCRATCH/said"
grep -q "new passphrase must be typed" "$SCRATCH/said" || fail "$(cat "$SCRATCH/said")"
put a erased
fc a token new shop --any >/dev/null
fc a grant add "$(printf '%064d' 1)" --participant Tenant --read
grants=$(fc a grant list --json | jq -c '[.user, .participant, .role]')
fc a backup "$SCRATCH/backup"
put a later
put a hosted --as tenant.example
fc a delete https://offers.example/erased
eventually 60 same_digest hub a
dead=$(node_key a)
lose a

# The separate steps say what is missing.
fc a restore "$SCRATCH/backup" 2>"$SCRATCH/said"
grep -q "peers will refuse" "$SCRATCH/said"
refused 5 "would roll back" fc a recover "Operator of a" --name operator \
    --recovery "$SCRATCH/safe-a/recovery-operator.key"
refused 2 "operator is missing" fc a restore --recovery "$SCRATCH/safe-a/recovery-tenant.example.key"

# With a backup, hosted participants and a new address.
address=127.0.0.1:$(new_port)
restore=(fc a restore "$SCRATCH/backup" --recovery "$SCRATCH/safe-a" --via "$(page hub)"
    --address "$address" --listen "tcp://$address")
"${restore[@]}" >"$SCRATCH/out" 2>"$SCRATCH/said" || fail "$(cat "$SCRATCH/said")"
grep -q "token shop is not restored" "$SCRATCH/said"
grep -q "grants are not restored" "$SCRATCH/said"
jq -r '.grants[] | "\(.user) --participant \(.participant) --role \(.role)"' \
    "$SCRATCH/a/restored-from.json" | xargs -L 1 "$FEDCAT" grant add --home "$SCRATCH/a"
[ "$(fc a grant list --json | jq -c '[.user, .participant, .role]')" = "$grants" ]
[ "$(grep -c "now publishes from this node. Kept up to version 1\." "$SCRATCH/out")" = 2 ]
refused 1 "add --force" "${restore[@]}"
fc a restore --recovery "$SCRATCH/safe-a" --json | jq -e '.peers == 1 and all(.participants[]; .recovered | not)'
knows hub "$(node_key a)"
knows hub "$dead" && fail "the dead node is still a member"
curl -s "$(page hub)/v1/nodes" | grep -q "tcp://$address"
start a
put a new
put a hosted-new --as tenant.example
eventually 60 same_digest hub a
for name in later hosted new hosted-new; do holds hub $name; done
lacks a erased

# The same backup again, which predates those recoveries, and a file instead of a member's page.
dead=$(node_key a)
lose a
restore=(fc a restore "$SCRATCH/backup" --recovery "$SCRATCH/safe-a/recovery-operator.key")
# First it is killed at its first message, which a full pipe holds up, just after the store is in place.
python3 - "$SCRATCH/a/store/data.mdb" "$FEDCAT" "${restore[@]:2}" --home "$SCRATCH/a" <<'END'
import fcntl, os, subprocess, sys, time
_, full = os.pipe()
os.write(full, bytes(fcntl.fcntl(full, fcntl.F_GETPIPE_SZ)))
command = subprocess.Popen(sys.argv[2:], stderr=full)
deadline = time.monotonic() + 60
while not os.path.exists(sys.argv[1]) and time.monotonic() < deadline:
    time.sleep(0.02)
command.kill()
command.wait()
sys.exit(not os.path.exists(sys.argv[1]))
END
expect 1 "${restore[@]}" --wait 200ms 2>"$SCRATCH/said"
grep -q "fedcat review new-node.fcr" "$SCRATCH/said"
fc hub backup "$SCRATCH/another"
refused 1 "add --force" fc a restore "$SCRATCH/another" --recovery "$SCRATCH/safe-a"
fc hub review "$SCRATCH/a/new-node.fcr"
"${restore[@]}" 2>"$SCRATCH/said" || fail "$(cat "$SCRATCH/said")"
grep -q "also had the feed key tenant.example" "$SCRATCH/said"
holds a new
# That backup names a node that was already retired, so its successor is dropped by hand.
fc a node drop "$dead"
start a
eventually 60 same_digest hub a
gone() { ! knows hub "$dead"; }
eventually 60 gone

# No backup at all.
lose a
restore=(fc a restore "$(page hub)" --recovery "$SCRATCH/safe-a")
expect 2 "${restore[@]}" 2>/dev/null </dev/null # the federation's id is not confirmed
"${restore[@]}" --federation "$(fc hub status --json | jq -r .federation)"
start a
put a last --as tenant.example
put a very-last
eventually 60 same_digest hub a
for name in later hosted-new last very-last; do holds hub $name; done
[ "$(fc a node | wc -l)" = 1 ] || fail "a dead node was not retired"
all_ok hub

# The nodes that were replaced do not count, so leaving is not mistaken for a theft.
fc a leave --yes --force >"$SCRATCH/out" 2>&1 || fail "$(cat "$SCRATCH/out")"
fc a status >"$SCRATCH/out" || true
grep -q "^operator *has left" "$SCRATCH/out" || fail "$(cat "$SCRATCH/out")"
