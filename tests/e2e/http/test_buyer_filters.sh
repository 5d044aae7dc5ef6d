#!/bin/bash
# The filters by which a buyer chooses a cloud service. What is unknown never passes one that
# promises something.
# shellcheck disable=SC2154 # the sourced files set these variables
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/cloud_offers.sh
. "$(dirname "$0")/../cloud_offers.sh"

found solo
url=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)
publish_cloud_offers solo

finds solo <<END
$question => sovereign
certified:secnumcloud => sovereign subsidiary
certified:"ISO 27001" => sovereign subsidiary
certified:iso-27001:2022 => sovereign
certified:hds => sovereign
certified:pci-dss => mirrored
certified:c5,hds => sovereign mirrored
certified:"harbour seal" => lapsed
label:"ISO 27001" => sovereign subsidiary lapsed
label:HDS => sovereign lapsed
hosting:EU => sovereign subsidiary mirrored lapsed nordic coded linked
hosting:BS =>
hosting-only:EU => sovereign subsidiary lapsed linked
hosting-only:EEA => sovereign subsidiary lapsed linked nordic
hosting-only:DE,FR => sovereign linked
hosting-only:Frankreich => linked
hosting:EU -hosting-only:EU => mirrored nordic coded
jurisdiction:US => subsidiary mirrored
jurisdiction:India => transfers
jurisdiction-only:EU => sovereign lapsed
jurisdiction-only:EEA => sovereign lapsed nordic
jurisdiction-only:IE,US => subsidiary
exit:stated => sovereign nordic
category:object-storage => sovereign subsidiary coded
category:storage => sovereign subsidiary coded mirrored
category:Datenbank => lapsed
lifecycle:retired => retired
name:retired lifecycle:current =>
name:sovereign lifecycle:current => sovereign
price:free => transfers
price:on-request => linked
price:<10EUR/month => sovereign subsidiary transfers
price:10..20EUR/month => lapsed
price:<10NOK/month => nordic transfers
price:<1EUR/hour => lapsed transfers
price:<1EUR/GB-month => coded transfers
price:paid price:200..300EUR => mirrored dome
kind:dataset place:France => occitanie pyrenees toulouse brittany
kind:dataset place:Occitanie => occitanie pyrenees toulouse
kind:dataset place:Bretagne => brittany
place:Poland => transfers everywhere
place:Norway =>
certified:secnumcloud hosting-only:EU => sovereign subsidiary
END

sorted() { # QUERY NAMES
    [ "$(ranked solo "$1")" = "$2" ] || fail "$1 gives: $(ranked solo "$1")"
}
sorted 'price:1..100EUR/month sort:price' 'subsidiary sovereign lapsed'
sorted 'price:1..100EUR/month sort:-price' 'lapsed sovereign subsidiary'
sorted 'category:object-storage sort:price' 'subsidiary sovereign coded'

# The parameters of the API, and the counts that the page's boxes show.
search() { curl -sg "$url/v1/search?$1"; }
asks() { # PARAMETERS NAMES
    [ "$(search "$1" | names_of_hits | alphabetical)" = "$2" ] || fail "$1 gives: $(search "$1")"
}
asks 'hosting-only=DE&hosting-only=FR' 'linked sovereign'
asks 'certified=secnumcloud&jurisdiction-only=EU&exit=stated&category=storage' sovereign
asks 'price=paid&price_max=8,50+EUR/month' subsidiary
asks 'price=paid&price_max=1' ''
asks 'price=paid&price_max=0,999+EUR/hour' lapsed
asks 'price=paid&price_max=0,005+EUR/hour' ''
count_of() { # FACET VALUE
    search "facets=$1&facet_values=50" |
        jq --arg value "$2" '.facets[].values[] | select(.value == $value) | .count'
}
counts="$(count_of hosting-only EU) $(count_of jurisdiction-only EU) $(count_of certified hds)"
[ "$counts" = '4 2 1' ] || fail "the counts differ from the hits: $counts"
search 'price_max=cheap' | grep -qF '10 EUR/month' || fail "price_max=cheap has no remedy"
curl -fsS "$url/search?q=offer" >"$SCRATCH/form.html"
grep -q 'name="lifecycle" value="retired"' "$SCRATCH/form.html" || fail "the form has no status filter"

# A word that only looks like a filter is searched for as text, with a note.
note_of() { curl -sG "$url/v1/search" --data-urlencode "q=$1" | jq -r '.note_code // ""'; }
[ "$(note_of sovereignty:high)" = unknown ] || fail "no note: $(note_of sovereignty:high)"
for text in urn:fedcat:x gx:ServiceOffering 27001:2022; do
    [ -z "$(note_of $text)" ] || fail "$text has the note $(note_of $text)"
done
[ "$(search "q=key:$cloud/mirrored" | jq -c '.hits[0].jurisdictions_unstated')" = \
    '["parent","governing_law"]' ] || fail "unstated roles: $(search "q=key:$cloud/mirrored")"

# A restricted offer is filtered in the same way, and only for its readers.
fc solo reading-key new >/dev/null 2>&1
jq --arg base "$cloud/" 'map(select(.["@id"] == $base + ("sovereign", "lapsed")) | .["@id"] += "-private")' \
    "$SCRATCH/cloud/offers.json" >"$SCRATCH/private.json"
fc solo publish --quiet --for members "$SCRATCH/private.json" >/dev/null 2>&1
privately() { fc solo search --reader 'Operator of solo' "$@"; }
reader_finds() { [ "$(privately --json "$1" | names_of_hits | alphabetical)" = "$2" ]; }
eventually 60 reader_finds "$question" 'sovereign sovereign-private'
reader_finds certified:hds 'sovereign sovereign-private' || fail "$(privately certified:hds)"
[ "$(privately --json --facets=certified | jq '.facets.certified.values[] | select(.value == "hds") | .count')" = 2 ] ||
    fail "an expired certificate of a restricted offer is counted: $(privately --facets=certified)"
privately "key:$cloud/sovereign-private" | grep -F '€9 per month' >/dev/null || fail "its price is not shown"

stop solo
fc solo verify >"$SCRATCH/out" 2>&1 || fail "$(cat "$SCRATCH/out")"
finds solo <<<"$question => sovereign"
