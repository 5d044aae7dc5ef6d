#!/bin/bash
# The columns by which buyers filter services: clean, as people type them, and wrong.
node_sources=$(realpath "$(dirname "$0")/../../../node")
. "$(dirname "$0")/../lib.sh"

key=https://cloud.example/store
imports() { # STATUS SUMMARY OPTION... < SHEET
    local status=0
    fc solo import --format csv "$ANY_EDIT" "${@:3}" - >out 2>err || status=$?
    [ $status = "$1" ] || fail "status $status instead of $1: $(cat out err)"
    grep -q -- "$2" out || fail "$(cat out err), not $2"
}
warns() { grep -q -- "$1" err || fail "no \"$1\" in: $(cat err)"; }
finds() { [ "$(fc solo search --json "$2" | jq .total)" = "$1" ] || fail "not $1 hits for $2"; }
states() { # JQ-EXPRESSION about the description
    fc solo get $key --about --json | jq -e ".description | $1" >/dev/null ||
        fail "not $1: $(fc solo get $key --about)"
}
row() { # HEADING CELL...
    local headings='ID;Type;Title' cells="$key;Service;Store"
    while [ $# -gt 0 ]; do
        headings+=";$1" cells+=";\"$2\""
        shift 2
    done
    printf '%s\n' "$headings" "$cells"
}
same() { row "$@" | imports 0 '1 unchanged' --strict; }
sets() { row "$@" | imports 0 '1 changed' --strict; }
doubts() { # HEADING CELL WORDS
    row "$1" "$2" | imports 0 '1 changed'
    warns "row 2, column D ($1): warning: .*$3"
}
refuses() { # HEADING CELL WORDS
    row "$1" "$2" | imports 2 '1 failed'
    warns "row 2, column D ($1): .*$3"
}

found solo
cd "$SCRATCH" || exit
iso='ISO 27001 (auditor: Audit, Inc., from 2025-04-01, until 2098-03-31, https://a.example/iso.pdf)'
row Description 'S3 storage.' 'Service category' 'Object storage; Backup' Category Energy \
    Certifications "$iso; BSI C5" 'Data stored in' 'DE; FR; EU' 'Registered office' DE \
    Headquarters AT 'Parent companies' none Subcontractors 'Racks, Inc. (IE); Kabel GmbH (AT)' \
    'Data transfers' none 'Governing law' DE Price 250.5 Currency EUR 'Price unit' month \
    'Set-up fee' 100 'Other plans' 'Pro: 900 EUR/month + 50 EUR once; Large: on request' \
    'Means of export' 'S3 API' 'Export formats' 'CSV; JSON' 'Notice period' '60 days' \
    'Regions served' PL Terms https://cloud.example/terms 'Rules of use' 'no resale' \
    'Valid until' 2099-12-31 | imports 0 '1 new' --strict
for filter in certified:iso-27001 label:C5 hosting-only:EU jurisdiction-only:EU exit:stated \
    category:object-storage 'price:<251EUR/month' theme:ENER; do
    finds 1 "$filter"
done
finds 0 'price:<250EUR/month'
states '.terms == ["https://cloud.example/terms"] and .conditions == ["prohibition sell"]'
states '.jurisdictions_none == ["parent", "transfer"] and (.prices | length) == 3'
states 'any(.certifications[]; [.auditor, .valid_until] == ["Audit, Inc.", "2098-03-31"])'

# As people type it.
link=https://a.example/iso.pdf
same Zertifikate "ISO 27001 (Prüfer: Audit, Inc., 01.04.2025 bis 31. März 2098, $link) und BSI C5"
same Certificats "BSI C5, ISO 27001 ($link; par Audit, Inc.; du 1 avril 2025 au 31/03/2098)"
same Speicherort 'Deutschland, Frankreich und Europäische Union'
same 'Données situées en' 'Allemagne / France / UE'
same Sitz deutschland Hauptsitz Österreich Muttergesellschaft Keine 'Przekazywanie danych' brak
same Subunternehmer 'Racks, Inc. (Irland), Kabel GmbH (Österreich)'
same Subcontractors $'Racks, Inc., Ireland\nKabel GmbH, Austria'
same Preis '250,50 €/Monat' Einrichtungsgebühr '100,- € einmalig'
same Prix '€250.50 par mois'
nbsp=$'\xc2\xa0'
same Prix "250,50$nbsp€${nbsp}par${nbsp}mois" Speicherort "DE,${nbsp}FR${nbsp}et${nbsp}UE"
same Cena '250,5 EUR' 'Jednostka ceny' miesięcznie
same 'Weitere Tarife' 'Large: auf Anfrage | Pro: 50 € einmalig + 900 € pro Monat'
same Dienstkategorie 'Objektspeicher, Datensicherung' 'Gültig bis' 31.12.2099
same 'Notice period (days)' 60 'Export formats' 'JSON, CSV' 'Time until deletion' n/a
same Dienststatus aktiv Nutzungsregeln 'kein Weiterverkauf'
printf '%s\n' 'ID;Title;Certifications' "$key;Store;\"$iso\"" ';;BSI C5' | imports 0 '1 unchanged' --strict

for language in en de el mt; do
    fc solo export --language $language --out "$language.csv" >out 2>err
    imports 0 '1 unchanged' --strict <"$language.csv"
    fc solo import --template "template-$language.csv" --language $language >out 2>err
    [ "$(head -n 1 "$language.csv" | sed 's/[,;][^,;]*$//')" = "$(tr -d '\r' <"template-$language.csv")" ] ||
        fail "the template and the export differ in $language"
done

# An edit changes its own plan only, whichever comes first in the document.
# The price falls so far that --strict would hold it.
row Price '0,02 €/GB/Monat' 'Other plans' 'Pro: 900 EUR/month + 50 EUR once' | imports 0 '1 changed'
finds 1 'price:<0.03EUR/GB-month'
states '[.prices[].name] | sort == [null, "Pro"]'
sets Preis 'auf Anfrage' 'Other plans' '' 'Set-up fee' ''
states '[.prices[].components[].on_request] == [true]'
sets Certifications 'ISO 27001, 27017 and 27018' 'Data transfers' NO 'Service status' zurückgezogen
states '[.certifications[].scheme] | sort == ["iso-27001", "iso-27017", "iso-27018"]'
states 'any(.jurisdictions[]; . == {role: "transfer", country: "NO"})'
sets 'Data transfers' none 'Service status' ''

# What is not understood is reported, and passes no filter that promises something.
for cell in 'ISO 27001 (in progress)' 'ISO 27001, planned'; do
    doubts Certifications "$cell" 'not a known scheme'
    finds 0 certified:iso-27001
done
for cell in 'Germany; Frnace' Europe 'DE; FRA'; do
    doubts 'Data stored in' "$cell" 'not a country.*two-letter code'
    finds 0 'hosting-only:EU OR jurisdiction-only:EU'
done
sets 'Data stored in' 'DE; FR'
for heading in Headquarters 'Governing law' Subcontractors; do
    finds 1 jurisdiction-only:EU
    doubts "$heading" Europe 'country'
    finds 0 jurisdiction-only:EU
    sets "$heading" DE
done
doubts Subcontractors 'Acme, Globex (DE)' 'not one company.*"Globex"'
doubts 'Price unit' 'per fortnight' 'not a known unit'
doubts Price '100 EUR/month + traffic' 'not a price that can be compared'
doubts 'Notice period' 30 'has no unit'
doubts 'Service status' paused 'not a status'
doubts Terms 'see our website' 'not a URL'
refuses Certifications 'ISO 27001 (TÜV, until 2030)' '"TÜV".*auditor: NAME'
refuses Certifications 'ISO 27001 (31.12.2030)' 'unclear.*until 2029'
refuses Certifications 'ISO 27001 (until 01/02/2030)' 'ambiguous.*--dates'
refuses Certifications 'ISO 27001 (from 2030, until 2029)' 'before it starts'
refuses Subcontractors 'none; Acme (US)' 'remove one of them'
refuses Price 'about 12' 'not a valid number'
refuses 'Set-up fee' '5 €/month' 'due once'
refuses 'Other plans' 'Pro: 5 EUR/month + 1 USD once' 'one currency'
refuses 'Rules of use' 'be nice' 'not a listed rule'
row 'Price unit' year Price '5 €/month' | imports 2 '1 failed'
warns '(Price unit): the price has the unit "month"'
row Price '5 €' 'Set-up fee' '5 USD' | imports 2 '1 failed'
warns '(Set-up fee): the price is in EUR'

# An edit keeps what no cell shows.
jq -n --arg key $key '{"@context": {"@vocab": "https://schema.org/"}, "@id": $key,
    "@type": "Service", name: "Store", provider: "Nimbus",
    hasCertification: {name: "HDS", certificationStatus: "CertificationInactive"}}' >own.json
