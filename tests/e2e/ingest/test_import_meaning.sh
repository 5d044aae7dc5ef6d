#!/bin/bash
# An imported record keeps its meaning: its subject, who states what, its licences and its areas.
. "$(dirname "$0")/../lib.sh"

found solo
cd "$SCRATCH" || exit
finds() { # KEYS QUERY: the full hits, by the ends of their keys
    local got
    got=$({ fc solo search --json "$2" || true; } |
        jq -r '[.hits[] | select(.partial | not) | .key | sub(".*[:/]"; "")] | sort | join(" ")')
    [ "$got" = "$1" ] || fail "$2 finds \"$got\", not \"$1\""
}
about() { # KEY FIELD VALUE
    local got
    got=$(fc solo get "$1" --about | sed -n "s/^$2  *//p")
    [ "$got" = "$3" ] || fail "the $2 of $1 is \"$got\", not \"$3\""
}

# ISO records.
text() { echo "<$1><CharacterString>$2</CharacterString></$1>"; }
terms() { echo "<resourceConstraints><C>$(text otherConstraints "$1")</C></resourceConstraints>"; }
box() {
    echo "<extent><E><geographicElement><B>$(text westBoundLongitude "$1")
        $(text southBoundLatitude "$2")$(text eastBoundLongitude "$3")
        $(text northBoundLatitude "$4")</B></geographicElement></E></extent>"
}
record() { # NAME ELEMENTS
    echo "<MD_Metadata xmlns='http://www.isotc211.org/2005/gmd'>$(text fileIdentifier "urn:iso:$1")
        <identificationInfo><I><citation><C>$(text title "$1")</C></citation>$2</I>
        </identificationInfo></MD_Metadata>" >"$1.xml"
}
record fiji "$(terms 'Données sous Licence Ouverte v2.0 (sauf mention)')$(box 176 -21 -178 -12)"
record france "$(terms 'Licence ODbL')$(terms 'Or use CC BY 4.0')$(box -5 42 8 51)$(box 55 -22 56 -20)"
record mixed "$(terms 'Roads are under CC BY 4.0.')$(terms 'Photos are under CC BY-NC.')"
record limited "$(terms 'Open under CC BY 4.0')$(terms 'For non-commercial use only')"
record denied "$(terms 'This is not licensed under CC BY 4.0')<extent><E><geographicElement><P>
    <polygon><Polygon srsName='urn:ogc:def:crs:EPSG::4258'><exterior><LinearRing>
    <posList>60 20 60 22 62 22 60 20</posList></LinearRing></exterior></Polygon></polygon>
    </P></geographicElement></E></extent>"
record linked "$(terms 'The index is under CC0')<resourceConstraints><C><useConstraints/>
    <otherConstraints><Anchor href='https://maps.example/terms'>Map licence</Anchor>
    </otherConstraints></C></resourceConstraints>"
fc solo import --quiet ./*.xml
finds "fiji france" license:open
finds "limited linked mixed" open:partly
finds france license:odbl
finds fiji bbox:-179,-16,-178,-15
finds france bbox:55,-21,60,-15
finds denied bbox:21,61,21,61
finds "" bbox:20,-16,30,10
fc solo export --format dcat-turtle --quiet >export.ttl
grep -q 'MULTIPOLYGON(((176 -21,180 -21,' export.ttl || fail "the export has no split box"

# DCAT.
cat >catalogue.ttl <<'END'
@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> .
@prefix dcatap: <http://data.europa.eu/r5r/> . @prefix schema: <http://schema.org/> .
@prefix cc: <https://creativecommons.org/licenses/> .
<urn:d:twice> a dcat:Dataset; dct:title "Twice"; dct:license "CC0"; schema:license "CC BY-ND 4.0" .
<urn:d:rights> a dcat:Dataset; dct:title "Rights"; dct:rights "All rights reserved";
    dcat:distribution [ dct:license "CC0" ] .
<urn:d:prose> a dcat:Dataset; dct:title "Prose"; dct:license "You may use it under CC BY 4.0";
    dcatap:applicableLegislation <https://law.example/eli/reg/2040/15/oj>;
    dcat:distribution [ a dcat:Distribution; dcat:accessUrl "https://d.example/page";
        dcat:downloadUrl <https://d.example/file>;
        dcatap:applicableLegislation <https://eur-lex.example/act>, "32023R0138" ] .
END
fc solo import --quiet catalogue.ttl 2>err
finds "fiji france prose" license:open
finds prose https://law.example/eli/reg/2040/15/oj
finds prose 2040/15
finds prose 2023/138
fc solo export --format dcat-turtle --quiet >export.ttl
grep -q 'dcat:accessURL <https://d.example/page>' export.ttl || fail "no access URL is exported"
grep -q 'dcat:downloadURL <https://d.example/file>' export.ttl || fail "no download URL is exported"

# A dataset that names its catalogue.
cat >moths.json <<'END'
{"@context": "https://schema.org/", "@type": "Dataset", "@id": "urn:s:moths", "name": "Moths",
 "license": "https://creativecommons.org/licenses/by/4.0/",
 "distribution": {"@type": "DataDownload", "contentUrl": "https://d.example/moths.csv"},
 "includedInDataCatalog": {"@type": "DataCatalog", "name": "Archive"}}
END
fc solo import --quiet moths.json
about urn:s:moths name Moths
about urn:s:moths license_name "CC BY 4.0"
about urn:s:moths endpoint https://d.example/moths.csv

# Presentations with credentials of two issuers.
credential() { # ISSUER SUBJECT
    echo "{\"id\":\"urn:c:$1:$RANDOM\",\"type\":\"VerifiableCredential\",\"issuer\":\"did:web:$1\",
        \"credentialSubject\":$2}"
}
present() { # NAME CREDENTIAL...
    local IFS=,
    echo "{\"@context\":\"https://www.w3.org/2018/credentials/v1\",\"id\":\"urn:p:$1\",
        \"type\":\"VerifiablePresentation\",\"verifiableCredential\":[${*:2}]}" >"$1.json"
    fc solo publish --quiet "$1.json" >out 2>err
}
offer=$(credential seller '{"id":"urn:o:1","type":"gx:ServiceOffering","name":"Vault",
    "gx:providedBy":{"id":"urn:org:1"}}')
claim=$(credential other '{"id":"urn:o:1","license":"CC0","gx:providedBy":{"id":"urn:org:1"}}')
firm=$(credential notary '{"id":"urn:org:1","type":"gx:LegalPerson","gx:legalName":"Vault Ltd"}')
present first "$offer" "$claim" "$firm"
present second "$claim" "$offer" "$firm"
for key in urn:p:first urn:p:second; do
    about $key name Vault
    about $key issuer did:web:seller
    about $key license ""
    about $key provider_name "Vault Ltd"
    about $key other_issuers did:web:notary
done
finds "fiji france moths prose" license:open
