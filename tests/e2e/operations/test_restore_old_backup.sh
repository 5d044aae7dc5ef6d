#!/bin/bash
# What the operator changed after a backup is not undone by restoring it: the audience of a source,
# deletions, a participant's move, and a reading key.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../recovery.sh"

cd "$SCRATCH" || exit
mkdir www
python3 - <<'END' &
import http.server, pathlib
class Portal(http.server.BaseHTTPRequestHandler):
    """www/SOURCE lists the datasets; those that start with "closed" need a token."""
    def log_message(self, *_):
        pass
    def do_GET(self):
        file = pathlib.Path("www" + self.path)
        names = file.read_text().split() if file.is_file() else []
        self.send_response(200 if names else 404)
        self.send_header("Content-Type", "text/turtle")
        self.end_headers()
        for name in names:
            if "Authorization" in self.headers or not name.startswith("closed"):
                self.wfile.write(f"<https://offers.example/{name}> a <http://www.w3.org/ns/dcat#Dataset>;"
                                 f' <http://purl.org/dc/terms/title> "{name}" .\n'.encode())
server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Portal)
pathlib.Path("port").write_text(str(server.server_port))
server.serve_forever()
END
# shellcheck disable=SC2034 # lib.sh ends it
PID["portal"]=$!
eventually 60 test -s port
(umask 077 && echo secret >token)

# add_source NAME "DATASET..." [OPTION...]
add_source() {
    echo "$2" >"www/$1"
    fc a source add "http://127.0.0.1:$(cat port)/$1" --name "$1" --any-address "${@:3}" >/dev/null
    fc a source run "$1"
}
# harvest NAME [OPTION...]: a record that left the portal since the backup is reported
harvest() { fc a source run "$@" 2>err || grep -q 'no source owns them' err; }
paused() { fc "$1" status --json | jq -r '[.paused_sources[].name] | join(" ")'; }
restricted() { fc a export --restricted 2>/dev/null | jq -r .key | sed 's|.*/||' | sort | xargs; }

found hub a
start a
host_tenant hub >/dev/null 2>&1
fc a group new partners >/dev/null
eventually 60 same_digest hub a
fc a takeover --recovery hub/keys/recovery-tenant.example.key
add_source reopened "open-1 closed-1" --token-file token --public
add_source removed "removed-1 removed-2"
add_source shrunk "shrunk-1 shrunk-2"
add_source steady "steady-1"
add_source grouped "open-2 open-3 closed-2 closed-3" --token-file token --for partners
add_source hidden "hidden-1" --for partners
fc a key export safe
cp hub/keys/recovery-tenant.example.key safe
fc a reading-key export stolen.key
fc a backup backup

fc a source add reopened --for partners
fc a source run reopened
fc a source remove removed
fc a source remove hidden
fc a delete https://offers.example/{removed-1,hidden-1}
echo shrunk-1 >www/shrunk
fc a source run shrunk --max-delete 1
eventually 60 same_digest hub a
fc hub takeover --recovery safe/recovery-tenant.example.key
eventually 60 same_digest hub a
fc a backup after-move

# A home that has survived keeps its own list of sources.
stop a
cp -a a survivor
fc survivor restore backup --force 2>err
grep -q 'source removed was removed after the backup' err
[ "$(fc survivor source list --json | jq -r .name | xargs)" = "grouped reopened shrunk steady" ]
rm -r a survivor

echo closed-4 >>www/reopened
echo steady-2 >>www/steady
echo "open-2 open-3 closed-2" >www/grouped
expect 3 fc a restore backup --recovery safe --via "$(page hub)" 2>err
grep -q 'recovery-tenant.example.key was left out' err
put hub moved --as tenant.example
for name in removed reopened shrunk; do grep -q "source $name is paused after the restore" err; done
expect 1 grep -q 'source steady' err

# The node itself resumes the source whose portal withdrew the record.
start a
eventually 60 holds hub steady-2
refused 5 "publish to everyone 1 entry now restricted" fc a source run reopened
refused 5 "bring back 1 entry" fc a source run removed
refused 5 "bring back 1 entry" fc a source run hidden
fc a source run reopened --dry-run 2>err
grep -q 'it would publish to everyone 1 entry now restricted' err
grep -q 'restricted now: https://offers.example/closed-1' err
fc a source run removed --dry-run 2>&1 | grep 'deleted.*: https://offers.example/removed-1'
harvest shrunk
harvest grouped
# The entries of the paused sources are on the same host, and are not offered for deletion.
expect 1 grep -E 'removed-2|open-1' a/sources/*/unowned
[ "$(paused a)" = "hidden removed reopened" ] || fail "paused: $(paused a)"
fc a status | grep 'reopened is paused'
for name in closed-1 closed-4 removed-1; do lacks a $name; done

fc a source add reopened --for partners
harvest reopened
[ "$(restricted)" = "closed-1 closed-2 closed-3 closed-4" ] || fail "restricted: $(restricted)"
lacks a closed-4
fc a source resume removed
harvest removed
holds a removed-1
[ "$(paused a)" = hidden ] || fail "paused: $(paused a)"
fc a source remove hidden
harvest grouped --anew
[ "$(cat a/sources/grouped/unowned)" = https://offers.example/closed-3 ]

# Without the reading key, a restricted entry looks deleted. Resuming accepts only a deletion.
cp -a safe outdated
rm outdated/recovery-tenant.example.key
fc a reading-key new --replace >/dev/null
refused 1 "already exists and differs" fc a reading-key export stolen.key
fc a key export safe
eventually 60 same_digest hub a
stop a
fc keyless restore backup --recovery outdated --via "$(page hub)" --replaces none
refused 5 "without the reading key" fc keyless source run reopened
fc keyless source resume reopened
fc keyless reading-key import safe
refused 5 "publish to everyone 2 entries now restricted" fc keyless source run reopened
for name in closed-1 closed-4; do lacks keyless $name; done

# Without a peer, only the saved keys can show that the reading key was replaced.
expect 0 fc alone restore backup --recovery safe --caught-up 2>err
[ "$(paused alone)" = reopened ] || fail "paused: $(paused alone)"
grep -q 'source steady publishes to everyone' err
refused 5 "no other node" fc alone source run reopened
fc alone group confirm --all
put alone secret --for partners
fc alone backup copy
fc thief restore copy
fc thief reading-key import stolen.key
expect 4 fc thief get --reader "Operator of a" https://offers.example/secret
fc alone get --reader "Operator of a" https://offers.example/secret >/dev/null

# Not even a theft takes back a participant that had moved before the backup.
expect 3 fc robbed restore after-move --recovery safe --caught-up --stolen 2>err
grep -q 'recovery-tenant.example.key was left out' err
