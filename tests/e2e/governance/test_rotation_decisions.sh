#!/bin/bash
# Governors are replaced in the middle of other decisions: none is undone without notice, and no
# second complete charter comes about.
. "$(dirname "$0")/../lib.sh"

cd "$SCRATCH" || exit 1
state() { fc one participants --json | jq -r --arg name "$1" 'select(.name == $name) | .state'; }
lapsed_is() { [ "$(fc "$1" status --json | jq .lapsed)" = "$2" ]; }
version_is() { [ "$(fc "$1" status --json | jq .charter_version)" = "$2" ]; }
said() { grep -q -- "$1" err || fail "not told \"$1\": $(cat err)"; }
unsigned() { expect 5 "$@" >out 2>err; }
records() { fc one records --out "$1" >/dev/null 2>&1; }
hash_of() { fc one show "$1" --json | jq -r '.[-1].hash'; }
apply() {
    fc "$1" init >/dev/null 2>&1
    fc "$1" apply --name "$1" --country IT --url "https://$1.example" --federation charter.fcr \
        --out "$1.app" >/dev/null
}

found one two
start two
fc desk key new governor --out dora.key >/dev/null
apply Fraud
apply Early
fc one admit Fraud.app -k alice.key -k bruno.key --submit -o decision.fcr >/dev/null

# A removal and an admission are made while the draft is on its way.
fc one charter rotate --drop Bruno --add Dora,ES,dora.key -k alice.key -o next.fcr >/dev/null
cp next.fcr stale.fcr
records old.fcr
cp carla.key copy.key # signs the same draft elsewhere, in parallel
fc away charter rotate --records old.fcr --drop Bruno --add Dora,ES,dora.key -k copy.key \
    -o parallel.fcr >/dev/null 2>&1
fc one revoke Fraud --remove --reason fraud -k alice.key -k bruno.key --submit -o decision.fcr \
    >/dev/null 2>err
said "rotation to charter 2 is pending"
fc one admit Early.app -k alice.key -k bruno.key --submit -o decision.fcr >/dev/null 2>&1
records fresh.fcr
for command in "one charter sign" "one cosign" "one review --yes" \
    "desk charter sign --records fresh.fcr" "one charter sign --records old.fcr" \
    "desk review --yes --records fresh.fcr -o back.fcr"; do
    read -ra words <<<"$command"
    unsigned fc "${words[@]}" next.fcr -k carla.key
    said "remove all entries of Fraud"
    said Early
    cmp next.fcr stale.fcr
done
[ ! -e back.fcr ]
unsigned fc one review next.fcr parallel.fcr
said "remove all entries of Fraud"
version_is one 1
unsigned fc desk charter rotate --records charter.fcr -k carla.key -o empty.fcr
said "drop every participant"

# The refreshed draft is the only one that its signers accept, wherever they use their keys.
fc one charter refresh next.fcr -k alice.key >/dev/null 2>&1
fc desk charter rotate --records fresh.fcr --name Other -k carla.key -o other.fcr >/dev/null 2>&1
unsigned fc laptop charter sign next.fcr --records fresh.fcr -k carla.key
said "already signed another draft"
fc laptop charter sign next.fcr --records fresh.fcr -k carla.key \
    --abandon "$(hash_of other.fcr)" >/dev/null 2>&1
unsigned fc laptop charter sign stale.fcr --records old.fcr -k carla.key
said "already complete"
unsigned fc one charter refresh next.fcr
said "already complete"
fc one submit carla.key.charters 2>/dev/null
version_is one 2
[ "$(state Fraud)" = revoked ] && lapsed_is one 0 || fail "the refreshed charter undid something"
# Bruno completes the stale draft from old records, but cannot submit it.
unsigned fc island charter sign stale.fcr --records old.fcr -k bruno.key -k dora.key
said "which you signed"
fc island charter sign stale.fcr --records old.fcr -k bruno.key -k dora.key --allow-lapse \
    >/dev/null 2>&1
unsigned fc one submit stale.fcr
said "already has another charter 2"
unsigned fc one review stale.fcr
[ "$(fc one status --json | jq .disputed)" = false ]

# A complete charter waits while a participant joins and publishes, and more is decided.
fc one charter rotate --drop Carla --add Bruno,IT,bruno.key -k alice.key -k dora.key \
    -o third.fcr >/dev/null
fc one review >/dev/null 2>err
said "complete but not submitted"
fc late init --listen "tcp://127.0.0.1:*" >/dev/null 2>&1
fc late join bootstrap.json >/dev/null 2>&1
fc late apply --name Late --country IT --url https://late.example --federation charter.fcr \
    --out late.app >/dev/null
fc one admit late.app -k alice.key -k carla.key --submit -o late.cert >/dev/null 2>&1
start late
offer late-docs l1
eventually 60 fc late publish late-docs
eventually 60 fc one get https://offers.example/l1
fc late recover Late --quiet >/dev/null
offer late-docs l2
fc late publish late-docs >/dev/null
eventually 60 fc one get https://offers.example/l2
offer docs bad
fc one publish docs >/dev/null
fc one takedown "Operator of one" https://offers.example/bad --reason court -k alice.key \
    -k carla.key --submit -o decision.fcr >/dev/null 2>&1
fc one revoke Early --remove --reason half -k alice.key -o half.fcr >/dev/null 2>&1
records second.fcr
fc one submit third.fcr 2>err
said "will lapse"
said Late
eventually 60 version_is two 3
lapsed=$(fc one status --json | jq .lapsed)
((lapsed >= 2)) && [ -z "$(state Late)" ] || fail "nothing lapsed"
fc one status | grep "^lapsed" >/dev/null
eventually 60 grep -q "lapsed in a charter rotation" one.log

unsigned fc one cosign half.fcr -k dora.key
said "offers it anew"
fc one review half.fcr | grep "partly signed under charter 2 by Alice" >/dev/null
fc one review --yes -k alice.key >out
grep -q "Carla (retired)" out
fc one review --yes -k dora.key >/dev/null
lapsed_is one 0
[ "$(state Early)" = revoked ] || fail "the partly signed removal was lost"
fc one get https://offers.example/bad >/dev/null 2>&1 && fail "the takedown was lost"
eventually 90 fc two get https://offers.example/l2
offer late-docs l3
eventually 90 fc late publish late-docs
eventually 90 fc one get https://offers.example/l3

# Retired governors backdate a removal.
fc one charter rotate --drop Bruno --drop Dora --add Carla,DE,carla.key -k alice.key -k dora.key \
    -k carla.key --submit -o fourth.fcr >/dev/null 2>&1
cat second.fcr third.fcr >retired.fcr
fc island revoke "Operator of two" --remove --last-valid 1.1 --reason spite --records retired.fcr \
    -k bruno.key -k dora.key -o backdated.fcr >/dev/null 2>&1
unsigned fc one submit backdated.fcr
said "has no effect"
fc one review --yes -k alice.key -k carla.key | grep UNVERIFIED >/dev/null
[ "$(state "Operator of two")" = ok ] && lapsed_is one 1 || fail "signed blindly"
expect 4 fc one review --dismiss 0000000000 2>/dev/null
fc one review --dismiss "$(hash_of backdated.fcr)" 2>/dev/null | grep "^0 to review" >/dev/null
lapsed_is one 0
eventually 60 version_is two 4
eventually 60 lapsed_is two 1
fc two review --dismiss unverified >/dev/null 2>&1
lapsed_is two 0
