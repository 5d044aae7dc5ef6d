#!/bin/bash
# A federation's life, as the manual describes it: found, admit, renew, lose the founder, replace a
# governor in the middle of other decisions, restore a machine, erase, leave.
#
# Each organisation has its own home, and its own safe for sealed keys and their passphrase. The
# nodes old1 and old2 run the program RELEASED, if that is set.
. "$(dirname "$0")/../lib.sh"
here=$(cd "$(dirname "$0")/.." && pwd)
old=(old1 old2)
# shellcheck disable=SC2034 # lib.sh runs them
PROGRAM=([old1]=${RELEASED:-$FEDCAT} [old2]=${RELEASED:-$FEDCAT})
cd "$SCRATCH" || exit
exec </dev/null
o=https://offers.example

# -- What people do

step() { echo "$SECONDS s  $*"; }
page() { sed -n "s|^  listen: '\(.*\)'|http://\1|p" "$1/fedcat.yaml"; }
quietly() { "$@" >said 2>&1 || fail "status $?: $*: $(cat said)"; }
said() { grep -q -- "$1" said || fail "no \"$1\" in: $(cat said)"; }

new_safe() { # OWNER
    mkdir -p "safe/$1"
    (umask 077 && echo "the passphrase of $1" >"safe/$1/passphrase")
}
unsealing() { # OWNER COMMAND...: a command on the owner's node that may use the passphrase
    fc "$@" --passphrase-file "safe/$1/passphrase"
}
governor() { # OWNER COMMAND...
    unsealing "$@" --key "safe/$1/governor.key"
}
new_governor_key() { # OWNER: prints the public key
    new_safe "$1"
    unsealing "$1" key new governor -o "safe/$1/governor.key" --seal 2>/dev/null |
        grep -om1 '[0-9a-f]\{64\}'
}
lock_away() { mv "$1/keys/recovery-operator.key" "safe/$1/recovery.key"; }
details() { echo --name "$1" --country DE --url "https://$1.example"; }
public_address() {
    local address
    address=127.0.0.1:$(new_port)
    echo --address "$address" --listen "tcp://$address"
}

join() { # NODE MEMBER [hub]
    local address=(--address none)
    [ -z "${3:-}" ] || read -ra address <<<"$(public_address)"
    new_safe "$1"
    # shellcheck disable=SC2046 # a list of options
    quietly unsealing "$1" join "$(page "$2")" --federation "$federation" $(details "$1") --seal \
        "${address[@]}"
    lock_away "$1"
}
forward() { # NODE DESTINATION...
    local destination urls=
    for destination in "${@:2}"; do urls+="${urls:+, }'$(page "$destination")'"; done
    sed -i '/^governance:/,$d' "$1/fedcat.yaml"
    printf 'governance:\n  forward_to: [%s]\n' "$urls" >>"$1/fedcat.yaml"
    kill -HUP "${PID[$1]}"
}
offered() { # NODE TEXT SIGNATURES: prints the id of the one such item in review
    fc "$1" review --json 2>/dev/null | jq -er --arg text "$2" --argjson signatures "$3" \
        '[.items[] | select(.signatures == $signatures and (tostring | contains($text)))] |
         select(length == 1)[0].id'
}
sign() { # GOVERNOR TEXT SIGNATURES: signs that item at home, once it has arrived there
    eventually 60 offered "$@"
    quietly governor "$1" review --only "$(offered "$@")"
}
decide() { # FIRST SECOND TEXT
    sign "$1" "$3" 0
    sign "$2" "$3" 1
}
id_in() { fc bruno show "$1" --json | jq -r '.[-1].hash'; } # FILE
propose() { # GOVERNOR COMMAND...: signs a record and has it forwarded
    quietly governor "$@" -o "$1.fcr"
    quietly governor "$1" review "$1.fcr" --only "$(id_in "$1.fcr")"
    rm "$1.fcr"
}
publish() { # NODE NAME [TEXT]
    offer docs "$2" "${3:-}"
    quietly fc "$1" publish "docs/$2.json"
}
lose() { # NODE
    kill_hard "$1"
    rm -r "$1"
}

# -- What must then hold on every running node

