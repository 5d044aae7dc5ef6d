#!/bin/bash
# A governor whose key is on a token (SoftHSM) founds, admits, declines and rotates. A command that
# fails leaves nothing written, and none runs unless its key is named.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/manual.sh
. "$(dirname "$0")/../manual.sh"
require pkcs11-tool
typist=$(realpath "$(dirname "$0")/../type_at_prompts.py")
# shellcheck source=tests/e2e/governance.sh
. "$(dirname "$0")/../governance.sh"
PATH=$(dirname "$FEDCAT"):$PATH
export TOKEN_PIN=123456 FEDCAT_HOME=$SCRATCH/hub SOFTHSM2_CONF=$SCRATCH/softhsm2.conf
typing() { timeout 120 python3 "$typist" "$TOKEN_PIN" "$@" >out || fail "$*: $(cat out)"; }
run() { "$@" >out 2>&1 || fail "$*: $(cat out)"; }

# -- the manual's lines, with the PIN typed on a terminal
manual_lines operate/keys.md "mkdir tokens" >lines
manual_lines operate/keys.md MODULE= >>lines
typing bash -e lines
! grep -q "$TOKEN_PIN" out alice.key || fail "the PIN was shown or stored"
typing fedcat federation new --name Typed --governor Alice,FR,alice.key --key alice.key -o typed.fcr
said "complete"

# -- the same key without a terminal, through a script that can be made to misbehave
cat >sign <<'END'
#!/bin/sh
cd "$(dirname "$0")" && echo >>calls
mode=$(cat mode)
[ "$(wc -l <calls)" -gt "$(cat good_calls)" ] || mode=01
case $mode in
fail) exit 3 ;;
hang) sleep 600 ;;
short) printf 'too short' ;;
*) exec pkcs11-tool --module /usr/lib/softhsm/libsofthsm2.so --login --pin env:TOKEN_PIN --sign -m EDDSA --id "$mode" 2>/dev/null ;;
esac
END
chmod +x sign
behave() { echo "$1" >mode && echo "${2:-0}" >good_calls && : >calls; } # MODE [GOOD CALLS BEFORE]
token=(pkcs11-tool --module /usr/lib/softhsm/libsofthsm2.so)
run "${token[@]}" --login --pin env:TOKEN_PIN --keypairgen --key-type EC:edwards25519 --id 02
second_point=$(sed -n 's/ *EC_POINT: *//p' out)
behave 02
refused 1 "did not sign with the key" fedcat key new governor alice --public alice.pem -- ./sign
[ ! -e hub/keys/governor-alice.key ] || fail "a key that cannot sign was written"
expect 1 fedcat key new governor alice --public alice.pem -- "${token[@]}" --login --sign -m EDDSA --id 01 2>out
said "ask for a PIN on standard output"
behave 01
run fedcat key new governor alice --public alice.pem -- ./sign
refused 2 "holds no secret" fedcat key seal hub/keys/governor-alice.key
run fedcat setup --federation Tokens --name "Operator of hub" --country DE --url https://hub.example \
    --address none --listen "tcp://127.0.0.1:$(new_port)" --key alice --governor-name Alice
sed -i 's/^http:.*/&\n  sign_in: {review: true}/' hub/fedcat.yaml
start hub

apply() {
    fc "$1" init --listen "tcp://127.0.0.1:*" >/dev/null 2>&1
    fc "$1" apply --name "Operator of $1" --country FR --url "https://$1.example" \
        --federation "$(fedcat status --json | jq -r .federation)" -o "$1.app" >/dev/null
    curl -sf -o /dev/null --data-binary "@$1.app" "$(page hub)/v1/applications"
}
item() { fedcat review --json | jq -r '.items[0].stable_id'; }
apply first

