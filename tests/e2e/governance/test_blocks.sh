#!/bin/bash
# Blocked keys and sections of the rules.
. "$(dirname "$0")/../lib.sh"

alice=(--key "$SCRATCH/alice.key")
bruno=(--key "$SCRATCH/bruno.key")
both=("${alice[@]}" "${bruno[@]}" --submit --quiet --out "$SCRATCH/signed.fcr")
provider="Operator of shop"
o=https://offers.example

shows() { [[ $(fc "$1" get "$2" 2>/dev/null) = *"${3:-}"* ]] && fc "$1" get "$2" >/dev/null; }
withheld() { [[ $(fc "$1" get "$2" 2>&1 >/dev/null) = *"taken down"* ]]; }
blocks_are() { [ "$(fc "$1" blocks --json | jq -r 'map(.key) | sort | join(" ")')" = "$2" ]; }
put() { # NAME TEXT
    offer "$SCRATCH/docs" "$1" "$2"
    fc shop publish "$SCRATCH/docs/$1.json" >"$SCRATCH/said" 2>&1
}
said() { grep -q -- "$1" "$SCRATCH/said" || fail "no \"$1\" in: $(cat "$SCRATCH/said")"; }
governed() { fc hub "$@" "${both[@]}" >/dev/null; }

found hub shop old
start shop
start old
for name in a b c; do put $name "first text"; done
eventually 60 same_digest hub shop old
eventually 60 shows hub $o/c

# Two governors draft a block each at the same time. Whoever signs sees the entry.
fc hub takedown "$provider" $o/a --reason "court order" "${alice[@]}" -o "$SCRATCH/a.fcr" \
    >/dev/null 2>"$SCRATCH/said"
said "first text"
fc hub takedown "$provider" $o/b "${bruno[@]}" -o "$SCRATCH/b.fcr" --quiet >/dev/null
fc hub review "$SCRATCH/b.fcr" "${alice[@]}" >"$SCRATCH/said" 2>&1 </dev/null
said "entry: $o/b"
fc hub cosign "$SCRATCH/b.fcr" "${alice[@]}" --submit >/dev/null 2>"$SCRATCH/said"
said "first text"
"${RELEASED:-$FEDCAT}" cosign "$SCRATCH/a.fcr" "${bruno[@]}" --records "$SCRATCH/charter.fcr" \
    --home "$SCRATCH/desk" >/dev/null 2>"$SCRATCH/said"
said "block this key"
fc old submit "$SCRATCH/a.fcr" --quiet
for node in hub shop; do eventually 60 blocks_are $node "$o/a $o/b"; done
eventually 60 blocks_are old "$o/a $o/b"
eventually 60 withheld old $o/a
[ "$(fc hub show "$SCRATCH/a.fcr" --json | jq -r '.[0].reason')" = "court order" ]

# A new version is accepted and withheld, and its provider is told.
put a "second text"
said "$o/a was taken down.*court order"
fc shop status >"$SCRATCH/said"
said "^blocked .*$o/a.*court order"
[ "$(fc hub status --json | jq '.blocked | length')" = 0 ]
eventually 60 same_digest hub shop old
for node in hub shop; do
    refused 4 "taken down by the federation's governors: court order$" fc $node get $o/a
done
refused 4 "governors: no reason given" fc hub get $o/b
fc hub get $o/a --json | jq -e '.takedown | endswith(": court order")' >/dev/null
! shows old $o/a "second text" || fail "a blocked text was sent"
eventually 60 withheld old $o/a
[ "$(fc hub review "${alice[@]}" --json | jq '.items | length')" = 0 ]

# One version only.
governed takedown "$provider" $o/c --this-version --reason "$(printf 'é%.0s' {1..250}) typo"
eventually 60 withheld shop $o/c
refused 4 "governors: é.* typo$" fc shop get $o/c
put c "second text"
eventually 60 shows hub $o/c "second text"
refused 2 "not blocked" fc hub takedown "$provider" $o/c --lift

# After a lift the same bytes can be published again. A block that was drafted earlier cannot
# overrule it, and says so.
fc hub takedown "$provider" $o/c "${alice[@]}" "${bruno[@]}" --reason late --quiet \
    -o "$SCRATCH/late.fcr" >/dev/null
