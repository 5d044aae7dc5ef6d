#!/bin/bash
# Several proposals for one section of the rules are pending, and all of them come into force.
# shellcheck disable=SC2154 # governance.sh sets the keys
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../governance.sh"

did=did:key:z6MktwupdmLXVVqTzCw4i46r4uGyosGXRnR3XjN4Zq7oMMsw
warning="another proposal for the section"

not_said() { ! grep -q -- "$1" out || fail "\"$1\" in: $(cat out)"; }
draft() { fc hub rules "${@:2}" --out "$1" >out 2>&1 || fail "rules ${*:2}: $(cat out)"; }
review() { fc hub review "$@" >out 2>&1; }
sign() { review "$@" --yes "${first_governors[@]}"; }
items() { fc hub review "${@:2}" --json 2>/dev/null | jq -er ".items | $1"; }
sign_redraft() { # FILE...
    review "$@" --only "$(items 'map(select(.overtaken))[0].id' "$@")" "${first_governors[@]}"
}
submit_both() {
    fc hub submit a.fcr >out 2>&1
    fc hub submit b.fcr >out 2>&1 || true # the status depends on which has the lower hash
    said "only one is in force; fedcat review offers"
}
issuers_are() {
    local names
    names=$(fc "$1" rules issuer list --json | jq -r '[.issuers[].name] | sort | join(" ")')
    [ "$names" = "$2" ] || { echo "the issuers are: $names" >&2 && return 1; }
}
shapes() {
    echo "<urn:test:$1> a <http://www.w3.org/ns/shacl#NodeShape> ;
        <http://www.w3.org/ns/shacl#targetClass> <urn:test:Class> ." >"$1.ttl"
}

exec </dev/null
found hub two three
start two

# Three proposals. One governor has signed the second before the first comes into force.
draft a.fcr issuer add "Operator of two" --name A --scheme hds
not_said "$warning"
draft b.fcr issuer add "Operator of three" --name B --scheme hds --key ./alice.key
said "$warning"
draft c.fcr issuer add $did --name C --scheme gaia-x
sign a.fcr
review b.fcr
said OVERTAKEN
said "adds B"
said "keeps 1 issuer unchanged"
items '.[0] | .overtaken and .complete == false' b.fcr >/dev/null

# Nothing signs the old text, and nothing signs the new one unasked.
expect 5 fc hub cosign b.fcr --key ./bruno.key >out 2>&1
said "has overtaken"
expect 3 sign b.fcr
said "with --only"
issuers_are hub A

# Alice's signature of the old text does not count, so Bruno's is not enough.
id=$(items '.[0].id' b.fcr)
review b.fcr --only "$id" --key ./bruno.key
issuers_are hub A
review --yes --key ./alice.key
issuers_are hub "A B"
review b.fcr
said "is not needed"
sign_redraft c.fcr
issuers_are hub "A B C"
eventually 60 issuers_are two "A B C"

# A removal stays a removal, and does not bring back what another proposal has removed.
draft a.fcr issuer remove A
draft b.fcr issuer remove B
expect 3 sign a.fcr b.fcr
said "changes the same rules"
sign_redraft a.fcr b.fcr
issuers_are hub C

# Both are complete before either is submitted. Whichever loses the tie is offered again.
draft a.fcr issuer add "Operator of two" --name A --scheme hds "${first_governors[@]}"
draft b.fcr issuer add "Operator of three" --name B --scheme hds "${first_governors[@]}"
submit_both
sign_redraft
issuers_are hub "A B C"
items 'length == 0' >/dev/null

# A change can be given up.
draft a.fcr issuer remove A "${first_governors[@]}"
draft b.fcr issuer remove B "${first_governors[@]}"
submit_both
review --dismiss "$(items '.[0].id')"
items 'length == 0' >/dev/null

# A draft that amends another includes it, so there is nothing to warn of.
draft a.fcr identity set "Operator of two" --domain two.example
draft both.fcr identity set "Operator of hub" --domain hub.example --amend a.fcr
not_said "$warning"
draft b.fcr identity set "Operator of three" --domain three.example
sign both.fcr
sign_redraft b.fcr
fc hub rules identity list >out
for name in hub two three; do said "$name.example"; done

shapes first
shapes second
draft a.fcr add first.ttl
draft b.fcr add second.ttl
said "$warning"
sign a.fcr
sign_redraft b.fcr
fc hub rules list >out
said first.ttl
said second.ttl

# A section without items is replaced as a whole. Without a node, review can only report it.
echo "Be kind." >kind.txt
echo "Be brief." >brief.txt
draft a.fcr set terms kind.txt
draft b.fcr set terms brief.txt
sign a.fcr
save_records
expect 5 review b.fcr --records held.fcr --out signed.fcr --yes "${first_governors[@]}"
said "cannot be redrafted here"
sign_redraft b.fcr
[ "$(fc hub rules get terms)" = "Be brief." ] || fail "the second text is not in force"
