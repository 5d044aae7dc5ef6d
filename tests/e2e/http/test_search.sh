#!/bin/bash
# Searching as people type, with and without a running node; a store without index gets one.
. "$(dirname "$0")/../lib.sh"

entry() { # id name keyword description language country
    printf '{"@context":["https://www.w3.org/ns/credentials/v2"],"id":"https://x.example/%s","type":["VerifiableCredential","gx:ServiceOffering"],"credentialSubject":{"id":"https://x.example/%s#cs","type":"gx:ServiceOffering","gx:name":{"@value":"%s","@language":"%s"},"gx:keyword":["%s"],"gx:description":{"@value":"%s","@language":"%s"},"gx:providedBy":{"id":"https://%s.example/"},"gx:legalAddress":{"gx:countryCode":"%s"},"dcat:theme":"health","gx:labelLevel":"L2"},"validUntil":"2047-06-30T00:00:00Z"}\n' \
        "$1" "$1" "$2" "$5" "$3" "$4" "$5" "$1" "$6"
}
found solo
{
    entry klinik "Gesundheitsdaten der Kliniken" Archiv "Sichere Übertragung von Befunden" de DE
    entry sante "Données de santé" stockage "Hébergement et stockage objet" fr FR
    entry ovh "Object storage" cloud "Storage of objects for hospitals, no beta" en FR
    entry wind "Wind forecast" energy "A beta service about object lessons and storage" en NL
} >"$SCRATCH/docs.ndjson"
fc solo publish --ndjson "$SCRATCH/docs.ndjson" >/dev/null

# keys QUERY...: what has all words as they are, best first
keys() {
    fc solo search --exact --json "$@" | jq -r '.hits[].key' | sed 's/.*example.//' | tr '\n' ' '
}
finds() { # EXPECTED QUERY...
    local wanted=$1
    shift
    [ "$(keys "$@")" = "$wanted${wanted:+ }" ] || fail "$*: $(keys "$@")instead of $wanted"
}
told() { # WORDS QUERY...
    local words=$1
    shift
    fc solo search "$@" >/dev/null 2>"$SCRATCH/err"
    grep -q -- "$words" "$SCRATCH/err" || fail "$*: no word of \"$words\": $(cat "$SCRATCH/err")"
    fc solo search --json "$@" 2>/dev/null | jq -r .note | grep -q -- "$words" || fail "$*: not in JSON"
}
for mode in running stopped; do
    [ $mode = running ] || stop solo
    finds "klinik" gesundheitsdaten
    finds "klinik" Übertragung
    finds "klinik" ubertragungen
    finds "klinik" uebertragung
    finds "klinik" Uebertragungen
    finds "klinik" klinik
    finds "sante" santé
    finds "sante" sante
    finds "sante" hébergements
    finds "ovh wind" storage object
    finds "ovh" '"object storage"'
    finds "ovh" 'storage object country:FR -name:beta OR forecast'
    finds "wind" "beta -hospitals"
    [ "$("$FEDCAT" search --json --home "$SCRATCH/solo" -- beta -hospitals | jq .total)" = 1 ] ||
        fail "a minus behind --"
    finds "wind" beta AND NOT hospitals
    finds "ovh wind" 'object AND storage kind:Service'
    finds "klinik" 'gesundh*'
    finds "klinik" 'gesundheitsdatem~'
    finds "klinik sante" 'country:FR,DE sort:-name -storage'
    finds "sante" 'Land:Frankreich langue:französisch -objects'
    finds "ovh" provider:https://ovh.example/
    finds "ovh" provider:ovh
    finds "" valid-until:\>2047-07-01
    [ "$(fc solo search 'valid-until:2047-01-01..2047-12-31' --limit 0 --json | jq .total)" = 4 ] ||
        fail "dates"
    [ "$(fc solo search 'label:L2' theme:health state:active --limit 0 --json | jq .total)" = 4 ] ||
        fail "facets"
    fc solo search storage --exact --facets --json >"$SCRATCH/out"
    [ "$(jq -c '[.total, .facets.country.values[0].value, .facets.country.values[0].count]' \
        "$SCRATCH/out")" = '[2,"FR",1]' ] || fail "$(cat "$SCRATCH/out")"
    jq -e '.hits[0].snippet.marks | length > 0' "$SCRATCH/out" >/dev/null || fail "no marks"
    jq -e '.hits[0].as_of and .as_of' "$SCRATCH/out" >/dev/null || fail "no age"
    fc solo search storage | grep "as of .* ago" >/dev/null || fail "no age for people"

    # pages
    fc solo search --limit 3 --json >"$SCRATCH/out"
    next=$(jq -r .next "$SCRATCH/out")
    [ "$(fc solo search --limit 3 --next "$next" --json | jq -c '[(.hits | length), .next]')" = \
        '[1,null]' ] || fail "second page"
    refused 5 "start over" fc solo search wind --next "$next"
    refused 2 "invalid search cursor" fc solo search --next nonsense

    # what has no meaning here is text; what perhaps was to have one is told beside the hits
    finds "ovh" 'Object storage: cloud & "beta'
    finds "klinik" '(Gesundheitsdaten) - der – Kliniken?'
    finds "ovh" 'object AND storage cloud AND'
    finds "ovh" https://x.example/ovh
    finds "klinik" 'kind:service contry:DE OR gesundheitsdaten'
    told 'unknown field "contry", searched as text: did you mean "country"' cloud contry:DE
    told 'state: must be one of active, deprecated' 'café state:actve'
    told 'kind: must be one of service, data-service' kind:foo
    told '2026-12-31' valid-until:tomorrow
    told 'no letter or digit' '???'
    told 'only the text before character' "$(seq -s ' ' 100000 101000)"
    refused 2 '"-beta" looks like an option: put -- before' fc solo search storage -beta
    refused 2 '"-xml" looks like an option' fc solo search storage -xml # -x is short for --next
