# shellcheck shell=bash
# Shared by the upgrade tests. The function `store` of each is what a release did.
E2E=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../e2e" && pwd)
# shellcheck source=tests/e2e/lib.sh
. "$E2E/lib.sh"
# shellcheck source=tests/e2e/recovery.sh
. "$E2E/recovery.sh"
# shellcheck source=tests/e2e/upgrading.sh
. "$E2E/upgrading.sh"

# start_indexed NODE...: starts these nodes, and waits until they have rebuilt their search indexes
start_indexed() {
    local node
    for node; do
        start "$node"
        eventually 60 is_indexed "$node"
    done
}
is_indexed() { fc "$1" status --json | jq -e '.search_index == "ready"'; }

# allow_sign_in NODE PAGE: restarts the node with this page of `http.sign_in` turned on
allow_sign_in() {
    stop "$1"
    sed -i "s/^http:.*/&\n  sign_in: {$2: true}/" "$SCRATCH/$1/fedcat.yaml"
    start "$1"
}

# serve_site: serves the folder `site` at site_url, which is the same after the upgrade
serve_site() {
    mkdir -p site
    rm -f site/port
    [ -e site.port ] || new_port >site.port
    python3 "$E2E/serve_documents.py" site "$(<site.port)" &
    # shellcheck disable=SC2034 # lib.sh ends it
    PID["site"]=$!
    eventually 30 test -s site/port
}
site_url() { echo "http://127.0.0.1:$(<site.port)"; }
stop_site() {
    kill "${PID[site]}"
    wait "${PID[site]}" || true
    unset 'PID[site]'
}

# still_says FILE COMMAND...: the command prints every value of the JSON in FILE, in the same place.
# It may print further fields.
still_says() {
    local changed
    "${@:2}" >"$SCRATCH/now.json"
    changed=$(jq -nc --slurpfile before "$1" --slurpfile now "$SCRATCH/now.json" '
        def outline: if type == "object" then {} elif type == "array" then [length] else . end;
        $before | path(..) as $path | {$path, was: (getpath($path) | outline),
            is: ($now | try getpath($path) catch null | outline)} | select(.was != .is)')
    [ -z "$changed" ] || fail "${*:2} no longer says the same: $changed"
}
