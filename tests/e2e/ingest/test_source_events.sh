#!/bin/bash
# A service of credentials events as a source: credentials come in as they are signed, and go only
# when there is nothing any more at their URLs.
. "$(dirname "$0")/../lib.sh"

found solo
S="$SCRATCH/service"
mkdir -p "$S/docs"
echo '[]' >"$S/events.json"
python3 "$(dirname "$0")/../serve_events.py" "$S" >"$SCRATCH/port" 2>"$SCRATCH/service.log" &
# shellcheck disable=SC2034,SC2154 # lib.sh ends it
PID[service]=$!
eventually 60 test -s "$SCRATCH/port"
U="http://127.0.0.1:$(cat "$SCRATCH/port")"

document() { # NAME [TEXT]: a credential, laid out for people
    jq -n --arg id "$U/docs/$1" --arg name "Offer $1 ${2:-}" --indent 3 '{
        "@context": ["https://www.w3.org/2018/credentials/v1"], type: ["VerifiableCredential"],
        id: $id, issuer: "did:web:y.example", issuanceDate: "2026-01-01T00:00:00Z",
        credentialSubject: {id: ($id + "#s"), type: "gx:ServiceOffering", "gx:name": $name}}' >"$S/docs/$1"
}
announce() { # ID DATA: one more event; DATA is what it has beside its head
    jq --arg id "$1" --argjson data "$2" '. + [{specversion: "1.0", type: "eu.gaia-x.credential",
        source: "/x", id: $id, time: "2023-09-19T20:03:03Z", datacontenttype: "application/json"} + $data]' \
        "$S/events.json" >"$S/events.new"
    mv "$S/events.new" "$S/events.json"
}
point() { # ID NAME...: an event of v1, by the hashes of what is there now
    local id=$1 all=''
    shift
    for name; do
        all+="{\"type\":\"gx:compliance\",\"id\":\"$U/docs/$name\",\"gx:integrity\":\"sha256-$(sha256sum <"$S/docs/$name" | cut -d' ' -f1)\"},"
    done
    announce "$id" "{\"data\":{\"credentialSubject\":[${all%,}]}}"
}
says() { # WORDS COMMAND...: its output has them
    local words=$1
    shift
    "$@" >"$SCRATCH/out" 2>&1 || true
    grep -q -- "$words" "$SCRATCH/out" || fail "no \"$words\": $* said $(cat "$SCRATCH/out")"
}
entries() {
    fc solo list --json | grep -o '"key"' | wc -l
}
is() { # RESULT: of the last harvest
    fc solo source list --json | grep -q "\"result\":\"$1\""
}

# more events than a page has, each pointing at a credential; one holds its own, as clearing houses
# write it: a JWT, which is no Base 64
for i in $(seq 30); do
    document "$i"
    point "e$i" "$i"
done
part() { base64 -w0 | tr '+/' '-_' | tr -d =; }
jwt=$(echo '{"alg":"ES256","typ":"vc+jwt","cty":"vc"}' | part).$(echo '{
    "@context":["https://www.w3.org/ns/credentials/v2"],"id":"https://y.example/jwt","type":["VerifiableCredential"],
    "issuer":"did:web:y.example","credentialSubject":{"id":"https://y.example/jwt#s","type":"gx:ServiceOffering"}}' |
    part).$(echo none | part)
announce e-jwt "{\"data_base64\":\"$jwt\"}"

says '31 entries' "$FEDCAT" source check "$U" --any-address
fc solo source add "$U" --name gx --any-address >/dev/null 2>&1
eventually 60 is good
[ "$(entries)" = 31 ] || fail "$(entries) entries"
fc solo get "$U/docs/7" | cmp - "$S/docs/7" || fail "a credential is not what was signed"
[ "$(fc solo get https://y.example/jwt)" = "$jwt" ] || fail "a JWT is not what was signed"
says '0 new, 0 changed, 31 unchanged, 0 deleted' fc solo source run gx