done

# what changes is found as it is now
start solo
fc solo set-status deprecated https://x.example/wind >/dev/null
[ "$(keys state:deprecated)" = "wind " ] || fail "status: $(keys state:deprecated)"
fc solo delete https://x.example/wind >/dev/null
[ "$(keys forecast)" = "" ] || fail "deleted: $(keys forecast)"
[ "$(fc solo reindex --json | jq .entries)" = 3 ] || fail "reindex"
finds "ovh" '"object storage"'
fc solo verify >/dev/null || fail "verify"

# a node that nothing comes to leaves nothing to be read row by row
url=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)
waiting() { curl -s "$url/metrics" | sed -n 's/^fedcat_index_waiting_entries //p'; }
merged() { [ "$(waiting)" = 0 ]; }
# An entry waits for only two seconds, so a busy machine may need another version to see that.
edition=0
published_entry_waits() {
    merged || return 1
    entry wald "Waldbrandkarte" fire "Maps of fires $((++edition))" de DE | fc solo publish - &&
        [ "$(waiting)" = 1 ]
}
eventually 60 published_entry_waits
eventually 60 merged
finds "wald" waldbrandkarte

# a provider's name and country stand in its own entry
jq -c 'del(.credentialSubject["gx:legalAddress"])
    | .credentialSubject["gx:providedBy"].id = "https://cloud.example/participantGrandNuage.json"' \
    >"$SCRATCH/offer.json" <<<"$(entry nuage "Clusters" k8s "Machines of a cloud" en XX)"
fc solo publish "$SCRATCH/offer.json" >/dev/null
said() { fc solo search --json name:clusters | jq -c '.hits[0] | [.country, .country_from, .provider, .provider_from]'; }
[ "$(said)" = '["DE","certificate","https://cloud.example/participantGrandNuage.json","document"]' ] ||
    fail "by the certificate: $(said)"
finds "nuage" provider:nuage
finds "nuage" "country:DE clusters"
printf '{"@context":["https://www.w3.org/ns/credentials/v2"],"id":"https://x.example/self","type":["VerifiableCredential"],"credentialSubject":{"id":"https://cloud.example/participantGrandNuage.json","type":"gx:LegalPerson","gx:name":"Haute Altitude SA","gx:legalAddress":{"gx:countryCode":"LU"}}}' >"$SCRATCH/self.json"
fc solo publish "$SCRATCH/self.json" >/dev/null
[ "$(said)" = '["LU","provider","Haute Altitude SA","provider"]' ] || fail "by its entry: $(said)"
finds "self" "country:LU kind:participant"
finds "nuage" "country:LU kind:service"
finds "nuage" 'provider:"haute altitude"'
fc solo delete https://x.example/self >/dev/null
[ "$(said | jq -r .[0])" = DE ] || fail "after its entry went: $(said)"
fc solo delete https://x.example/nuage >/dev/null
