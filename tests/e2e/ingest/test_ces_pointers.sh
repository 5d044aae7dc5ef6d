#!/bin/bash
# Following events of v1: what they point at is fetched, checked and published, or told; what cannot
# be had for now is not lost.
. "$(dirname "$0")/../lib.sh"

found b
S="$SCRATCH/service"
mkdir -p "$S/docs"
python3 "$(dirname "$0")/../serve_events.py" "$S" >"$SCRATCH/port" 2>"$SCRATCH/service.log" &
PID[service]=$!
eventually 60 test -s "$SCRATCH/port"
U="http://127.0.0.1:$(cat "$SCRATCH/port")"

# document NAME: one that is laid out for people, so that its bytes are not its canonical form
document() {
    jq -n --arg id "$U/docs/$1" --arg name "Offer $1" --indent 3 '{
        "@context": ["https://www.w3.org/2018/credentials/v1"], type: ["VerifiableCredential"],
        id: $id, issuer: "did:web:y.example", issuanceDate: "2026-01-01T00:00:00Z",
        credentialSubject: {id: ($id + "#s"), type: "gx:ServiceOffering", "gx:name": $name,
                            "gx:weight": 1.50}}' >"$S/docs/$1"
}
# sha256 NAME, canonical NAME: hashes of its bytes, and of its canonical form, in digits
sha256() {
    sha256sum <"$S/docs/$1" | cut -d' ' -f1
}
canonical() {
    python3 -c 'import hashlib, json, sys
text = json.dumps(json.load(sys.stdin), sort_keys=True, separators=(",", ":"), ensure_ascii=False)
print(hashlib.sha256(text.encode()).hexdigest())' <"$S/docs/$1"
}
# pointer NAME INTEGRITY [NORMALIZATION]
pointer() {
    jq -nc --arg id "$U/docs/$1" --arg integrity "$2" --arg form "${3:-}" '{
        type: "gx:compliance", id: $id, "gx:integrity": $integrity, "gx:version": "22.10",
        "gx:type": "gx:ServiceOffering"}
        + if $form == "" then {} else {"gx:integrityNormalization": $form} end'
}
good() {
    pointer "$1" "sha256-$(canonical "$1")" RFC8785:JCS
}
# event ID POINTER...: one more
event() {
    local id=$1
    shift
    [ -e "$S/events.json" ] || echo '[]' >"$S/events.json"
    printf '%s\n' "$@" | jq -s --arg id "$id" --slurpfile before "$S/events.json" '$before[0] + [{
        specversion: "1.0", type: "eu.gaia-x.credential", source: "/x", subject: "s", id: $id,
        time: "2023-09-19T20:03:03Z", datacontenttype: "application/json",
        data: {type: ["VerifiableCredential"], issuer: "did:web:c.example", credentialSubject: .}}]' \
        >"$S/events.new"
    mv "$S/events.new" "$S/events.json"
}
follow() { # STATUS OPTION...
    local status=$1
    shift
    expect "$status" fc b follow "$U/credentials-events" --once --json --pointers "$@" \
        >"$SCRATCH/followed" 2>"$SCRATCH/err"
}
is() { # FIELD NUMBER
    [ "$(jq ".$1" "$SCRATCH/followed")" = "$2" ] ||
        fail "$1: $(cat "$SCRATCH/followed" "$SCRATCH/err")"
}
told() {
    grep -q -- "$1" "$SCRATCH/err" || fail "no word of \"$1\": $(cat "$SCRATCH/err")"
}
held() {
    fc b get "$U/docs/$1" | cmp - "$S/docs/$1"
}

# every subject of an event, by the hash of its canonical form; the very bytes are published
for i in 1 2 3 4; do document $i; done
event e1 "$(good 1)" "$(good 2)" "$(good 3)" "$(good 4)"
# What only an option would let in is not done with: whoever gives it later gets it. Without
# --pointers, and at addresses of this machine, nothing is asked.
expect 3 fc b follow "$U/credentials-events" --once 2>"$SCRATCH/err" >/dev/null
told 'use --pointers'
follow 3
is events 1
is published 0
is skipped 4
[ "$(grep -c 'private network, which requires --any-address' "$SCRATCH/err")" = 4 ] || fail "$(cat "$SCRATCH/err")"
[ ! -e "$S/asked" ] || fail "it was asked: $(cat "$S/asked")"
follow 0
is events 0 # without the option it does not come again
follow 0 --any-address
is events 1
is published 4
is skipped 0
for i in 1 2 3 4; do held $i; done
follow 0 --any-address
is events 0

