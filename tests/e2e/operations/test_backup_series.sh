#!/bin/bash
# `backup --keep`: what it deletes and what it never does, interrupted backups, and reissuing tokens.
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/recovery.sh
. "$(dirname "$0")/../recovery.sh"
# shellcheck source=tests/e2e/manual.sh
. "$(dirname "$0")/../manual.sh"
cd "$SCRATCH" || exit

found hub other
mkdir hub/contexts
echo '{"@context": {}}' >hub/contexts/empty.jsonld
echo 'contexts: contexts' >>hub/fedcat.yaml
stop hub
start hub
put hub first --quiet >/dev/null
host_tenant hub >/dev/null 2>&1
next() { fc hub backup --keep "$1" series 2>out || fail "$(cat out)"; }
newest() { jq -r .directory hub/last-backup.json; }
count() { find series -mindepth 1 -maxdepth 1 | wc -l; }
interrupt() { node_key "$2" | tr -d '\n' >"$1/incomplete"; } # DIRECTORY NODE
damage() { # HOME
    python3 - "$1/store/data.mdb" <<'END'
import sys
with open(sys.argv[1], "r+b") as file:
    data = file.read()
    assert b"https://offers.example/first" in data
    file.seek(0)
    file.write(data.replace(b"https://offers.example/first", b"https://offers.example/worst"))
END
}

expect 2 fc hub backup --keep 0 series 2>/dev/null
next 2
oldest=$(newest)
second=$(fc hub backup --keep 2 series --json --quiet | jq -r .directory)
[ "$second" = "$(newest)" ] || fail "--json does not name the backup: $second"

# None of these is a complete backup of this node with such a name.
fc other backup series/fedcat-2020-01-01T000000Z --quiet
fc other backup series/fedcat-2020-01-02T000000Z --quiet
interrupt series/fedcat-2020-01-02T000000Z other
cp -a "$oldest" series/before-upgrade
cp -a "$oldest" elsewhere
ln -s ../elsewhere series/fedcat-2020-01-03T000000Z
cp -a "$oldest" series/fedcat-2020-01-04T000000Z
rm series/fedcat-2020-01-04T000000Z/node.json
next 2
[[ ! -e $oldest && -e $second && $(count) = 7 && -e elsewhere/store/data.mdb ]] || fail "pruned wrongly: $(ls series)"
grep -q 'that this node did not make (4)' out || fail "the others are not mentioned: $(cat out)"

# One from a wrong clock displaces no other, and a file that somebody added stays.
third=$(newest)
jq '.time_ms += 400 * 86400000' "$second/node.json" >future
cp future "$second/node.json"
echo note >"$second/README"
next 2
[[ -e $third && $(ls "$second") = README ]] || fail "pruned wrongly: $(ls series "$second")"

# A rehearsal opens the backup. In a series, that is the one with the highest serial.
rehearse() { fc hub repair "$1" --dry-run >out 2>&1; }
rm -r series/* elsewhere
next 2
next 2
mv "$(newest)" series/fedcat-2019-01-01T000000Z
rehearse series || fail "$(cat out)"
grep -q 'series/fedcat-2019-01-01T000000Z is sound' out || fail "$(cat out)"
cp -a series/fedcat-2019-01-01T000000Z damaged
damage damaged
! rehearse damaged || fail "a damaged backup passes: $(cat out)"
grep -q 'this backup is damaged' out || fail "$(cat out)"
rm -r series/*
expect 4 rehearse series

# A backup that is killed is refused by restore, and blocks no other, whether it has the same name or not.
stop hub
mv hub/bootstrap.json .
mkfifo hub/bootstrap.json # the backup waits when it comes to this file
"$FEDCAT" backup --home hub plain 2>/dev/null &
# shellcheck disable=SC2034 # lib.sh reads it
PID["backup"]=$!
eventually 60 test -s plain/incomplete
kill_hard backup
touch plain/fedcat.yaml.Zq3xK9 plain/node.json.b7TTa0 # as if it had been killed while it wrote these
mv bootstrap.json hub
start hub
cp -a plain series/fedcat-2020-01-05T000000Z
refused 1 'was not finished' fc fresh restore plain
refused 6 'another backup is being written' flock plain/incomplete "$FEDCAT" backup --home hub plain
fc hub backup plain --quiet
refused 1 'already exists' fc hub backup plain
next 1
[ "$(count)" = 1 ] || fail "an interrupted backup stays: $(ls series)"

# The manual's line reissues every token with the rights that it had.
fc hub token new shop --participant Tenant --read --quiet >/dev/null
fc hub token new all --any --quiet >/dev/null
fc hub token new board --role governor --quiet >/dev/null
fc hub token new buyer --role reader --participant Tenant --quiet >/dev/null
rights() { fc "$1" token list --json | jq -c 'del(.created, .used)'; }
rights hub >before
next 1
good=$(newest)
fc hub key export safe --quiet >/dev/null
stop hub
fc new restore "$good" --recovery safe --caught-up --replaces "$(node_key hub)" >out 2>&1 || fail "$(cat out)"
grep -q "fedcat token new shop --participant [0-9a-f]\{64\} --read$" out || fail "no rights in: $(cat out)"
mkdir bin
ln -s "$(realpath "$(command -v "$FEDCAT")")" bin/fedcat
manual_lines operate/recovery.md "jq -r '.token_rights" | sed "s|/var/lib/fedcat|new|" >reissue
FEDCAT_HOME=new PATH=$PWD/bin:$PATH bash -e reissue | jq -se 'length == 4 and all(.token)' >/dev/null || fail "no tokens"
rights new | diff before - || fail "the new tokens have other rights"

# A damaged database makes no backup, and costs none.
damage hub
! fc hub backup unkept 2>out || fail "a backup without --keep is not verified"
[ ! -e unkept/store ] || fail "the damaged copy stays"
! fc hub backup --keep 1 series 2>out || fail "a damaged backup counts"
grep -q 'the older ones are kept' out || fail "$(cat out)"
[[ $(count) = 1 && -e $good/store/data.mdb && $(newest) = "$good" ]] || fail "the last good backup is gone"
