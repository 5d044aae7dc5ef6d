#!/bin/bash
# Notifications over ZeroMQ, received by the example subscriber with pyzmq.
. "$(dirname "$0")/../lib.sh"

venv=$(realpath -m "$(dirname "$0")/../../../build-tools/venv")
pyzmq() { exec "$venv/bin/python3" "$@"; }
require pyzmq
example=$(realpath "$(dirname "$0")/../../../node/packaging/notifications/subscriber.py")
[ "$(wc -l <"$example")" -le 30 ] || fail "the example has more than 30 lines"
(pyzmq -c 'import zmq') || fail "pyzmq is not installed: run this test with tests/run"
cd "$SCRATCH" || exit 1
both=(--key alice.key --key bruno.key --submit)

configure() { # SETTINGS: replaces the section of node one
    sed -i '/^notify:/d' one/fedcat.yaml
    echo "notify: {heartbeat_seconds: 1, $1}" >>one/fedcat.yaml
}
logged() { [ "$(grep -c -- "$1" one.log)" -ge "$2" ]; }
awaiting() { # PATTERN COMMAND...: runs it, and waits for one more such line in the log
    local before
    before=$(grep -c -- "$1" one.log || true)
    "${@:2}"
    eventually 60 logged "$1" $((before + 1))
}
reload() { configure "$2" && awaiting "$1" kill -HUP "${PID[one]}"; }
subscribe() { # NAME ENDPOINT WHO [KEY...]
    pyzmq "$example" "$2" "$url/" "${@:3}" >"$1.out" 2>>"$1.log" &
    PID[$1]=$!
}
ready() { eventually 60 grep -q '^heartbeat ' "$1.out"; }
end() { kill "${PID[$1]}" && { wait "${PID[$1]}" || true; } && unset "PID[$1]"; }
got() { eventually 60 grep -q "^$2 .*\"https://offers.example/$3\"${4:+.*$4}" "$1.out"; }
lacks() { ! grep -- "$2" "$1.out" >&2 || fail "subscriber $1 got $2"; }
put() { offer docs "$2" "${3:-}" && fc "$1" publish "docs/$2.json" "${@:4}" >/dev/null 2>&1; }
paused=()
pause() { paused=("${PID[$1]}") && kill -STOP "${paused[@]}"; }
resume() { [ ${#paused[@]} = 0 ] || kill -CONT "${paused[@]}"; paused=(); }
resume_and_finish() { # a paused process would not end
    local status=$?
    set +e
    resume
    (exit $status)
    finish
}
trap resume_and_finish EXIT

found one two
start two
address() { sed -n "s/^  listen: '\(.*\)'/\1/p" "$1/fedcat.yaml"; }
url=http://$(address one)
eventually 60 same_digest one two
two=$(curl -s "http://$(address two)/v1/status" | jq -er .operator)

# A file that has the socket's path is left alone.
reload "another file has this path" "listen: 'ipc://fedcat.yaml'"
reload "listening at ipc" "listen: 'ipc://notify.sock'"
[ "$(stat -c %a one/notify.sock)" = 600 ] || fail "others may use the socket"
ipc=ipc://$SCRATCH/one/notify.sock
subscribe all "$ipc" all
subscribe only "$ipc" "$two"
ready all
ready only

# Changes of public entries, by participant; also under a key that another one published first.
fc one reading-key new >/dev/null 2>&1
fc one group new partners "Operator of one" >/dev/null 2>&1
put one secret "" --for partners
put one first
put one shared
got all added shared
put two shared
put two banned
got only added shared
got only added banned
put one first "another text"
fc two delete https://offers.example/shared >/dev/null
fc one takedown "$two" https://offers.example/banned --reason "court order" "${both[@]}" \
    --out down.fcr >/dev/null 2>&1
got all changed first
got only deleted shared '"reason": "deleted"'
got only deleted banned '"reason": "takedown"'
lacks all 'urn:fedcat\|secret\|^missed'
lacks only 'first\|^missed'

# A subscriber that stalls misses the end of a bulk change. A heartbeat reveals it.
subscribe slow "$ipc" all
ready slow
pause slow
seq 6000 | sed 's|.*|<https://offers.example/bulk-&> a <http://www.w3.org/ns/dcat#Dataset> ; \
<http://purl.org/dc/terms/title> "Bulk &" .|' >bulk.ttl
fc one import bulk.ttl --quiet >/dev/null 2>&1
has_bulk() { [ "$(grep -o '/bulk-[0-9]*"' "$1.out" | sort -u | wc -l)" = 6000 ]; }
eventually 120 has_bulk all
resume
eventually 60 has_bulk slow
grep -q '^missed' slow.out || fail "the node queued everything for a stalled subscriber"
end slow
end all
lacks only 'bulk\|^missed'

# After a restart, a subscriber catches up with every version that it missed.
pause only
stop one
[ ! -e one/notify.sock ] || fail "the socket was left behind"
awaiting "listening at ipc" start one
subscribe late "$ipc" "$two"
ready late
put two away
got late added away
put two further
got late added further
resume
got only missed away
got only missed further
end only
end late

# With CURVE, only allowed subscribers connect.
tcp=tcp://127.0.0.1:$(new_port)
sed -i 's/^  level: .*/  level: debug/' one/fedcat.yaml
reload "allowed subscribers: 0" "listen: '$tcp', curve: true"
fc one notify key >node.key
! grep -q secret node.key || fail "the node's secret key was printed"
"$FEDCAT" notify new portal.key --quiet
(pyzmq -c 'import zmq.auth as a; [a.create_certificates(".", n) for n in ("shop", "stranger")]')
[ "$(stat -c %a portal.key_secret one/notify/node.key_secret | sort -u)" = 600 ] ||
    fail "others may read a secret key"
refused 2 "exists" "$FEDCAT" notify new portal.key
refused 2 "not a CURVE certificate" fc one notify allow portal docs/first.json
refused 4 "no such subscriber" fc one notify remove portal
sed 's/$/\r/' shop.key | iconv -t UTF-16 >windows.key
fc one notify allow shop windows.key
awaiting "allowed subscribers: 2" fc one notify allow portal portal.key
refused 2 "same key" fc one notify allow again portal.key
refused 2 "name is in use" fc one notify allow portal stranger.key
[ "$(fc one notify list --json | jq -r .name | xargs)" = "portal shop" ] || fail "the list is wrong"
subscribe portal "$tcp" all node.key portal.key_secret
subscribe shop "$tcp" all node.key shop.key_secret
subscribe plain "$tcp" all
awaiting "zauth: - denied" subscribe stranger "$tcp" all node.key stranger.key_secret
ready portal
ready shop
put two encrypted
got portal added encrypted
got shop added encrypted
awaiting "allowed subscribers: 1" fc one notify remove shop
put two afterwards
got portal '\(added\|missed\)' afterwards
lacks shop afterwards
lacks stranger .
lacks plain .
for name in portal shop plain stranger; do end $name; done

# A federation that becomes private closes the socket until the operator consents.
reload "listening at ipc" "listen: 'ipc://notify.sock'"
awaiting "notify: paused: the federation is private" \
    fc one rules private on "${both[@]}" --out on.fcr --quiet >/dev/null
eventually 60 test ! -e one/notify.sock
reload "listening at ipc" "listen: 'ipc://notify.sock', allow_private: true"
subscribe member "$ipc" all
ready member
put one private
got member added private
end member

# A subscriber that was not running continues from its cursor, with a reader's token.
cursor=$(tail -n 1 member.out | cut -d ' ' -f 2- | jq -er .cursor)
token=$(fc one token new subscriber --role reader 2>/dev/null)
put one meanwhile
CURSOR=$cursor TOKEN=$token subscribe again "$ipc" all
got again missed meanwhile
end again

# The node needs no HTTP server for it.
sed -i "s/^  listen: .*/  listen: ''/" one/fedcat.yaml
awaiting "configuration reloaded$" kill -HUP "${PID[one]}"
subscribe offline "$ipc" all
ready offline
put one quiet
got offline added quiet
stop one
