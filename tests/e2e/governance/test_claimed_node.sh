#!/bin/bash
# A member claims another's second node, first without an endpoint and then with dead ones. The node
# stays reachable, and both members are named.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../governance.sh"

claim() { # SEQ FIELD...
    by_hand descriptor --key "$claimant/keys/feed-operator.key" node_key="$key" seq="$1" "${@:2}" \
        federation="$(fc hub status --json | jq -r .federation)" \
        participant="$(member hub "$claimant" .participant)" >claim.fcr
    fc hub submit claim.fcr >/dev/null
}
is_linked() { fc "$1" peers --json | jq -e --arg key "$key" 'any(.key == $key and .state == "open")'; }
# The provider does not listen, and no other node runs, so it must dial the right address.
provider_connects() {
    local node
    start provider
    reaches hub provider second
    for node in provider hub alpha beta old; do stop $node; done
    start provider
    eventually 60 is_linked provider
    stop provider
    for node in hub alpha beta old; do start $node; done
}

found hub alpha beta old
for node in alpha beta old; do start $node; done
reaches hub alpha beta old
claimant=alpha owner=beta # the lower id wins a claim
[[ $(member hub alpha .participant) < $(member hub beta .participant) ]] || claimant=beta owner=alpha
port=$(new_port)
fc second init --listen "tcp://127.0.0.1:$port" >/dev/null 2>&1
fc second join bootstrap.json >/dev/null 2>&1
key=$(fc second status --json | jq -r .node_key)
fc $owner node add "$key" --endpoint "tcp://127.0.0.1:$port" >/dev/null 2>&1
start second
eventually 60 test -s second/operator
fc provider init >/dev/null 2>&1
fc provider join bootstrap.json >/dev/null 2>&1
fc hub node add "$(fc provider status --json | jq -r .node_key)" >/dev/null 2>&1

claim 1
for node in hub alpha beta second; do eventually 60 warns $node claimed_node; done
fc $owner node >out
said "claimed by both .*Operator of $claimant.* and .*Operator of $owner"
curl -s "$(page hub)/v1/nodes" | jq -e --arg key "$key" '.. | select(.key? == $key) | .claimed_by | length == 2' >/dev/null
status_has second ".operator == \"$(member hub $owner .participant)\""
provider_connects
claim 2 endpoints="$(for _ in {1..8}; do new_port; done | jq -sc 'map("tcp://127.0.0.1:\(.)")')"
provider_connects
reaches old second

claim 3 retired=1
for node in hub $owner second; do eventually 60 is_quiet "$node"; done
