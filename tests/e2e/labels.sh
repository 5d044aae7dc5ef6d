# shellcheck shell=bash
# Offers, labels and status lists from labels.py, and what nodes make of them. Source it after lib.sh.
e2e=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
governors=(--key "$SCRATCH/alice.key" --key "$SCRATCH/bruno.key")
cd "$SCRATCH" || exit

# py CODE: runs it with the provider `shop`, the clearing house `house`, the id LIST of its status
# list, and label(NAME, ...), which is its label for that offer of the shop.
py() {
    PYTHONPATH=$e2e PYTHONDONTWRITEBYTECODE=1 python3 -c '
from labels import *
shop, house, LIST = Provider("shop"), Signer("did:web:house.example"), "https://house.example/list"
def label(name, by=house, key=None, **more):
    return by.label(key or "https://house.example/" + name, [shop.offer(name), *shop.linked()], **more)
'"$1"
}

put() { # NODE DOCUMENTS [OPTION...]: DOCUMENTS are the items of a Python list
    py "print(lines([$2]), end='')" >documents.ndjson
    fc "$1" publish documents.ndjson "${@:3}" >out 2>&1 || fail "line ${BASH_LINENO[0]}: $(cat out)"
}

decide() { # NODE COMMAND...: signed by two governors, and submitted there
    fc "$@" "${governors[@]}" --submit --out decision.fcr >out 2>&1 || fail "${*:2}: $(cat out)"
    rm decision.fcr
}

trust_house() { # NODE SCHEMES
    py 'print(json.dumps(house.jwk))' >house.jwk
    decide "$1" rules issuer add did:web:house.example --name "Clearing House" --scheme "$2" --keys house.jwk
}

# The rest of each hit's URL, or why the answer does not count yet.
hits() { # NODE QUERY [OPTION...]
    { fc "$1" search --json --limit 200 "${@:3}" "$2" || true; } | jq -r '
        if .pending_offers > 0 then "pending" else [.hits[] | select(.partial | not) | .key | split("/")[-1]] | sort | join(" ") end'
}

# Each attestation of the offers that a query finds, as SCHEME:STATE or SCHEME:PROBLEM.
attestations() { # NODE QUERY [OPTION...]
    { fc "$1" search --json "${@:3}" "$2" || true; } | jq -r '
        if .pending_offers > 0 then "pending" else [.hits[].attestations[]? | "\(.scheme):\(.problem // .state)"] | join(" ") end'
}

becomes() { # OUTPUT COMMAND...: waits for it
    local got
    wait_until 120 gets_output "$@" || fail "line ${BASH_LINENO[0]}: ${*:2}: \"$got\" instead of \"$1\""
}
gets_output() { got=$("${@:2}" 2>&1) && [ "$got" = "$1" ]; }

is() { # OUTPUT COMMAND...: the first answer that is not pending
    local got
    wait_until 120 gets_final_answer "${@:2}" || true
    [ "$got" = "$1" ] || fail "line ${BASH_LINENO[0]}: ${*:2}: \"$got\" instead of \"$1\""
}
gets_final_answer() {
    got=$("$@" 2>&1) || true
    [ "$got" != pending ]
}

describe() { # NODE KEY FILTER [OPTION...]
    fc "$1" get --json "$2" "${@:4}" | jq -cr ".description | $3"
}

site_of() { sed -n 's/.*answers at //p' "$SCRATCH/$1.log" | tail -n 1; }
traces() { python3 "$e2e/find_word.py" "$SCRATCH/$1" "$2" | xargs; } # NODE WORD
