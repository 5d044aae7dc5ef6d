#!/bin/bash
# A first `fedcat move` can be repeated, wherever a full disk or a kill has stopped it.
# shellcheck disable=SC2154 # the sourced files set these variables
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../moving.sh"

found shop
publish shop first
export_keys shop
stop shop
found_new 1

move=("$FEDCAT" move new.fcr --from shop --recovery shop.keys --listen 'tcp://127.0.0.1:*' --home new-shop)
finishes() {
    moves 0 shop new.fcr shop --recovery shop.keys
    runs 0 new-shop review new-shop/application.fcr --key ./nora.key --yes
    moves 0 shop new.fcr shop
    has new-shop first || fail "the entry was not moved: $(cat out)"
    rm -r new-shop
}
for kibibytes in 0 1 8 32; do
    ! (ulimit -f $kibibytes && "${move[@]}") >/dev/null 2>&1 </dev/null || fail "it was not interrupted"
    finishes
done
for seconds in 0.01 0.02 0.04 0.08; do
    timeout -s KILL $seconds "${move[@]}" >/dev/null 2>&1 </dev/null || true
    finishes
done
