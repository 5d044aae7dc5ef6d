# shellcheck shell=bash
# Shared by the tests of `restore` and `takeover`; source it after lib.sh.
# page NODE: the URL of its HTTP server
page() { echo "http://$(sed -n "s/^  listen: '\(.*\)'.*/\1/p" "$SCRATCH/$1/fedcat.yaml")"; }
# http_status NODE PATH
http_status() { curl -s -o /dev/null -w '%{http_code}' "$(page "$1")$2"; }
# put NODE NAME [OPTION...]: publishes one offer
put() {
    offer "$SCRATCH/offers/$2" "$2"
    fc "$1" publish "$SCRATCH/offers/$2" "${@:3}"
}
holds() { fc "$1" get "https://offers.example/$2" >/dev/null; }
lacks() { ! holds "$@" 2>/dev/null; }
node_key() { fc "$1" status --json | jq -r .node_key; }
# knows NODE KEY: whether the node counts that key as a member's node
knows() { curl -s "$(page "$1")/v1/nodes" | jq -e --arg key "$2" 'any(.nodes[]; .key == $key)' >/dev/null; }
# to_safe NODE: moves its recovery keys off the machine, into $SCRATCH/safe-NODE
to_safe() {
    mkdir "$SCRATCH/safe-$1"
    mv "$SCRATCH/$1"/keys/recovery-*.key "$SCRATCH/safe-$1"
}
lose() {
    kill_hard "$1"
    rm -r "${SCRATCH:?}/$1"
}
# host_tenant NODE: admits a hosted participant, whose key is named tenant.example
host_tenant() {
    printf 'name,country,url\nTenant,NL,https://tenant.example\n' >"$SCRATCH/hosted.csv"
    fc "$1" host "$SCRATCH/hosted.csv" --out "$SCRATCH/hosted.fcr"
    fc "$1" admit "$SCRATCH/hosted.fcr" --key "$SCRATCH/alice.key" --key "$SCRATCH/bruno.key" \
        --out "$SCRATCH/hosted.cert" --submit
}
all_ok() { fc "$1" participants --json | jq -se 'all(.state == "ok")' >/dev/null; }
