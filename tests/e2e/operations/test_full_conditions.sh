#!/bin/bash
# A disk on which nothing can be written raises its condition and calls the webhook. A check that
# fails resolves nothing.
if [ -z "${OWN_MOUNTS:-}" ] && unshare --map-root-user --mount true 2>/dev/null; then
    OWN_MOUNTS=1 exec unshare --map-root-user --mount bash "$0"
fi
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/recovery.sh
. "$(dirname "$0")/../recovery.sh"
cd "$SCRATCH" || exit
[ -n "${OWN_MOUNTS:-}" ] || skip "cannot create a mount namespace"
mkdir small
mount -t tmpfs -o size=60m,mode=0700 tmpfs small
at_end() { umount "$SCRATCH/small"; }

hook=$(new_port)
python3 - "$hook" >notices.json <<'END' &
import http.server, sys
class Hook(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        print(self.rfile.read(int(self.headers["Content-Length"])).decode(), flush=True)
        self.send_response(204)
        self.end_headers()
    def log_message(self, *arguments):
        pass
http.server.HTTPServer(("127.0.0.1", int(sys.argv[1])), Hook).serve_forever()
END
PID["hook"]=$!
announced() { jq -se --arg name "$1" 'last | any(.conditions[]; .name == $name)' notices.json; }
resolved() { jq -se --arg name "$1" 'any(.[].resolved[]?; . == $name)' notices.json; }
raised() { curl -sf "$(page small)/metrics" | grep -x "fedcat_condition{name=\"$1\",.*} 1"; }

found hub small
printf '%s\n' governance: "  webhook: 'http://127.0.0.1:$hook/'" >>small/fedcat.yaml
start small
put hub first --quiet >/dev/null
eventually 60 same_digest hub small

# A paused source counts as announced, and then the list of sources cannot be read.
mkdir site
echo '<urn:set> a <http://www.w3.org/ns/dcat#Dataset>; <http://purl.org/dc/terms/title> "Set" .' >site/c.ttl
site=http://127.0.0.1:$(new_port)
python3 -m http.server --bind 127.0.0.1 --directory site "${site##*:}" >/dev/null 2>&1 &
# shellcheck disable=SC2034 # lib.sh reads it
PID["site"]=$!
eventually 60 curl -sf "$site/c.ttl"
fc small source add "$site/c.ttl" --name portal --any-address --quiet >/dev/null
fc small source pause portal >/dev/null
stop small
echo '{"source_paused": {"since_ms": 1, "due": 1, "sent": 1}}' >small/conditions.json
start small
eventually 60 grep -q 'needs attention: source_paused' small.log
mv small/sources sources
touch small/sources
eventually 20 raised task_failing
raised source_paused >/dev/null || fail "a failed check ended the condition in the metrics"

cat /dev/zero >small/ballast 2>/dev/null || true
put hub second --quiet >/dev/null
eventually 30 raised no_room
eventually 60 announced no_room
announced source_paused >/dev/null || fail "the notice lacks a condition that was not checked"
! { resolved source_paused >/dev/null || grep 'resolved: source_paused' small.log; } ||
    fail "a failed check sent an all-clear"

rm small/ballast small/sources
eventually 90 resolved no_room
eventually 60 resolved source_paused
