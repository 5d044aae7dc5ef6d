#!/bin/bash
# Pending work travels between governors' nodes by itself: applications, partly signed records and
# charter drafts, across outages and restarts, with a webhook. Also founding with a second hub.
. "$(dirname "$0")/../lib.sh"

page_of() { sed -n "s|^  listen: '\(.*\)'|http://\1|p" "$SCRATCH/$1/fedcat.yaml"; }
admitted() { fc "$1" participants | grep -q "$2"; }
reports() { fc "$1" status --json | jq -e ".pending | $2"; } # NODE CONDITION
waits() { [ "$(fc "$1" review --json | jq -r '[.items[] | "\(.what) \(.signatures)"] | join(",")')" = "$2" ]; }
idle() { reports "$1" '.count == 0 and all(.destinations[]; .undelivered == 0)'; }
sign() { fc "$1" review --yes --key "$SCRATCH/$2.key" "${@:3}" >"$SCRATCH/out" 2>&1 || fail "$(cat "$SCRATCH/out")"; }
apply() { # NAME NODE
    fc "$1" join "$(page_of "$2")" --federation "$id" --name "$1" --country FR \
        --url "https://$1.example" --listen "tcp://127.0.0.1:*" --quiet >/dev/null
}
configure() { # NODE LINE...
    printf '%s\n' governance: "${@:2}" >>"$SCRATCH/$1/fedcat.yaml"
    kill -HUP "${PID[$1]}"
}

found one
id=$(fc one status --json | field federation)

# The second hub completes its own certificate while no peer accepts it, without any configuration.
apply two one
start two
expect 1 fc one review --yes --key "$SCRATCH/alice.key" \
    --send "http://127.0.0.1:$(new_port)" "$(page_of two)" >/dev/null 2>&1 # the first is down
sign two bruno
grep -q "fedcat review .*/finished.fcr" "$SCRATCH/out" || fail "$(cat "$SCRATCH/out")"
eventually 60 admitted one two
stop two # which skips the pause before it dials again
start two

# The webhook fails once. Its URL is a secret.
hook_port=$(new_port)
python3 - "$hook_port" "$SCRATCH/notices" <<'END' 2>/dev/null &
import http.server, sys
class Hook(http.server.BaseHTTPRequestHandler):
    calls = 0
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        Hook.calls += 1
        if Hook.calls > 1:
            with open(sys.argv[2], "ab") as out:
                out.write(body + b"\n")
        self.send_response(204 if Hook.calls > 1 else 500)
        self.end_headers()
http.server.HTTPServer(("127.0.0.1", int(sys.argv[1])), Hook).serve_forever()
END
PID["hook"]=$!
configure one "  forward_to: ['$(page_of two)/']" "  webhook: 'http://127.0.0.1:$hook_port/s3cret'"
configure two "  forward_to: ['$(page_of one)']"

# An application waits for a destination that is down, also across a crash.
stop two
apply Dora one
eventually 60 reports one '.count == 1 and .destinations[0].error != null'
curl -s "$(page_of one)/metrics" | grep -x "fedcat_pending_decisions 1" >/dev/null
fc one status | grep "^pending  *1 for governors" >/dev/null
kill_hard one
start one
start two
eventually 60 waits two "application 0"
eventually 60 jq -es '.[0].items[0].summary | contains("Dora")' "$SCRATCH/notices"
jq -es 'all(.text | contains("Dora") | not)' "$SCRATCH/notices" >/dev/null
! grep -r s3cret "$SCRATCH/one.log" "$SCRATCH/one/forwarding" || fail "the webhook's URL leaked"

# Two governors admit it while out of touch: the nodes merge the signatures and submit the result.
stop one
stop two
sign one alice
sign two bruno
start one
start two
eventually 60 admitted one Dora
eventually 60 admitted two Dora
eventually 60 idle one
eventually 60 idle two
[ -z "$(fc one applications)$(fc two applications)" ] || fail "finished work is still queued"

# What a governor drops is not brought back by another node, but the applicant may try again.
apply Emil one
eventually 60 waits two "application 0"
fc two applications drop --all --quiet
resend() { curl -sf --data-binary "@$SCRATCH/Emil/application.fcr" "$(page_of two)/v1/applications$1"; }
resend "?forwarded=1" | jq -e .known >/dev/null
waits two "" || fail "a dropped application came back"
resend "" | jq -e '.known | not' >/dev/null
fc one applications drop --all --quiet
fc two applications drop --all --quiet

# Certificates that differ only in their start: all governors continue with the same one.
for name in alice bruno; do
    fc one admit "$SCRATCH/Emil/application.fcr" --days 400 --key "$SCRATCH/$name.key" \
        -o "$SCRATCH/$name.half" --quiet >/dev/null
done
sign one carla "$SCRATCH/alice.half" "$SCRATCH/bruno.half"
grep -q "^1 complete" "$SCRATCH/out" || fail "$(cat "$SCRATCH/out")"
eventually 60 admitted two Emil

# A charter draft travels too, and only a governor's review completes it.
"$FEDCAT" key new governor --out "$SCRATCH/dora.key" >/dev/null
fc one charter rotate --add "Dora,ES,$SCRATCH/dora.key" --quorum 3 --key "$SCRATCH/alice.key" \
    -o "$SCRATCH/next.fcr" >/dev/null 2>&1
sign one alice "$SCRATCH/next.fcr"
eventually 60 waits two "signature 1"
sign two bruno --key "$SCRATCH/dora.key"
rotated() { fc "$1" status | grep "charter 2"; }
eventually 60 rotated one
eventually 60 idle one
eventually 60 idle two