everywhere() { # CHECK ARGUMENT...
    local node
    for node in "${!PID[@]}"; do eventually 60 "$1" "$node" "${@:2}"; done
}
has_members() { # NODE NAMES: exactly these are in good standing, each once
    fc "$1" participants --json |
        jq -es --arg names "$2" 'map(select(.revoked | not).name) | sort == ($names | split(" ") | sort)'
}
has_charter() { fc "$1" status --json | jq -e ".charter_version == $2"; }
entry() { curl -s -G "$(page "$1")/v1/entries" --data-urlencode "key=$o/$2" "${@:3}"; }
serves() { entry "$1" "$2" | grep "${3:-Offer $2}"; } # NODE NAME [TEXT]
lacks() { [ "$(entry "$1" "$2" -o /dev/null -w '%{http_code}')" = 404 ]; }
withholds() {
    [[ $(fc "$1" get "$o/$2" 2>&1) = *"taken down"* ]] && entry "$1" "$2" -o served &&
        ! grep "Offer $2" served
}
blocks() { fc "$1" blocks --json | jq -e --arg key "$o/$2" 'map(.key) == [$key]'; }
is_settled() { # NODE: ready, with no decision that waits or has lapsed
    fc "$1" status --json | jq -e '.ready and .lapsed == 0 and .pending.count == 0'
}
has_forwarded() { # NODE COUNT
    fc "$1" status --json | jq -e ".pending | .count == $2 and all(.destinations[]; .undelivered == 0)"
}
agree() { # MEMBERS ENTRIES
    everywhere has_members "$1"
    eventually 60 same_digest "${!PID[@]}"
    [ "$(fc bruno digest --json | jq .entries)" = "$2" ] || fail "not $2 entries: $(fc bruno list)"
    everywhere is_settled
}
traces() { python3 "$here/find_word.py" "$1" "$2" | xargs; }
member() { fc "$1" participants --json | jq -r --arg name "$2" "select(.name == \$name) | $3"; }

step "found"
bruno_key=$(new_governor_key bruno)
carla_key=$(new_governor_key carla)
new_safe alice
# shellcheck disable=SC2046 # lists of options
quietly unsealing alice setup --federation "Life" $(details alice) $(public_address) --seal \
    --governor-name Alice --governor "Bruno,IT,$bruno_key" --governor "Carla,DE,$carla_key"
cp alice/founding.fcr founding.fcr
quietly governor bruno cosign founding.fcr
quietly unsealing alice setup founding.fcr
mv alice/keys/governor-operator.key safe/alice/governor.key
lock_away alice
start alice
federation=$(fc alice status --json | jq -r .federation)
for node in bruno carla; do
    join $node alice hub
    start $node
    quietly governor alice review --yes --send "$(page $node)"
    sign $node $node.example 1
done
forward alice bruno carla
forward bruno alice carla
forward carla alice bruno
for node in alice bruno carla; do
    eventually 60 has_members $node "alice bruno carla"
    publish $node $node
done
agree "alice bruno carla" 3

step "admit"
join shop alice
join fraud alice
quietly fc alice bootstrap -o bootstrap.json
for node in "${old[@]}"; do # step by step
    quietly fc "$node" init --listen "tcp://127.0.0.1:*"
    quietly fc "$node" join bootstrap.json
    # shellcheck disable=SC2046 # a list of options
    quietly fc "$node" apply $(details "$node") -o "$node.fcr"
    quietly curl -fsS --data-binary "@$node.fcr" "$(page alice)/v1/applications"
