#!/bin/bash
# Catalogues of others that a node keeps in step by itself: pages, changes, bad nights.
. "$(dirname "$0")/../lib.sh"
here=$(cd "$(dirname "$0")/.." && pwd)

stadt='' land='' dorf='' # addresses of the portals
portal() { # NAME FIRST LAST: a portal with datasets of these numbers; its address is in the variable
    mkdir -p "$SCRATCH/$1"
    seq "$2" "$3" >"$SCRATCH/$1/sets"
    python3 "$here/serve_portal.py" "$SCRATCH/$1" &
    # shellcheck disable=SC2034 # lib.sh ends them
    PID[$1]=$!
    eventually 30 test -s "$SCRATCH/$1/port"
    printf -v "$1" 'http://127.0.0.1:%s' "$(cat "$SCRATCH/$1/port")"
}
night() { # NAME MODE: what is wrong with it from now on
    echo "$2" >"$SCRATCH/$1/mode"
}
says() { # WORDS COMMAND...: its output has them
    local words=$1
    shift
    "$@" >"$SCRATCH/out" 2>&1 || true
    grep -q -- "$words" "$SCRATCH/out" || fail "no \"$words\": $* said $(cat "$SCRATCH/out")"
}
entries() {
    fc solo list --json | grep -o '"key"' | wc -l
}
has() { # NUMBER: so many entries are there
    [ "$(entries)" = "$1" ]
}
source_is() { # NAME RESULT
    fc solo source list --json | grep "\"name\":\"$1\"" | grep -q "\"result\":\"$2\""
}

found solo
http=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)
portal stadt 1 25

# what an address has can be seen before anything is done, and without a node
refused 5 'private network: use --any-address' "$FEDCAT" source check "$stadt/"
says 'catalog.ttl: 25 entries, 3 pages' "$FEDCAT" source check "$stadt" --any-address
refused 2 'not a valid URL' "$FEDCAT" source check 'not a place'
refused 4 'there is no source "rathaus"' fc solo source run rathaus

# one command, and the running node has it; from a portal's front page to a catalogue in pages,
# which names the portal as its own machines know it
refused 2 'limit of 64 bytes' fc solo source add "$stadt/" --any-address --name "$(printf 'a%.0s' {1..65})"
says '"stadt"\|stadt ' fc solo source add "$stadt/" --name stadt --any-address
eventually 60 has 25
eventually 30 source_is stadt good
refused 2 'already added as source "stadt"' fc solo source add "$stadt/" --any-address