# -- it runs only when named, and never for the page
behave 01
expect 2 fedcat review --yes >out 2>&1
said "add --key alice"
governor=(-H "Authorization: Bearer $(fedcat token new governor --role governor 2>/dev/null)")
curl -sf "${governor[@]}" "$(page hub)/v1/account/review" | jq -se '.[0].keys == []' >/dev/null
curl -s "${governor[@]}" "$(page hub)/v1/account/review/rules/$(printf 'a%.0s' {1..64})" >out
said '"status":409.*no rule set with this hash'
curl -s "${governor[@]}" --data-binary passphrase \
    "$(page hub)/v1/account/review/$(fedcat review --json | jq -r '.items[0].record.hash')/sign?key=alice" >out
said "which the node never does"
mkdir -m 700 other other/keys
cp -p hub/keys/governor-alice.key other/keys/governor-operator.key
expect 2 fc other setup --federation Other --name Other --country DE --url https://other.example --address none 2>out
said "name it with --key"
if [ "$UID" = 0 ]; then
    cp -p hub/keys/governor-alice.key foreign.key
    chown nobody foreign.key
    expect 2 fedcat review --yes --key foreign.key >out 2>&1
    said "belongs to another user"
fi
[ ! -s calls ] || fail "the command ran although its key was not named"

# -- failures
written() {
    find . -name '*.fcr' -o -name '*.charters' -o -name '*.decisions' -o -path '*/declines/*' | sort | xargs -r sha256sum
    fedcat participants --json | jq -c '[.name, .entries]'
}
leaves_nothing() { # MESSAGE COMMAND...
    local before
    before=$(written)
    expect 1 fedcat "${@:2}" --key alice >out 2>&1
    said "nothing was signed: the command in alice $1"
    [ "$(written)" = "$before" ] || fail "${*:2} wrote something: $(diff <(echo "$before") <(written))"
}
run fedcat key new governor -o bruno.key --public "$second_point" -- "${token[@]}" --login \
    --pin env:TOKEN_PIN --sign -m EDDSA --id 02
refused 2 "not a governor's key in the charter that this setup began" fedcat setup --key bruno.key
rotate=(charter rotate --add "Bruno,IT,bruno.key" --drop Alice -o next.fcr)
echo "the terms" >terms.txt
for case in "fail:exited with status 3" "short:printed 9 bytes" "02:did not sign with the key"; do
    behave "${case%%:*}"
    leaves_nothing "${case#*:}" review --yes
    leaves_nothing "${case#*:}" review --only "$(item)" --decline "Unknown to us"
    leaves_nothing "${case#*:}" rules set terms terms.txt --submit
    leaves_nothing "${case#*:}" "${rotate[@]}" --key bruno.key
done
cp -p hub/keys/governor-alice.key patient.key
sed -i 's/^timeout.*/# edited\r\ntimeout 1/; s/$/\r/' hub/keys/governor-alice.key
behave hang
leaves_nothing "did not finish within 1 s" review --yes
cp -p patient.key hub/keys/governor-alice.key
apply second
behave fail 1
leaves_nothing "exited with status 3" review --yes

# -- decisions
behave 01
run fedcat review --key alice --only "$(item)" --decline "Unknown to us"
run fedcat review --key alice --yes
[ "$(fedcat participants --json | jq -s length)" = 2 ] || fail "not one admitted and one declined"
behave 01
run fedcat rules set terms terms.txt --key alice --submit
[ "$(wc -l <calls)" = 1 ] || fail "one record took $(wc -l <calls) signatures"
offer docs blocked
run fedcat publish docs
run fedcat takedown "Operator of hub" https://offers.example/blocked --key alice --submit
run fedcat "${rotate[@]}" --key alice
run fedcat review next.fcr --key bruno.key --yes
[ "$(fedcat charter show --json | jq -r '[.version, .governors[].name] | join(" ")')" = "2 Bruno" ] ||
    fail "the charter was not rotated"
[ -s bruno.key.charters ] || fail "the key does not remember its draft"
fedcat status >out
! grep -q "governor key" out || fail "a token's key is reported as unsaved: $(cat out)"
