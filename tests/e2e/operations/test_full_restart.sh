#!/bin/bash
# A disk that fills up while acknowledged changes are only in the journal: the node still starts,
# answers and can be backed up, and what it refuses meanwhile is never published.
. "$(dirname "$0")/../lib.sh"

mkdir "$SCRATCH/solo"
mount -t tmpfs -o size=80m,mode=0700 tmpfs "$SCRATCH/solo" 2>/dev/null ||
    skip "only root can mount a small file system to fill"
at_end() {
    umount "$SCRATCH/solo"
}
fill() {
    cat /dev/zero >>"$SCRATCH/solo/ballast" 2>/dev/null || true
}
found solo
url=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log")
entries="$url/v1/participants/$(curl -s "$url/v1/status" | field operator)/entries"
token=$(fc solo token new test --any 2>/dev/null)
post() { # NAME [TEXT]: prints the status
    curl -s -o "$SCRATCH/body" -w '%{http_code}' -H "Authorization: Bearer $token" \
        --data-binary "{\"id\":\"urn:$1\",\"type\":\"x\",\"title\":\"$1\",\"text\":\"${2:-}\"}" "$entries"
}
count() {
    fc "$1" status --json | field entries
}
backup_is_whole() { # NAME
    fc solo backup "$SCRATCH/$1.backup" 2>/dev/null
    fc "$1" restore "$SCRATCH/$1.backup" 2>/dev/null
    [ "$(digest "$1")" = "$(digest solo)" ] || fail "the backup of the $1 node is not whole"
    fc "$1" verify >/dev/null
}

# One curl sends all, so a busy machine is quick too. The last 100 are too large together for the
# store's free pages, but each is small enough to be deferred.
post_in_a_burst() { # COUNT
    local i text requests=()
    for ((i = $1; i > 0; i--)); do
        published=$((published + 1))
        text=""
        [ $i -gt 100 ] || text=$(openssl rand -hex 14000)
        echo "{\"id\":\"urn:e$published\",\"type\":\"x\",\"title\":\"e$published\",\"text\":\"$text\"}" \
            >"$SCRATCH/body$i"
        requests+=(--next -sS --fail-with-body -H "Authorization: Bearer $token"
            --data-binary "@$SCRATCH/body$i" "$entries")
    done
    curl --fail-early "${requests[@]:1}" >"$SCRATCH/body" || fail "$(tail -n 1 "$SCRATCH/body")"
}

# After 64 commits, further ones are deferred. The store's timer must not flush them while the disk
# fills, so the node is paused. If it flushed them just before, the test starts over with more.
published=0
for attempt in 1 2 3 4 5 failed; do
    [ $attempt != failed ] || fail "no commit stayed in the journal"
    post_in_a_burst 180
    kill -STOP "${PID[solo]}"
    fill
    kill -CONT "${PID[solo]}"
    backup_is_whole "running$attempt"
    stop solo
    [ ! -e "$SCRATCH/solo/store/journal" ] || break
    rm "$SCRATCH/solo/ballast"
    start solo
done

fill
[ "$(count solo)" = $published ] || fail "a command finds $(count solo) of $published entries"
backup_is_whole stopped
start solo
curl -sf "$url/v1/entries?key=urn:e$published" >/dev/null
curl -sf "$url/v1/search?q=e$published" | jq -e '.hits | length > 0' >/dev/null
[ "$(post refused)" = 507 ] || fail "$(cat "$SCRATCH/body")"
grep -q "was not added" "$SCRATCH/body" || fail "$(cat "$SCRATCH/body")"
backup_is_whole restarted

rm "$SCRATCH/solo/ballast"
[ "$(post accepted)" = 200 ] || fail "$(cat "$SCRATCH/body")"

# The counter's files and the store's free pages have room, so only an early refusal is a true one.
fc solo backup "$SCRATCH/flushed" 2>/dev/null
fill
[ "$(post refused)" = 507 ] || fail "$(cat "$SCRATCH/body")"
grep -q "was not added" "$SCRATCH/body" || fail "$(cat "$SCRATCH/body")"
rm "$SCRATCH/solo/ballast"
[ "$(post last)" = 200 ] || fail "$(cat "$SCRATCH/body")"
expect 4 fc solo get urn:refused 2>/dev/null
[ "$(count solo)" = $((published + 2)) ] || fail "$(count solo) entries"
fc solo verify >/dev/null
