#!/bin/bash
# Prices, sites, companies and remarks as clerks type them. PART runs only some of the parts.
. "$(dirname "$0")/../lib.sh"

# offer ID HEADING CELL...: prints a sheet with one service
offer() {
    local headings='ID;Type;Title' cells="urn:x:$1;Service;$1"
    shift
    while [ $# -gt 0 ]; do
        headings+=";\"$1\"" cells+=";\"$2\""
        shift 2
    done
    printf '%s\n' "$headings" "$cells"
}
imports() { # SUMMARY OPTION... < SHEET
    fc solo import --format csv "$ANY_EDIT" "${@:2}" - >out 2>err || fail "$(cat out err)"
    grep -q -- "$1" out || fail "$(cat out err), not $1"
}
warns() { grep -q -- "$1" err || fail "no \"$1\" in: $(cat err)"; }
# These two import a new offer twice. `reads` allows no warning.
reads() {
    offer "$@" | imports '1 new' --strict
    offer "$@" | imports '1 unchanged' --strict
}
doubts() {
    offer "$@" | imports '1 new'
    mv err first
    offer "$@" | imports '1 unchanged'
    mv first err
}
is_found() {
    fc solo search --json --limit 100 "$2" >hits || fail "cannot search for $2"
    jq -e --arg key "urn:x:$1" 'any(.hits[]; .key == $key)' hits >/dev/null
}
passes() { is_found "$@" || fail "$1 does not pass $2"; }
fails() { ! is_found "$@" || fail "$1 passes $2"; }
has() { fc solo get "urn:x:$1" | tr -d '\n' | grep -qE -- "$2" || fail "no $2 in $(fc solo get "urn:x:$1")"; }
lacks() { ! fc solo get "urn:x:$1" | grep -qE -- "$2" || fail "$2 in $(fc solo get "urn:x:$1")"; }
at_home=(Sitz DE Hauptsitz DE)

prices() {
    local number=0 price
    for price in '80 € HT/mois' '80 €/mese + IVA' '80 € netto/Monat' '80,00 €/Monat (zzgl. 19 % MwSt.)' \
        '€80 per month excl. VAT' '80 €/mes, IVA no incluido' $'80 €/Monat\nnetto'; do
        reads "net$((++number))" Price "$price"
        passes "net$number" 'price:<81EUR/month'
        has "net$number" 'valueAddedTaxIncluded[^,]*false'
    done
    reads lowest Preis 'ab 9,99 €/Monat inkl. MwSt.' Einrichtungsgebühr '50 € netto' \
        'Weitere Tarife' 'Pro: ab 20 €/Monat + MwSt. + 5 € einmalig'
    passes lowest 'price:<10EUR/month'
    has lowest 'minPrice[^,]*"9.99"'
    has lowest 'minPrice[^,]*"20"'
    has lowest 'valueAddedTaxIncluded[^,]*true'
    reads heading 'Prix HT (€/mois)' 7
    passes heading 'price:<8EUR/month'
    has heading 'valueAddedTaxIncluded[^,]*false'

    # Dropping a word is an edit, which an older export does not undo.
    reads edited Price 'from 1.5 EUR/month net'
    fc solo export --language de --out before.csv >out 2>err
    offer edited Price '1.5 EUR/month' | imports '1 changed' --strict
    lacks edited 'minPrice|valueAddedTaxIncluded'
    imports '0 changed' <before.csv
    warns '"edited" was skipped'

    doubts trial Price '3 €/Monat im ersten Jahr'
    warns 'column D (Price): warning: .*because of "im ersten Jahr".*kept as text: write it like'
    fails trial 'price:<4'
    offer zero Price 'ab 0 €' | fc solo import --format csv - >out 2>err || true
    fails zero price:free
}

sites() {
    local number=0 site
    for site in 'Frankfurt (DE)' 'München (DE)' 'Frankfurt am Main, Deutschland' 'Germany (Berlin)' \
        'Kleinkleckersdorf (Deutschland)' 'Gravelines (FR), Leipzig (DE) und Lyon, France'; do
        reads "site$((++number))" Speicherort "$site"
        passes "site$number" hosting-only:EU
        passes "site$number" hosting:DE
    done
    has site3 'addressLocality[^,]*"Frankfurt am Main"'
    for site in 'Wilmington (DE)' 'Gander (NL)' 'London (Deutschland)' 'Ashburn, Germany' \
        'USA und Roubaix (France) ?' 'nicht in (France)' 'Schweiz (Deutschland)' \
        'Papeete (France)' 'Biel (BE)'; do
        doubts "site$((++number))" Speicherort "$site"
        warns 'is not a country'
        fails "site$number" hosting-only:EU
    done
    reads both Speicherort 'Leipzig (DE), Reston (US)'
    passes both hosting:US
    reads office Sitz 'Köln (DE)' Hauptsitz 'Wien, Österreich'
    passes office jurisdiction-only:EU
    reads parent Sitz DE Hauptsitz DE 'Parent companies' 'Acme USA via Acme BV (NL)'
    fails parent jurisdiction-only:EU
}

companies() {
    local number=0 joint
    for joint in ' über ' ' > ' ' oder ' ' • ' ' – ' ' '; do
        reads "chain$((++number))" "${at_home[@]}" Mutterkonzern "Orbit Corp. (USA)${joint}Orbit BV (NL)"
        fails "chain$number" jurisdiction-only:EU
        passes "chain$number" jurisdiction:US
    done
    reads european "${at_home[@]}" Subunternehmer $'Rack SA (FR) via Rack BV (NL)\nKabel AB\n(Sweden)'
    passes european jurisdiction-only:EU
    doubts delaware "${at_home[@]}" Subunternehmer 'Orbit (Delaware) via Orbit BV (NL)'
    warns 'because of "Delaware"'
    fails delaware jurisdiction-only:EU
    passes delaware jurisdiction:NL
    doubts unsure "${at_home[@]}" Subunternehmer '?'
    fails unsure jurisdiction-only:EU
}

remarks() {
    doubts planned Zertifikate HDS 'Zertifikate (in Planung)' 'BSI C5'
    warns 'column E (Zertifikate (in Planung)): warning: "BSI C5" is kept as text.*"in Planung"'
    passes planned certified:hds
    fails planned certified:c5
    doubts thousands 'Prix (k€/an)' 3
    fails thousands 'price:<4'
    reads harmless 'Certificate(s)' HDS 'Speicherort (Land, optional)*' DE 'Preis (in EUR pro Jahr, brutto)' 5 \
        'Gültig bis (TT.MM.JJJJ)' 31.12.2098 'Subcontractors (English)' none
    passes harmless 'certified:hds hosting-only:EU price:<6EUR/year'

    doubts label Certifications $'HDS\nGeplant:\nBSI C5\nISO 9001'
    passes label certified:hds
    fails label certified:iso-9001
    doubts below Certifications $'HDS; BSI C5, ISO 9001\nbeide beantragt'
    warns '"beide beantragt" may be a remark on it.*semicolons'
    passes below certified:hds
    fails below certified:c5
    reads details Certifications $'HDS\n(until 2098-01-31)\nBSI C5'
    passes details 'certified:hds certified:c5'
    doubts own Certifications 'HDS; Haussiegel'
    passes own certified:hds
    { offer rows Certifications HDS && echo ';;;(beantragt)'; } | imports '1 new'
    fails rows certified:hds
}

columns() {
    local number=0 heading
    for heading in 'Società controllante' 'Spółka dominująca' Sous-traitant Subverwerker \
        Unterauftragsverarbeiter; do
        reads "known$((++number))" "${at_home[@]}" "$heading" 'Orbit Corp. (US)'
        passes "known$number" jurisdiction:US
    done
    reads transfer "${at_home[@]}" Drittlandtransfer US 'Loi applicable' CH
    passes transfer 'jurisdiction:US jurisdiction:CH'

    local row=(owned "${at_home[@]}" Speicherort DE Subunternehmer keine)
    doubts "${row[@]}" Support Deutschland Artikel SK-12 Backup no
    passes owned 'hosting-only:EU jurisdiction-only:EU'
    offer "${row[@]}" 'Eigner (intern)' 'Orbit Corp. (US)' >owned.csv
    imports '1 changed' <owned.csv
    warns 'column H (Eigner (intern)): warning: .*names the country US.*unknown site and party'
    imports '1 unchanged' <owned.csv
    has owned 'Eigner intern'
    lacks owned 'Orbit|"US"'

    # Neither an export nor a price list removes the marker, and a sheet without the column does.
    fc solo export --language fr --out marked.csv >out 2>err
    sed 's/\([,;]\)owned\([,;]\)/\1owned by us\2/' marked.csv | imports '1 changed'
    printf '%s\n' 'ID;Price' 'urn:x:owned;5' | imports '1 changed'
    fails owned hosting-only:EU
    fails owned jurisdiction-only:EU
    offer "${row[@]}" | imports '1 changed'
    passes owned 'hosting-only:EU jurisdiction-only:EU'

    # A column that is added to an export counts too.
    fc solo export --out clean.csv >out 2>err
    tr -d '\r' <clean.csv | sed -n '1s/$/,Spiegel/p; /^urn:x:owned,/s/$/,Schweiz/p' | imports '1 changed'
    fails owned hosting-only:EU
}

exports() {
    local language
    for language in en de; do
        fc solo export --language $language --out all.csv >out 2>err
        imports ' 0 new, 0 changed' --strict <all.csv
    done
}

found solo
cd "$SCRATCH" || exit
for part in ${PART:-prices sites companies remarks columns exports}; do "$part"; done
