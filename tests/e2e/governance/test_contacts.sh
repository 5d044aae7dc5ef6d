#!/bin/bash
# An applicant's contact reaches the governors' nodes and nothing else, and goes with the pending
# item.
. "$(dirname "$0")/../lib.sh"

page_of() { sed -n "s|^  listen: '\(.*\)'|http://\1|p" "$SCRATCH/$1/fedcat.yaml"; }
shows() { fc "$1" review --json | jq -e "$2"; } # NODE CONDITION
forgot() { ! grep -rlF Zofia "$SCRATCH/$1" "$SCRATCH/$1.log"; }
configure() { # NODE LINE...
    printf '%s\n' governance: "${@:2}" >>"$SCRATCH/$1/fedcat.yaml"
    kill -HUP "${PID[$1]}"
}
apply() { # NAME CONTACT
    curl -s "$(page_of host)/v1/hosting/applications" \
        -d "{\"name\": \"$1\", \"country\": \"PL\", \"url\": \"https://$1.example\", \"contact\": $2}"
}
contact='{"person": "Zofia Łęcka", "email": "Zofia@example.org", "register": "PL Zofia 1",
          "message": "Ask for \"Zofia\".\r\nThank you \u202e!", "node": "'$(printf '%064d' 0)'"}'

found host one two old
stop host
sed -i 's/^http:.*/&\n  sign_in: {apply: true}/' "$SCRATCH/host/fedcat.yaml"
for node in host one two old; do start "$node"; done
hook_port=$(new_port)
python3 - "$hook_port" "$SCRATCH/notices" <<'END' 2>/dev/null &
import http.server, sys
class Hook(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        with open(sys.argv[2], "ab") as out:
            out.write(bytes(self.headers) + self.rfile.read(int(self.headers["Content-Length"])))
        self.send_response(204)
        self.end_headers()
http.server.HTTPServer(("127.0.0.1", int(sys.argv[1])), Hook).serve_forever()
END
PID["hook"]=$!
configure host "  forward_to: ['$(page_of one)', '$(page_of old)']" "  webhook: 'http://127.0.0.1:$hook_port/'"

for wrong in '{"email": "nobody"}' '{"person": "two\nlines"}' '{"message": "\u001b[2J"}' '{"register": 7}' \
    '"Zofia"' "{\"message\": \"$(printf '%01501d' 0)\"}"; do
    [ "$(apply Wrong "$wrong" | field code)" = CONTACT ] || fail "accepted the contact $wrong"
done

apply Laka "$contact" >"$SCRATCH/answer"
token=$(field token <"$SCRATCH/answer")
eventually 60 shows one '.items[0].contact | .person == "Zofia Łęcka" and .operator == "Operator of host"
    and .message == "Ask for \"Zofia\".\r\nThank you \u202e!"'
fc one review | grep -x '      message: Ask for "Zofia". Thank you !' >/dev/null
eventually 60 shows old '.items[0].record.name == "Laka"'
eventually 60 shows old '.items[0].contact.person == "Zofia Łęcka"'

# Whoever sends the application again cannot replace its contact.
fc one applications save "$(fc one applications | cut -c1-12)" -o "$SCRATCH/laka.app"
for header in "$(printf '{"person": "Mallory"}' | basenc --base64url | tr -d =)" '%%'; do
    curl -sf -H "Fedcat-Contact: $header" --data-binary "@$SCRATCH/laka.app" "$(page_of one)/v1/applications" >/dev/null
done

# It stays with the partly signed certificate, and travels on with that.
fc one review --yes --key "$SCRATCH/alice.key" >/dev/null
configure one "  forward_to: ['$(page_of two)']"
for node in one two; do
    eventually 60 shows $node '.items[0] | .signatures == 1 and .contact.person == "Zofia Łęcka"'
done
subject=$(basename "$SCRATCH"/one/forwarding/contacts/*.json .json)
curl -s "$(page_of one)/v1/applications/progress" -d "{\"subjects\": [\"$subject\"]}" >"$SCRATCH/progress"
jq -r '.certificates[0]' "$SCRATCH/progress" | tr a-f A-F | basenc -d --base16 >"$SCRATCH/certificate"
grep -qa Laka "$SCRATCH/certificate"
curl -s -H "Authorization: Bearer $token" "$(page_of host)/v1/account/application" >>"$SCRATCH/answer"
for node in host one; do fc $node backup "$SCRATCH/backup-$node" >/dev/null 2>&1; done
eventually 60 grep -q Laka "$SCRATCH/notices"
! grep -rliE 'Zofia|Fedcat-Contact' "$SCRATCH"/{answer,progress,certificate,notices,backup-*} || fail "the contact leaked"

# The admission deletes it on every node, and the user is shown by her organisation's name.
fc two review --yes --key "$SCRATCH/bruno.key" >/dev/null
for node in host one two old; do eventually 60 forgot $node; done
is_named() { curl -s -H "Authorization: Bearer $token" "$(page_of host)/v1/session" | jq -e '.name == "Laka" and .administers[0].name == "Laka"'; }
eventually 60 is_named

# So does dropping it, also on a stopped node, and a node that forwards it again cannot bring it back.
apply Dropped "$contact" >/dev/null
eventually 60 shows one '.items[0].contact'
stop one
fc one applications save "$(fc one applications | cut -c1-12)" -o "$SCRATCH/dropped.app"
fc one applications drop --all --quiet
forgot one
start one
curl -sf -H "Fedcat-Contact: $(printf '{"person": "Zofia"}' | basenc --base64url | tr -d =)" \
    --data-binary "@$SCRATCH/dropped.app" "$(page_of one)/v1/applications?forwarded=1" | jq -e .known >/dev/null
forgot one
