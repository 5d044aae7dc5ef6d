#!/bin/bash
# A block covers new versions, outlasts a restart, and is offered again if a rotation drops it.
. "$(dirname "$0")/../lib.sh"

both=(--key "$SCRATCH/alice.key" --key "$SCRATCH/bruno.key" --quiet)
key=https://offers.example/a
withheld() { [[ $(fc "$1" get $key 2>&1 >/dev/null) = *"taken down"* ]]; }
blocked() { [ "$(fc "$1" blocks --json | jq length)" = "$2" ]; }
put() {
    offer "$SCRATCH/docs" a "$1"
    fc shop publish "$SCRATCH/docs" >/dev/null 2>&1
    eventually 60 same_digest hub shop
}

found hub shop
start shop
put first
fc hub charter rotate --name Second "${both[@]}" -o "$SCRATCH/next.fcr" >/dev/null
fc hub takedown "Operator of shop" $key "${both[@]}" --submit -o "$SCRATCH/block.fcr" &>/dev/null
eventually 60 withheld shop
put second
withheld hub || fail "a new version is shown"

stop shop
start shop
eventually 60 withheld shop

fc hub submit "$SCRATCH/next.fcr" --quiet 2>/dev/null
blocked hub 0 || fail "a block outlived its charter"
fc hub review "${both[@]}" --yes >/dev/null
for node in hub shop; do eventually 60 blocked $node 1; done
put third
withheld hub || fail "the block was not signed again"