put c "third text"
eventually 60 shows hub $o/c "third text"
governed takedown "$provider" $o/c
governed takedown "$provider" $o/c --lift
refused 4 "have lifted their block, but the document was not kept" fc hub get $o/c
refused 5 "not in force" fc hub submit "$SCRATCH/late.fcr" --quiet
# shellcheck disable=SC2016 # expanded at each try
eventually 60 eval 'fc shop status | grep "^unblocked .*$o/c"'
put c "third text"
for node in hub old; do eventually 60 shows $node $o/c "third text"; done

# A dataset's parts go with it.
{
    echo "@prefix dcat: <http://www.w3.org/ns/dcat#>. @prefix dct: <http://purl.org/dc/terms/>."
    echo "<$o/tiles> a dcat:Dataset; dct:title \"Tiles\"."
    padding=$(printf 'tile %.0s' {1..200})
    for i in {1..1200}; do
        echo "<$o/tiles> dcat:distribution [ dct:description \"$padding\"; dcat:downloadURL <$o/$i> ]."
    done
} >"$SCRATCH/tiles.ttl"
fc shop import --quiet "$SCRATCH/tiles.ttl" >/dev/null 2>&1
part=$(fc shop get $o/tiles | grep -o 'https://[^"]*fedcat-part-[01]*' | sed -n 1p)
eventually 60 shows hub "$part"
eventually 60 shows hub $o/tiles
fc hub takedown "$provider" $o/tiles --local --reason $'our\xe2\x80\xae lawyer' --quiet
refused 4 "taken down by this node: our lawyer$" fc hub get $o/tiles
withheld hub "$part" || fail "a local takedown left a part"
fc hub takedown "$provider" $o/tiles --local --lift --quiet
governed takedown "$provider" $o/tiles
for node in hub shop old; do eventually 60 withheld $node "$part"; done
sed -i 's/tile tile/tyle tile/' "$SCRATCH/tiles.ttl"
fc shop import --quiet "$SCRATCH/tiles.ttl" >/dev/null 2>&1
eventually 60 same_digest hub shop
withheld hub "$part" || fail "a new version of a part is shown"

# A section outlives the feed that carried it, and a rotation.
seq 100000 >"$SCRATCH/terms"
has_terms() { fc "$1" rules get terms | cmp -s - "$SCRATCH/terms"; }
entries() { fc hub digest --json | jq .entries; }
listed=$(fc hub list -p "Operator of hub" --json | wc -l)
before=$(entries)
governed rules set terms "$SCRATCH/terms"
carriers=$(($(entries) - before))
[ $carriers = 4 ]
[ "$(fc hub list -p "Operator of hub" --json | wc -l)" = "$listed" ]
eventually 60 has_terms shop
eventually 60 has_terms old
key=$(fc hub history "Operator of hub" --json | grep -o 'urn:fedcat:rules:[^"]*' | sed -n 1p)
fc hub delete "$key" --quiet >/dev/null
carried() { # two nodes may step in at once, and get then wants to know whose entry is meant
    local node
    for node in hub shop old; do fc hub get "$key" -p "Operator of $node" && return; done
}
eventually 60 carried
eventually 60 same_digest hub shop old
# shellcheck disable=SC2016 # expanded at each try
eventually 60 eval '[ "$(fc old log --type takedown --json | wc -l)" = \
    "$(fc hub log --type takedown --json | wc -l)" ]'
fc old charter rotate --name Second "${both[@]}" >/dev/null 2>&1
eventually 60 eval 'fc hub charter show | grep "charter 2 of Second"'
fc hub bootstrap --out "$SCRATCH/bootstrap.json"
fc hub records -o "$SCRATCH/records.fcr" >/dev/null 2>&1
fc new init --listen "tcp://127.0.0.1:*" >/dev/null
fc new join "$SCRATCH/bootstrap.json" >/dev/null 2>&1
fc new apply --name New --country DE --url https://new.example --federation "$SCRATCH/charter.fcr" \
    --out "$SCRATCH/new.app" >/dev/null 2>&1
governed admit "$SCRATCH/new.app"
fc new submit "$SCRATCH/records.fcr" "$SCRATCH/signed.fcr" --quiet
start new
eventually 60 has_terms new
eventually 60 blocks_are new "$o/a $o/b $o/tiles"
fc hub verify >/dev/null
! grep "is dishonest" "$SCRATCH"/{hub,shop,old,new}.log || fail "a peer was punished"
