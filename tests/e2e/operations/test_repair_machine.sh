#!/bin/bash
# `fedcat repair` is the only remedy for damaged files, a lost database, a lost key and a lost disk.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../repair.sh"

works() { # NODE NAME: both of its feeds reach the peer
    eventually 60 can_sign "$1"
    publish "$1" "$2" || fail "$(cat out)"
    as_tenant "$1" "$2-hosted" || fail "$(cat out)"
    reaches "$1" old
    all_ok old
}

found old hub
start hub
host_tenant hub
publish_large hub large
works hub first
fc hub backup monday >out 2>&1
save_keys hub
works hub second
publish old defamatory
reaches old hub
fc hub takedown "Operator of old" https://offers.example/defamatory --local --reason test >out 2>&1
keys=$(feed_keys hub)

stop hub
: >hub/bootstrap.json
refused 2 'run fedcat repair' fc hub run
fc hub status >out 2>&1 || true
said 'run fedcat repair'
repairs 3 hub
[ -e hub/bootstrap.json ] || fail "the file was moved without consent"
repairs 0 hub --yes
[ -e hub/bootstrap.json.damaged ] || fail "the file was not kept"

flip_bit hub
repairs 3 hub --dry-run --json
tail -n 1 out | jq -e '.left == 1 and .findings[0].step == "verify"' >/dev/null || fail "$(cat out)"
repairs 0 hub --yes
start hub
works hub third
eventually 60 fc hub verify

# The database is beyond repair: with a backup, and then from a member's page.
for source in monday "$(page old)"; do
    stop hub
    head -c 100000 /dev/urandom >hub/store/data.mdb
    fc hub status >out 2>&1 || true
    said 'run fedcat repair'
    [ "$source" != monday ] || repairs 3 hub --yes
    repairs 0 hub --yes "$source"
    start hub
    has hub third
    works hub "from-${source:0:4}"
    lacks hub defamatory || fail "repair $source has lifted a local takedown"
done
[ "$(feed_keys hub)" = "$keys" ] || fail "a key was replaced"

# One key is gone, and only that one is replaced.
operator_key=$(cksum <hub/keys/feed-operator.key)
rm hub/keys/feed-tenant.example.key
eventually 60 cannot_sign hub missing
repairs 3 hub --yes
repairs 0 hub --yes --recovery safe
works hub fourth
[ "$(cksum <hub/keys/feed-operator.key)" = "$operator_key" ] || fail "a working key was replaced"

# The same, when it goes just after a recovery, before it has signed anything.
stop hub
fc hub recover Tenant --recovery safe/recovery-tenant.example.key >out 2>&1 || fail "$(cat out)"
rm hub/keys/feed-tenant.example.key*
start hub
repairs 3 hub --yes
said "Tenant: the feed key is gone"
repairs 0 hub --yes --recovery safe
works hub fourth-again
[ "$(cksum <hub/keys/feed-operator.key)" = "$operator_key" ] || fail "a working key was replaced"

kill_hard hub
rm -r hub
fc hub status >out 2>&1 || true
said 'fedcat repair'
repairs 3 hub
said 'fedcat repair BACKUP --recovery FOLDER --via URL'
repairs 3 hub --yes monday --recovery safe --via "$(page old)"
said 'recovery-tenant.example.key was left out' # its key was replaced after the backup
repairs 0 hub --yes --recovery safe/recovery-tenant.example.key
start hub
has hub fourth-hosted
works hub fifth

# A standby takes over. Its `join` only checks the federation's id.
fc hub bootstrap -o join.json >out 2>&1
fc standby init --listen 'tcp://127.0.0.1:*' >out 2>&1
fc standby join join.json --federation "$(fc hub status --json | field federation)" >out 2>&1
[ ! -e standby/application.fcr ] || fail "the standby has applied as a new participant"
fc hub node add "$(fc standby status --json | field node_key)" >out 2>&1
start standby
reaches hub standby old
stop hub
repairs 0 standby --yes
repairs 0 standby --yes --recovery safe
works standby sixth
before=$(feed_keys standby)
repairs 0 standby --yes --recovery safe
[ "$(feed_keys standby)" = "$before" ] || fail "a second run has replaced a key"

# The old node returns, and does not take the feeds back.
start hub
eventually 60 cannot_sign hub replaced
repairs 0 hub --yes --recovery safe
said 'replaced on another machine'
works standby seventh
