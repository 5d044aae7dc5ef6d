#!/bin/bash
# A full disk under a running node: reported once, reads go on, and with room again all goes on.
. "$(dirname "$0")/../lib.sh"

mkdir "$SCRATCH/solo"
mount -t tmpfs -o size=6m,mode=0700 tmpfs "$SCRATCH/solo" 2>/dev/null ||
    skip "only root can mount a small file system to fill"
at_end() {
    umount "$SCRATCH/solo"
}

found solo
head -c 1500000 /dev/zero >"$SCRATCH/solo/ballast"
offer "$SCRATCH/docs" first
fc solo publish "$SCRATCH/docs" >/dev/null

# documents that do not compress, until the disk is full
python3 - "$SCRATCH/lines.ndjson" <<'END'
import base64, random, sys
random.seed(1)
with open(sys.argv[1], "w") as out:
    for i in range(300):
        text = base64.b64encode(random.randbytes(20000)).decode()
        out.write('{"id":"https://full.example/%d","type":"x","text":"%s"}\n' % (i, text))
END
split -l 77 "$SCRATCH/lines.ndjson" "$SCRATCH/some."
full=0
for some in "$SCRATCH"/some.*; do
    fc solo publish --ndjson - <"$some" >/dev/null 2>"$SCRATCH/err" || { full=$? && break; }
done
[ $full = 1 ] || fail "status $full: $(cat "$SCRATCH/err")"
grep -qi "no space left" "$SCRATCH/err" || fail "$(cat "$SCRATCH/err")"
fc solo get https://offers.example/first >/dev/null || fail "reads do not go on"
fc solo status >"$SCRATCH/status"
grep -q "^disk  .*no space left on the disk; free some space" "$SCRATCH/status" || fail "status: $(cat "$SCRATCH/status")"
held=$(fc solo status --json | field entries)
sleep 2
kill -0 "${PID[solo]}" || fail "the node is gone"
[ "$(grep -c "cannot write to the store" "$SCRATCH/solo.log")" = 1 ] || fail "not logged once"

rm "$SCRATCH/solo/ballast"
eventually 60 grep -q "the store is writable again" "$SCRATCH/solo.log"
fc solo status --json | jq -e '.store_fault == null' >/dev/null || fail "status still says that it is full"
offer "$SCRATCH/docs" second
eventually 60 fc solo publish "$SCRATCH/docs"
fc solo get https://offers.example/second >/dev/null
[ "$(fc solo status --json | field entries)" -ge "$held" ] || fail "entries were lost"
fc solo verify >/dev/null
stop solo
fc solo verify >/dev/null

# There is room to begin a new search index, but not to finish it: reindex says so, and the node
# finishes it later.
mount -o remount,size=60m "$SCRATCH/solo"
start solo
python3 - >"$SCRATCH/words.ndjson" <<'END'
import random
random.seed(1)
for i in range(300):
    words = " ".join("".join(random.choices("bcdfgklmnprst", k=9)) for _ in range(300))
    print('{"id":"https://words.example/%d","description":"%s"}' % (i, words))
END
fc solo publish "$SCRATCH/words.ndjson" >/dev/null
fc solo erase >/dev/null # leaves no free pages
mount -o "remount,size=$(($(df -k --output=used "$SCRATCH/solo" | tail -1) + 600))k" "$SCRATCH/solo"
expect 1 timeout 60 "$FEDCAT" reindex --home "$SCRATCH/solo" 2>"$SCRATCH/err"
grep -q "it will go on by itself.*no space left" "$SCRATCH/err" || fail "$(cat "$SCRATCH/err")"
mount -o remount,size=60m "$SCRATCH/solo"
stop solo
start solo
fc solo reindex >/dev/null
fc solo verify >/dev/null

# LMDB maps its lock file, where a full disk would be a SIGBUS. Each new private view creates one.
stop solo
rm "$SCRATCH/solo/store/data.mdb-lock"
cat /dev/zero >"$SCRATCH/solo/ballast" 2>/dev/null || true
expect 1 fc solo list 2>"$SCRATCH/err"
grep -q "no space left" "$SCRATCH/err" || fail "$(cat "$SCRATCH/err")"
rm "$SCRATCH/solo/ballast"
fc solo verify >/dev/null
