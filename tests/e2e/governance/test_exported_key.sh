#!/bin/bash
# A governor's key that `key export` has saved remembers what it signed on the node.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit 1

refuses_to_rotate() { # RECORDS REASON
    expect 5 fc "desk-$1" charter rotate --records "$1" --name Rival -k safe/governor-alice.key \
        -o rival.fcr >out 2>err
    grep -q "$2" err || fail "the refusal does not say '$2': $(cat err)"
}

found one two
mv alice.key one/keys/governor-alice.key
fc one records --out old.fcr >/dev/null 2>&1
fc one revoke "Operator of two" --remove --reason left -k alice -k bruno.key --submit -o removal.fcr >/dev/null
fc one key export safe --quiet
refuses_to_rotate old.fcr "which you signed"

fc one records --out fresh.fcr >/dev/null 2>&1
fc one charter rotate --name Next -k alice -o next.fcr >/dev/null
fc one key export safe --quiet
refuses_to_rotate fresh.fcr "already signed another draft"

# Another export keeps what only the copy has signed.
fc one revoke "Operator of one" --freeze --reason "only-the-copy" -k safe/governor-alice.key -o freeze.fcr >/dev/null 2>&1
fc one key export safe --quiet
grep -q only-the-copy safe/governor-alice.key.decisions

# Nor does it bring back a draft that the copy has abandoned.
fc desk charter rotate --records fresh.fcr --name Agreed -k safe/governor-alice.key -o agreed.fcr \
    --abandon "$(fc one show next.fcr --json | jq -r '.[-1].hash')" >/dev/null 2>&1
fc one key export safe --quiet
expect 5 fc laptop charter sign next.fcr --records fresh.fcr -k safe/governor-alice.key -k bruno.key >out 2>err
grep -q "already signed another draft" err

# A key file that has been moved away is reported by the name that was typed.
expect 4 fc one revoke "Operator of one" --freeze --reason test -k alice.key -o none.fcr 2>err
grep -q ' alice.key: not found' err
