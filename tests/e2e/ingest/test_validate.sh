#!/bin/bash
# fedcat validate names the entry, the line and the remedy, in every syntax and report format.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit

# validate STATUS ARGUMENTS...: the report is in out, the messages in err
validate() {
    local status=$1
    shift
    expect "$status" "$FEDCAT" validate --home "$SCRATCH/none" "$@" >out 2>err
}
has() { grep -qF -- "$2" "$1" || fail "no \"$2\" in: $(cat out err)"; }
# lists EXPRESSION WANTED: of each result in the JSON report
lists() {
    local got
    got=$(jq -r "[.results[] | $1] | join(\" \")" out)
    [ "$got" = "$2" ] || fail "\"$got\" instead of \"$2\": $(cat err)"
}

prefixes='@prefix sh: <http://www.w3.org/ns/shacl#> . @prefix dcat: <http://www.w3.org/ns/dcat#> .
@prefix dct: <http://purl.org/dc/terms/> . @prefix xsd: <http://www.w3.org/2001/XMLSchema#> .
@prefix owl: <http://www.w3.org/2002/07/owl#> . @prefix ex: <https://e.example/ns#> .'
cat >shapes.ttl <<END
$prefixes
ex:Dataset sh:targetClass dcat:Dataset ; sh:property [ sh:path dct:description ; sh:minCount 1 ] .
ex:File sh:targetClass dcat:Distribution ; sh:property [ sh:path dct:issued ; sh:datatype xsd:date ] .
END
cat >data.ttl <<END
$prefixes
<https://e.example/bus>
    a dcat:Dataset ;
    dct:title "Bus stops" ;
    dcat:distribution [
        a dcat:Distribution ;
        dct:issued "2026-03-30"^^xsd:date ,
            "31.03.2026" ] .
END
cat >data.jsonld <<'END'
{ "@context": { "dcat": "http://www.w3.org/ns/dcat#", "dct": "http://purl.org/dc/terms/" },
  "@graph": [
    { "@id": "https://e.example/bus", "@type": "dcat:Dataset",
      "dcat:distribution": {
        "@type": "dcat:Distribution",
        "dct:issued": "31.03.2026" } } ] }
END
cat >data.rdf <<'END'
<rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#"
  xmlns:dcat="http://www.w3.org/ns/dcat#" xmlns:dct="http://purl.org/dc/terms/">
  <rdf:Description rdf:about="https://e.example/bus">
    <rdf:type rdf:resource="http://www.w3.org/ns/dcat#Dataset"/>
    <dcat:distribution><dcat:Distribution>
      <dct:title>CSV</dct:title>
      <dct:issued>31.03.2026</dct:issued>
    </dcat:Distribution></dcat:distribution>
  </rdf:Description>
</rdf:RDF>
END

# the words, and the line in each syntax and encoding
validate 3 data.ttl --shapes shapes.ttl
has out 'dcat:Dataset "Bus stops" <https://e.example/bus>'
has out 'data.ttl:4: violation: dct:description is missing'
has out 'data.ttl:10: violation: dct:issued has the value "31.03.2026", which is plain text'
has out 'Write dct:issued as a date (xsd:date), such as "2026-03-31"^^xsd:date.'
has out 'Does not conform: 2 violations in 1 entry.'
sed 's/$/\r/' data.ttl | iconv -t UTF-16 >windows.ttl
{ echo; jq -c . data.jsonld; } >data.ndjson
mkdir folder
cp data.ttl folder
touch folder/notes.txt
tar czf data.tar.gz folder
validate 3 data.jsonld data.rdf windows.ttl data.ndjson folder data.tar.gz -s shapes.ttl --report json
lists .line '3 6 3 7 4 10 2 2 4 10 4 10'
[ "$(jq -c '[.results[].entry] | unique' out)" = '["https://e.example/bus"]' ] || fail "$(cat out)"
has out '"file":"data.tar/folder/data.ttl"'
validate 3 data.ttl --shapes shapes.ttl --report turtle
"$FEDCAT" convert - --from turtle --to ntriples --strict <out >report.nt
has report.nt 'shacl#conforms> "false"'
has report.nt 'shacl#DatatypeConstraintComponent>'

