#!/bin/bash
# Of five members, the governors remove one, and three leave: an issuer, which founds the new
# federation, the removed shop, from a backup, and the provider that the shop hosts.
# shellcheck disable=SC2154 # the sourced files set these variables
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../moving.sh"
s=https://shop.example o=https://offers.example
attested='vcpu:>=2 attested:secnumcloud'

mkdir site
python3 "$e2e/serve_documents.py" site &
# shellcheck disable=SC2034 # lib.sh ends it
PID[site]=$!
eventually 30 test -s site/port
prices() { printf '%s\n' "$@" | jq -Rn '{sizes: [inputs | {id: ., cores: 2, euros: 5}]}' >site/list.json; }
cat >nimbus.jq <<'JQ'
def recognises: .sizes | type == "array";
def service: {Title: "Nimbus Compute", Provider: "Nimbus SAS"};
def records: .[].sizes[];
def row: {ID: .id, Title: .id, vCPU: .cores, Price: (.euros | charge("EUR"; "month"))};
JQ
add_prices() { # NODE
    fc "$1" source add "http://127.0.0.1:$(cat site/port)/list.json" --any-address --name nimbus \
        --map nimbus.jq >out 2>&1
    runs 0 "$1" source run nimbus
}

# -- the old federation --
# shellcheck disable=SC2034 # lib.sh reads it
LEGAL=([hub]="Hub" [shop]="Shop Cloud" [agency]="Agency" [buyer]="Buyer")
found hub shop agency buyer
for node in shop agency buyer; do start $node; done
host_tenant shop
for node in agency buyer; do fc $node reading-key new >out 2>&1; done
trust_house hub gaia-x
eventually 60 is_member hub Tenant
decide hub rules issuer add Agency --scheme secnumcloud

printf 'ID,Title,vCPU,RAM,Price\n%s,Big,8,32 GB,80 EUR per month\n%s,Small,2,4 GB,9 EUR per month\n' \
    $s/big $s/small >machines.csv
runs 0 shop import machines.csv
put shop 'shop.offer("a"), shop.offer("b"), *shop.linked(), label("a", status=(LIST, 1)),
    label("b", status=(LIST, 2)), house.status_list(LIST, validFrom=moment(-2))'
put hub 'house.status_list(LIST, [2], validFrom=moment(seconds=-60))'
for name in withdrawn ended; do publish shop $name; done
runs 0 shop set-status revoked $o/withdrawn
runs 0 shop set-status deprecated $o/ended
as_tenant shop hosted
reaches agency shop
reaches buyer shop
runs 0 shop group new partners Agency Buyer Hub
offer secret deal "zanzibarprice for partners"
offer secret stale "zanzibarprice of last year"
offer insiders discount "zanzibarprice for members"
runs 0 shop publish secret --for partners
runs 0 shop set-status revoked $o/stale
runs 0 shop publish insiders --for members
prices s m
add_prices shop
add_prices agency
reaches shop agency
printf 'holder,scheme,status,service,offers\nShop Cloud,SecNumCloud 3.2,valid,Compute,%s\n' $s/big >register.csv
runs 0 agency register import register.csv
for node in shop agency; do
    becomes big hits $node "$attested"
    becomes a hits $node attested:gaia-x-l2
done
runs 0 shop prove $s/big -o old.proof
for node in shop agency buyer; do export_keys $node; done
for name in "Shop Cloud" Tenant; do listing shop "$name" >"$name.before"; done
listing agency Agency >Agency.before
restricted_listing shop "Shop Cloud" >restricted.before
buyer=$(id_of shop Buyer) shop=$(id_of shop "Shop Cloud")
runs 0 shop backup backup

runs 0 shop export --participant "Shop Cloud" --dir files
said "2 deprecated, ended or revoked entries: their file names end in the status"
said "3 restricted offers were left out"
runs 0 hub export --participant Hub --dir rules
[ "$(find rules -type f | wc -l)" = "$(listing hub Hub | wc -l)" ] || fail "rule entries were exported"

decide hub revoke "Shop Cloud" --remove --reason captured
eventually 60 lacks agency ended
stop shop

# -- the issuer founds the new federation, while its old node runs --
found_new 1
moves 0 agency new.fcr agency --recovery agency.keys
said "Agency .* has applied"
said "will move .* 1 source"
runs 0 new-agency review new-agency/application.fcr --continuing backup --key ./nora.key --yes
moves 0 agency new.fcr agency --recovery agency.keys
said "attestations by Agency, until the new governors trust it"
start new-agency
eventually 60 has_endpoint new-agency
url=$(page new-agency)

