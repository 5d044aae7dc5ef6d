#!/bin/bash
# Translations, stop words, joined and split words, and true synonyms. Each search runs on entries
# that are not merged into the index yet, and again on a rebuilt one.
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/labels.sh
. "$(dirname "$0")/../labels.sh"
found solo
long=$(printf 'Lorem ipsum dolor sit amet. %.0s' $(seq 30))
cat >catalog.ttl <<END
@prefix dcat: <http://www.w3.org/ns/dcat#> .
@prefix dct: <http://purl.org/dc/terms/> .
@prefix : <https://portal.example/> .
:fires a dcat:Dataset; dct:title "Brand in woningen"@nl .
:blazes a dcat:Dataset; dct:title "Brand per wijk"@nl, "Incidents by district"@en .
:bakeries a dcat:Dataset; dct:title "Prix du pain"@fr .
:poisons a dcat:Dataset; dct:title "Gift im Haushalt"@de .
:marketing a dcat:Dataset; dct:title "Brand awareness survey"@en, "Onderzoek naar merkbekendheid"@nl .
:study a dcat:Dataset; dct:title "Chronic pain study"@en, "Centres de la douleur"@fr .
:vouchers a dcat:Dataset; dct:title "Gift vouchers sold"@en, "Verkaufte Gutscheine"@de .
:wards a dcat:Dataset; dct:title "Krankenhausverzeichnis"@de, "Elenco"@it .
:nas a dcat:Dataset; dct:title "NAS server"@en .
:hana a dcat:Dataset; dct:title "SAP server"@en .
:one a dcat:Dataset; dct:title "Server One"@en .
:it a dcat:Dataset; dct:title "IT server"@en .
:most a dcat:Dataset; dct:title "Parking Most"@en .
:ale a dcat:Dataset; dct:title "Parking Ale"@en .
:roma a dcat:Dataset; dct:title "Parking Roma"@en .
:metro a dcat:Dataset; dct:title "Metro Roma"@en .
:counters1 a dcat:Dataset; dct:title "Fahrradzählstellen"@de .
:counters2 a dcat:Dataset; dct:title "Fahrrad-Zählstellen"@de .
:counters3 a dcat:Dataset; dct:title "Fahrrad Zählstellen"@de .
:care1 a dcat:Dataset; dct:title "Childcare"@en .
:care2 a dcat:Dataset; dct:title "Child care"@en .
:care3 a dcat:Dataset; dct:title "Child-care"@en .
:zorb1 a dcat:Dataset; dct:title "Zorbquux"@en .
:zorb2 a dcat:Dataset; dct:title "Other"@en; dct:description "About zorb quux."@en .
:zorb3 a dcat:Dataset; dct:title "Zorb‑Quux"@en .
:apart a dcat:Dataset; dct:title "Quux and zorb"@en .
:vitamin1 a dcat:Dataset; dct:title "Vitamin E"@de .
:vitamin2 a dcat:Dataset; dct:title "Vitamin D"@de .
:post1 a dcat:Dataset; dct:title "e-zine"@en .
:post2 a dcat:Dataset; dct:title "ezine"@en .
:k1 a dcat:Dataset; dct:title "Kubernetes"@en .
:k2 a dcat:Dataset; dct:title "A"@en; dct:description "Runs on Kubernetes."@en .
:k3 a dcat:Dataset; dct:title "B"@de; dct:description "Mit Kubernetes."@de .
:k4 a dcat:Dataset; dct:title "C"@fr; dct:description "Avec Kubernetes."@fr .
:k5 a dcat:Dataset; dct:title "D"@en; dct:description "$long Kubernetes."@en .
:k6 a dcat:Dataset; dct:title "E"@tr; dct:description "Kubernetes ile."@tr .
:k7 a dcat:Dataset; dct:title "F"@en; dct:description "Runs K8s."@en .
END
fc solo import --quiet catalog.ttl >/dev/null 2>&1

complete_hits() {
    fc solo search --json --limit 100 "$1" |
        jq -r '[.hits[] | select(.partial | not) | .key | sub(".*/"; "")] | sort | join(" ")'
}
check_all() {
    while IFS='=' read -r query wanted; do
        is "$wanted" complete_hits "$query"
    done <<'END'
fire=blazes fires
Brot=bakeries
poison=poisons
hospital=wards
gifts=vouchers
nas server=nas
NAS SERVER=nas
sap server=hana
IT server=it
server One=one
parking in Most=most
ale parking=ale
the parking=ale most roma
parcheggio a Roma=roma
metro di Roma=metro
Fahrradzählstellen=counters1 counters2 counters3
Fahrrad-Zählstellen=counters1 counters2 counters3
Fahrrad Zählstellen=counters1 counters2 counters3
childcare=care1 care2 care3
child care=care1 care2 care3
child-care=care1 care2 care3
zorbquux=zorb1 zorb2 zorb3
zorb quux=apart zorb1 zorb2 zorb3
Vitamin E=vitamin1
vitamin-e=vitamin1
e-zine=post1 post2
ezine=post1 post2
kubernetes=k1 k2 k3 k4 k5 k6 k7
k8s=k1 k2 k3 k4 k5 k6 k7
END
}
fc solo search ezine | grep -q 'matched name: e-zine' || fail "the hyphenated word is not explained"
check_all
fc solo verify >/dev/null
fc solo reindex >/dev/null 2>&1
check_all
fc solo verify >/dev/null
