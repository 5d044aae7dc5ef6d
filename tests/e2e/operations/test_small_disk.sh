#!/bin/bash
# A disk smaller than the catalogue: the node keeps its reserve, its peer and its own feed, obeys the
# governors, says what it is behind on, and catches up when there is room.
# shellcheck disable=SC2154 # governance.sh sets the keys
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../governance.sh"

for node in small third; do
    mkdir $node
    mount -t tmpfs -o size=14m,mode=0700 tmpfs $node 2>/dev/null || skip "only root can mount a small file system"
done
at_end() {
    cd /
    umount "$SCRATCH/small" "$SCRATCH/third"
}
noise() { # NODE FIRST COUNT: documents that hardly compress, so that the node's first guess is too low
    python3 -c 'import base64, random, sys
random.seed(sys.argv[2])
for i in range(int(sys.argv[2]), int(sys.argv[2]) + int(sys.argv[3])):
    print(sys.argv[4] % (sys.argv[1], i, base64.b64encode(random.randbytes(30000)).decode()))' "$@" \
        '{"id":"https://%s.example/%d","type":"x","note":"%s"}' | fc "$1" publish --ndjson - --quiet >/dev/null
}
is_behind() { status_has small ".feeds_without_room == $1 and .ready"; }
reader_state() { fc small group show partners --json | jq -r '.members[0].state'; }
has_state() { [ "$(reader_state)" = "$1" ]; }

found hub big small third
start big
fc big reading-key new --quiet >/dev/null
start small
eventually 60 same_digest hub big small
fc small group new partners "Operator of big" --quiet >/dev/null
eventually 60 has_state reads
stop small

noise big 0 400
eventually 60 same_digest hub big
start small
eventually 60 grep -q 'catch-up stopped to keep disk space free' small.log
eventually 60 is_behind 1
fc small status >out
said '^behind: no room$'
said 'no room for .*(Operator of big), which needs about [0-9.]* MB'
curl -si "$(page small)/v1/search?q=offer" >out
said '^HTTP/1.1 200'
said '^Fedcat-Sync: behind: no room'
! grep -q 'cannot write to the store' small.log || fail "the disk filled up"

# Everything else goes on, in both directions.
reaches small hub
reaches hub small
fc hub takedown "Operator of big" https://big.example/1 --reason 'court order' "${first_governors[@]}" \
    -o takedown.fcr --submit >/dev/null 2>&1
eventually 60 holds small takedown 1

# The member may have a new reading key, so nothing new is encrypted to it, even by a stopped node.
stop small
has_state behind || fail "the member counts as $(reader_state)"
offer docs secret
fc small publish docs/secret.json --for partners >out 2>&1
said 'until this node has disk space for its feed'

# A restart does not repeat the transfer. A new node learns no head from it that it lacks.
start small
eventually 60 is_behind 1
eventually 60 status_has small '.peers_open > 0 and .feeds_loading == 0'
[ "$(grep -c 'catch-up stopped' small.log)" = 1 ] || fail "the transfer was repeated"
eventually 60 same_digest hub big
! fc big get https://offers.example/secret --reader "Operator of big" >/dev/null 2>&1 || fail "it was encrypted to the member"
stop hub
stop big
fc small bootstrap --out small.json
fc third join small.json --quiet >/dev/null
start third
eventually 60 same_digest small third
start hub
start big

# That node gives up a full sync, as the first gave up changes, and reuses the space that it took.
eventually 90 grep -q 'catch-up stopped to keep disk space free' third.log
eventually 60 status_has third '.feeds_without_room == 1 and .ready'
reaches hub third
! grep -q 'cannot write to the store' third.log || fail "the full sync filled the disk"
stop third

mount -o remount,size=120m small
eventually 90 same_digest hub big small
eventually 60 is_behind 0
[ ! -e small/waiting-feeds.json ] || fail "the feed is still listed"
eventually 90 has_state reads
eventually 60 fc big get https://offers.example/secret --reader "Operator of big"

# Deltas stop at the reserve too, and one that shrinks the feed is fetched although the disk stays full.
head -c $(($(df --output=avail -B1 small | tail -n 1) - 9 * 1024 * 1024)) /dev/zero >small/ballast
noise hub 0 5
eventually 60 is_behind 1
fc hub delete https://hub.example/{0..4} --quiet >/dev/null
eventually 60 same_digest hub small
eventually 60 is_behind 0
