#!/bin/bash
# Nothing is signed before a peer has confirmed the feed, and nobody is locked out by that
# (docs/publish/review.md, "Unconfirmed"). Only the hub listens, so stopping it cuts everyone off.
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/e2e/lib.sh
. "$here/../lib.sh"
# shellcheck source=tests/e2e/repair.sh
. "$here/../repair.sh"

mkdir site
python3 -B "$here/../serve_documents.py" site &
PID["site"]=$!
members=(script web steady alone lost robbed rolled)
found hub "${members[@]}"
for node in "${members[@]}"; do
    sed -i '/tcp:..127.0.0.1:\*/d; s/^listen:.*/listen: []/' "$node/fedcat.yaml"
done
sed -i 's/^http:.*/&\n  sign_in: {offers: true}/' web/fedcat.yaml
for name in first second third fourth; do offer docs $name; done

# Most commands run in the background, so that their waits for a peer overlap.
begin() { # JOB NODE COMMAND...
    fc "${@:2}" </dev/null >"$1.out" 2>&1 &
    PID["job $1"]=$!
}
ends_with() { # STATUS JOB: its messages are then in the file "out"
    local status=0
    wait "${PID["job $2"]}" || status=$?
    unset 'PID["job $2"]'
    cp "$2.out" out
    [ $status = "$1" ] || fail "line ${BASH_LINENO[0]}: $2 ended with $status, not $1: $(cat out)"
}
signs() { # NODE NAME [OPTION...]: at once
    offer docs "$2"
    fc "$1" publish "docs/$2.json" "${@:3}" </dev/null >out 2>&1 ||
        fail "line ${BASH_LINENO[0]}: $1 does not sign: $(cat out)"
    not_said 'waiting for a peer'
}
is_stopped() { status_has "$1" '.running == false'; }
own_version() { version_of "$1" "$1"; }
operator_of() { fc "$1" status --json | jq -r .operator; }
has_met_hub() { status_has "$1" '.peers_in_sync > 0'; }

declare -A TOKEN
send() { # NODE PATH FILE: prints the HTTP status; the body is in the file "out"
    curl -s -o out -w '%{http_code}' -H "Authorization: Bearer ${TOKEN[$1]}" \
        -H 'Content-Type: application/json' --data-binary "@$3" "$(page "$1")$2"
}
entries_of() { echo "/v1/participants/$(operator_of "$1")/entries"; }
gets() { # STATUS NODE PATH FILE
    local status
    status=$(send "${@:2}")
    [ "$status" = "$1" ] || fail "line ${BASH_LINENO[0]}: $status instead of $1: $(cat out)"
}
awaits_peer() { # NODE
    [ "$(send "$1" "$(entries_of "$1")" docs/fourth.json)" = 503 ] && grep -q 'has confirmed' out
}
for node in hub web; do
    TOKEN[$node]=$(fc $node token new test --participant "$(operator_of $node)" 2>/dev/null)
done

# -- a node that has never met another operator's node signs, running or not --
signs hub before-any-peer
signs script before-the-first-start

fc shop join "$(page hub)" --federation "$(fc hub status --json | jq -r .federation)" --name Shop \
    --country FR --url https://shop.example --address none >out 2>&1
fc hub admit shop/application.fcr --key alice.key --key bruno.key --submit >out 2>&1
fc shop submit --to "$(page hub)" >out 2>&1

for node in "${members[@]}"; do start "$node"; done
for node in "${members[@]}"; do eventually 120 has_met_hub "$node"; done
signs web kept
signs steady before-the-partition
eventually 60 has web before-the-partition
for node in script lost robbed alone web; do stop $node; done

# -- a stopped node is started for a command, and stopped again --
begin one script publish docs/first.json
ends_with 0 one
is_stopped script
begin one script publish docs/second.json
begin two script publish docs/third.json
ends_with 0 one
ends_with 0 two
is_stopped script
for name in first second third; do has script $name; done

# -- after a rollback, a stopped node undoes nothing --
fc hub reading-key new >out 2>&1
eventually 60 fc rolled group new partners 'Operator of hub'
signs rolled withdrawn
snapshot_of_running rolled
eventually 120 has_met_hub rolled
signs rolled later
fc rolled group remove partners 'Operator of hub' >out 2>&1
fc rolled delete https://offers.example/withdrawn >out 2>&1
newest=$(own_version rolled)
hub_has_newest() { [ "$(version_of hub rolled)" = "$newest" ]; }
eventually 60 hub_has_newest
stop rolled
roll_back rolled
offer docs deal
for _ in 1 2; do # the second finds the store caught up, but not the counter
    if fc rolled publish --for partners docs/deal.json </dev/null >out 2>&1; then
        fail "a rolled-back node has signed"
    fi
    said 'fedcat repair'
    not_said '--force'
done
is_stopped rolled
[ "$(own_version rolled)" = "$newest" ] || fail "the rolled-back node has another version"
hub_has_newest
all_ok hub
has hub later
lacks hub withdrawn

# -- from here on, no peer answers --
stop hub
eventually 30 test -s site/port
for node in web alone; do
    printf '%s\n' ID,Type,Title "https://offers.example/harvested,Service,Harvested" >site/$node.csv
    fc $node source add "http://127.0.0.1:$(cat site/port)/$node.csv" --any-address --name sheet \
        >out 2>&1
