#!/bin/bash
# A dial-only node stays linked to the hubs that its configuration names, and says what became of each name.
. "$(dirname "$0")/../lib.sh"

# shellcheck disable=SC2034 # read by lib.sh
LEGAL=([twin1]="Twins Ltd" [twin2]="Twins Ltd")
found hub provider twin1 twin2
config=$SCRATCH/provider/fedcat.yaml
sed -i "/^ *- 'tcp:/d; s/^listen:.*/listen: []/" "$config"
name_hubs() {
    sed -i '/^hubs:/d' "$config"
    echo "hubs: [$1]" >>"$config"
}
state_is() { # NAME STATE
    [ "$(fc provider status --json | jq -r --arg name "$1" '.hubs[] | select(.name == $name).state')" = "$2" ]
}
named_peers() {
    fc provider peers --json | jq -r '.[] | select(.named).key'
}
key=$(fc hub status --json | jq -r .node_key)

name_hubs "'tcp://127.0.0.1:7400'"
refused 2 'hubs: .* is not a node key' fc provider run --check

name_hubs "'Operator of hub', 'Nobody', 'Twins Ltd', 'Operator of provider'"
start provider
eventually 60 state_is "Operator of hub" linked
eventually 60 state_is "Twins Ltd" ambiguous
state_is Nobody unknown || fail "an unknown name is not reported"
state_is "Operator of provider" no_endpoint || fail "a member without an endpoint is not reported"
grep -q 'hubs: "Nobody": no such node' "$SCRATCH/provider.log" || fail "the log lacks the unknown name"
[ "$(named_peers)" = "$key" ] || fail "peers does not mark the hub"
fc provider status >"$SCRATCH/out"
grep -q "^hubs  *Operator of hub (node ${key:0:12}): linked" "$SCRATCH/out" || fail "$(cat "$SCRATCH/out")"

name_hubs "'${key:0:12}'"
kill -HUP "${PID[provider]}"
eventually 60 state_is "${key:0:12}" linked
kill_hard hub
eventually 60 state_is "${key:0:12}" connecting
start hub
eventually 90 state_is "${key:0:12}" linked

name_hubs ""
kill -HUP "${PID[provider]}"
eventually 60 state_is "${key:0:12}" ""
[ -z "$(named_peers)" ] || fail "peers still marks the hub"

# A removed hub: its provider says so for each form of its name.
id=$(fc hub status --json | jq -r .operator)
name_hubs "'Operator of hub', '${key:0:12}', '${id:0:12}', 'Nobody'"
kill -HUP "${PID[provider]}"
eventually 60 state_is "Operator of hub" linked
fc provider revoke "Operator of hub" --remove --reason left --key "$SCRATCH/alice.key" \
    --key "$SCRATCH/bruno.key" --submit --out "$SCRATCH/hub.rev" >/dev/null 2>&1
for name in "Operator of hub" "${key:0:12}" "${id:0:12}"; do eventually 60 state_is "$name" revoked; done
state_is Nobody unknown || fail "an unknown name is reported as revoked"
fc provider status >"$SCRATCH/out"
grep -q "Operator of hub: revoked by the governors" "$SCRATCH/out" || fail "$(cat "$SCRATCH/out")"
eventually 60 grep -q 'hubs: "Operator of hub": revoked' "$SCRATCH/provider.log"
hub_unlisted() { fc provider peers --json | jq -e --arg key "$key" 'all(.key != $key)' >/dev/null; }
eventually 60 hub_unlisted
fc provider status --json | jq -e '.revocation == null' >/dev/null

# The hub itself says so first: running, stopped and restarted.
fc hub submit "$SCRATCH/hub.rev" >/dev/null 2>&1
says_revoked() {
    fc hub status >"$SCRATCH/out"
    head -n 1 "$SCRATCH/out" | grep -q "^revoked " || fail "$(cat "$SCRATCH/out")"
    if grep -E "firewall|admitted|wait for" "$SCRATCH/out"; then fail "status misleads"; fi
    fc hub status --json | jq -e --arg id "$id" '.revocation == {participant: $id, mode: "remove", reason: "left"}
        and (.bootstrap == null or .bootstrap.problem == "revoked")' >/dev/null
}
says_revoked
eventually 60 grep -q "have revoked this node's operator" "$SCRATCH/hub.log"
stop hub
says_revoked
: >"$SCRATCH/hub.log"
start hub
says_revoked
grep -q "have revoked this node's operator" "$SCRATCH/hub.log" || fail "the log lacks the revocation"
if grep "no certificate yet" "$SCRATCH/hub.log"; then fail "the log misleads"; fi
stop hub
stop provider
