#!/bin/bash
# Nodes pin a charter by themselves. Newcomers and restored nodes get the charters, but no member
# chooses their governors.
# shellcheck disable=SC2154 # governance.sh sets the keys and hashes
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../governance.sh"

settle_after() { printf 'governance:\n  settle_after: %s\n' "$2" >>"$1/fedcat.yaml"; }
is_settled() { status_has "$1" '.governance | .settled_version == 2'; }
is_disputed() { status_has "$1" .disputed; }
newcomer() { # NODE BOOTSTRAP-FILE [OPTION...]: a further node of the hub's operator
    fc "$1" init >/dev/null 2>&1
    fc "$1" join "${@:2}" >out 2>&1 || fail "$(cat out)"
    fc hub node add "$(fc "$1" status --json | jq -r .node_key)" >/dev/null 2>&1
}

found hub shop never old
stop hub
settle_after hub 1s
settle_after never 0s
for node in hub shop never old; do start $node; done
reaches hub shop never old
retire_governors shop never old
eventually 60 is_settled hub
fc hub status >out
said "^settled .*pinned by this node: $genuine"
eventually 60 status_has shop '.governance.next_settles_at | fromdate - now | . > 13.9 * 86400 and . < 14.1 * 86400'
status_has never '.governance | .settled_version == 1 and .next_settles_at == null'

# A backup has the start of the period.
began=$(fc shop status --json | jq -r .governance.next_settles_at)
fc shop backup saved >/dev/null 2>&1
stop shop
rm -r shop/store*
fc shop restore saved >out 2>&1 || fail "$(cat out)"
start shop
status_has shop ".governance.next_settles_at == \"$began\""

# The bootstrap file has the charter. Only the user's own word pins it.
fc hub bootstrap -o settled.json >/dev/null 2>&1
newcomer unsure settled.json
said "^ *$genuine"
status_has unsure '.governance.settled_version == 1'
newcomer sure settled.json --charter "$genuine"
applicant=(--federation "$federation" --name Applicant --country FR --url https://applicant.example --address none)
refused 5 "follows the charter $genuine" fc applicant join "$(page old)" "${applicant[@]}" --charter "${genuine//[0-9]/0}"
fc applicant join "$(page old)" "${applicant[@]}" >out 2>&1 # a member that has not settled it
said "^ *$genuine"

# A member's file that shows only the rival chooses nothing.
rivals 1 >rival.fcr
rival=$(hash_in rival.fcr)
jq --arg rival "$(od -An -v -tx1 rival.fcr | tr -d ' \n')" '.charters = [$rival]' settled.json >lying.json
newcomer misled lying.json --charter "$genuine"
said "does not show the charter"
warns misled missing_charter
start misled
eventually 60 follows misled "$genuine"
eventually 60 answers 200 misled /readyz

# The rival has now reached everyone. It is a dispute only where nothing was pinned.
for node in shop never old; do eventually 60 is_disputed $node; done
start sure
eventually 60 warns sure rival_charter
eventually 60 is_settled sure
eventually 60 warns hub rival_charter
follows hub "$genuine"

# Operators who pin differently are told.
for node in shop old; do fc $node charter pin "$genuine" --quiet; done
eventually 60 answers 200 shop /readyz
by_hand checkpoint --key never/keys/feed-operator.key federation="$federation" charter="$rival" \
    participant="$(member hub never .participant)" time="$((EPOCHSECONDS + 60))000" \
    node_key="$(fc never status --json | jq -r .node_key)" >checkpoint.fcr
fc hub submit checkpoint.fcr >/dev/null
fc hub status >out
said "^split .*1 operator follows $rival"
