# shellcheck shell=bash
# For tests of wrong clocks, snapshots, clones and damaged disks. Source it after lib.sh.
# shellcheck source=tests/e2e/governance.sh
. "$(dirname "${BASH_SOURCE[0]}")/governance.sh"

# set_clock NODE SECONDS: the node's clock is ahead by so much from now on. Call it once before the
# node starts. A script that uses it cannot run under AddressSanitizer.
set_clock() {
    local wrapper=$SCRATCH/$1.skewed
    echo "$2" >"$SCRATCH/$1.skew.new"
    mv "$SCRATCH/$1.skew.new" "$SCRATCH/$1.skew"
    [ ! -e "$wrapper" ] || return 0
    printf '#!/bin/sh\nSKEW_FILE="%s" LD_PRELOAD="%s" exec "%s" "$@"\n' \
        "$SCRATCH/$1.skew" "$SKEW" "${PROGRAM[$1]:-$FEDCAT}" >"$wrapper"
    chmod +x "$wrapper"
    PROGRAM[$1]=$wrapper
}

set_option() { # NODE NAME VALUE: for the next start
    sed -i "/^$2:/d" "$SCRATCH/$1/fedcat.yaml"
    echo "$2: $3" >>"$SCRATCH/$1/fedcat.yaml"
}
restart() { stop "$1" && start "$1"; }
take_snapshot() { cp -a "$SCRATCH/$1" "$SCRATCH/$1.snapshot"; }
roll_back() { rm -r "${SCRATCH:?}/$1" && cp -a "$SCRATCH/$1.snapshot" "$SCRATCH/$1"; }

publish() { # NODE NAME [TEXT]: its messages are in the file "out"
    offer "$SCRATCH/docs" "${@:2}"
    fc "$1" publish "$SCRATCH/docs/$2.json" >"$SCRATCH/out" 2>&1
}
force_publish() { # the same, although no peer has confirmed the feed
    offer "$SCRATCH/docs" "${@:2}"
    fc "$1" publish --force=unconfirmed "$SCRATCH/docs/$2.json" >"$SCRATCH/out" 2>&1
}
has() { fc "$1" get "https://offers.example/$2" >/dev/null 2>&1; }
lacks() { ! has "$@"; }
signing_is() { status_has "$1" ".signing == \"$2\""; }
has_condition() { status_has "$1" "any(.conditions[]; .name == \"$2\")"; }
lacks_condition() { status_has "$1" "all(.conditions[]; .name != \"$2\")"; }
version_of() { member "$1" "$2" .version; } # NODE OPERATOR

FLIP_BIT=$(dirname "$HAND_SIGNED")/flip_bit.py
# publish_large NODE NAME: a document that does not compress, for flip_bit to find
publish_large() {
    printf '{"id": "https://offers.example/%s", "description": "%s"}' "$2" \
        "$(head -c 60000 /dev/urandom | base64 -w0)" >"$SCRATCH/large.json"
    fc "$1" publish "$SCRATCH/large.json" >/dev/null 2>&1
}
# flip_bit NODE [TEXT]: damages that text in the stopped node's store, or else the large document
flip_bit() {
    fc "$1" erase >/dev/null 2>&1 # so that no old copy is hit instead
    python3 -B "$FLIP_BIT" "$SCRATCH/$1/store/data.mdb" "${@:2}"
}
