#!/bin/bash
# An applicant is told to check the network only if it cannot reach a peer.
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/recovery.sh
. "$(dirname "$0")/../recovery.sh"
cd "$SCRATCH" || exit

reports() { # PROBLEM HAS-NO-PEERS
    fc applicant status --json |
        jq -e ".bootstrap.problem == $1 and any(.conditions[]; .name == \"no_peers\") == $2"
}

found hub
fc applicant join "$(page hub)" --federation "$(fc hub status --json | field federation)" \
    --name Applicant --country DE --url https://applicant.example --address none --quiet \
    </dev/null >/dev/null
start applicant
eventually 20 reports '"not admitted"' false
fc applicant status >out
! grep -i 'check the network' out applicant.log || fail "the applicant is told to check the network"

stop applicant
stop hub
start applicant
eventually 60 reports '"unreachable"' true

start hub
fc hub review --yes --key ./alice.key --key ./bruno.key --quiet >/dev/null
eventually 90 reports null false