# nor by a name, nor as IPv6
document name
port=${U##*:}
for place in "localhost:$port" "[::1]:$port" "[::ffff:127.0.0.1]:$port" "0.0.0.0:$port" "127.1:$port"; do
    event "e-$place" "$(good name | jq -c --arg id "http://$place/docs/name" '.id = $id')"
done
follow 3
is events 5
is published 0
is skipped 5
[ "$(grep -c 'requires --any-address' "$SCRATCH/err")" = 5 ] || fail "$(cat "$SCRATCH/err")"
state=$(echo "$SCRATCH"/b/follow/*.json) # these are not for later
jq -ce 'select(.leftOutAfter == "e1") | del(.leftOutAfter, .lacking)' "$state" >"$SCRATCH/state"
cat "$SCRATCH/state" >"$state"

# what cannot be checked is told and not published, and the rest of its event is
for name in raw moved nonsense other empty changed form gone large; do document $name; done
event e2 "$(pointer raw "sha256-$(sha256 raw)")" \
    "$(pointer nonsense sha384-nonsense RFC8785:JCS)" \
    "$(pointer other "sha256-$(canonical other)" URDNA2015)" \
    "$(pointer empty "" RFC8785:JCS)" \
    "$(pointer changed "sha256-$(canonical form)" RFC8785:JCS)" \
    "$(pointer form "sha256-$(canonical form)")" \
    "$(good gone)" "$(good moved)" "$(good large)" \
    '{"id":"ftp://x.example/1","gx:integrity":"sha256-0000000000000000000000000000000000000000000000000000000000000000"}' \
    '{"id":"https://x.example/1","type":"gx:compliance"}'
rm "$S/docs/gone"
mv "$S/docs/moved" "$S/docs/there"
echo "$U/docs/there" >"$S/docs/moved.redirect"
head -c 1048577 /dev/zero | tr '\0' ' ' >"$S/docs/large"
: >"$S/asked"
follow 3 --any-address
is events 1
is published 2
is skipped 9
held raw
fc b get "$U/docs/moved" | cmp - "$S/docs/there"
told '/docs/nonsense: gx:integrity is not "sha256-" followed by 64'
told '/docs/empty: gx:integrity is not'
told '/docs/other: gx:integrityNormalization must be RFC8785:JCS'
told '/docs/changed: the downloaded credential does not match gx:integrity'
told '/docs/form: the downloaded credential does not match gx:integrity'
told '/docs/gone: the server responded with status 404'
told '/docs/large: the response is larger than 1048576 bytes'
told 'https://x.example/1: gx:integrity is not'
told 'ftp://x.example/1: '
# what cannot be checked is not even asked for
! grep -qE 'nonsense|other|empty' "$S/asked" || fail "$(cat "$S/asked")"

# what cannot be had for now ends the page; it comes again, whole
document late
document early
event e3 "$(good early)" "$(good late)"
for status in 503 500 429 408; do
    echo $status >"$S/docs/late.status"
    follow 1 --any-address
    is events 0
    is published 0
    is skipped 0
    told "/docs/late is temporarily unavailable: the server responded with status $status"
    expect 4 fc b get "$U/docs/late" 2>/dev/null >&2
done
jq -e '.waitingSince > 0 and .lastReceivedID == "e2"' "$SCRATCH"/b/follow/*.json >/dev/null ||
    fail "$(cat "$SCRATCH"/b/follow/*.json)"
rm "$S/docs/late.status"
follow 0 --any-address
is events 1
is published 2
held early
held late
jq -e '.waitingSince == null and .lastReceivedID == "e3"' "$SCRATCH"/b/follow/*.json >/dev/null
# so does a place where nobody answers
document last
dead=http://127.0.0.1:$(new_port)/dead
event e4 "$(pointer dead "sha256-$(canonical last)" RFC8785:JCS | jq -c --arg id "$dead" '.id = $id')" \
    "$(good last)"
follow 1 --any-address
is events 0
told "$dead is temporarily unavailable: "
# but not for ever
follow 3 --any-address --patience 0s
is events 1
is published 1
is skipped 1
told "$dead: .*; skipped because the retry period for this page has ended"
held last
event e5 "$(pointer dead "sha256-$(canonical last)" RFC8785:JCS | jq -c --arg id "$dead" '.id = $id')"
follow 1 --any-address
jq -c '.waitingSince = 1' "$SCRATCH"/b/follow/*.json >"$SCRATCH/state"
cat "$SCRATCH/state" >"$(echo "$SCRATCH"/b/follow/*.json)"
follow 3 --any-address
is events 1
is skipped 1
follow 0 --any-address
is events 0

# an event replaces only what following has published
revise() { # NAME YEAR
    sed -i "s/\"issuanceDate\": \"..../\"issuanceDate\": \"$2/" "$S/docs/$1"
}
by_hand() { # NAME: publishes a later version than the service has
    sed 's/"issuanceDate": "..../"issuanceDate": "2030/' "$S/docs/$1" >"$SCRATCH/$1.json"
    fc b publish "$SCRATCH/$1.json" >/dev/null 2>&1
}
document own
by_hand own
by_hand 2 # a correction of what was followed
revise 1 2025
event e6 "$(good own)" "$(good 1)" "$(good 2)"
follow 3 --any-address
is published 1
is skipped 2
told "follow did not publish the entry $U/docs/own"
held 1
for name in own 2; do fc b get "$U/docs/$name" | cmp - "$SCRATCH/$name.json"; done
# release 0.7 saved only the position: its entries are updated, but none by an older copy
rm "$SCRATCH"/b/follow/*.documents
sed -i 's/Offer 3/Offer three/' "$S/docs/3"
document later
event e7 "$(good 3)" "$(good own)"
follow 3 --any-address
is published 1
is skipped 1
held 3
fc b get "$U/docs/own" | cmp - "$SCRATCH/own.json"
by_hand later
revise later 2031
event e8 "$(good later)"
follow 3 --any-address
is published 0

expect 2 fc b follow "$U" --once --patience soon 2>"$SCRATCH/err"
told "is not a duration"
