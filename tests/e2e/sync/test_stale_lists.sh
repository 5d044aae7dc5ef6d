#!/bin/bash
# A list becomes stale on every node with no write, and its source survives a backup.
# shellcheck disable=SC2154 # labels.sh sets e2e
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/labels.sh
. "$(dirname "$0")/../labels.sh"
# shellcheck source=tests/e2e/machines.sh
. "$e2e/machines.sh"
days=86400
mkdir site
cp "$e2e/price-lists/vultr.json" site/plans.json
python3 "$e2e/serve_documents.py" site &
# shellcheck disable=SC2034 # lib.sh ends it
PID[site]=$!
eventually 30 test -s site/port
url=http://127.0.0.1:$(cat site/port)/plans.json
total() { fc "$1" search --json "$2" | jq 'if .pending_offers > 0 then "pending" else .total end' -r; }

set_clock buyer 0
found hub buyer
start buyer
fc hub source maps vultr >own.jq
fc hub source add --any-address --name shipped --max-age 2d "$url"
fc hub source add --any-address --name own --map own.jq "$url?own"
for name in shipped own; do fc hub source run $name >out 2>&1 || fail "$(cat out)"; done
becomes 6 total buyer "vcpu:stated list:current"

stop buyer
set_clock buyer $((3 * days))
is 3 total buyer "vcpu:stated list:stale"
is 3 total buyer "vcpu:stated list:current"
is "true $url" eval "fc buyer search --json 'vcpu:24 list:stale' | jq -r '.hits[0].list | \"\\(.stale) \\(.url)\"'"
# A date in the future proves nothing.
set_clock buyer $((-days))
is 6 total buyer "vcpu:stated list:stale"

# A backup must not make a node run a program.
fc hub backup backup >/dev/null
stop hub
mv hub lost
fc hub restore backup >out 2>&1 || fail "$(cat out)"
fc hub key new node >out 2>&1
for name in shipped own; do cmp {lost,hub}/sources/$name/mapping.json; done
is own eval "fc hub source list --json | jq -r 'select(.paused) | .name'"
