#!/bin/bash
# A source's page that is larger than the memory it may take; and what is said where it cannot be had.
here=$(cd "$(dirname "$0")/.." && pwd)
. "$here/lib.sh"
most=60000 # KB of memory that is not a file's
[ -z "${FEDCAT_SANITIZED:-}" ] || most=unlimited

# 64 datasets of a MB each
python3 - "$SCRATCH/page.ttl" <<'END'
import sys
with open(sys.argv[1], "w") as out:
    out.write("@prefix dcat: <http://www.w3.org/ns/dcat#> .\n@prefix dct: <http://purl.org/dc/terms/> .\n")
    for i in range(64):
        text = "wind and rain " * 70000
        out.write(f'<https://large.example/{i}> a dcat:Dataset ; dct:title "{i}" ; dct:description "{text}" .\n')
END
python3 "$here/serve_page.py" "$SCRATCH/page.ttl" "$SCRATCH" &
# shellcheck disable=SC2034,SC2154 # lib.sh ends it
PID[page]=$!
eventually 30 test -s "$SCRATCH/port"
address=http://127.0.0.1:$(cat "$SCRATCH/port")

(ulimit -d $most && "$FEDCAT" source check "$address/whole.ttl" --any-address) >"$SCRATCH/out" 2>&1 ||
    fail "$(cat "$SCRATCH/out")"
grep -q "64 entries, 1 page, $(stat -c %s "$SCRATCH/page.ttl") bytes" "$SCRATCH/out" || fail "$(cat "$SCRATCH/out")"
refused 1 'cut off after [0-9]* bytes' "$FEDCAT" source check "$address/cut.ttl" --any-address

# a disk is never filled: a node has its store on it
mkdir "$SCRATCH/small"
if mount -t tmpfs -o size=20m tmpfs "$SCRATCH/small" 2>/dev/null; then
    at_end() {
        umount "$SCRATCH/small"
    }
    TMPDIR="$SCRATCH/small" refused 1 'larger than 10 MB, half of the free space on the disk that holds .*: free up space there' \
        "$FEDCAT" source check "$address/whole.ttl" --any-address
    [ -z "$(ls "$SCRATCH/small")" ] || fail "left behind: $(ls -R "$SCRATCH/small")"
fi
