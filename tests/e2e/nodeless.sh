# shellcheck shell=bash
# For tests of a provider without a node, and its hub. Source it after lib.sh.
# shellcheck source=tests/e2e/line.sh
. "$(dirname "${BASH_SOURCE[0]}")/line.sh"
unset {http,https,all,no}_proxy {HTTP,HTTPS,ALL,NO}_PROXY
cd "$SCRATCH" || exit

# found_hub NODE [OPTION...]: it founds a federation and runs. Sets hub, hub_url and federation.
found_hub() {
    local port
    port=$(new_port) hub=$1 hub_url=http://127.0.0.1:$(new_port)
    fc "$hub" setup --federation Example --name Hub --country DE --url https://hub.example \
        --address "127.0.0.1:$port" --listen "tcp://127.0.0.1:$port" --http "${hub_url##*:}" \
        "${@:2}" >said 2>&1 || fail "$(cat said)"
    start "$hub"
    federation=$(fc "$hub" status --json | jq -r .federation)
}

apply_through() { # URL NODE
    fc "$2" join "$1" --federation "$federation" --name "Provider $2" --country FR \
        --url "https://$2.example" --address none
}

# join_provider NODE: sets participant
join_provider() {
    apply_through "$hub_url" "$1" >said 2>&1 || fail "$(cat said)"
    fc "$hub" review --yes >said 2>&1 || fail "$(cat said)"
    participant=$(fc "$1" submit --to "$hub_url" --json | jq -r .participant)
}

# start_front: runs serve_front.py before the hub, and sets front
start_front() {
    front=http://127.0.0.1:$(new_port)
    python3 "$line_tools/serve_front.py" "${front##*:}" "$hub_url" >requests 2>>front.log &
    # shellcheck disable=SC2034 # lib.sh ends these processes
    PID["front"]=$!
    eventually 60 curl -fs "$front/plain/healthz"
}

# import_machines NODE COUNT PRICE: all cost that many euros a month
import_machines() {
    awk -v count="$2" -v price="$3" 'BEGIN {
        print "ID,Title,vCPU,RAM (GB),Price,Data stored in"
        for (i = 0; i < count; i++)
            printf "m%d,Machine %d,%d,%d,%d EUR/month,DE\n", i, i, 1 + i % 64, 2 + i % 256, price
    }' >machines.csv
    fc "$1" import --quiet machines.csv >said 2>&1 || fail "$(cat said)"
}

hits() { curl -fsG "$hub_url/v1/search" -d limit=1 --data-urlencode "q=$1" | jq .total; } # QUERY
finds() { [ "$(hits "$2")" = "$1" ]; }                                                # COUNT QUERY
costing() { echo "monthly:>=$1EUR monthly:<$(($1 + 1))EUR"; }                         # PRICE
hub_shows() { curl -fs "$hub_url/v1/participants/$participant" | jq -r ".$1"; }       # FIELD
uploaded_files() { find "$hub/uploads" -type f 2>/dev/null | wc -l; }
has_no_uploads() { [ "$(uploaded_files)" = 0 ]; }
