# shellcheck shell=bash
# For tests of what strangers, retired keys and governors can do. Source it after lib.sh; it changes
# to the scratch directory.
HAND_SIGNED=$(realpath "$(dirname "${BASH_SOURCE[0]}")/hand_signed.py")
cd "$SCRATCH" || exit
first_governors=(--key ./alice.key --key ./bruno.key) # those of `found`
# shellcheck disable=SC2034
later_governors=(--key ./dora.key --key ./emil.key) # those of `retire_governors`

by_hand() { python3 -B "$HAND_SIGNED" "$@"; }
said() { grep -q -- "$1" out || fail "no \"$1\" in: $(cat out)"; }
page() { echo "http://$(sed -n "s/^  listen: '\(.*\)'/\1/p" "$1/fedcat.yaml")"; }
http_status() { curl -s -o /dev/null -w '%{http_code}' "$(page "$1")$2"; }
answers() { [ "$(http_status "$2" "$3")" = "$1" ]; } # STATUS NODE PATH
post() { # NODE FILE: without a token
    curl -s -o /dev/null -H 'Content-Type: application/octet-stream' --data-binary "@$2" \
        "$(page "$1")/v1/records"
}
status_has() { fc "$1" status --json | jq -e "$2" >/dev/null; }
warns() { status_has "$1" "any(.governance.warnings[]; .kind == \"$2\")"; }
is_quiet() { status_has "$1" '.governance.warnings == []'; }
member() { # NODE OPERATOR FILTER: of the row of another node's operator
    fc "$1" participants --json | jq -ser --arg name "Operator of $2" ".[] | select(.name == \$name) | $3"
}
charter_of() { fc "$1" charter show --json 2>/dev/null | jq -r .hash; }
follows() { [ "$(charter_of "$1")" = "$2" ]; }
hash_in() { fc hub show "$1" --json | jq -r '[.] | flatten | last | .hash'; }
count_of() { fc "$1" log --type "$2" --json | jq length; }
holds() { [ "$(count_of "$1" "$2")" = "$3" ]; } # NODE TYPE COUNT
save_records() { rm -f held.fcr && fc hub records -o held.fcr >/dev/null 2>&1; }

# reaches FROM NODE...: an offer that is published now arrives, and with it all earlier records
reaches() {
    local node name=offer$SRANDOM
    offer docs "$name"
    fc "$1" publish "docs/$name.json" --quiet >/dev/null
    for node in "${@:2}"; do
        eventually 60 fc "$node" get "https://offers.example/$name"
    done
}

# retire_governors NODE...: Dora and Emil take over at the node "hub", and these nodes hear of it.
# Sets `federation`, which is also the hash of the old charter, and `genuine`.
retire_governors() {
    local node
    fc hub key new governor -o dora.key >/dev/null 2>&1
    fc hub key new governor -o emil.key >/dev/null 2>&1
    fc hub charter rotate --add Dora,ES,dora.key --add Emil,SE,emil.key --drop Alice --drop Bruno \
        --drop Carla "${first_governors[@]}" "${later_governors[@]}" -o next.fcr --submit \
        >/dev/null 2>&1
    federation=$(fc hub status --json | jq -r .federation)
    genuine=$(charter_of hub)
    [ "$genuine" != "$federation" ] || fail "the rotation failed"
    for node in "$@"; do
        eventually 60 follows "$node" "$genuine"
    done
}

# rivals COUNT: a rival of the second charter by the first governors, and then its successors
rivals() {
    by_hand charter --like charter.fcr "${first_governors[@]}" --count "$1" version=2 \
        federation="$federation" previous="$federation"
}