# a sheet gives the row
printf 'ID,Title,Description\na,Trees,All trees\n\nb,Benches,\n' >offers.csv
validate 3 offers.csv --shapes shapes.ttl
has out 'offers.csv, row 4: violation: dct:description is missing'
printf 'ID,Title,Description\na,Trees,All trees\nb,,No title\n' >offers.csv
validate 2 offers.csv --shapes shapes.ttl
has err 'offers.csv: rows that cannot be read, and were not checked: 1'

# a graph that is validated in slices keeps its order
{
    echo "$prefixes"
    seq 30000 | awk '{ print "ex:d" $1 " a dcat:Dataset ; " \
        ($1 % 10000 ? "dct:description" : "dct:title") " \"x\" ." }'
} >large.ttl
validate 3 large.ttl --shapes shapes.ttl --json
lists .line '10003 20003 30003'

# files are apart unless merged; warnings; what is not checked
echo "$prefixes ex:d10000 dct:description 'x' ." >more.ttl
validate 3 large.ttl more.ttl --shapes shapes.ttl --json --merge
lists .line '20003 30003'
validate 3 more.ttl --shapes shapes.ttl
has err 'more.ttl: no shape applies to anything in it'
has out 'Nothing was checked'
echo "$prefixes ex:good a dcat:Dataset ; dct:description 'x' ." >good.ttl
validate 0 good.ttl --shapes shapes.ttl
validate 3 good.ttl more.ttl --shapes shapes.ttl
has out 'Not everything was checked'
echo '{"@context":"https://e.example/c","@type":"http://www.w3.org/ns/dcat#Distribution","issued":1}' >lost.json
validate 3 lost.json --shapes shapes.ttl
has err 'what only the unknown context defines was not checked'
cat >advice.ttl <<END
$prefixes
ex:Query sh:targetClass dcat:Catalog ; sh:sparql [ sh:select "SELECT ?this {}" ] .
ex:Advice sh:targetClass dcat:Dataset ;
    sh:property [ sh:path dcat:keyword ; sh:minCount 1 ; sh:severity sh:Warning ] .
END
validate 3 data.ttl --shapes advice.ttl
validate 0 data.ttl --shapes advice.ttl --allow-warnings
has out 'Conforms: 1 warning'
has err 'sh:sparql is not part of SHACL Core'
echo "$prefixes ex:c a dcat:Catalog ." >catalog.ttl
validate 3 catalog.ttl --shapes advice.ttl --json
has out '"conforms":false'
has err 'catalog.ttl: constraints that apply to it could not be checked'
echo '<https://e.example/a> <' >broken.ttl
validate 2 broken.ttl absent.ttl data.ttl --shapes shapes.ttl
has err 'broken.ttl:'
has err 'absent.ttl: No such file'
has out '2 violations'
validate 2 shapes.ttl --shapes data.ttl
has err 'data.ttl has no SHACL shapes'

# a relative import, in a folder whose URL has escapes
mkdir -p 'a b+c/sub'
echo "$prefixes ex:p owl:imports <sub/s.ttl> . ex:s sh:targetNode ex:a ." >'a b+c/m.ttl'
cp shapes.ttl 'a b+c/sub/s.ttl'
validate 3 data.ttl --shapes 'a b+c/m.ttl'

# imports: missing, mapped, by file name, by ontology IRI
mkdir profile
echo "$prefixes ex:p owl:imports <https://e.example/v1/core> . ex:s sh:targetNode ex:a ." >profile/p.ttl
validate 3 data.ttl --shapes profile/p.ttl
has out 'Not everything was checked'
has err 'profile/p.ttl imports <https://e.example/v1/core>, which was not found'
validate 3 data.ttl --shapes profile/p.ttl --import https://e.example/v1/core=shapes.ttl
cp shapes.ttl profile/core.ttl
validate 3 data.ttl --shapes profile/p.ttl
has err 'using profile/core.ttl'
echo '<https://e.example/v1/core> a owl:Ontology .' | cat shapes.ttl - >profile/other.ttl
validate 3 data.ttl --shapes profile/p.ttl --report json
has err 'using profile/other.ttl'
lists .code 'min_count datatype'

