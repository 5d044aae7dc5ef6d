#!/bin/bash
# What a provider is told about its labels: why one does not count, which ones to renew, which ones
# a change ends, and which ones reveal a restricted offer.
. "$(dirname "$0")/../lib.sh"
here=$(cd "$(dirname "$0")/.." && pwd)
o=https://shop.example

run() { # COMMAND...: at the provider; it succeeds, and all output goes to the file "out"
    # A stopped node would be started to ask its peer.
    case $1 in publish | import | delete | set-status) set -- "$@" --force=unconfirmed ;; esac
    fc shop "$@" >out 2>&1 || fail "line ${BASH_LINENO[0]}: $*: $(cat out)"
}
said() { grep -q -- "$1" out || fail "line ${BASH_LINENO[0]}: no \"$1\" in: $(cat out)"; }
not_said() { ! grep -q -- "$1" out || fail "line ${BASH_LINENO[0]}: \"$1\" in: $(cat out)"; }
equal() { [ "$1" = "$2" ] || fail "line ${BASH_LINENO[0]}: \"$1\" instead of \"$2\""; }
states() { # OFFER: the problem or else the state of each attestation
    fc shop labels --json |
        jq -r --arg key "$o/$1" '[.offers[] | select(.key == $key).attestations[] | .problem // .state] | join(" ")'
}
is() { [ "$(states "$1")" = "$2" ]; }
alerts() { fc shop status --json | jq -r '[.label_alerts[] | "\(.reason) \(.scheme) \(.offers)"] | sort | join(", ")'; }
alerts_are() { [ "$(alerts)" = "$1" ]; }
knows_issuers() { fc shop rules issuer list | grep -c "Operator of hub"; }
trust() {
    fc hub rules issuer add "$@" --key "$SCRATCH/alice.key" --key "$SCRATCH/bruno.key" --submit \
        --out "rules-$RANDOM.fcr" >/dev/null 2>>"$SCRATCH/found.log"
}

found hub shop
start shop
mkdir "$SCRATCH/files"
cd "$SCRATCH/files" || exit
PYTHONDONTWRITEBYTECODE=1 PYTHONPATH=$here python3 - <<'END'
import json
from labels import Provider, Signer, lines, moment

shop, house = Provider("shop"), Signer("did:web:house.example")
LIST = "https://house.example/list"


def save(name, *documents):
    open(name + ".ndjson", "w").write(lines(documents))


def label(name, offer, signer=house, **more):
    return signer.label(f"https://house.example/{name}", [offer] + shop.linked(), **more)


a, b, c, d, secret = (shop.offer(name) for name in ("a", "b", "c", "d", "secret"))
edited = shop.offer("a", "Another title")
many = [shop.offer(f"many{i}") for i in range(4200)]  # more than one slice of a survey
json.dump(house.jwk, open("house.jwk", "w"))
json.dump(dict(reversed(a.items())), open("a-respelled.json", "w"), indent=3)
save("offers", a, b, c, d, *shop.linked())
save("a", a)
save("a-label", label("a", a))
save("a-edited", edited)
save("a-relabelled", edited, label("a", edited))
save("a-replaced", label("a", d))
save("forged", label("forged", d, Signer(house.did, "forged")))
save("stranger", label("stranger", d, Signer("did:web:stranger.example")))
save("b-label", label("b", b, status=(LIST, 3)))
save("list", house.status_list(LIST))
save("revocation", house.status_list(LIST, [3], validFrom=moment(0, -5)))
save("c-label", label("c", c, validUntil=moment(10)))
save("c-gap", label("c-gap", c, validFrom=moment(15)))
save("c-renewal", label("c-renewal", c, validFrom=moment(9)))
save("d-expired", label("d", d, validFrom=moment(-9), validUntil=moment(-2)))
save("site", shop.site)
save("moved", shop.place("site", "US"))
save("secret", secret)
save("secret-label", label("secret", secret))
save("many", *many, *(label(f"many{i}", one, validUntil=moment(20)) for i, one in enumerate(many)))
END
trust did:web:house.example --name House --scheme gaia-x --keys house.jwk
trust "Operator of hub" --scheme hds
run publish offers.ndjson
not_said label
eventually 60 knows_issuers
run labels
said "no label or register row names an offer"

