#!/bin/bash
# search --follow: what comes to a node and is found, once and in order, through its restart.
. "$(dirname "$0")/../lib.sh"
require node

found solo
offer "$SCRATCH/first" old "storage of old"
fc solo publish "$SCRATCH/first" >/dev/null
"$FEDCAT" search storage --follow --json --home "$SCRATCH/solo" >"$SCRATCH/json" &
PID["json"]=$!
"$FEDCAT" search storage --follow --home "$SCRATCH/solo" >"$SCRATCH/text" 2>&1 &
PID["text"]=$!
mkfifo "$SCRATCH/pipe"
# While the pipe is full it does not react to SIGTERM, so a failing test has to kill it.
timeout --foreground --kill-after=5 0 \
    "$FEDCAT" search storage --follow --json --home "$SCRATCH/solo" >"$SCRATCH/pipe" &
PID["piped"]=$!
read_pipe() {
    cat <&"$pipe" >>"$SCRATCH/piped" &
    PID["reader"]=$!
}
exec {pipe}<"$SCRATCH/pipe"
read_pipe

told() { # KEY...: exactly these were told, in this order
    sed 's/.*"key":"https:..offers.example.\([^"]*\)".*/\1/' "$SCRATCH/json" | sed '/^marker$/d' >"$SCRATCH/keys"
    printf '%s\n' "$@" | cmp -s - "$SCRATCH/keys"
}
# Only what comes after their first request is reported, so a marker is changed until all report it.
round=0
all_follow() {
    round=$((round + 1))
    offer "$SCRATCH/marker" marker "storage $round"
    fc solo publish "$SCRATCH/marker"
    grep -q marker "$SCRATCH/json" && grep -q marker "$SCRATCH/text" && grep -q marker "$SCRATCH/piped"
}
eventually 60 all_follow
kill_hard reader # from now on the pipe fills
offer "$SCRATCH/second" one "storage of a new kind"
offer "$SCRATCH/second" other "nothing of that sort"
fc solo publish "$SCRATCH/second" >/dev/null
eventually 30 told one
fc solo set-status deprecated https://offers.example/old >/dev/null
eventually 30 told one old
fc solo delete https://offers.example/one >/dev/null

# What is published while the node is away, or just before, comes once it is back.
stop solo
offer "$SCRATCH/third" two "more storage"
fc solo publish "$SCRATCH/third" >/dev/null
eventually 30 grep -q "waiting for it to start" "$SCRATCH/text"
start solo
eventually 30 told one old two
# shellcheck disable=SC2016 # it is JavaScript that expands
node -e 'for (let i = 0; i < 600; i++) console.log(JSON.stringify({
    "@context": ["https://www.w3.org/ns/credentials/v2"], id: `https://offers.example/many/${i}`,
    type: ["VerifiableCredential"], issuer: "did:web:offers.example",
    credentialSubject: { id: `https://offers.example/many/${i}#it`, type: "gx:ServiceOffering",
        "gx:name": i % 3 ? `Many ${i}` : `Storage ${i}` } }))' >"$SCRATCH/many.ndjson"
fc solo publish "$SCRATCH/many.ndjson" >/dev/null
many() {
    [ "$(grep -vc marker "$SCRATCH/json")" = 203 ]
}
eventually 60 many
[ "$(sort -u "$SCRATCH/json" | grep -vc marker)" = 203 ] || fail "something was told twice"
eventually 60 grep -q "^Offer two" "$SCRATCH/text"

# A follower that is stuck in the middle of a batch while the node restarts loses nothing.
stop solo
start solo
read_pipe
piped_all() { [ "$(grep -c '"key":"https://offers.example/many/' "$SCRATCH/piped")" = 200 ]; }
eventually 60 piped_all

# It ends when it is asked to, with all that was told written out.
stop json
kill -INT "${PID[text]}"
wait "${PID[text]}" || fail "it did not end cleanly"
unset "PID[text]"
many || fail "more was told at the end"
expect 2 fc solo search storage --follow --facets 2>/dev/null
expect 4 fc nobody search storage --follow 2>/dev/null
