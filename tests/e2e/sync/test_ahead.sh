#!/bin/bash
# What a participant publishes is at peers before the store that it was published at has it. A crash in
# between, and a disk that is full just then: in the end all hold the same, and the feed goes on.
. "$(dirname "$0")/../lib.sh"

# publish NAME: an entry that does not compress
publish() {
    printf '{"id":"https://ahead.example/%s","type":"x","text":"%s"}' "$1" "$(head -c 20000 /dev/urandom |
        base64 -w 0)" | fc source publish - 2>"$SCRATCH/err"
}
has() {
    fc "$1" get "https://ahead.example/$2"
}
# that of the numbers which arrivals have at the source
epoch() {
    curl -s "$(sed -n 's/.*answers at //p' "$SCRATCH/source.log" | tail -n 1)/v1/changes" | field cursor |
        cut -d. -f1
}

found source peer
start peer
publish first >/dev/null
publish second >/dev/null
eventually 60 same_digest source peer

# A crash: the store as it was before, the counter as it was after.
before=$(epoch)
stop source
cp -a "$SCRATCH/source/store" "$SCRATCH/store"
start source
[ "$(epoch)" = "$before" ] || fail "after a clean stop arrivals have other numbers"
eventually 60 same_digest source peer
publish ahead >/dev/null
eventually 60 has peer ahead
kill_hard source
rm -r "$SCRATCH/source/store"
cp -a "$SCRATCH/store" "$SCRATCH/source/store"
start source
eventually 60 curl -sf "$(sed -n 's/.*answers at //p' "$SCRATCH/source.log" | tail -n 1)/healthz"
renumbered() { [[ $(epoch) != "$before" && -n $(epoch) ]]; } # or lost numbers would be used again
eventually 60 renumbered
publish third >/dev/null
eventually 60 same_digest source peer
has source ahead >/dev/null || fail "what peers had is lost"

# A full disk that the node cannot foresee, here a limit on the size of files: whoever publishes is
# told that the outcome is unknown, again and again, and peers may have the change.
fill_and_free() { # ROUND: sets `sent` if the peer got the first entry that was refused
    local refused=() i
    prlimit --pid "${PID[source]}" --fsize="$(stat -c %s "$SCRATCH/source/store/data.mdb"):"
    for i in $(seq 1 40); do
        publish "full-$1-$i" >/dev/null || refused+=("full-$1-$i")
        [ ${#refused[@]} -lt 3 ] || break
    done
    [ ${#refused[@]} = 3 ] || fail "the disk is not full"
    grep -qi "no space left" "$SCRATCH/err" || fail "$(cat "$SCRATCH/err")"
    is_unknown=$(grep -c "the outcome is unknown" "$SCRATCH/err" || true)
    if [[ ! $sent ]] && wait_until 10 has peer "${refused[0]}" &>/dev/null; then sent=yes; fi
    prlimit --pid "${PID[source]}" --fsize=unlimited:
    eventually 60 publish "after-$1"
}
# A node that knows of a full disk sends nothing ahead, and its own upkeep may find out first.
sent=
for round in 1 2 3 4 5; do
    [ -n "$sent" ] || fill_and_free $round
done
[ -n "$sent" ] || fail "the peer has nothing that was refused"
[ "$is_unknown" != 0 ] || fail "a change that peers have was reported as not made"
publish fourth >/dev/null
eventually 60 same_digest source peer
has peer fourth >/dev/null || fail "the feed does not go on"
fc peer participants --json | grep '"contested":true' && fail "the feed was forked"
fc source verify >/dev/null
fc peer verify >/dev/null
