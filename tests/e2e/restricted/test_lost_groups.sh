#!/bin/bash
# A feed whose list of groups is gone fails closed, and commands protect the same entries as routes.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"

found one
for name in secret open new offline; do offer "$SCRATCH/$name" $name; done
keys() { fc one list | grep -o "urn:fedcat:$1[^ ]*" || true; }
fc one publish -q "$SCRATCH/open" >/dev/null # the node now knows that nothing is restricted
fc one publish -q --for members "$SCRATCH/secret" >/dev/null
prepare() { fc one prepare -p "Operator of one" -o "$SCRATCH/delta" "$@"; }
for key in $(keys group) $(keys reading-key); do
    refused 2 'change it with fedcat' fc one delete https://offers.example/open "$key"
    refused 2 'change it with fedcat' fc one set-status ended "$key"
    refused 2 'change it with fedcat' prepare --delete "$key"
done
fc one get https://offers.example/open >/dev/null

keys group | xargs "$FEDCAT" delete --home "$SCRATCH/one" --force >/dev/null
locked() {
    refused 5 'discard-groups' fc one publish "$SCRATCH/secret"
    refused 5 'discard-groups' fc one publish "$SCRATCH/new"
    refused 5 'discard-groups' prepare "$SCRATCH/new"
    # A new list of groups would hide the loss.
    refused 5 'discard-groups' fc one group new partners
    refused 5 'discard-groups' fc one publish --for members "$SCRATCH/new"
}
locked
stop one
locked
start one

# What concerns only public entries goes on.
fc one set-status ended https://offers.example/open >/dev/null
echo '{"id": "https://offers.example/open", "name": "Changed"}' | fc one publish -q - | grep ' 1 published'
fc one delete https://offers.example/open >/dev/null
fc one publish -q --public "$SCRATCH/open" >/dev/null
prepare --public "$SCRATCH/offline" >/dev/null
fc one sign "$SCRATCH/delta" -o "$SCRATCH/signed" >/dev/null
fc one submit "$SCRATCH/signed" >/dev/null
fc one get https://offers.example/offline >/dev/null
fc one rules restricted allow --key "$SCRATCH/alice.key" -o "$SCRATCH/rule" >/dev/null
locked

fc one reading-key new --replace --discard-groups >/dev/null
fc one publish -q "$SCRATCH/new" >/dev/null

# The parts of a large offer go with it, whichever of its two keys names it.
{
    echo '@prefix dcat: <http://www.w3.org/ns/dcat#> . <urn:large> a dcat:Dataset .'
    for i in {1..1100}; do printf '<urn:large> dcat:distribution [ dcat:keyword "%0600d" ] .\n' "$i"; done
} >"$SCRATCH/large.ttl"
fc one import -q --for members "$SCRATCH/large.ttl" >/dev/null
[ "$(keys restricted | wc -l)" -gt 1 ] || fail "the offer has no parts"
whole=$(fc one list --json | sed -n 's/^{"key":"\(urn:fedcat:restricted:[^"]*\)".*"size":\([0-9]*\),.*/\2 \1/p' |
    sort -n | sed -n '1s/.* //p') # the offer itself is smaller than its parts
fc one delete "$whole" >/dev/null
[ -z "$(keys restricted)" ] || fail "parts are left"
