#!/bin/bash
# A member is admitted under the successor of a rival charter, and replaces its feed key. The node
# "old" pins the genuine charter before it sees the rival, and the hub afterwards. Both must end with
# the member and its offers.
# shellcheck disable=SC2154 # governance.sh sets the keys
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../governance.sh"

birch() { fc "$1" participants --json | jq -ser ".[] | select(.name == \"Birch GmbH\") | $2"; }
reports_gap() {
    status_has old "any(.governance.warnings[]; .kind == \"rival_charter\" and .subject == \"$member\")"
}
sign_next() {
    fc hub review >out
    fc hub review --only "$(fc hub review --json | jq -r '.items[0].id')" --key ./dora.key
}
rotate() { # NODE FILE NEW_GOVERNOR OPTION...
    fc "$1" key new governor -o "$3.key"
    fc "$1" charter rotate --add "$3,DE,$3.key" --key "./$3.key" --quorum 1 --admit 1 -o "$2" \
        --submit "${@:4}"
}

exec </dev/null >>test.log 2>&1
found hub old
start old
reaches hub old
reaches old hub
stop old
stop hub

# The thieves have copies of the first governors' keys.
mkdir stolen
cp -p alice.key bruno.key stolen
retired=(--drop Alice --drop Bruno --drop Carla)
rotate old genuine.fcr dora "${retired[@]}" "${first_governors[@]}"
genuine=$(charter_of old)
fc old charter pin "$genuine"
rotate hub rival.fcr thief "${retired[@]}" --key stolen/alice.key --key stolen/bruno.key
rotate hub successor.fcr accomplice --drop thief --key ./thief.key

printf 'name,country,url\nBirch GmbH,DE,https://birch.example\n' >hosted.csv
fc hub host hosted.csv
fc hub review applications.fcr --yes --key ./accomplice.key
fc hub recover "Birch GmbH" --recovery birch.example
member=$(birch hub .participant)
chosen=$(birch hub .feed_key)
fc hub submit --allow-rival genuine.fcr
fc hub charter pin "$genuine"
expect 4 birch hub .name
start hub
start old

# The admission is signed again, with the key that the member chose last. That is not enough for the
# node that pinned first, which says so, also after a restart.
sign_next
[ "$(birch hub .feed_key)" = "$chosen" ] || fail "the admission has another key"
reaches hub old
expect 4 birch old .name
eventually 60 reports_gap
stop old
reports_gap || fail "the stopped node does not report the missing member"
start old

sign_next
said "first certificate. It changes no key"
! grep -q WARNING out || fail "review warns of a harmless certificate: $(cat out)"
fc hub review --json | jq -e '.items == []'
eventually 60 birch old ".feed_key == \"$chosen\""
birch hub ".feed_key == \"$chosen\" and .imposed_keys == null"
! reports_gap || fail "status still misses the member"
offer docs birch
fc hub publish docs/birch.json --as birch.example
eventually 60 fc old get https://offers.example/birch
eventually 60 birch old '.imposed_keys == null'
eventually 60 same_digest hub old