# nothing new: each page is asked for, none is sent, nothing is signed
version=$(fc solo participants --json | grep -o '"version":"[^"]*"')
: >"$SCRATCH/stadt/asked"
says 'stadt: unchanged$' fc solo source run stadt
[ "$(grep -c '^304 ' "$SCRATCH/stadt/asked")" = 3 ] || fail "asked: $(cat "$SCRATCH/stadt/asked")"
grep -q '^200' "$SCRATCH/stadt/asked" && fail "a page was sent again"
[ "$(fc solo participants --json | grep -o '"version":"[^"]*"')" = "$version" ] || fail "signed"

# what changed, came and went
sed -i 's/^7$/7 neu/; /^12$/d; $a 26' "$SCRATCH/stadt/sets"
says '1 new, 1 changed, 23 unchanged, 0 deleted' fc solo source run stadt
curl -sf "$http/sources/stadt" >"$SCRATCH/page"
grep -q 'stadt.example/set/12' "$SCRATCH/page" || fail "the page does not name the missing entry"
says '25 unchanged, 1 deleted' fc solo source run stadt # a second harvest confirms the absence
has 25 || fail "$(entries) entries"

# bad nights delete nothing, and say what was wrong
cp "$SCRATCH/stadt/sets" "$SCRATCH/sets"
for wrong in '2 page:web page, not a catalogue' '1 down:temporarily unavailable (status 503)'; do
    night stadt "$(expr "$wrong" : '..\([a-z]*\)')"
    refused "${wrong%% *}" "${wrong#*:}" fc solo source run stadt
    source_is stadt failed || fail "no failure: $(fc solo source list)"
    has 25 || fail "a night of \"$wrong\" left $(entries) entries"
done
night stadt ''
head -n 12 "$SCRATCH/sets" >"$SCRATCH/stadt/sets" # half of it is there, and something new
echo 99 >>"$SCRATCH/stadt/sets"
says '13 entries are no longer in the source.*--max-delete' fc solo source run stadt
has 26 || fail "$(entries) entries after half a catalogue"
night stadt empty
says 'are no longer in the source' fc solo source run stadt
has 26 || fail "$(entries) entries after an empty one"
night stadt ''
cp "$SCRATCH/sets" "$SCRATCH/stadt/sets"
fc solo source run stadt >/dev/null 2>&1 || fail "the morning after: $(fc solo source list)"
says '1 deleted' fc solo source run stadt
has 25 || fail "$(entries) entries the morning after"

# broken off at the second page: it goes on from there
sed -i 's/^3$/3 neu/; s/^14$/14 neu/' "$SCRATCH/stadt/sets"
night stadt cut
expect 1 fc solo source run stadt 2>/dev/null
night stadt ''
: >"$SCRATCH/stadt/asked"
says '2 changed' fc solo source run stadt
grep -q 'page=1\|catalog.ttl$' "$SCRATCH/stadt/asked" && fail "the first page was asked for twice"

# two sources in one feed: each deletes its own, and what both have is the first one's
portal land 20 40
says land fc solo source add "$land/catalog.ttl" --name land --any-address
eventually 60 has 39
eventually 30 source_is land good
echo 40 >"$SCRATCH/land/sets"
says '0 deleted' fc solo source run land
says '13 deleted' fc solo source run land --max-delete 100%
has 26 || fail "$(entries) entries"

# what a publisher is shown
curl -sf "$http/v1/sources" >"$SCRATCH/all"
grep -q '"name":"stadt"' "$SCRATCH/all" && grep -q '"name":"land"' "$SCRATCH/all" || fail "no sources"
curl -sf "$http/v1/sources/stadt" >"$SCRATCH/one"
grep -q '"harvests":\[{"started"' "$SCRATCH/one" || fail "no report: $(cat "$SCRATCH/one")"
curl -s "$http/v1/sources/none" | grep -q MISSING || fail "a source that is none"
curl -sf "$http/metrics" >"$SCRATCH/metrics"
grep -q '^fedcat_source_entries{source="stadt"} 25' "$SCRATCH/metrics" || fail "no metrics"

# paused, resumed, forgotten; what was brought in stays
fc solo source pause stadt
fc solo source list --json | grep '"name":"stadt"' | grep -q '"paused":true' || fail "not paused"
fc solo source resume stadt
sources=$(fc solo source list --json | jq -c '[.name, .paused]')
for verb in remove pause resume add; do
    expect 2 fc solo source "$verb" stadt --dry-run 2>"$SCRATCH/err"
    grep -q -- '--dry-run is an option of "source run"' "$SCRATCH/err" || fail "$(cat "$SCRATCH/err")"
done
[ "$(fc solo source list --json | jq -c '[.name, .paused]')" = "$sources" ] ||
    fail "a dry run changed a source"
fc solo source remove stadt 2>/dev/null
fc solo source remove land 2>/dev/null
[ -z "$(fc solo source list --json)" ] || fail "still there"
has 26 || fail "$(entries) entries"

# empty at first: what it says later is asked for, and not taken from what was had
portal dorf 51 53
night dorf empty
fc solo source add "$dorf/catalog.ttl" --name dorf --any-address >/dev/null 2>&1 || fail "an empty catalogue is no source"
eventually 30 source_is dorf failed
refused 2 'it contains no dcat:Dataset' fc solo source run dorf
night dorf ''
says '3 new' fc solo source run dorf

# An existing source gets a new interval, and keeps it. An option that cannot apply is named.
burg=''
portal burg 1 1
fc solo source add "$burg/" --name burg --any-address
interval_is() { # SECONDS
    fc solo source list --json | grep '"name":"burg"' | grep "\"every_seconds\":$1\\b" >/dev/null ||
        fail "the interval is not $1 s: $(fc solo source list --json)"
}
fc solo source add burg --every 2h
interval_is 7200
fc solo source add burg --no-public --every 3h
interval_is 10800
says 'name does not change an existing source' fc solo source add burg --no-public --name schloss
interval_is 10800
refused 2 'already added' fc solo source add "$burg/" --every 3h
says 'at least one minute' fc solo source add burg --every 0s
fc solo source pause burg
says 'burg stays paused' fc solo source add burg --every 4h
interval_is 14400
