#!/bin/bash
# What `fedcat move` copies when it is interrupted, refused or given less than it needs.
# shellcheck disable=SC2154 # the sourced files set these variables
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../moving.sh"
o=https://offers.example tiles=https://data.example/tiles
admit_all() { runs 0 new-shop review new-shop/application.fcr --key ./nora.key --yes; }

dataset() { # KEY: one that is too large for one entry
    python3 - "$1" <<'END'
import hashlib, sys
print("@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> .")
print(f'<{sys.argv[1]}> a dcat:Dataset; dct:title "Tiles"; dct:description "Aerial photos" .')
for n in range(1500):
    text = "".join(hashlib.sha512(f"{n}.{k}".encode()).hexdigest() for k in range(6))
    print(f'<{sys.argv[1]}> dcat:distribution [ a dcat:Distribution; dct:description "{text}";',
          f"dcat:accessURL <https://files.example/{n}> ] .")
END
}

found shop
host_tenant shop
stop shop
runs 0 shop reading-key new --as tenant.example
runs 0 shop group new partners Tenant
dataset $tiles >tiles.ttl
dataset $tiles-secret >secret.ttl
runs 0 shop import tiles.ttl
runs 0 shop import secret.ttl --for partners
runs 0 shop set-status deprecated $tiles
for n in $(seq 60) illegal; do offer many "n$n"; done
runs 0 shop publish many
as_tenant shop hosted
runs 0 shop backup before-takedown
decide shop takedown "Operator of shop" $o/nillegal --reason test
export_keys shop
tenant=$(id_of shop Tenant)
listing shop "Operator of shop" >public.before
restricted_listing shop operator >restricted.before
files_of shop >shop.before

# Each delta holds few entries. The limit on the size of files stops the first run at the dataset,
# which comes last, and the next runs are killed wherever they have got to.
found_new 1 --quota-ops 8
moves 0 shop new.fcr shop --recovery shop.keys/recovery-operator.key
admit_all
! (ulimit -f 500 && fc new-shop move new.fcr --from shop) >out 2>&1 || fail "it was not interrupted"
copied=$(listing new-shop "Operator of shop" | jq -rs '[.[][0] | select(test("example/n"))][0]')
[ "$(listing new-shop "Operator of shop" | wc -l)" -lt "$(wc -l <public.before)" ] || fail "it has copied everything"
runs 0 new-shop delete "$copied"
for seconds in 0.05 0.1 0.2 0.3; do
    timeout -s KILL $seconds "$FEDCAT" move new.fcr --from shop --home new-shop >out 2>&1 || true
done
moves 3 shop new.fcr shop
said "$o/nillegal: the old governors have taken it down"
is "$(grep -vF "[\"$copied\"," public.before)" listing new-shop "Operator of shop"
is "$(cat restricted.before)" restricted_listing new-shop operator
[ "$(files_of shop)" = "$(cat shop.before)" ] || fail "the old home was changed"

# A member who arrives with another reading key waits for the provider's word.
rm shop.keys/reading-*
moves 3 shop new.fcr before-takedown --recovery shop.keys/recovery-tenant.example.key
admit_all
moves 3 shop new.fcr before-takedown
said "its reading key: give the folder"
has new-shop hosted
runs 0 new-shop reading-key new --as tenant.example
runs 0 new-shop group refresh
is unconfirmed reader_state new-shop partners "$tenant"
is "" hits new-shop "key:$tiles-secret" --reader Tenant
key=$(fc new-shop reading-key list --json | jq -r --arg id "$tenant" '.. | objects | select(.participant == $id).key')
runs 0 new-shop group confirm Tenant --reading-key "$key"
is reads reader_state new-shop partners "$tenant"
is tiles-secret hits new-shop "key:$tiles-secret" --reader Tenant

# Without its recovery key, a member joins anew. Its old federation has become private, and the new
# quota is too small.
decide shop rules private on
fc anew join new.fcr --name "Operator of shop" --country DE --url https://anew.example --listen 'tcp://127.0.0.1:*' >out 2>&1
runs 0 anew review anew/application.fcr --key ./nora.key --yes --quota-entries 20
runs 5 anew move new.fcr --from shop --recovery shop.keys/recovery-operator.key
said "already, under a new id"
runs 3 anew move --from shop --participant "Operator of shop"
said "the old catalogue was private"
is "" listing anew "Operator of shop"
runs 3 anew move --from shop --participant "Operator of shop" --as operator --new-audience
said "quota of 20 entries is full"
[ "$(listing anew "Operator of shop" | wc -l)" -ge 16 ] || fail "too little was copied"

# The old governors have signed in the tenant's name, and then removed the shop.
fc shop key new feed imposed >out 2>&1
by_hand certificate --like hosted.cert g=+1 incarnation=+1 feed_key=@shop/keys/feed-imposed.key floor=1 \
    "${first_governors[@]}" >imposed.fcr
runs 0 shop submit imposed.fcr
offer docs forged
runs 0 shop publish docs/forged.json --as imposed
runs 3 anew move --from shop --participant Tenant --new-audience
said "a key that the old governors set"
decide shop revoke "Operator of shop" --remove --reason captured
runs 3 anew move --from shop --participant "Operator of shop" --new-audience
said "its removal has erased its entries"