fc solo publish own.json >out 2>err
sets Certifications 'HDS (until 2098-01-31)' 'Registered office' FR Headquarters FR
finds 0 certified:hds
finds 1 jurisdiction-only:FR
states '.provider.name == "Nimbus"'

printf '%s\n' 'Title;Description;Certifications;Price (EUR/month)' 'Maps;x;HDS;7' | imports 0 '1 new'
warns '(Certifications): warning: .*set its type to Service'
finds 1 'price:<8EUR/month'
printf '%s\n' 'Title;Type;Price' 'Queues;Service;7/month' | imports 0 '1 new'
warns '(Price): warning: the price has no currency'
printf '%s\n' 'Title;Type;Siège social;Status' 'Tapes;Service;France;retired' | imports 0 '1 new'
warns '(Siège social): warning: buyers who exclude foreign law will not find'
warns '(Status): warning: "retired" is not imported.*"Service status"'

# Every category has a name in each language of the sheets.
printf '%s\n' 'Titel;Typ;Dienstkategorie' 'Waage;Dienst;Lastverteiler' | imports 0 '1 new'
finds 1 category:load-balancer
names=$node_sources/formats/sheet/code_names.txt
languages=$(grep -c ' | backup = ' "$names")
for code in $(jq -r 'keys[] | select(startswith("category.")) | ltrimstr("category.")' \
    "$node_sources/web/i18n/en.json"); do
    [ "$(grep -c " | $code = " "$names")" = "$languages" ] || fail "$names lacks the category $code"
done
