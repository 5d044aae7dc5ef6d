# shellcheck shell=bash
# Shared by the upgrade tests, in which a release (RELEASED) stores something and today's program
# must go on with it. FEDCAT is the release's program until the test calls `upgrade`.
E2E=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../e2e" && pwd)
# shellcheck source=tests/e2e/lib.sh
. "$E2E/lib.sh"
# shellcheck source=tests/e2e/recovery.sh
. "$E2E/recovery.sh"
[ -x "${RELEASED:?the program of a release}" ] || skip "there is no $RELEASED; tests/release/build makes it"
TODAY=$FEDCAT
FEDCAT=$RELEASED

# upgrade NODE...: restarts these nodes with today's program
upgrade() {
    local node
    FEDCAT=$TODAY
    for node; do
        stop "$node"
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