done
set_option alone sign_alone_after 1s
start web
start alone
script_version=$(own_version script) web_version=$(own_version web)
lost_keys=$(feed_keys lost) robbed_keys=$(feed_keys robbed)
begin stopped script publish docs/fourth.json
begin recover lost recover 'Operator of lost' --recovery operator
begin stolen robbed repair --stolen --yes --wait 1s --recovery robbed/keys

# Every way in is held on a running node.
printf '%s\n' ID,Type,Title https://offers.example/row,Service,Row >row.csv
echo '<urn:set> a <http://www.w3.org/ns/dcat#Dataset> ; <http://purl.org/dc/terms/title> "Set" ;
    <http://purl.org/dc/terms/description> "Numbers" .' >set.ttl
begin publish web publish docs/first.json --json
begin sheet web import row.csv
begin list web import "$here/../price-lists/linode.json"
begin catalogue web import set.ttl
begin delete web delete https://offers.example/kept
begin status web set-status ended https://offers.example/kept
begin prepare web prepare --participant 'Operator of web' --out first.prepared docs/first.json
begin harvest web source run sheet
begin group web group new partners
begin freeze web revoke 'Operator of steady' --key alice.key --reason test --out freeze.fcr

# A node that was confirmed goes on, and so does a home that submits to a hub.
eventually 60 status_has steady '.peers_open == 0'
signs steady in-a-partition
signs shop without-a-hub

# The browser and tokens cannot force it.
eventually 60 awaits_peer web
gets 503 web "$(entries_of web)?review=true" docs/first.json
gets 503 web "$(entries_of web)?force=true" docs/first.json
gets 400 web "$(entries_of web)?force=unconfirmed" docs/first.json
gets 503 web /xfsc/assets docs/first.json
sheet=/v1/account/participants/$(operator_of web)/sheet
gets 200 web "$sheet/preview" row.csv
gets 503 web "$sheet?plan=$(jq -r .plan out)" row.csv
eventually 60 has_condition web signing_paused

# Governors do not wait, except to draft a freeze of the newest version.
fc web revoke 'Operator of steady' --last-valid "$(version_of web steady)" --key alice.key \
    --reason test --out named.fcr >out 2>&1
not_said 'waiting for a peer'
fc web review named.fcr --key bruno.key --yes --out signed.fcr >out 2>&1 || fail "$(cat out)"
not_said 'waiting for a peer'
ends_with 3 freeze
said 'not in sync.* --last-valid'
[ ! -e freeze.fcr ] || fail "a freeze was drafted"

ends_with 3 publish
said '"hazard":"unconfirmed"'
for job in sheet list catalogue delete status prepare group stopped harvest; do
    ends_with 3 $job
    said 'nothing was changed, because no other operator.*repair --caught-up.* --force=unconfirmed'
    not_said 'not permitted'
done
[ ! -e first.prepared ] || fail "a delta was prepared"
[ "$(own_version web)" = "$web_version" ] || fail "an unconfirmed node has signed"
[ "$(own_version script)" = "$script_version" ] || fail "a stopped node has signed"
is_stopped script

# Harvests wait too, unless the operator has limited that.
eventually 120 has alone harvested
lacks web harvested

# The option accepts one command, and so does the answer at a terminal.
signs script fourth --force=unconfirmed
signs web forced --force=unconfirmed
awaits_peer web || fail "one forced command has confirmed the node: $(cat out)"
expect 3 answering no "$FEDCAT" publish docs/second.json --home web >out
lacks web second
answering yes "$FEDCAT" publish docs/second.json --home web >out || fail "$(cat out)"
has web second

# A thief can cut a node off, so its keys can be replaced without a peer.
ends_with 0 recover
[ "$(feed_keys lost)" != "$lost_keys" ] || fail "recover has kept the key: $(cat out)"
ends_with 3 stolen
said 'has not answered'
said 'add --caught-up'
repairs 0 robbed --stolen --yes --recovery robbed/keys --caught-up
[ "$(feed_keys robbed)" != "$robbed_keys" ] || fail "repair has kept the key: $(cat out)"

# -- the operator says that no peer is left: that holds until one connects --
repairs 0 web --caught-up --yes
signs web none-left
restart web
signs web none-left-after-a-restart
stop web
signs web none-left-when-stopped
start hub
start web
eventually 120 has_met_hub web
eventually 60 test ! -e web/caught-up
eventually 60 has hub none-left-when-stopped
fc shop submit --to "$(page hub)" >out 2>&1
has hub without-a-hub
for node in web steady alone hub; do stop $node; done
start web
eventually 60 awaits_peer web
stop web

# -- only the nodes of current members count --
start hub
for node in "${members[@]}"; do
    eventually 60 awaits_peer hub
    fc hub revoke "Operator of $node" --remove --reason test --key alice.key --key bruno.key \
        --out "$node.fcr" --submit >out 2>&1 || fail "$(cat out)"
    not_said 'waiting for a peer'
done
signs hub last-member
stop hub
signs hub last-member-when-stopped
