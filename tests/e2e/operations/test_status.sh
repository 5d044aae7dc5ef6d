#!/bin/bash
# What was revoked stays revoked, however its document is published again, until somebody says so.
. "$(dirname "$0")/../lib.sh"
require node
. "$(dirname "$0")/../../clients/interop/lib.sh"

found solo
A=$(url solo)
T=$(token solo writer)
key=https://offers.example/one
in=$SCRATCH/in
offer "$in" one
jq -c . "$in/one.json" >"$SCRATCH/line.ndjson"

is() { # STATUS WHAT: what its status is after that
    local now
    now=$(fc solo get $key --json | jq -r .status)
    [ "$now" = "$1" ] || fail "$now, not $1, after $2"
}
revoked_again() {
    fc solo set-status revoked $key >/dev/null
    is revoked set-status
}
# published COUNTS ARGUMENTS...: publish, and what it says of it
published() {
    local counts=$1
    shift
    fc solo publish "$@" >"$SCRATCH/out" 2>"$SCRATCH/err"
    grep -q "$counts" "$SCRATCH/out" || fail "not $counts: $(cat "$SCRATCH/out" "$SCRATCH/err")"
}
post() { # PATH CURL-ARGUMENTS...: the answer's status; its body is in $SCRATCH/body
    local path=$1
    shift
    curl -s -o "$SCRATCH/body" -w '%{http_code}' -H "Authorization: Bearer $T" "$@" "$A$path"
}

published "1 published, 0 unchanged" "$in"
revoked_again

# the same bytes: a folder, a line, the node that does not run
published "0 published, 1 unchanged" "$in"
[ ! -s "$SCRATCH/err" ] || fail "there is nothing to say: $(cat "$SCRATCH/err")"
is revoked "the same folder"
stop solo
published "0 published, 1 unchanged" "$in"
start solo
A=$(url solo)
is revoked "the same folder, stopped"

# another document under the key keeps the status, and that is said, with the way out
published "1 published, 0 unchanged" "$SCRATCH/line.ndjson"
is revoked "another document"
grep -q "^1 of the published entries remain .*; reactivate them with fedcat set-status active KEY" "$SCRATCH/err" ||
    fail "no word of it: $(cat "$SCRATCH/err")"
offer "$in" one "more"
fc solo publish "$in" --json | grep -q '"not_active":1' || fail "no word of it in JSON"

# over the API
feed=$(fc solo publish "$in" --json | jq -r .participant)
[ "$(post "/v1/participants/$feed/entries" --data-binary "@$in/one.json")" = 200 ] ||
    fail "$(cat "$SCRATCH/body")"
jq -e '.changed == false' "$SCRATCH/body" >/dev/null || fail "$(cat "$SCRATCH/body")"
is revoked "the same bytes by POST"
offer "$in" one "still more"
[ "$(post "/v1/participants/$feed/entries" --data-binary "@$in/one.json")" = 200 ]
is revoked "another document by POST"

# as XFSC's catalogue has it, a status is of one version: the same one is no news, the next is active
escaped=$(jq -rn --arg key $key '$key | @uri')
[ "$(post "/xfsc/assets/$escaped" -X PUT --data-binary "@$in/one.json")" = 200 ] ||
    fail "$(cat "$SCRATCH/body")"
is revoked "PUT of the same asset"
offer "$in" one "the next version"
[ "$(post "/xfsc/assets/$escaped" -X PUT --data-binary "@$in/one.json")" = 200 ]
jq -e '.status == "active"' "$SCRATCH/body" >/dev/null || fail "$(cat "$SCRATCH/body")"
is active "PUT of the next version"

# whoever wants it back says so
revoked_again
fc solo set-status active $key >/dev/null
is active set-status
revoked_again
fc solo delete $key >/dev/null
published "1 published" "$in"
is active "delete and publish"

# nor does what governors took down come back with the next night
governor="--key $SCRATCH/alice.key --key $SCRATCH/bruno.key"
# shellcheck disable=SC2086 # two options
fc solo takedown "Operator of solo" $key --reason "not an offer" $governor \
    --out "$SCRATCH/takedown.fcr" >/dev/null
fc solo submit "$SCRATCH/takedown.fcr" >/dev/null
expect 4 fc solo get $key 2>/dev/null
published "0 published, 1 unchanged" "$in"
expect 4 fc solo get $key 2>/dev/null

# a catalogue that is imported again, as it was and changed
cat >"$SCRATCH/cat.ttl" <<'END'
@prefix dcat: <http://www.w3.org/ns/dcat#> .
@prefix dct: <http://purl.org/dc/terms/> .
<https://offers.example/set> a dcat:Dataset ; dct:title "Levels" ; dct:description "of a river" .
END
key=https://offers.example/set
fc solo import "$SCRATCH/cat.ttl" >/dev/null
revoked_again
fc solo import "$SCRATCH/cat.ttl" >/dev/null
is revoked "the same catalogue"
sed -i 's/a river/two rivers/' "$SCRATCH/cat.ttl"
fc solo import "$SCRATCH/cat.ttl" | grep "1 changed" >/dev/null || fail "nothing was imported"
is revoked "a changed catalogue"
