#!/bin/bash
# `status`, `export` and `backup` on a home that cannot be written, also after a crash.
if [ -z "${OWN_MOUNTS:-}" ] && unshare --map-root-user --mount true 2>/dev/null; then
    OWN_MOUNTS=1 exec unshare --map-root-user --mount bash "$0"
fi
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/recovery.sh
. "$(dirname "$0")/../recovery.sh"
cd "$SCRATCH" || exit
[ -n "${OWN_MOUNTS:-}" ] || skip "cannot create a mount namespace"
at_end() {
    umount "$SCRATCH/mounted" 2>/dev/null || true
    chmod -R u+w "$SCRATCH"
}

# Without its capabilities, root obeys permissions too.
printf '#!/bin/bash\nexec setpriv --bounding-set -all --inh-caps -all %q "$@"\n' "$FEDCAT" >plain
chmod +x plain
# shellcheck disable=SC2034 # lib.sh reads it
PROGRAM["denied"]=$SCRATCH/plain

contents() { find "$1" -type f -exec sha256sum {} + | sort; }
exports() { fc "$1" export --quiet && fc "$1" export --quiet --restricted; }
# is_readable NODE: it gives what a writable copy gives, and does not change
is_readable() {
    contents "$1" >before
    fc "$1" status >out || fail "$1 has no status"
    grep -q '^restricted .* reads [0-9]* entr[a-z]* with key [^;]*$' out || fail "$1: $(cat out)"
    [ "$(digest "$1")" = "$(digest writable)" ] || fail "$1 has another digest"
    exports "$1" | cmp - expected || fail "$1 exports something else"
    fc "$1" export --format dcat-turtle --out export.ttl --quiet
    fc "$1" get https://offers.example/first >/dev/null
    fc "$1" backup backup 2>out || fail "$1 has no backup: $(cat out)"
    [ "$(digest backup)" = "$(digest writable)" ] || fail "the backup of $1 is not complete"
    rm -r backup
    ! put "$1" more >out 2>&1 || fail "$1 publishes"
    grep -qi 'read-only' out || fail "$1 does not say why it cannot publish: $(cat out)"
    refused 1 'the home is read-only' fc "$1" reindex --quiet
    contents "$1" | cmp - before || fail "$1 has changed"
}
check_both_ways() {
    rm -rf writable
    cp -a hub writable
    exports writable >expected
    [ "$(wc -l <expected)" -gt "$1" ] || fail "too few entries: $(cat expected)"
    is_readable mounted
    cp -a hub denied
    chmod -R a-w denied
    is_readable denied
    chmod -R u+w denied
    rm -r denied
}

found hub
fc hub reading-key new --quiet >/dev/null
put hub first --quiet >/dev/null
put hub secret --for members --quiet >/dev/null
mkdir mounted
mount --bind hub mounted
mount -o remount,bind,ro mounted
status_is_running() { fc mounted status --json | jq -e .running; }
eventually 60 status_is_running
stop hub
check_both_ways 1

# So many commits that the last ones are only in the journal.
start hub
for i in {1..80}; do put hub "late$i" --quiet >/dev/null; done
put hub late-secret --for members --quiet >/dev/null
kill_hard hub
[ -s hub/store/journal ] || fail "there is no journal to replay"
check_both_ways 82
refused 1 'read-only and was not closed.*set TMPDIR' env TMPDIR=mounted "$FEDCAT" export --home mounted

: >hub/store/journal
refused 1 'the journal is damaged' fc mounted export