# erasure deletes the pages only when one of the source's own entries was removed
pages_are() { # kept|erased: by a pass
    local result=erased
    fc solo erase >/dev/null
    [ ! -d "$SCRATCH/solo/sources/gx/pages" ] || result=kept
    [ $result = "$1" ] || fail "line ${BASH_LINENO[0]}: the pages were $result"
}
document own
fc solo publish "$S/docs/own" >/dev/null 2>&1
fc solo delete "$U/docs/own" >/dev/null
pages_are kept
fc solo delete "$U/docs/7" >/dev/null
pages_are erased
says '1 new, 0 changed, 30 unchanged' fc solo source run gx --take-over
pages_are kept

# one is renewed: what was said of it before holds no longer, and is nobody's fault
document 5 renewed
point e-renewed 5
says '0 new, 1 changed, 30 unchanged, 0 deleted' fc solo source run gx
is good || fail "$(fc solo source list)"
pages_are erased
says '0 new, 0 changed, 31 unchanged' fc solo source run gx
pages_are kept

# only what is gone from its address is withdrawn, not what is old, refused or away for now
rm "$S/docs/1"
forget() { # FILTER: the events that leave the list
    jq "map(select($1 | not))" "$S/events.json" >"$S/events.new"
    mv "$S/events.new" "$S/events.json"
}
forget '.id == "e-jwt"'
echo 403 >"$S/docs/3.status"
says '28 unchanged, 0 deleted' fc solo source run gx
echo 503 >"$S/docs/2.status"
says '28 unchanged, 1 deleted' fc solo source run gx # the second 404
says '28 unchanged, 0 deleted' fc solo source run gx
rm "$S/docs/3.status"
fc solo get "$U/docs/3" >/dev/null || fail "what is refused was deleted"
fc solo get https://y.example/jwt >/dev/null || fail "a credential was deleted for its event's age"
fc solo get "$U/docs/2" >/dev/null || fail "what is away for a moment was deleted"
for _ in first second; do # also when erasure has removed the stored copy
    fc solo erase >/dev/null
    says 'a page is missing, so nothing was deleted' fc solo source run gx
    fc solo get "$U/docs/2" >/dev/null || fail "erasure made a harvest delete an entry"
done
rm "$S/docs/2.status"

# every harvest brings taken-down text back, so every pass erases it
says '29 unchanged' fc solo source run gx
pages_are kept
fc solo takedown "Operator of solo" "$U/docs/9" --reason "court order" --key "$SCRATCH/alice.key" \
    --key "$SCRATCH/bruno.key" --out "$SCRATCH/down.fcr" >/dev/null 2>&1
fc solo submit "$SCRATCH/down.fcr" >/dev/null 2>&1
for _ in first second; do
    grep -rq 'Offer 9 ' "$SCRATCH/solo/sources/gx" || fail "the test stored no taken-down text"
    pages_are erased
    ! grep -rq 'Offer 9 ' "$SCRATCH/solo" || fail "taken-down text is still on the disk"
    says '28 unchanged' fc solo source run gx
done

# many old events are no problem, and do not keep a later withdrawal from being noticed
forget '(.id | test("^e(1|1.|2.)$"))'
for _ in 1 2 3 4; do
    says ' 0 deleted' fc solo source run gx
    is good || fail "$(fc solo source list)"
done
rm "$S/docs/15"
fc solo source run gx >/dev/null 2>&1
expect 4 fc solo get "$U/docs/15" 2>/dev/null

# the URL in an event counts also if it is not the credential's ID
jq '.id = "urn:y:other"' "$S/docs/4" >"$S/docs/other"
point e-other other
says ' new' fc solo source run gx
fc solo get urn:y:other >/dev/null
rm "$S/docs/other"
says ' 0 deleted' fc solo source run gx
says ' 1 deleted' fc solo source run gx

# a service that has lost its memory deletes nothing
echo '[]' >"$S/events.json"
says ' 0 deleted' fc solo source run gx
[ "$(entries)" = 29 ] || fail "$(entries) entries"
