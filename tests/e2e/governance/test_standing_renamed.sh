#!/bin/bash
# A member's offers stay its own when the governors rename it, and its copies stay copies.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../standing.sh"

apply_as() {
    quietly apply --keys alpha.example --name "$1" --country FR --url https://alpha.example \
        --node-key none --out name.fcr
}
document() { fc hub get "https://alpha.example/$1"; }
has_identifier() { document "$1" | grep -q "urn:fedcat:participant:$alpha"; }
sheet() {
    cat <<END
ID,Type,Title,Publisher,Variant of,vCPU
https://alpha.example/compute,Service,Compute,,,
https://alpha.example/large,Service,Large,,https://alpha.example/compute,8
https://alpha.example/typed,Service,Typed,${1:-ALPHA sarl},,
https://alpha.example/copy,Service,Copy,Nimbus Inc,,
END
}
alpha=$(fc hub participants --json | jq -r 'select(.name == "Alpha SARL").participant')

sheet | import_offers
has_identifier compute && has_identifier typed || fail "an own offer lacks the member's identifier"
! has_identifier copy || fail "another provider's offer has the member's identifier"
sheet "Nimbus Inc" | import_offers
! has_identifier typed || fail "the identifier outlives a change of the publisher"
sheet | import_offers

# An earlier release wrote only the name. An unchanged row does not add the identifier.
document compute | sed -E 's/"dct:identifier":"urn:fedcat:participant:[0-9a-f]*",?//; s/,\}/}/' >compute.json
quietly publish compute.json --as alpha.example
sheet | import_offers
said "0 changed, 4 unchanged"
! has_identifier compute || fail "an unchanged row was rewritten"

register valid compute
finds attested:iso-27001 "compute large"
apply_as "Borealis SE"
quietly review name.fcr --yes
! grep -q "copies" out || fail "a harmless name gets a warning: $(cat out)"
finds provider:borealis "compute large typed"
finds 'provider:="Borealis SE"' "compute large typed"
finds origin:copy copy
finds attested:iso-27001 "compute large"
search origin:own | jq -e 'all(.hits[]; .provider == "Borealis SE")' >/dev/null
fc hub get https://alpha.example/compute --about >out
! grep -q "Alpha SARL" out || fail "the description has the old name: $(cat out)"

# The same sheet changes nothing now. A size may name the member either way.
mixed() {
    import_offers <<END
ID,Type,Title,Publisher,Variant of,vCPU
https://alpha.example/disks,Service,Disks,,,
https://alpha.example/old,Service,Old,Borealis SE,https://alpha.example/disks,2
https://alpha.example/new,Service,New,$1,https://alpha.example/disks,4
END
}
mixed ""
register valid disks
apply_as "Boreas SE"
quietly review name.fcr --yes
mixed ""
said "0 changed, 3 unchanged"
mixed "Boreas SE"
finds "attested-strict:iso-27001" disks
finds "attested:iso-27001 provider:boreas" "disks new old"
quietly delete https://alpha.example/{disks,old,new} --as alpha.example
register valid compute

# All earlier names count, also in an index that is built afresh.
apply_as "Cirrus AG"
quietly review name.fcr --yes
quietly reindex
finds "provider:cirrus origin:own" "compute large typed"
finds attested:iso-27001 "compute large"

apply_as 'Nimbus "Inc"'
fc hub review name.fcr >out 2>&1
said "the name of a provider whose offers it copies (1 now)"
expect 3 fc hub review name.fcr --yes >out 2>&1
said "If the member is that provider, use --only"
finds "provider:cirrus origin:own" "compute large typed"
