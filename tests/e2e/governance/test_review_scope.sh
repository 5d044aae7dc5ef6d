#!/bin/bash
# `review FILE --yes` signs that file, and nothing else that waits on the node.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../standing.sh"

members() { fc hub participants --json | jq -rs 'map(.name) | sort | join(", ")'; }
apply() { # HOME NAME
    fc "$1" join "$NODE" --federation "$(fc hub status --json | field federation)" --name "$2" \
        --country DE --url "https://$1.example" --address none >out 2>&1 || fail "$(cat out)"
}

apply stranger "Stranger GmbH"
printf 'name,country,url\nBeta BV,NL,https://beta.example\n' >hosted.csv
quietly host hosted.csv --out hosted.fcr
quietly review hosted.fcr --yes
said "1 not signed, because it is not in the file"
[ "$(members)" = "Alpha SARL, Audit Office, Beta BV, Hub" ] || fail "members: $(members)"

# Nor does a file that needs no signature, or no longer does, stand for all that waits.
fc hub review hosted.fcr --yes >out 2>&1 || true
quietly records --out records.fcr
fc hub review records.fcr --yes >out 2>&1 || true
[[ $(members) != *Stranger* ]] || fail "a finished file has admitted the stranger: $(cat out)"

quietly review --yes
[[ $(members) = *Stranger* ]] || fail "without a file, --yes signs all: $(cat out)"
