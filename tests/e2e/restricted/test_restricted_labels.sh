#!/bin/bash
# Restricted offers, linked entries and labels: each counts for its readers, and changes no public
# answer.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/labels.sh
. "$(dirname "$0")/../labels.sh"
s=https://shop.example
reader=(--reader "Operator of hub")

found hub shop
start shop
for node in hub shop; do eventually 60 fc $node reading-key new; done
eventually 60 same_digest hub shop
read_by_hub() { hits hub "kind:service $1" "${reader[@]}"; }
public() { hits hub "kind:service $1"; }

# A restricted offer uses public entries and a public label, and follows their changes.
put shop '*shop.linked()'
put shop 'shop.offer("secret")' --for members
becomes secret read_by_hub "hosting-only:FI country:AT"
put hub 'label("secret", status=(LIST, 1)), house.status_list(LIST)'
trust_house hub gaia-x
becomes secret read_by_hub attested:gaia-x-l2
is "" public attested:gaia-x-l2
is '"current"' describe hub $s/secret '.attestations[0].state | tojson' "${reader[@]}"
put shop 'shop.place("site", "SE")'
becomes secret read_by_hub hosting-only:SE
is "" read_by_hub attested:gaia-x-l2
put shop shop.site
becomes secret read_by_hub attested:gaia-x-l2
put hub 'house.status_list(LIST, [1], validFrom=moment(seconds=-60))'
becomes gaia-x-l2:revoked attestations hub key:$s/secret "${reader[@]}"
# An older status list does not undo that.
py 'print(house.status_list(LIST, validFrom=moment(seconds=-600)))' >older.jwt
! fc hub publish older.jwt >out 2>&1 || fail "an older status list has replaced a newer one"
grep -q "older than the published one" "$SCRATCH/out" || fail "$(cat "$SCRATCH/out")"

# A restricted label attests a restricted offer, and never a public one.
put shop 'shop.offer("open")'
put shop 'shop.offer("second"), label("second"), label("open")' --for members
becomes second read_by_hub attested:gaia-x-l2
is "" attestations hub key:$s/open "${reader[@]}"

# A public offer never uses a restricted entry, whoever asks.
put shop '{**shop.company, "credentialSubject": {**shop.company["credentialSubject"], "schema:name": "Zebramann"}}' --for members
becomes "second secret" read_by_hub Zebramann
is "" public Zebramann
is "[\"$s/company#cs\"]" describe hub $s/open .unresolved "${reader[@]}"
for file in $(traces hub Zebramann); do [[ $file = *views/* ]] || fail "restricted text in $file"; done

# The same holds without a running node, and erasure reaches the copies in a view.
stop hub
fc hub reindex >/dev/null 2>&1
is "second secret" read_by_hub Zebramann
start hub
fc shop delete $s/company >/dev/null
eventually 60 same_digest hub shop
fc hub erase >out 2>&1 || fail "$(cat out)"
is "" traces hub Zebramann
is "" read_by_hub Zebramann
