#!/bin/bash
# `submit --to` between two releases. The home "old" runs the latest release, if there is one.
# shellcheck disable=SC2154 # nodeless.sh sets these variables
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../nodeless.sh"

found_hub hub
join_provider old
start_front
import_machines old 300 10
fc old submit --to "$hub_url" >said
eventually 60 finds 300 "$(costing 10)"

# The first of two versions lacks its documents, and the proxy refuses the second.
import_machines old 300 11
import_machines old 300 12
expect 5 fc old submit --to "$front/limit-$([ -n "${RELEASED:-}" ] && echo 60000 || echo 9000)" 2>said
finds 300 "$(costing 10)" || fail "buyers find $(hits "$(costing 10)") machines"
fc old submit --to "$hub_url" >said
eventually 60 finds 300 "$(costing 12)"

# What it has signed and not sent arrives after its upgrade.
import_machines old 3000 13
unset "PROGRAM[old]"
fc old submit --to "$front/limit-100000" >said
eventually 60 finds 3000 "$(costing 13)"

[ -n "${RELEASED:-}" ] || exit 0
# shellcheck disable=SC2034 # lib.sh starts this program
PROGRAM["old-hub"]=$RELEASED
found_hub old-hub
join_provider shop
import_machines shop 300 10
import_machines shop 300 11
fc shop submit --to "$hub_url" >said
eventually 60 finds 300 "$(costing 11)"
import_machines shop 3000 12
refused 5 'ask its operator to upgrade' fc shop submit --to "$hub_url"
