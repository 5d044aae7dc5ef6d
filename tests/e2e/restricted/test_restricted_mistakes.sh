#!/bin/bash
# Forgotten and repeated options publish nothing, and the messages name the cause.
. "$(dirname "$0")/../lib.sh"

found one
refused 5 'import its key$' fc one list --reader "Operator of one"
offer "$SCRATCH/docs" secret
fc one publish -q --for members "$SCRATCH/docs" >/dev/null

# New offers fill several deltas before the restricted one is read.
padding=$(printf '%0500000d' 0)
for i in {1..60}; do
    printf '{"id": "https://offers.example/new%d", "type": "Thing", "padding": "%s"}\n' "$i" "$padding"
done >"$SCRATCH/new.ndjson"
expect 3 fc one publish -q "$SCRATCH/new.ndjson" - <"$SCRATCH/docs/secret.json" >/dev/null 2>&1
[[ $(fc one list) != *offers.example* ]] || fail "new offers became public"
refused 3 'secret.json: held, because it is a restricted offer' fc one publish "$SCRATCH/docs"
offer "$SCRATCH/open" open
fc one publish -q "$SCRATCH/open" | grep ' 1 published' >/dev/null

# An event about a restricted offer is skipped, and does not hold up those after it.
offer "$SCRATCH/docs" followed
jq -s 'to_entries | map({specversion: "1.0", id: "\(.key)", type: "x", source: "/", data: .value})' \
    "$SCRATCH"/docs/{secret,followed}.json >"$SCRATCH/events.json"
port=$(new_port)
python3 - "$port" "$SCRATCH/events.json" <<'END' &
import http.server, sys
class Events(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b"[]" if "lastReceivedID" in self.path else open(sys.argv[2], "rb").read())
http.server.HTTPServer(("127.0.0.1", int(sys.argv[1])), Events).serve_forever()
END
# shellcheck disable=SC2034 # lib.sh stops it
PID["events"]=$!
eventually 30 curl -sf -o /dev/null "http://127.0.0.1:$port/"
expect 3 fc one follow "http://127.0.0.1:$port/v2/credentials-events" --once 2>"$SCRATCH/err"
grep -q "its key is that of a restricted offer" "$SCRATCH/err" || fail "$(cat "$SCRATCH/err")"
fc one get https://offers.example/followed >/dev/null
expect 4 fc one get https://offers.example/secret 2>/dev/null

twice() { # OPTION COMMAND...
    expect 2 fc one "${@:2}" "$1" members "$1" other 2>"$SCRATCH/err"
    grep -q -- "$1 can be given only once" "$SCRATCH/err" || fail "$*: $(cat "$SCRATCH/err")"
}
twice --for publish "$SCRATCH/docs"
twice --reader search offer
twice --participant token new anna --role reader

fc one export --out "$SCRATCH/offers.csv" 2>&1 | grep 'restricted offers were left out' >/dev/null
key=$(fc one reading-key list --json | jq -r .key)
names_key() { fc one status | grep "with key ${key:0:16}"; }
fc one list --reader "Operator of one" >/dev/null
eventually 60 names_key

# An export says what it lacks. The node is stopped, since the command does not need it.
stop one
exported=$SCRATCH/restricted.ndjson
expect 2 fc one export --restricted --dir "$SCRATCH/files" 2>/dev/null
expect 2 fc one export --restricted --out "$SCRATCH/offers.csv" 2>/dev/null
groups() { fc one list | grep -o 'urn:fedcat:group:[^ ]*' | sort; }
groups >"$SCRATCH/groups"
fc one group new lost >/dev/null
fc one publish -q --for lost "$SCRATCH/open" >/dev/null
fc one delete --force "$(groups | comm -13 "$SCRATCH/groups" -)" >/dev/null
refused 3 '1 could not.*reading-key import' fc one export -q --restricted --out "$exported"
[ "$(jq -r '.error // .key' "$exported" | grep -c 'secret$\|reading-key import')" = 2 ]
expect 3 fc one publish -q --for members "$exported" 2>&1 | grep '1 unchanged, 1 failed' >/dev/null
refused 2 'other groups' fc one publish -q --for members - < <(jq 'select(.group) | .group = "x"' "$exported")
# The documents in an export must not make import take it for a catalogue that has lost its entries.
jq '.document += "http://www.w3.org/ns/dcat#"' "$exported" >"$SCRATCH/edited.json"
for file in "$exported" "$SCRATCH/edited.json"; do
    refused 2 'export of restricted offers.*publish --for' fc one import --max-delete 100% "$file"
done
jq '{document}' "$exported" >"$SCRATCH/quoted.json"
refused 2 'JSON without an @context' fc one import --max-delete 100% "$SCRATCH/quoted.json"
refused 2 'change it with fedcat reading-key$' fc one delete urn:fedcat:reading-key
fc one publish -q --public - < <(jq 'select(.group)' "$exported") >/dev/null
fc one get https://offers.example/secret | cmp - "$SCRATCH/docs/secret.json"
rm "$exported" "$SCRATCH"/one/keys/reading-*.key
refused 5 'reading-key import' fc one export --restricted --out "$exported"
[ ! -e "$exported" ]
