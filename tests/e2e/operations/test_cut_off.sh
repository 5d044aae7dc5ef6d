#!/bin/bash
# A command whose node goes away says why, whether it may have changed something, and what to do.
# test_meanwhile.sh covers a shutdown in the middle of a request.
. "$(dirname "$0")/../lib.sh"

found solo
offer "$SCRATCH/in" one
fc solo publish --quiet "$SCRATCH/in" >/dev/null
echo '<urn:set> a <http://www.w3.org/ns/dcat#Dataset>; <http://purl.org/dc/terms/title> "Set" .' >"$SCRATCH/set.ttl"
unchanged='it has changed nothing, so run the command again'
changed='changes may have been made, and it is safe to run the command again'

# cut_off OUTCOME COMMAND...: it says so at every request; OUTCOME is that of its last failure
cut_off() {
    local outcome=$1
    shift
    python3 "$(dirname "$0")/../cut_off.py" "$SCRATCH/solo" "$FEDCAT" "$@" --home "$SCRATCH/solo" >"$SCRATCH/runs"
    ! grep -v '^[06] .*the node crashed or was killed before it answered' "$SCRATCH/runs" || fail "$*"
    ! grep -w closed "$SCRATCH/runs" || fail "$* says \"closed\""
    [[ $(grep '^6' "$SCRATCH/runs" | tail -n 1) = *"$outcome"* ]] || fail "$*: $(cat "$SCRATCH/runs")"
}
offer "$SCRATCH/in" another
cut_off "$changed" publish "$SCRATCH/in"
cut_off "$changed" import "$SCRATCH/set.ttl"
cut_off "$changed" set-status deprecated https://offers.example/one
cut_off "$changed" reading-key new
cut_off "$unchanged" verify
cut_off "$unchanged" export
cut_off "$unchanged" search offer
cut_off "$unchanged" status
grep -q '^0 .*the output may be incomplete' "$SCRATCH/runs" || fail "a partial status is not marked"
cut_off "$unchanged" backup "$SCRATCH/backup"

# The real thing: a frozen node is killed while a command waits for it.
kill -STOP "${PID[solo]}"
eventually 60 grep -q '^State:.T' "/proc/${PID[solo]}/status"
sockets() { grep -c " $SCRATCH/solo/fedcat.sock$" /proc/net/unix; }
before=$(sockets)
"$FEDCAT" digest --home "$SCRATCH/solo" 2>"$SCRATCH/err" &
waiting=$!
connected() { [ "$(sockets)" -gt "$before" ]; }
eventually 60 connected
kill_hard solo
expect 6 wait $waiting
grep -q "crashed or was killed before it answered; $unchanged" "$SCRATCH/err" || fail "$(cat "$SCRATCH/err")"