# -- the removed shop and its tenant --
files_of backup >backup.before
moves 0 shop "$url" backup --recovery shop.keys/recovery-operator.key
said "Tenant, with 1 entry: its recovery key was not given"
said "they need its reading key"
moves 0 shop "$url" backup --recovery shop.keys
said "Tenant is hosted, and stays"
moves 0 shop "$url" backup --recovery shop.keys --recovery shop.keys/recovery-tenant.example.key
# The old federation's records are compared as they were before the capture.
runs 3 new-agency review --continuing agency --key ./nora.key --yes
said "the old governors had revoked it"
eventually 60 is_member new-agency Tenant
! is_member new-agency "Shop Cloud" || fail "a revoked member was admitted in bulk"
answering y "$FEDCAT" review --continuing backup --key ./nora.key --home new-agency >out
said "Admit 1 continuing member"
start new-shop
eventually 60 is_member new-shop "Shop Cloud"
eventually 60 same_digest new-shop new-agency

moves 3 shop "$url" backup
said "offers for the group partners: .* fedcat group confirm"
said "1 offer for all members"
said "Buyer (${buyer:0:12}) is in the group partners"
said "the source nimbus"
said "does not know what was withdrawn"
[ -z "$(restricted_listing new-shop "Shop Cloud")" ] || fail "restricted offers did not wait"
runs 0 new-shop group confirm
moves 3 shop "$url" backup
[ "$(restricted_listing new-shop "Shop Cloud" | wc -l)" = 2 ] || fail "the audience has widened"
moves 0 shop "$url" backup --new-audience
said "source nimbus is paused"
[ "$(files_of backup)" = "$(cat backup.before)" ] || fail "the backup was changed"

# -- a buyer finds what it found before --
new_governor=(--key ./nora.key --submit)
runs 0 new-agency rules issuer add Agency --scheme secnumcloud "${new_governor[@]}" -o one.fcr
runs 0 new-agency rules issuer add did:web:house.example --name "Clearing House" --scheme gaia-x \
    --keys house.jwk "${new_governor[@]}" -o two.fcr
becomes big hits new-agency "$attested"
becomes a hits new-agency attested:gaia-x-l2 # only the hub, which has stayed, carried b's revocation
for name in "Shop Cloud" Tenant Agency; do
    becomes "$(cat "$name.before")" listing new-agency "$name"
done
[ "$(id_of new-agency "Shop Cloud")" = "$shop" ] || fail "the shop has a new id"
is "$(cat restricted.before)" restricted_listing new-shop "Shop Cloud"
[ "$(fc new-agency list --json | jq -r "select(.key == \"$o/withdrawn\").status")" = revoked ]
becomes "deal discount" hits new-agency "zanzibarprice status:active" --reader Agency
for node in new-shop new-agency; do
    is "" traces $node/store zanzibarprice
    all_ok $node
    fc $node participants --json | jq -se 'all(.imposed_keys == null)' >/dev/null
done
"$FEDCAT" check-proof old.proof --federation "$(fc hub status --json | field federation)" >out 2>&1

# The sources own their entries.
runs 0 new-shop source resume nimbus
runs 0 new-shop source run nimbus
prices s
for node in new-agency new-shop; do
    runs 0 $node source run nimbus
    said "0 new, 0 changed, 2 unchanged"
    said "1 entry is missing from the source"
done

# A repeat revives nothing.
runs 0 new-shop delete $o/ended $o/deal
runs 0 new-shop group remove partners "$(id_of hub Hub)"
feed_version() { fc new-shop participants --json | jq -r "select(.participant == \"$shop\").version"; }
before=$(feed_version)
moves 0 shop "$url" backup --recovery shop.keys --new-audience
said "Shop Cloud .* has moved already"
[ "$(feed_version)" = "$before" ] || fail "a repeat has signed something"

# A member of the group who comes later reads with the key that it had.
is not-a-member reader_state new-shop partners "$buyer"
runs 0 new-shop publish secret/deal.json --for partners
moves 0 buyer "$url" buyer --recovery buyer.keys
runs 0 new-agency review --continuing backup --key ./nora.key --yes
start new-buyer
eventually 60 is_member new-buyer Buyer
moves 0 buyer "$url" buyer
becomes "deal discount" hits new-buyer "zanzibarprice status:active" --reader Buyer
