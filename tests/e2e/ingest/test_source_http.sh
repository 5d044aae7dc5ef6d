#!/bin/bash
# Sources on awkward sites: discovery, redirects, expired pages, endless and slow responses.
. "$(dirname "$0")/../lib.sh"
export no_proxy='*'

port=$(new_port)
site=http://127.0.0.1:$port
python3 "$(dirname "$0")/../serve_awkward.py" "$port" "$SCRATCH" 2>"$SCRATCH/site.log" &
# shellcheck disable=SC2034 # lib.sh ends these processes
PID["site"]=$!
eventually 60 curl -fs "$site/catalog.ttl"
found solo
stop solo

check() { fc solo source check "$site$1" --any-address; }
finds() { # ADDRESS CATALOGUE
    [ "$(check "$1" | cut -d ' ' -f 1)" = "$site$2:" ] || fail "$1: $(check "$1" 2>&1)"
}
add() { fc solo source add "$site$1" --name "$2" --any-address --quiet >"$SCRATCH/added"; }
state() { fc solo source list --json | jq -r "select(.name == \"$1\") | .$2"; }
has() { grep -q -- "$1" <<<"$2" || fail "no \"$1\" in: $2"; }

# Discovery stays below the address.
finds / /catalog.ttl
finds /de/ /catalog.ttl
finds /city /city/catalog.ttl
finds /dataset/trees /dataset/1234.ttl
refused 4 'status 404' check /city/katalog.ttl
refused 4 'status 404' check /citty/
refused 4 "redirects to $site/de/" check /lost
refused 4 'whole portal' check /organization/parks
refused 4 'front page' check /dataset/bare
refused 4 'front page' check '/de/?organization=parks'
add /city city
has "$site/city/catalog.ttl" "$(cat "$SCRATCH/added")"
fc solo source run city >/dev/null
has "$site/city/catalog.ttl" "$(fc solo source report city)"

# Relative IRIs resolve against the final URL, also in the pages of an interrupted harvest.
add /old.ttl moved
touch "$SCRATCH/busy"
expect 1 fc solo source run moved 2>/dev/null
rm "$SCRATCH/busy"
fc solo source run moved >/dev/null
keys=$(fc solo list --json)
for key in new/one newer/two three; do has "\"$site/$key\"" "$keys"; done
has "$site/new/1.ttl" "$(fc solo source report moved)"

# Endless pages end as an incomplete harvest; a long catalogue does not.
for name in same empty; do
    add /$name.ttl $name
    expect 3 fc solo source run $name >/dev/null 2>&1
    has 'last 20 pages brought no new entries' "$(state $name problem)"
    has '^1$' "$(state $name entries)"
done
has '30 entries, 30 pages' "$(check /long.ttl)"

# A stream's page that is gone is not missing, unlike one that is not found.
add /stream.trig stream
fc solo source run stream >/dev/null
has good "$(state stream result)"
touch "$SCRATCH/broken"
expect 3 fc solo source run stream >/dev/null 2>&1

# A slow source is being read, and has not failed.
add /slow.ttl slow
touch "$SCRATCH/slow"
start solo
is() { [ "$(state slow "$1")" = "$2" ]; }
eventually 60 is 'reading_since != null and .failures == 0' true
has 'being read since' "$(fc solo source list)"
has 'Being read since' "$(curl -fs "$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)/sources/slow")"
rm "$SCRATCH/slow"
eventually 60 is 'reading_since == null and .result == "good"' true
