#!/bin/bash
# A provider keeps its key, runs no node, and hands its versions to two hubs.
. "$(dirname "$0")/../lib.sh"
require tinyproxy
unset {http,https,all,no}_proxy {HTTP,HTTPS,ALL,NO}_PROXY
here=$(realpath "$(dirname "$0")")
cd "$SCRATCH" || exit

found one two
start two
url_of() { echo "http://$(sed -n "s/^  listen: '\(.*\)'/\1/p" "$1/fedcat.yaml")"; }
one=$(url_of one) two=$(url_of two)
federation=$(fc one status --json | jq -r .federation)
governors=(--key alice.key --key bruno.key)

send() { fc shop submit --to "$one" --to "$two" "$@"; }
publish() { # NAME [TEXT]
    offer offers "$@"
    fc shop publish "offers/$1.json" >/dev/null 2>said
}
shown() { curl -fs "$1/v1/participants/$participant" | jq -r ".$2"; }
has_text() { fc "$1" get "https://offers.example/$2" | grep -q "$3"; }
is_known_at() { curl -fs "$1/v1/participants/$participant"; }

# From nothing to a first offer in four commands: join, submit, publish, submit.
participant=$(fc shop join "$one" --federation "$federation" --name Shop --country FR \
    --url https://shop.example --address none --json | jq -r .participant)
refused 5 'when the governors have signed' send
fc one admit shop/application.fcr "${governors[@]}" --submit >/dev/null 2>&1
eventually 30 is_known_at "$two"
send >/dev/null
publish first
grep -q 'run fedcat submit --to' said || fail "no word of sending: $(cat said)"
fc shop status | grep -q '^submitted *not yet' || fail "status does not tell of the unsent version"
! grep -q 'peers refuse' said || fail "it warned of peers"
send | grep -c 'with 1 entry' | grep -qx 2 || fail "not both hubs have the offer"
has_text two first 'nearby region'
[ "$(fc shop participants --json | grep -o '"participant"' | wc -l)" = 1 ] ||
    fail "the home has other members' certificates"
[ "$(send --json | jq -c '[.hubs[] | .sent, .current]')" = '[0,true,0,true]' ]

# A document that was replaced before it was sent stays at home.
publish second 'a wrong price'
publish second 'the right price'
send >/dev/null
has_text one second 'the right price'
[ "$(shown "$one" missing)" = 0 ]

# What needs other members' feeds is refused.
refused 5 'restricted offers need' fc shop publish --for members offers/first.json
fc shop publish --strict offers/first.json >out 2>err
grep -q 'cannot check them here' err || fail "$(cat err)"

# Through a proxy, and after the charter has changed.
proxy_port=$(new_port)
printf '%s\n' "Port $proxy_port" 'Listen 127.0.0.1' >tinyproxy.conf
tinyproxy -d -c tinyproxy.conf >proxy.log 2>&1 &
PID["proxy"]=$!
eventually 60 curl -fs --proxy "http://127.0.0.1:$proxy_port" "$one/v1/charter"
fc one key new governor -o dora.key >/dev/null 2>&1
fc one charter rotate --add Dora,ES,dora.key "${governors[@]}" --key carla.key --key dora.key \
    -o next.fcr --submit >/dev/null 2>&1
publish third
http_proxy=http://127.0.0.1:$proxy_port send >/dev/null
grep -q 'POST .*/v1/deltas' proxy.log || fail "the proxy was not used"
[ "$(fc shop status --json | jq .charter_version)" = 2 ] || fail "the home has the old charter"
has_text two third 'nearby region'

# A hub that says "accepted" and discards the version is found out, and one that is down stops all.
discarding=http://127.0.0.1:$(new_port)
python3 "$here/../serve_false_hub.py" "${discarding##*:}" "$one" 2>false_hub.log &
# shellcheck disable=SC2034 # lib.sh ends these processes
PID["false_hub"]=$!
eventually 60 curl -fs "$discarding/v1/charter"
publish fourth
before=$(shown "$one" version)
refused 5 "$discarding does not show version" fc shop submit --to "$discarding"
expect 1 fc shop submit --to "$one" --to "http://127.0.0.1:$(new_port)" 2>/dev/null
[ "$(shown "$one" version)" = "$before" ] || fail "a version was sent although a hub did not answer"
refused 5 'cannot prove' fc shop submit --to "$one" --to "$discarding/invents"
[ "$(shown "$one" version)" = "$before" ] || fail "a version was sent despite an unknown head"
send >/dev/null

# A key that was replaced here reaches the hubs with its first version.
fc shop recover Shop >/dev/null 2>&1 || [ $? = 3 ]
publish recovered
send >/dev/null
has_text two recovered 'nearby region'
has_text two first 'nearby region'

# The home keeps 64 versions, and signs no more than it can send.
for i in $(seq 64); do publish counter "number $i"; done
offer offers counter 'number 65'
refused 5 '64 versions wait' fc shop publish offers/counter.json
send >/dev/null
has_text two counter 'number 64'
publish counter 'number 65'
send >/dev/null

# A restored home signs a second version with the same number, and must not send it.
cp -a shop backup
publish fifth
send >/dev/null
mv shop newest
mv backup shop
publish rival
refused 5 'restored from an old backup' send
refused 5 'restored from an old backup' fc shop submit --to "$discarding"
offer offers rival 'once more'
refused 5 'a hub has a newer version' fc shop publish offers/rival.json
refused 5 'would drop the feed' fc shop recover Shop
fc shop status | grep -q '^submitted .*newer version' || fail "status does not tell of the rollback"
[ "$(shown "$one" contested)$(shown "$two" contested)" = falsefalse ]

# `repair` takes the hubs' copy, names what is lost, and keeps the key.
expect 3 fc shop repair --yes >said 2>&1
grep -q 'unsent change to https://offers.example/rival' said || fail "$(cat said)"
refused 5 'a hub has a newer version' fc shop publish offers/rival.json
fc shop repair --yes --keep-key >said 2>&1 || fail "$(cat said)"
publish sixth
send >/dev/null
has_text two fifth 'nearby region'
has_text two sixth 'nearby region'
! has_text two rival 'nearby region' 2>/dev/null || fail "the unsent version has arrived"

# It also finds a rollback that no `submit` has met.
rm -r shop
mv newest shop
fc shop repair "$one" --yes --keep-key >said 2>&1 || fail "$(cat said)"
publish seventh
send >/dev/null
has_text two sixth 'nearby region'
[ "$(shown "$one" contested)$(shown "$two" contested)" = falsefalse ]
fc shop repair "$one" >said 2>&1
! grep -q starting said || fail "a node was started for a healthy home"

# A node lifts the limits.
start shop
refused 2 'this node is running' send
[ ! -e shop/submitted.json ] || fail "the home still counts unsent versions"
