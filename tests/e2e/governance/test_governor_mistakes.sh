#!/bin/bash
# Slips of governors lose no key or signature, readmit nobody, and are not reported as success.
. "$(dirname "$0")/../lib.sh"

cd "$SCRATCH" || exit 1
both=(-k alice.key -k bruno.key)
state_is() {
    local state
    state=$(fc one participants --json | jq -r 'select(.name == "Shop") | .state')
    [ "$state" = "$1" ] || fail "line ${BASH_LINENO[0]}: Shop is $state"
}
run() { expect "$1" fc "${@:2}" >out 2>err </dev/null; }
said() { grep -q -- "$1" out err || fail "not told \"$1\": $(cat out err)"; }
never_said() { ! grep -q -- "$1" out err || fail "told \"$1\": $(cat out err)"; }
pending_is() {
    run 0 one review --json
    [ "$(jq '.items | length' out)" = "$1" ] || fail "line ${BASH_LINENO[0]}: $(cat out)"
}
first_id() { fc one review --json "$@" 2>/dev/null | jq -r '.items[0].id'; }
take() { run "$1" one takedown "Operator of one" https://offers.example/bad "${@:2}"; }

found one
run 0 shop init
run 0 shop apply --name Shop --country IT --url https://shop.example --federation charter.fcr -o shop.app
run 0 one admit shop.app "${both[@]}" --submit -o decision.fcr
offer docs bad
run 0 one publish docs

# Whoever signs or shows a decision reads whom it concerns, what it does and the whole reason.
reason="$(printf 'long %.0s' {1..20})story"
run 0 one revoke Shop --remove --reason "$reason" -k alice.key -o words.fcr
said "remove all entries of Shop"
for command in "show" "cosign -k bruno.key"; do
    read -ra words <<<"$command"
    run 0 one "${words[@]}" words.fcr
    said "remove all entries of Shop"
    said "reason: $reason"
    ! grep -q "remove all" out || fail "$command explains on standard output"
done
take 0 -k alice.key -o words.fcr
said "block the key, of one entry of Operator of one"
run 0 one rules private on -k alice.key -o words.fcr
said "make the federation private"

# Output files.
run 0 one token new ci --any
ln -s alice.key link.fcr
for file in alice.key link.fcr one/keys/feed-operator.key.count0 one/tokens/ci.token \
    one/store/data.mdb one/store/owner.lock one/fedcat.yaml alice.key.decisions; do
    before=$(stat -Lc %i "$file")
    for command in "records" "export" "bootstrap" "revoke Shop --remove -k alice.key"; do
        read -ra words <<<"$command"
        run 2 one "${words[@]}" -o "$file"
        said "never overwritten"
    done
    [ "$(stat -Lc %i "$file")" = "$before" ] || fail "$file was replaced"
done
take 0 --reason court "${both[@]}" -o decision.fcr
never_said "kept as"
cp decision.fcr block.fcr
take 0 --reason court -k alice.key -o decision.fcr # the same record, with fewer signatures
said "kept as"
cmp decision.fcr.*.bak block.fcr
run 0 one get https://offers.example/bad -o decision.fcr
said "kept as"

# A key notices what a draft lacks, even with old records.
run 0 one records -o old.fcr
run 0 one charter rotate --name Next -k alice.key -o next.fcr
said "block the key"
run 5 desk charter sign next.fcr --records old.fcr -k bruno.key
said "block the key"
run 0 one submit block.fcr

# A new version under a blocked key needs no further decision.
offer docs bad "a second version"
fc one publish docs >/dev/null 2>&1 || true
run 0 one review --yes -k alice.key
pending_is 0
take 0 --lift "${both[@]}" --submit -o lift.fcr
take 0 --reason other -k alice.key -o late.fcr
take 0 --reason third "${both[@]}" --submit -o decision.fcr
take 0 --lift "${both[@]}" --submit -o lift.fcr
run 0 one cosign late.fcr -k bruno.key
run 5 one submit late.fcr
said "not in force"
never_said accepted

# A removal cancels the renewal that waits on its node.
run 0 one review shop.app --yes -k alice.key
cp one/to-sign.fcr renewal.fcr
run 0 one revoke Shop --remove "${both[@]}" -o decision.fcr
run 0 one submit decision.fcr
said "remove all entries of Shop"
pending_is 0
run 0 one cosign renewal.fcr -k carla.key
run 5 one submit renewal.fcr
state_is revoked

# A readmission needs an explicit choice of each governor.
run 0 one admit shop.app -k alice.key -o words.fcr
said "signing lifts the revocation"
run 3 one review shop.app --yes -k alice.key
said "readmit until"
run 0 one review shop.app --only "$(first_id shop.app)" -k alice.key
run 3 one review --yes -k bruno.key
state_is revoked
# The id that review shows also discards the item. Certificates with other terms do not share it.
stable_ids() { fc one review --json "$@" 2>/dev/null | jq -r '.items[].stable_id'; }
run 0 one admit shop.app --days 9 -k carla.key -o short.fcr
[ "$(stable_ids short.fcr | sort -u | wc -l)" = 2 ] || fail "two certificates have one id"
shop=$(stable_ids)
run 0 one applications drop "$shop"
pending_is 0
run 0 one review shop.app --only "$shop" -k alice.key
run 0 one review --only "$(first_id)" -k bruno.key
state_is ok

# Copies of a renewal that the removal did not know are merged neither by the node nor by review.
run 0 one admit shop.app -k alice.key -o half.fcr
run 0 one revoke Shop --remove --reason stale "${both[@]}" -o stale.fcr
run 0 one revoke Shop --remove --reason half -k alice.key -o half-removal.fcr
run 0 one revoke Shop --remove "${both[@]}" --submit -o decision.fcr
run 3 one review half.fcr --yes -k carla.key
run 0 one cosign half.fcr -k carla.key -o whole.fcr
said "is a readmission"
url=$(sed -n 's/.*answers at //p' one.log | tail -n 1)
curl -fsS -o /dev/null --data-binary @whole.fcr "$url/v1/applications"
take 0 --this-version --reason witness "${both[@]}" -o witness.fcr
curl -fsS -o /dev/null --data-binary @witness.fcr "$url/v1/applications"
has_witness() { fc one log --type takedown --json | grep witness; }
eventually 60 has_witness # the node has completed what it may
state_is revoked
run 3 one review --yes -k alice.key
state_is revoked
run 0 one review --only "$(first_id)" -k alice.key
state_is ok

# Removals that came too late say so, and are not offered after a rotation.
run 5 one submit stale.fcr
said "not in force.*fedcat revoke"
never_said accepted
run 5 one review half-removal.fcr
said "cannot take effect"
cp half-removal.fcr one/lapsed.fcr
run 0 one records -o old.fcr
run 0 one revoke Shop --freeze --reason waiting -k carla.key -o freeze.fcr
run 0 one review freeze.fcr --only "$(first_id freeze.fcr)" -k carla.key
run 0 one charter rotate --drop Carla "${both[@]}" --submit -o next.fcr
said "freeze the entries of Shop"
pending_is 1

# A retired key signs nothing, and old records do not make a finished rotation look pending.
run 5 one review --yes -k carla.key
said "does not count"
run 0 one revoke Shop --remove -k alice.key -o decision.fcr
run 0 desk cosign decision.fcr --records old.fcr -k bruno.key
never_said "is pending"
