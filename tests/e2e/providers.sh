# shellcheck shell=bash disable=SC2004,SC2034 # PID is the associative array of lib.sh
# Dial-only providers for tests and benchmarks of hubs. Source it after lib.sh, and call `found` for
# the hubs first.

# add_provider HUB NAME: a node that does not listen, admitted at that hub
add_provider() {
    {
        fc "$2" init >/dev/null
        fc "$2" join "$SCRATCH/bootstrap.json" >/dev/null
        admit "$2"
        fc "$1" submit "$SCRATCH/$2.cert" >/dev/null
    } 2>>"$SCRATCH/found.log"
    sed -i "s|^http:.*|&\n  listen: '127.0.0.1:0'|" "$SCRATCH/$2/fedcat.yaml"
}

# start_all NAME...: starts them at the same time, as after a power cut
start_all() {
    local node
    for node in "$@"; do
        "${PROGRAM[$node]:-$FEDCAT}" run --home "$SCRATCH/$node" 2>>"$SCRATCH/$node.log" &
        PID[$node]=$!
    done
    for node in "$@"; do
        eventually 120 fc "$node" peers
    done
}

# in_sync_with NODE COUNT: with that many peers or more
in_sync_with() {
    [ "$(fc "$1" status --json | field peers_in_sync)" -ge "$2" ]
}

# spreads FROM NAME NODE...: FROM publishes an offer, and all of these nodes receive it
spreads() {
    local node
    offer "$SCRATCH/docs/$2" "$2"
    fc "$1" publish "$SCRATCH/docs/$2" --quiet >/dev/null
    for node in "${@:3}"; do
        eventually 60 fc "$node" get "https://offers.example/$2"
    done
}
