#!/bin/bash
# A node whose clock is a year ahead signs with its peers' time, and says so. What a command signed on
# the stopped node is held back by the others, which is said too.
. "$(dirname "$0")/../lib.sh"

skew() {
    echo "$1" >"$SCRATCH/skew"
}
cat >"$SCRATCH/skewed" <<END
#!/bin/sh
SKEW_FILE="$SCRATCH/skew" LD_PRELOAD="$SKEW" exec "$FEDCAT" "\$@"
END
chmod +x "$SCRATCH/skewed"
clock_is() {
    [ "$(fc three status --json | field clock)" = "$1" ]
}
publish() {
    offer "$SCRATCH/$1" "$1"
    fc three publish "$SCRATCH/$1" "${@:2}" 2>"$SCRATCH/said"
}
has() {
    fc "$1" get "https://offers.example/$2"
}
witnessed() { # all three have signed a checkpoint
    fc three log --json | jq -e 'map(select(.type == "checkpoint")) | length == 3'
}

found one two three
for node in one two three; do
    sed -i 's/^checkpoint_seconds:.*/checkpoint_seconds: 2/' "$SCRATCH/$node/fedcat.yaml"
done
stop one
for node in one two three; do start "$node"; done
publish before >/dev/null
eventually 60 has one before
eventually 60 witnessed

# shellcheck disable=SC2034,SC2154 # lib.sh runs it
PROGRAM[three]="$SCRATCH/skewed"
stop three
skew 31536000
start three
eventually 60 clock_is ahead
publish ahead >/dev/null
grep -q "The change is dated" "$SCRATCH/said" || fail "said: $(cat "$SCRATCH/said")"
eventually 60 has one ahead
fc three status | grep -q "^clock       seems to be ahead" || fail "status does not say so"
sleep 3 # a heartbeat would be due
fc three status --json | grep -q '"feeds_held_back":0' || fail "it signed all the same"
skew 0
eventually 60 clock_is good
publish after >/dev/null
eventually 60 has one after

# On a stopped node, a command signs as the clock says.
stop one
stop two
stop three
skew 31536000
publish alone --force=unconfirmed >/dev/null
skew 0
start three
publish later --force=unconfirmed >/dev/null
grep -q "hold this feed back until" "$SCRATCH/said" || fail "said: $(cat "$SCRATCH/said")"
fc three status | grep -q "^held back   by other nodes until" || fail "status does not say it"
fc three status --json | grep -q '"feeds_held_back":1' || fail "status --json does not say it"
eventually 60 grep -q "other nodes hold back the feed" "$SCRATCH/three.log"
start one
token=$(fc three token new web --any 2>/dev/null)
page=$(sed -n 's/.*answers at //p' "$SCRATCH/three.log" | tail -n 1)
curl -s --retry 20 -H "Authorization: Bearer $token" -H "Content-Type: application/json" \
    -d '{"id":"https://offers.example/http"}' \
    "$page/v1/participants/$(fc three status --json | field operator)/entries" |
    jq -es 'last.note | test("hold this feed back until")' >/dev/null || fail "HTTP does not say it"
in_sync() { [ "$(fc three status --json | field sync)" = "in sync" ]; }
eventually 60 in_sync
has three later >/dev/null
! has one later >/dev/null 2>&1 || fail "it is not held back"

# The way out: governors have the feed start afresh, with the key that it has.
spent=$(fc three status | sed -n 's/^held back .* whose version \([0-9.]*\) is dated .*/\1/p')
[ -n "$spent" ] || fail "status does not name the version"
fc three apply --name "Operator of three" --country DE --url https://three.example \
    --federation "$SCRATCH/charter.fcr" --out "$SCRATCH/again.app" >/dev/null 2>&1
expect 2 "$FEDCAT" admit "$SCRATCH/again.app" --restart-after 57 --home "$SCRATCH" 2>/dev/null
fc three admit "$SCRATCH/again.app" --restart-after "$spent" --key "$SCRATCH/alice.key" \
    --key "$SCRATCH/bruno.key" --submit --out "$SCRATCH/again.cert" >/dev/null 2>"$SCRATCH/said" ||
    fail "not admitted: $(cat "$SCRATCH/said")"
eventually 60 has one later
