#!/bin/bash
# A provider without a node moves to another federation, and is told each step.
# shellcheck disable=SC2154 # nodeless.sh sets these variables
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../nodeless.sh"

found_hub first
join_provider shop
import_machines shop 20 10
fc shop submit --to "$hub_url" >said
fc shop key export shop.keys >said 2>&1

echo a long secret >passphrase
chmod 600 passphrase
fc shop key seal shop/keys/feed-operator.key --passphrase-file passphrase >said 2>&1 || fail "$(cat said)"

found_hub second
moves_and_says() {
    fc moved move "$hub_url" --from shop --federation "$federation" --recovery shop.keys \
        --address none >said 2>&1 </dev/null || fail "$(cat said)"
    grep -q "$1" said || fail "no word of \"$1\": $(cat said)"
}
moves_and_says 'is not admitted yet'
grep -q 'fedcat key seal' said || fail "no word of the passphrase: $(cat said)"
fc second review --yes >said 2>&1
moves_and_says "fedcat submit --to $hub_url"
! grep -q 'not admitted' said || fail "$(cat said)"
fc moved submit --to "$hub_url" >said 2>&1 || fail "$(cat said)"
moves_and_says 'fedcat submit --to'
grep -q 'copied *20 entries' said || fail "$(cat said)"
fc moved submit --to "$hub_url" >said 2>&1 || fail "$(cat said)"
eventually 60 finds 20 "$(costing 10)"
