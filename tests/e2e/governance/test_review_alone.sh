#!/bin/bash
# Governors found a federation, admit, set terms, discard and submit with review alone, and its
# hints name no other command for that.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit

# shows PATTERN COMMAND...: it succeeds and prints that, but no hint at a plumbing command
shows() {
    "${@:2}" >out 2>&1 || fail "${*:2}: $(cat out)"
    grep -q -- "$1" out || fail "${*:2} does not say \"$1\": $(cat out)"
    ! grep -E 'fedcat (cosign|charter sign|admit|applications|submit)' out || fail "${*:2}"
}
apply() { # NAME
    fc "$1" key new feed -o "$1-feed.key" --quiet >/dev/null
    fc "$1" key new recovery -o "$1-recovery.key" --quiet >/dev/null
    fc "$1" apply --name "$1" --country NL --url "https://$1.example" --feed "$1-feed.key" \
        --recovery "$1-recovery.key" --node-key none --federation records.fcr -o "$1.fcr" >/dev/null
}
item() { fc hub review --json | jq -r '.items[0].stable_id'; }
pending() { fc hub review --json | jq '.items | length'; }

# Founding: Bruno has no node, and signs only when he says so.
fc bruno key new governor -o bruno.key --quiet >/dev/null
shows "fedcat review founding.fcr" fc hub setup --federation Test --name Hub --country FR \
    --url https://hub.example --address none --governor "Bruno, IT, $SCRATCH/bruno.key" </dev/null
cp hub/founding.fcr .
review_founding=("$FEDCAT" review founding.fcr --key bruno.key --home bruno)
shows "was not signed" "${review_founding[@]}" </dev/null
shows "was not signed" answering no "${review_founding[@]}"
cmp founding.fcr hub/founding.fcr
shows "fedcat setup founding.fcr" answering yes "${review_founding[@]}"
fc hub setup founding.fcr >/dev/null 2>&1 </dev/null
fc hub records -o records.fcr >/dev/null

# Terms apply to the named application only, and the next governor sees them.
shows "need an application" fc hub review --quota-entries 7
apply alpha
apply beta
shows "1 need more" fc hub review beta.fcr --yes
expect 2 fc hub review --only "$(item)" --key bruno.key --days 10 >out 2>&1
grep -q "do not apply" out || fail "$(cat out)"
expect 2 fc hub review alpha.fcr --only "$(item)" --key bruno.key --quota-entries 7 >out 2>&1
shows "1 dropped" fc hub review --drop "$(item)"
[ "$(pending)" = 0 ] || fail "the dropped item is still pending"
refused 4 "no pending" fc hub review --drop 0123abcd
shows "1 need more" fc hub review alpha.fcr --yes --quota-entries 7 --days 100
expect 4 fc bruno review hub/to-sign.fcr --key bruno.key 2>err
grep -q -- "add --records" err || fail "$(cat err)"
shows "quota: 7 entries instead of 2500000" \
    fc bruno review hub/to-sign.fcr --records records.fcr --key bruno.key -o signed.fcr --yes
grep -qE "until ($(date -u -d '99 days' +%F)|$(date -u -d '100 days' +%F))" out || fail "$(cat out)"
shows "1 complete and submitted" fc hub review <(cat signed.fcr) </dev/null
fc hub log --type certificate --json | jq -se 'any(.. | .quota_entries? == 7)' >/dev/null

# An application that cannot be signed is no success.
expect 5 fc hub review alpha.fcr --yes --restart-after 9.1 >out 2>&1

# A signed delta needs no governor. With --json, the list stays the only output.
for name in first second; do
    offer "$name" "$name"
    shows "fedcat review" fc hub prepare -p alpha "$name" -o "$name.prepared"
    refused 2 "not signed yet" fc hub review "$name.prepared"
    fc alpha sign "$name.prepared" --key alpha-feed.key -o "$name.signed" --quiet >/dev/null
    if [ $name = first ]; then
        shows accepted fc hub review first.signed
    else
        [ "$(fc hub review second.signed --json)" = '{"items":[],"file":null}' ]
    fi
    fc hub get "https://offers.example/$name" >/dev/null
done

# A decision that lacks signatures is reviewed, even if a node's records come with it.
shows "fedcat review removal.fcr" fc hub revoke alpha --remove --reason left --key operator \
    -o removal.fcr
start hub
eventually 60 fc hub status --check
fc hub records -o records.fcr >/dev/null
cat records.fcr removal.fcr >both.fcr
shows "1 complete and submitted" fc hub review both.fcr --key bruno.key --yes

# A next charter that was completed without being submitted is submitted as the hint says.
fc dora key new governor -o dora.key --quiet >/dev/null
shows "fedcat review next.fcr" fc hub charter rotate --add "Dora,ES,$SCRATCH/dora.key" \
    --key operator --key bruno.key -o next.fcr
shows "complete but not submitted" fc hub review
shows "1 complete and submitted" fc hub review "$(sed -n 's/.*submitted: fedcat review //p' out)"
fc hub status --json | jq -e '.charter_version == 2' >/dev/null
fc hub participants --json | jq -se 'any(.name == "Hub" and .state == "ok")' >/dev/null