done
for node in shop fraud "${old[@]}"; do eventually 60 offered bruno "$node.example" 0; done
quietly governor bruno review --yes
for node in shop fraud "${old[@]}"; do eventually 60 offered carla "$node.example" 1; done
quietly governor carla review --yes
members="alice bruno carla fraud ${old[*]} shop"
everywhere has_members "$members"
for node in shop fraud "${old[@]}"; do start "$node"; done
everywhere has_members "$members"
for node in shop fraud "${old[@]}"; do publish "$node" "$node"; done
publish shop libel Libelmann
publish carla person Privatmann
agree "$members" $((7 + ${#old[@]}))
everywhere serves libel Libelmann
quietly fc carla backup backup

step "renew"
shop_id=$(member bruno shop .participant)
quietly fc shop join "$(page alice)" --federation "$federation"
decide carla bruno shop.example
is_renewed() { [ "$(member "$1" shop .participant,.g | xargs)" = "$shop_id 2" ]; } # its generation
everywhere is_renewed
publish shop shop "after the renewal"
agree "$members" $((7 + ${#old[@]}))

step "lose the founder, with an application that was sent only to her"
join late alice
eventually 60 offered bruno late.example 0
lose alice
rm -r safe/alice
decide bruno carla late.example
start late
members="alice bruno carla fraud late ${old[*]} shop"
everywhere has_members "$members"
publish late late
agree "$members" $((8 + ${#old[@]}))
everywhere serves alice

step "replace her, while an admission, a removal and a block are decided"
dora_key=$(new_governor_key dora)
quietly governor bruno charter rotate --drop Alice --add "Dora,ES,$dora_key" -o next.fcr
quietly governor bruno review next.fcr --yes
eventually 60 offered carla charter 1
join dora carla hub
decide carla bruno dora.example
start dora
propose carla revoke fraud --remove --reason "false offers"
sign bruno "false offers" 1
propose bruno takedown shop $o/libel --reason "court order"
sign carla "court order" 1
members="alice bruno carla dora late ${old[*]} shop"
eventually 60 has_members bruno "$members"
eventually 60 has_members carla "$members"
eventually 60 blocks bruno libel
stop fraud

expect 5 governor carla review --yes >said 2>&1
for decision in dora fraud "court order"; do said "$decision"; done
everywhere has_charter 1
propose bruno revoke alice --remove --reason "dissolved" # stays unfinished
quietly governor bruno charter refresh next.fcr
quietly governor bruno review next.fcr --yes
sign carla "$(id_in next.fcr)" 1
everywhere has_charter 2
forward bruno carla dora
forward carla bruno dora
forward dora bruno carla
publish dora dora
agree "$members" $((8 + ${#old[@]}))
everywhere lacks fraud
everywhere blocks libel
everywhere withholds libel

# The block outlasts the rotation.
publish shop libel "Libelmann."
said "court order"
eventually 60 same_digest "${!PID[@]}"
everywhere withholds libel
agree "$members" $((8 + ${#old[@]}))

step "restore a governor's machine from a backup older than all that"
publish carla recent
quietly fc carla delete $o/person
everywhere lacks person
sign bruno dissolved 0 # his earlier signature lapsed with the first charter
for node in carla dora; do eventually 60 offered $node dissolved 1; done
for node in bruno dora; do eventually 60 has_forwarded $node 1; done
lose carla
quietly unsealing carla restore backup --recovery safe/carla/recovery.key --via "$(page old2)"
start carla
forward carla bruno dora # the backup's configuration still names the founder
publish carla restored
sign carla dissolved 1 # it died with the machine, and is forwarded again
members="bruno carla dora late ${old[*]} shop"
agree "$members" $((8 + ${#old[@]}))
for name in recent restored; do everywhere serves $name; done
for name in person fraud alice; do everywhere lacks $name; done
everywhere has_charter 2
everywhere blocks libel
everywhere withholds libel

step "erase"
[ -n "$(traces backup Privatmann)" ] || fail "the search for traces finds nothing"
for node in "${!PID[@]}"; do
    quietly fc "$node" erase
    for word in Privatmann Libelmann; do
        [ -z "$(traces "$node" $word)" ] || fail "$word is still in $node: $(traces "$node" $word)"
    done
done
publish shop shop "after the erasure"
everywhere serves shop "after the erasure"
agree "$members" $((8 + ${#old[@]}))

step "leave"
quietly fc shop leave --yes --reason "closing down"
stop shop
everywhere lacks shop
quietly governor dora review shop/removal-*.fcr --yes
sign carla "closing down" 1
for node in "${old[@]}"; do publish "$node" "$node" "the last word"; done
agree "bruno carla dora late ${old[*]}" $((6 + ${#old[@]}))
for name in "${old[@]}"; do everywhere serves "$name" "the last word"; done

for node in "${!PID[@]}"; do
    stop "$node"
    quietly fc "$node" verify
done
ls {bruno,carla,dora,late,shop}/keys >said
! grep -E '^(governor|recovery)-.*key$' said || fail "a home has a key that belongs in a safe"
step "done"