# a credential in a JWT is checked against the shapes and the data model
encode() { basenc --base64url -w0 | tr -d =; }
credential='{"@context":["https://www.w3.org/ns/credentials/v2"],"type":["VerifiableCredential"],
"credentialSubject":{"id":"https://e.example/s","type":"http://www.w3.org/ns/dcat#Dataset"}}'
echo "$(echo '{"alg":"ES256"}' | encode).$(echo "$credential" | encode).AAAA" >offer.jwt
validate 3 offer.jwt --shapes shapes.ttl --json
lists '.code + ":" + .property' 'credential:/issuer min_count:dct:description'

# mistakes in shapes that SHACL ignores are reported
mistake() { # CONSTRAINTS MESSAGE
    echo "$prefixes ex:S sh:targetClass dcat:Dataset ; sh:property [ sh:path dct:title ; $1 ] ." >own.ttl
    validate 3 data.ttl --shapes own.ttl
    has out 'Not everything was checked'
    has err "$2"
}
mistake 'sh:mincount 2' 'sh:mincount is not a term of SHACL, so it is ignored: write sh:minCount'
mistake 'sh:patern "x"' 'write sh:pattern'
mistake 'sh:maxLenght 1' 'sh:maxLenght is not a term of SHACL'
mistake 'sh:severity sh:warning' 'counts as sh:Violation: write sh:Warning'
mistake 'sh:node ex:Missing' '#Missing> is used but not defined'
sed 's,http://www.w3.org/ns/shacl,https://www.w3.org/ns/shacl,' shapes.ttl >https.ttl
validate 2 data.ttl --shapes https.ttl
has err 'the prefix must be <http://www.w3.org/ns/shacl#>'
validate 2 data.ttl --shapes .
has err 'is a folder'

# the federation's rules
found one
refused 4 'specify --shapes' fc one validate data.ttl
add() { fc one rules add "$@" --key alice.key --key bruno.key --submit --quiet; }
sed 's/minCount/mincount/' shapes.ttl >misspelt.ttl
refused 2 'misspelt.ttl: sh:mincount is not a term.*nothing was proposed' add misspelt.ttl
refused 2 'the prefix must be' add shapes.ttl https.ttl
# constraints outside SHACL Core are no part of the rules, and do not keep shapes from being used
add shapes.ttl advice.ttl >/dev/null
expect 0 fc one validate good.ttl >out 2>err
echo '{"@id":"https://e.example/p","@type":"https://schema.org/Person"}' >person.json
expect 3 fc one validate person.json >out 2>err
has out 'Nothing was checked'
add --fresh shapes.ttl >/dev/null
expect 3 fc one validate data.ttl data.rdf data.jsonld data.ndjson --json >out 2>err
[ "$(jq -c '[.results[].line] | sort' out)" = '[2,2,3,3,4,6,7,10]' ] || fail "$(cat out err)"

if have_data dcat-ap-3.0.1/shapes.ttl shapes/healthdcat-ap-5 gaia-x/ontology-2511/shapes.ttl; then
    health=$DATA/shapes/healthdcat-ap-5/non-public-shapes.ttl
    validate 3 data.ttl --shapes "$health"
    has err 'shapes.ttl>, which was not found'
    validate 3 data.ttl --shapes "$health" --shapes "$DATA/dcat-ap-3.0.1/shapes.ttl"
    ! grep -q 'not found\|not a term' err || fail "$(cat err)"
    validate 3 "$DATA/gaia-x/loire/legal-person-missing-required.jsonld" \
        --shapes "$DATA/gaia-x/ontology-2511/shapes.ttl"
    has out 'gx:registrationNumber is missing'
    fc one rules try "$DATA"/dcat-ap-3.0.1/shapes*.ttl "$health" >/dev/null
fi
