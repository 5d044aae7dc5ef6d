# shellcheck shell=bash disable=SC2154 # labels.sh sets e2e
# Offers with a fact that has ended, that nobody has verified, or that is a copy. Source it after
# lib.sh. awkward_offers.py lists them.
# shellcheck source=tests/e2e/labels.sh
. "$(dirname "${BASH_SOURCE[0]}")/labels.sh"

must() { "$@" >out 2>&1 || fail "line ${BASH_LINENO[0]}: $(cat out)"; }

host_member() { # NAME URL
    printf 'name,country,url\n%s,DE,%s\n' "$1" "$2" >hosted.csv
    must fc hub host hosted.csv --out hosted.fcr
    decide hub admit hosted.fcr
    rm hosted.fcr
}

# Starts the node "hub", publishes the offers, and sets NODE to its URL.
publish_awkward_offers() {
    local register
    python3 -B "$e2e/awkward_offers.py" .
    python3 "$e2e/serve_documents.py" site &
    # shellcheck disable=SC2034 # lib.sh ends it
    PID[site]=$!
    # shellcheck disable=SC2034 # lib.sh reads it
    LEGAL=([hub]="Cloud Observatory")
    found hub
    NODE=$(site_of hub)
    eventually 30 test -s site/port
    register=http://127.0.0.1:$(cat site/port)/register.csv
    host_member "Audit Bureau" https://audit.example
    host_member "Corner Shop" https://shop.example
    decide hub rules issuer add "Audit Bureau" --scheme iso-27001
    decide hub rules mirror add "Cloud Observatory" --name Agency --url "$register" \
        --scheme secnumcloud
    must fc hub publish offers.ndjson --as "Corner Shop"
    must fc hub import sheet.csv --as "Corner Shop"
    must fc hub import prices.json --from https://far.example/prices
    must fc hub register import valid.csv --as "Audit Bureau"
    must fc hub register import withdrawn.csv --as "Audit Bureau"
    must fc hub source add --any-address --name agency --map register.jq "$register"
    must fc hub source run agency
    becomes "current mirrored" hits hub attested:iso-27001,secnumcloud
    becomes "claimed current" hits hub "kind:service certified:iso-27001 -name:disowned"
    export NODE
}
