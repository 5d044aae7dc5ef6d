#!/bin/bash
# A node that is started on a store of a version with another search index makes it again while it
# serves: it answers and takes entries at once, says how far it is, and goes on after a restart.
. "$(dirname "$0")/../lib.sh"

copy_request=$(python3 "$(dirname "$0")/../control_request.py" 26 90) # COPY []
: "${AGE_INDEX:?the program that makes an index old}"

found solo
fc solo publish "$(dirname "$0")/../../../node/samples/fr" >/dev/null
answers() { # what is equal has no order that outlives an index
    fc solo search health OR data --facets --json |
        jq -c '[.total, (.facets | map_values(.values | sort)), ([.hits[].key] | sort)]'
}
before=$(answers)
[ "$(jq .[0] <<<"$before")" -gt 0 ] || fail "nothing is found before: $before"
awk 'BEGIN { for (i = 0; i < 30000; i++)
    printf "{\"id\":\"urn:offer:%d\",\"type\":\"ServiceOffering\",\"name\":\"Storage %d\",\"description\":\"room %d of word%d\"}\n",
        i, i, i, i % 997 }' | fc solo publish --quiet --ndjson - >/dev/null
entries=$(fc solo status --json | jq .entries)

stop solo
"$AGE_INDEX" "$SCRATCH/solo/store" || fail "the index was not made old"
: >"$SCRATCH/solo.log"
# the index waits for a copy of the store, and this one waits for nothing: so it stays half made
python3 -c 'import signal, socket, sys, time
s = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
print("waiting", flush=True)
while s.connect_ex(sys.argv[1]) != 0:
    time.sleep(0.01)
s.sendall(bytes.fromhex(sys.argv[2]))
signal.pause()' "$SCRATCH/solo/fedcat.sock" "$copy_request" >"$SCRATCH/copy" &
# shellcheck disable=SC2034 # lib.sh ends it
PID["copy"]=$!
eventually 60 test -s "$SCRATCH/copy" # or the index could be made before Python has started
found_at() { # its port may be another one after each start
    start solo
    url=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)
    search="$url/v1/search?q=health+OR+data"
}
found_at
made() { [ "$(curl -s "$url/v1/status" | jq -r .search_index)" = ready ]; }

# it is not there yet, and everybody is told so, who asks for it
curl -s -o "$SCRATCH/answer" -w '%{http_code} again in %header{retry-after}' "$search" |
    grep -q '^503 again in [1-9]' || fail "a search is answered: $(cat "$SCRATCH/answer")"
[ "$(jq -r .code "$SCRATCH/answer")" = INDEX ] || fail "of another kind: $(cat "$SCRATCH/answer")"
grep -q "of $entries entries so far" "$SCRATCH/answer" || fail "it is not said how far it is"
[ "$(jq .progress.total "$SCRATCH/answer")" = "$entries" ] || fail "no progress: $(cat "$SCRATCH/answer")"
retry_after=$(curl -s -o "$SCRATCH/answer" -w '%header{retry-after}' "$search")
[ "$retry_after" = "$(jq .progress.seconds_left "$SCRATCH/answer")" ] || fail "Retry-After is not the time that is left"
curl -s "$url/search?q=health" | grep 'http-equiv="refresh"' >/dev/null || fail "the page does not retry"
curl -s "$url/search?q=health" | tr -d , | grep "Entries indexed: [0-9]* / $entries. Estimated time left: [0-9]* s" >/dev/null ||
    fail "the page does not say how far it is"
refused 6 "the search index is being rebuilt" fc solo search health
[ "$(curl -s "$url/metrics" | sed -n 's/^fedcat_index_ready //p')" = 0 ] || fail "no count of it"
[ "$(curl -s -w '%{http_code}' "$url/readyz")" = $'building the search index\n503' ] || fail "it is ready"
curl -s "$url/search?q=health" | grep 'The search is being prepared' >/dev/null || fail "nor the page"
[ "$(curl -s -o /dev/null -w '%{http_code}' "$url/v1/search.atom?q=health")" = 503 ] || fail "nor a feed"

# Entries are published before the index is ready, and a restart goes on where it was.
published=0
publish_late() {
    echo "{\"id\":\"urn:late:$published\",\"name\":\"Late\"}" | fc solo publish --quiet - >/dev/null
    published=$((published + 1))
}
publish_late
! made || fail "the index did not wait for the copy"
kill_hard copy
publish_late
so_far=$(curl -s "$search" | sed -n 's/.* \([0-9]*\) of [0-9]* entries so far.*/\1/p')
stop solo
! grep -q 'available again' "$SCRATCH/solo.log" || so_far=0 # it was finished before the stop
found_at
while ! made; do publish_late; done
grep -q 'rebuilding the search index' "$SCRATCH/solo.log" || fail "the log does not say it"
[ "${so_far:-0}" = 0 ] || grep -q 'resuming the search index rebuild' "$SCRATCH/solo.log" ||
    fail "it began anew after $so_far entries"
eventually 60 grep -q 'available again; search index: \([0-9]*\) of \1 entries' "$SCRATCH/solo.log"
[ "$(answers)" = "$before" ] || fail "it answers $(answers) instead of $before"
[ "$(curl -s "$search" | jq .total)" = "$(jq .[0] <<<"$before")" ] || fail "over HTTP otherwise"
[ "$(fc solo search late --json | jq .total)" = $published ] || fail "what came meanwhile is not found"
fc solo verify >/dev/null || fail "the index is not what the entries say"

# a command has it made again and waits for it, and searches do not; the next start has nothing to do
fc solo reindex --json >"$SCRATCH/reindexed" &
reindexing=$!
while kill -0 $reindexing 2>/dev/null; do
    [ "$(curl -s "$search" | jq .total)" = "$(jq .[0] <<<"$before")" ] || fail "a search beside fedcat reindex"
done
wait $reindexing || fail "fedcat reindex"
[ "$(jq .entries "$SCRATCH/reindexed")" = $((entries + published)) ] || fail "fedcat reindex says $(cat "$SCRATCH/reindexed")"
grep -q 'switched to the new index' "$SCRATCH/solo.log" || fail "the command ended before the index was made"
fc solo verify >/dev/null || fail "the new index is not what the entries say"
[ "$(answers)" = "$before" ] || fail "after fedcat reindex it answers $(answers)"
stop solo
: >"$SCRATCH/solo.log"
start solo
! grep -q 'search index' "$SCRATCH/solo.log" || fail "it is made again with every start"
[ "$(answers)" = "$before" ] || fail "after a restart it answers $(answers)"

# without a node a search rebuilds it first, and says so
stop solo
"$AGE_INDEX" "$SCRATCH/solo/store" || fail "the index was not made old again"
[ "$(answers 2>"$SCRATCH/said")" = "$before" ] || fail "a stopped node answers $(answers)"
grep -q 'entries indexed: \([0-9]*\) of \1$' "$SCRATCH/said" || fail "no progress: $(cat "$SCRATCH/said")"
answers 2>"$SCRATCH/said" >/dev/null
[ ! -s "$SCRATCH/said" ] || fail "it is rebuilt for every search"
