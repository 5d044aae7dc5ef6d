#!/bin/bash
# A removal stands above a freeze, whichever has the lower hash.
. "$(dirname "$0")/../lib.sh"

found one
revoke() { # reason, options: the hash of the revocation, which is handed in
    fc one revoke "Operator of one" --reason "$1" "${@:2}" --key "$SCRATCH/alice.key" \
        --key "$SCRATCH/carla.key" --out "$SCRATCH/$1" --submit --json | jq -r .hash
}
state() { fc one participants --json | jq -r '.state'; }

# no version was valid, as with a removal
revoke stolen --freeze --last-valid 0.0 >/dev/null
[ "$(state)" = frozen ] || fail "frozen: $(state)"
for reason in left gone ended over; do
    revoke "$reason" --remove >/dev/null
    [ "$(state)" = revoked ] || fail "removed: $(state)"
done

# admitted again, its key goes on
fc one admit "$SCRATCH/one.app" --key "$SCRATCH/alice.key" --key "$SCRATCH/carla.key" \
    --out "$SCRATCH/again" --submit >/dev/null
offer "$SCRATCH/docs" d1
fc one publish "$SCRATCH/docs" >/dev/null
fc one get https://offers.example/d1 >/dev/null
