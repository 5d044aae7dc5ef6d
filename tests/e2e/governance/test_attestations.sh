#!/bin/bash
# Attestations across a federation: copies, status lists that a carrier deletes, registers, the
# governors' decisions about issuers, a restore and a disputed charter.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/labels.sh
. "$(dirname "$0")/../labels.sh"
s=https://shop.example

# shellcheck disable=SC2034 # lib.sh reads it
LEGAL=([hub]="Hub" [shop]="Shop Cloud" [agency]="Security Agency")
found hub shop agency
start shop
start agency
own() { hits "$1" "participant:shop kind:service $2"; }
state() { attestations "$1" "key:$s/$2 participant:${3:-shop}"; }

# Anyone may carry a label. Another member's copy of the offer is not attested.
trust_house hub gaia-x
put hub 'label("a", status=(LIST, 1)), label("b", status=(LIST, 2)), house.status_list(LIST), shop.offer("a"), *shop.linked()'
put shop 'shop.offer("a"), shop.offer("b"), *shop.linked()'
for node in hub shop agency; do becomes "a b" hits $node attested:gaia-x-l2; done
is gaia-x-l2:copy state agency a hub
put agency 'label("a", by=Signer(house.did, "forged"), level="L3")'
eventually 60 same_digest agency shop
becomes gaia-x-l2:current state shop a
fc agency backup backup >/dev/null 2>&1

# Its carrier cannot undo a revocation: a node publishes the list again, also for those that missed it.
stop agency
put hub 'house.status_list(LIST, [2], validFrom=moment(seconds=-60))'
becomes gaia-x-l2:revoked state shop b
stop shop
fc hub delete https://house.example/list >/dev/null
put hub 'house.status_list(LIST, validFrom=moment(-2))'
is gaia-x-l2:revoked state hub b
start shop
republished() { fc shop list | grep -q urn:fedcat:status-list:; }
eventually 120 republished
fc agency restore backup --force >out 2>&1 || fail "$(cat out)"
is "a b" own agency attested:gaia-x-l2
start agency
becomes a own agency attested:gaia-x-l2

# A register counts once its keeper is an issuer, and for the permitted schemes.
put shop 'Provider("other").offer("resold"), Provider("other").company'
eventually 60 same_digest agency shop
cat >register.csv <<END
holder,scheme,status,service,offers,valid until,number
Shop Cloud,SecNumCloud 3.2,valid,Cold Storage,$s/b; https://other.example/resold,2099-01-31,1
Shop Cloud,ISO 27001,valid,,,,2
Shop Cloud,HDS,valid,Health,$s/b,,3
Shop Cloud,C5,valid,Old,$s/b,2021-01-31,4
END
import() { fc agency register import register.csv >out 2>&1; }
eventually 60 import
eventually 60 same_digest agency hub
is "" own hub attested:secnumcloud
decide hub rules issuer add "Security Agency" --scheme secnumcloud,iso-27001,c5
becomes b own shop attested:secnumcloud
is b own shop attested:secnumcloud:3.2
is "" own shop attested:hds,c5,iso-27001
is "" own shop certified:iso-27001
is "a b" hits shop provider-attested:iso-27001
is secnumcloud:other_provider attestations shop key:https://other.example/resold
row() { describe shop $s/b '.attestations[] | select(.scheme == "secnumcloud") | [.service, .issuer_name, .edited_since]'; }
is '["Cold Storage","Security Agency",null]' row

# A row covers a service, so it survives an edit, and one about the provider reaches new offers.
put shop 'shop.offer("b", "Colder storage"), shop.offer("c")'
becomes '["Cold Storage","Security Agency",true]' row
becomes "a b c" hits hub provider-attested:iso-27001
is b own hub attested:secnumcloud

# The same document is no row in another feed, nor as an ordinary entry, nor for its keeper's own offers.
key=$(fc agency register list --json | jq -r '.rows[] | select(.number == "1") | .key')
fc agency get "$key" | jq --arg offer $s/c '.["@id"] = "urn:copy:1" | .about.makesOffer = [{"@id": $offer}]' >row.json
fc agency publish row.json >out 2>&1 || fail "$(cat out)"
put agency 'Provider("agency").offer("own")'
echo "Security Agency,SecNumCloud,valid,Own,https://agency.example/own,,5" >>register.csv
import || true
eventually 60 same_digest agency hub
becomes b hits hub attested:secnumcloud

fc agency register withdraw "$key" >/dev/null 2>&1
becomes "" hits hub attested:secnumcloud
is withdrawn describe hub "$key" .lifecycle
fc agency delete "$key" >/dev/null
import || true
becomes b hits hub attested:secnumcloud

# A frozen issuer attests nothing, and a removed one neither.
decide hub revoke "Security Agency" --freeze --reason "key stolen"
becomes "" hits shop attested:secnumcloud
is "" hits shop provider-attested:iso-27001
is a hits shop attested:gaia-x
trust_house hub gaia-x-l1
becomes "iso-27001:issuer_frozen gaia-x-l2:scheme_not_permitted" state shop a
trust_house hub gaia-x
becomes a hits shop attested:gaia-x

# A dispute revives no issuer: the removal was signed under a charter that is then disputed.
# shellcheck disable=SC2154 # labels.sh sets the governors
for rival in left right; do
    fc hub charter rotate --name "Rival $rival" --allow-rival "${governors[@]}" --out $rival.fcr >/dev/null 2>&1
done
fc hub submit left.fcr --quiet >/dev/null
decide hub rules issuer remove did:web:house.example
becomes "" hits shop attested:gaia-x
fc hub submit --allow-rival right.fcr --quiet >/dev/null 2>&1
disputed() { fc shop rules issuer list --json | jq -e .disputed; }
eventually 60 disputed
is "" hits shop attested:gaia-x
fc shop verify >out 2>&1 || fail "$(cat out)"
