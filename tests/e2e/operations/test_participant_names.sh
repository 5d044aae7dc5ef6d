#!/bin/bash
# Text output names the participant after its id, and ids and keys keep their fields.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../recovery.sh"

# shows PATTERN COMMAND...: a whole line of its output or messages matches
shows() {
    "${@:2}" >"$SCRATCH/out" 2>&1 || true
    grep -Eqx -- "$1" "$SCRATCH/out" || fail "no line \"$1\": $(cat "$SCRATCH/out")"
}
# after LINE COMMAND...: prints the line that follows this one
after() { "${@:2}" | grep -x -A1 -- "$1" | sed -n 2p; }
id_of() { fc one participants --json | jq -r --arg name "$1" 'select(.name == $name).participant'; }

# shellcheck disable=SC2034,SC2154 # lib.sh declares and reads it
LEGAL[one]="Nimbus Cloud"
found one
host_tenant one >/dev/null 2>&1
id=$(id_of "Nimbus Cloud") tenant=$(id_of Tenant) stranger=$(printf '%064d' 7)
name='\(Nimbus Cloud\)' date='[0-9TZ:-]+'
governors=(--key "$SCRATCH/alice.key" --key "$SCRATCH/carla.key" --submit)

# Scripts cut the id out of this line, so the name has its own.
shows "operator    $id" fc one status
shows " +$name" after "operator    $id" fc one status

# In rows the name comes last.
token=$(fc one token new shop --participant "$id" -q)
fc one token new all --any -q >/dev/null
shows "shop +$id  $date  not used yet $name" fc one token list
shows "all +any +$date  not used yet" fc one token list
fc one grant add "$(printf '%064d' 1)" --participant "$id"
fc one grant add "$(printf '%064d' 2)" --participant "$stranger"
shows "user 0{12}  participant ${id:0:12}  publisher  $date +$name" fc one grant list
shows "user 0{12}  participant 0{12}  publisher  $date *" fc one grant list
shows "[0-9a-f]{64}  participant ${tenant:0:12}  current \(Tenant\)" \
    fc one reading-key new --as Tenant
shows "[0-9a-f]{64}  participant ${tenant:0:12}  current \(Tenant\)" fc one reading-key list
offer "$SCRATCH/docs" d1
curl -sf -o /dev/null -H "Authorization: Bearer $token" -H "Content-Type: application/ld+json" \
    --data-binary "@$SCRATCH/docs/d1.json" "$(page one)/v1/participants/$id/entries"
shows "$date  20.  POST /v1/participants/${id:0:12}/entries .*\"shop\"  participant $name" fc one audit

# Messages
fc one publish -q --as Tenant "$SCRATCH/docs"
shows ".* --participant $tenant \(Tenant\)" fc one get https://offers.example/d1
fc one reading-key export -q --as Tenant "$SCRATCH/lent"
shows ".*reading key of participant ${tenant:0:12} \(Tenant\)" fc one reading-key import "$SCRATCH/lent"
offer "$SCRATCH/more" d2
fc one prepare -q -p "$id" "$SCRATCH/more" --out "$SCRATCH/delta"
shows "prepared delta of participant ${id:0:16} $name" fc one show "$SCRATCH/delta"
shows "prepared delta of participant ${id:0:16}" fc nowhere show "$SCRATCH/delta"

# Records
fc one revoke Tenant --freeze --reason test "${governors[@]}" --out "$SCRATCH/freeze" >/dev/null 2>&1
shows ".* of Tenant \(${tenant:0:16}\)  signed by [A-Za-z, ]+.*" fc one log
shows "  name +Tenant" after "  participant   $tenant" fc one show -q "$SCRATCH/freeze"
fc one show "$SCRATCH/freeze" --json | jq -e '.[0] | has("name") | not' >/dev/null

# Listing tokens does not depend on the node: only the names do.
kill -STOP "${PID[one]}"
timeout 20 "$FEDCAT" token list --home "$SCRATCH/one" >"$SCRATCH/frozen" 2>&1 || true
kill -CONT "${PID[one]}"
shows "shop +$id  $date  last used $date" cat "$SCRATCH/frozen"
stop one
shows "shop +$id .* $name" fc one token list
rm -r "$SCRATCH/one/store"
fc one token list >/dev/null 2>"$SCRATCH/err"
[ ! -s "$SCRATCH/err" ] || fail "without a store: $(cat "$SCRATCH/err")"
shows "shop +$id  $date  last used $date" fc one token list