# Why a label does not count.
run publish a-label.ndjson
not_said "does not count"
eventually 60 is a current
run labels --participant "Operator of shop"
said "current .*Level 2 from House, until 20"
run publish forged.ndjson stranger.ndjson b-label.ndjson
said "house.example/forged does not count. Its signature does not verify\|run fedcat labels"
eventually 60 is b status_list_missing
run labels --problems
said "Its signature does not verify"
said "issuer is not among the trusted ones"
said "no valid copy of the status list https://house.example/list .*publish it"
not_said "^$o/a$"
run publish list.ndjson
eventually 60 is b current
equal "$(alerts)" ""

# Which labels a change ends. Without a running node, nothing depends on timing.
stop shop
run publish forged.ndjson
said "house.example/forged does not count. Its signature does not verify"
run publish offers.ndjson
not_said "ends the label"
run publish a-respelled.json
said "1 published"
not_said "ends the label"
run set-status deprecated $o/a
not_said "ends the label"
run set-status active $o/a
echo "<$o/a> a <http://www.w3.org/ns/dcat#Dataset>; <http://purl.org/dc/terms/title> \"A\" ." >a.ttl
run import a.ttl --dry-run
said "the change to $o/a would end the label \".*Level 2\" from House on that offer"
equal "$(states a)" current
run import a.ttl
said "the change to $o/a ends the label"
run publish a.ndjson
not_said "ends the label"
run publish a-edited.ndjson --json
said "the change to $o/a ends the label"
equal "$(alerts)" "edited gaia-x-l2 1"
run publish a.ndjson
run publish a-relabelled.ndjson
not_said "ends the label"
run publish a.ndjson a-label.ndjson
run publish a-replaced.ndjson
said "the change to https://house.example/a ends the label .* on $o/a, unless another member"
run publish a-label.ndjson
run publish moved.ndjson
said "the change to $o/site ends the label .* on $o/a$"
said "the change to $o/site ends the label .* on $o/b$"
run labels
said "The offer uses $o/site, which the label does not list"
run publish site.ndjson
run delete $o/site
if grep -q "ends the label" out; then fail "a deleted link ends no label: $(cat out)"; fi
run publish site.ndjson
run delete $o/a
said "the change to $o/a ends the label"
run publish a.ndjson

# The same over HTTP.
start shop
eventually 60 is a current
token=$(fc shop token new test --participant "Operator of shop" 2>/dev/null)
shop=$(fc shop labels --json | jq -r .participant)
address=$(sed -n "s/^  listen: '\(.*\)'/\1/p" "$SCRATCH/shop/fedcat.yaml")
post() {
    curl -sf -H "Authorization: Bearer $token" --data-binary "@$1" "http://$address/v1/participants/$shop/entries" |
        jq -r '.ends_labels | "\(.offers) \(.labels[0].cause)"'
}
equal "$(post a-respelled.json)" "null null"
eventually 60 is a current
equal "$(post moved.ndjson)" "2 linked_entry"
run publish site.ndjson
eventually 60 alerts_are ""

# Which ones to renew.
run publish c-label.ndjson c-gap.ndjson d-expired.ndjson revocation.ndjson
printf 'holder,scheme,status,valid until\n%s,HDS,valid,%s\n' $o "$(date -u -d '+12 days' +%F)" >register.csv
fc hub register import register.csv >/dev/null
eventually 60 alerts_are "expired gaia-x-l2 1, expiring gaia-x-l2 1, expiring hds 0, revoked gaia-x-l2 1"
run status
said "Level 2 from House expires in .* for $o/c$"
said "HDS.* expires in .* for the participant itself"
equal "$(fc hub status --json | jq -c .label_alerts)" "[]"
run publish c-renewal.ndjson
eventually 60 alerts_are "expired gaia-x-l2 1, expiring hds 0, revoked gaia-x-l2 1"
run delete https://house.example/c-gap https://house.example/d
run set-status ended $o/b
run publish many.ndjson
said "run fedcat labels"
eventually 240 alerts_are "expiring gaia-x-l2 4200, expiring hds 0"
equal "$(fc shop labels --json | jq '[.offers[].key | select(. // "" | test("many"))] | unique | length')" 4200
stop shop
start shop
eventually 60 grep -q "labels of Operator of shop: .*Level 2 .*; 4200 offers are affected" "$SCRATCH/shop.log"
run publish moved.ndjson
said "in all, 4202 offers lose"
run publish site.ndjson

# Restricted offers.
run reading-key new
run group new partners
run publish secret.ndjson --for partners
expect 2 fc shop publish secret-label.ndjson >out 2>&1
said "the label lists a restricted offer, and would reveal its ID"
run publish secret-label.ndjson --for partners
eventually 120 is secret current
run labels
said "^$o/secret  (restricted)"
run publish secret-label.ndjson --public
said "1 published"
