#!/bin/bash
# A hub with a hosted provider is rolled back to a snapshot, and keeps its keys.
# shellcheck disable=SC2154 # the sourced files set these variables
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../repair.sh"
key=https://offers.example

found old hub late
start hub
start late
host_tenant hub
save_keys hub
fc hub token new shop --any >/dev/null 2>&1
publish hub deleted
as_tenant hub first
reaches hub old late
keys=$(feed_keys hub)
repairs 0 hub
said 'nothing to repair'

snapshot_of_running hub
eventually 60 signing_is hub open
publish hub later
fc hub delete $key/deleted >out 2>&1
as_tenant hub second
reaches hub old late
stop hub
roll_back hub
repairs 0 hub --dry-run
said 'a dry run does not start it'
start hub
eventually 60 cannot_sign hub counter_behind
fc hub status >out
said 'does not remember signing; run fedcat repair'
not_said 'copied'

# Only the statement continues a feed.
before=$(digest hub)
repairs 3 hub --dry-run --keep-key
said '2 feeds are out of step'
said "changed  *$key/later"
said "deleted  *$key/deleted"
said "changed  *$key/second"
said 'token shop'
repairs 3 hub --yes
expect 3 answering n "$FEDCAT" repair --home hub >out
[ "$(digest hub)" = "$before" ] || fail "a feed was continued without the statement"
has_condition hub key_cannot_sign
answering y "$FEDCAT" repair --home hub >out || fail "$(cat out)"
said 'Tenant keeps its key'
can_sign hub
[ "$(fc hub audit --json | jq -s 'map(select(.method == "KEEP-KEY")) | length')" = 2 ]
publish hub after
as_tenant hub third
reaches hub old late
for name in later second after third; do has old $name; done
lacks old deleted
fc hub history Tenant >out
said 'numbers were skipped'
before=$(digest hub)
repairs 0 hub --keep-key
[ "$(digest hub)" = "$before" ] || fail "a second run has signed something"

# The same snapshot again, on a stopped node. The newest version is only on a node that is down.
stop old
publish hub unheard
reaches hub late
stop late
stop hub
start old
roll_back hub
repairs 3 hub --keep-key --wait 2s
fc hub status --json | jq -e '.running == false' >/dev/null
start hub
eventually 90 signing_is hub open
repairs 3 hub --keep-key --wait 2s
said 'Operator of late .* has not answered'
repairs 0 hub --keep-key --caught-up
publish hub again
start late
reaches hub old late
lacks late unheard
for node in hub old late; do all_ok $node; done

# A lost counter.
rm hub/keys/feed-tenant.example.key.count*
eventually 60 cannot_sign hub no_counter
repairs 0 hub --keep-key
as_tenant hub fourth

# A thief signs before and after the statement, and each time stops the feed.
for round in 1 2; do
    stop hub
    rm -rf thief
    cp -a hub thief
    start thief
    eventually 60 signing_is thief open
    publish thief "forged$round"
    eventually 60 has old "forged$round"
    stop thief
    if [ $round = 1 ]; then
        repairs 0 hub --keep-key
        said "changed  *$key/forged1"
        said 'The node is stopped again'
    fi
    start hub
done
eventually 60 cannot_sign hub counter_behind
[ "$(feed_keys hub)" = "$keys" ] || fail "a key was replaced"
repairs 3 hub --stolen --yes
said 'with its recovery key'
repairs 0 hub --stolen --yes --recovery safe
publish hub safe
reaches hub old late
for node in hub old late; do all_ok $node; done
