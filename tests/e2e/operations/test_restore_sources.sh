#!/bin/bash
# Sources after a restore: no early harvest, no stale pages, and a report of what left meanwhile.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../recovery.sh"

mkdir "$SCRATCH/portal"
seq 1 5 >"$SCRATCH/portal/sets"
python3 "$(dirname "$0")/../serve_portal.py" "$SCRATCH/portal" &
# shellcheck disable=SC2034 # lib.sh ends it
PID["portal"]=$!
eventually 60 test -s "$SCRATCH/portal/port"
entries() { fc a list --json | jq -s length; }

found hub a
start a
fc a source add "http://127.0.0.1:$(cat "$SCRATCH/portal/port")/" --name town --any-address
fc a source run town
put a by-hand
to_safe a
eventually 60 same_digest hub a
fc a backup "$SCRATCH/backup"
lose a
sed -i '/^3$/d' "$SCRATCH/portal/sets"

: >"$SCRATCH/portal/asked"
fc a restore "$SCRATCH/backup"
fc a key new node >/dev/null
refused 5 "not caught up" fc a source run town
fc a restore "$SCRATCH/backup" --recovery "$SCRATCH/safe-a" --via "$(page hub)"
[ ! -s "$SCRATCH/portal/asked" ] || fail "harvested during the restore"

# A complete download that could not be published is not reused.
mv "$SCRATCH/a/keys/feed-operator.key" "$SCRATCH"
expect 4 fc a source run town
mv "$SCRATCH/feed-operator.key" "$SCRATCH/a/keys"
echo 6 >>"$SCRATCH/portal/sets"
refused 3 "1 imported entry .*xargs -rd" fc a source run town
[ "$(entries)" = 7 ] || fail "$(entries) entries"

xargs -rd '\n' "$FEDCAT" delete --home "$SCRATCH/a" <"$SCRATCH/a/sources/town/unowned"
fc a source run town --anew
[ "$(entries)" = 6 ] || fail "$(entries) entries"
[ ! -e "$SCRATCH/a/sources/town/unowned" ] || fail "the list is still there"
