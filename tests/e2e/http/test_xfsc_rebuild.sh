#!/bin/bash
# While the search index is rebuilt, XFSC requests that need it wait, and then get 503 with
# Retry-After and change nothing. All others are answered. A write that is waiting when the index
# becomes ready succeeds.
. "$(dirname "$0")/../lib.sh"

copy_request=$(python3 "$(dirname "$0")/../control_request.py" 26 90) # COPY []
: "${AGE_INDEX:?the program that makes an index old}"

credential() { # NAME SUBJECT
    printf '{"@context":["https://www.w3.org/ns/credentials/v2"],"id":"urn:credential:%s",' "$1"
    printf '"type":["VerifiableCredential"],"issuer":"did:web:issuer.example",'
    printf '"credentialSubject":{"id":"urn:subject:%s"}}' "$2"
}

found solo
token=$(fc solo token new writer --any --json | jq -r .token)
awk 'BEGIN { for (i = 0; i < 30000; i++)
    printf "{\"id\":\"urn:offer:%d\",\"type\":\"ServiceOffering\",\"name\":\"Storage %d\"}\n", i, i }' |
    fc solo publish --quiet --ndjson - >/dev/null
credential old thing | fc solo publish --quiet - >/dev/null
find_url() { url=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)/xfsc; }
find_url
hash=$(curl -sf "$url/assets/urn:credential:old" | jq -r .assetHash)
member=$(curl -sf "$url/participants" | jq -r '.items[0].id | @uri')

# The rebuild waits for a copy of the store, and this copy never ends.
start_with_endless_copy() {
    stop solo
    "$AGE_INDEX" "$SCRATCH/solo/store" || fail "the index was not made old"
    : >"$SCRATCH/copy"
    python3 -c 'import signal, socket, sys, time
s = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
print("connecting", flush=True)
while s.connect_ex(sys.argv[1]) != 0:
    time.sleep(0.01)
s.sendall(bytes.fromhex(sys.argv[2]))
s.recv(1)
print("copying", flush=True)
signal.pause()' "$SCRATCH/solo/fedcat.sock" "$copy_request" >>"$SCRATCH/copy" &
    PID['copy']=$!
    eventually 60 grep -q connecting "$SCRATCH/copy"
    start solo
    eventually 60 grep -q copying "$SCRATCH/copy"
}
# The copy can only be requested from a running node, which may have finished the rebuild by then.
for attempt in {1..5}; do
    start_with_endless_copy
    [ "$(fc solo status --json | jq -r .search_index)" = ready ] || break
    [ "$attempt" -lt 5 ] || fail "the rebuild does not wait for a copy"
    kill_hard copy
done
find_url

expect() { # NAME 'STATUS[ RETRY-AFTER]' METHOD PATH [BODY]; the response is saved as NAME
    local got
    got=$(curl -s -o "$SCRATCH/$1" -w '%{http_code} %header{retry-after}' -X "$3" "$url/$4" \
        -H "Authorization: Bearer $token" ${5:+-H 'Content-Type: application/json' -d "$5"})
    [ "${got% }" = "$2" ] || fail "$3 $4: $got instead of $2: $(cat "$SCRATCH/$1")"
}
has() { jq -e "$2" "$SCRATCH/$1" >/dev/null || fail "not $2: $(cat "$SCRATCH/$1")"; }

waiting=()
unavailable() { # METHOD PATH [BODY]; all wait at the same time
    expect "refusal${#waiting[@]}" '503 10' "$@" &
    waiting+=($!)
}
unavailable GET assets/urn:subject:thing
unavailable GET assets/urn:subject:thing/versions
unavailable GET "assets?ids=urn:subject:thing"
unavailable GET "assets?hashes=$hash"
unavailable GET "assets?issuers=did:web:issuer.example"
unavailable GET participants
unavailable GET "participants/$member"
unavailable GET "participants/$member/users"
unavailable POST "assets/$hash/revoke"
unavailable DELETE "assets/$hash"
unavailable DELETE assets/by-id/urn:subject:thing
unavailable PUT assets/urn:subject:thing "$(credential replacement thing)"

expect by_id 200 GET assets/urn:credential:old
expect list 200 GET "assets?limit=1"
has list '.totalCount == 30001'
expect far 200 GET "assets?limit=1&offset=15000"
has far '.totalCount == 30001 and (.items | length) == 1'
expect added 201 POST assets "$(credential new other)"
expect again 409 POST assets "$(credential new other)"
for request in "${waiting[@]}"; do
    wait "$request" || fail "a request that needs the index was not refused"
done

expect revoked 200 POST "assets/$(jq -r .assetHash "$SCRATCH/added")/revoke" &
revoking=$!
kill "${PID['copy']}"
unset 'PID[copy]'
ready() { curl -sf "${url%/xfsc}/readyz"; }
eventually 120 ready
if ! wait $revoking; then # on a busy machine, the rebuild may outlast the wait
    has revoked '.message | contains("rebuilding")'
    expect revoked 200 POST "assets/$(jq -r .assetHash "$SCRATCH/added")/revoke"
fi
has revoked '.status == "revoked"'
expect old 200 GET assets/urn:subject:thing
has old ".assetHash == \"$hash\" and .status == \"active\""
expect issued 200 GET "assets?issuers=did:web:issuer.example&statuses=active,revoked"
has issued '.totalCount == 2'
