#!/bin/bash
# Any form of RDF becomes any other; what is not understood is told, and the rest is written.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit
convert() {
    "$FEDCAT" convert "$@"
}

cat >one.trig <<'END'
@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> .
<https://e/1> a dcat:Dataset ; dct:title "Bäume & \"Parks\" <alle>\n"@de-AT, "7"^^<https://e/t> ;
    dct:creator [ dct:title "" ; <https://e/größe> 7 ; <https://e/p/1a> true ] ; dct:subject ( 1 2.5 "x" ) .
<https://e/g> { <https://e/1> dct:relation _:other . _:other dct:relation <urn:x> . }
_:other { <https://e/2> <https://e/4/> 'cannot be said in RDF/XML' . }
END

# there and back again, through each form that has all of it
convert one.trig --to canonical >wanted
[ "$(wc -l <wanted)" = 17 ] || fail "$(cat wanted)"
for form in trig nquads jsonld; do
    convert one.trig --to $form >there
    convert there --from $form --to canonical >back
    cmp wanted back || fail "$form: $(cat there)"
done
convert one.trig | convert - --from trig --to canonical | cmp wanted || fail "by itself it is no TriG"

# forms without graphs keep the statements and say so
grep -v '{' one.trig >plain.ttl
convert plain.ttl --to canonical >wanted
for form in turtle ntriples rdfxml; do
    expect 3 convert one.trig --to $form >out 2>err
    grep -q "^one.trig: \"https://e/g\": $form has no named graphs" err || fail "$form: $(cat err)"
    grep -q "Dataset" out || fail "$(cat out)"
done
for form in turtle ntriples rdfxml jsonld; do
    convert plain.ttl --to $form >there
    convert there --from $form --to canonical >back
    cmp wanted back || fail "$form: $(cat there)"
done
# each form becomes each other one
for from in turtle ntriples nquads trig jsonld rdfxml; do
    convert plain.ttl --to $from >there
    for to in turtle ntriples nquads trig jsonld rdfxml; do
        convert there --from $from --to $to | convert - --from $to --to canonical >back
        cmp wanted back || fail "$from to $to"
    done
done
grep -q '"https://e/4/": this property cannot be written in RDF/XML' err || fail "$(cat err)"

# what cannot be read costs itself alone
printf '<https://e/a b> <https://e/p> "1" .\n<https://e/1> <https://e/p "2" .\n\n<https://e/1> <https://e/p> "3" .\n' >some.nt
expect 3 convert some.nt --to ntriples >out 2>err
grep -q '^<https://e/1> <https://e/p> "3" \.$' out || fail "$(cat out)"
grep -q '^some.nt:2: ' err || fail "$(cat err)"
[ "$(wc -l <out)" = 2 ] || fail "$(cat out)"
printf '_:a <https://e/p> "1" .\n_:a <https://e/p> "B\344ume" .\n_:a <https://e/p> "3" .\n' >latin.nt
expect 3 convert latin.nt --to nquads >out 2>err
printf '_:a <https://e/p> "1" .\n_:a <https://e/p> "3" .\n' | cmp - out
grep -q '^latin.nt:2: .*invalid UTF-8' err || fail "$(cat err)"
printf '<https://e/1> <https://e/p> 1 .\n<https://e/1> <https://e/p> "2 .\n' >cut.ttl
expect 3 convert cut.ttl --to ntriples >out 2>err
[ "$(wc -l <out)" = 1 ] || fail "$(cat out)"
grep -q 'cut.ttl:2:' err || fail "$(cat err)"
echo 'Dear all,' >letter.txt
refused 1 'specify --from' convert letter.txt
refused 1 'letter.txt:1:' convert letter.txt --from ntriples
[ ! -s out ] || fail "$(cat out)"
printf '<https://e/1> <https://e/p> "\000" .\n<https://e/1> <https://e/p> "2" .\n' >zero.nt
expect 3 convert zero.nt --to ntriples 2>/dev/null | grep -qx '<https://e/1> <https://e/p> "2" .' || fail "a zero byte"
refused 4 'nowhere.ttl' convert nowhere.ttl
expect 1 convert plain.ttl >/dev/full 2>err
grep -q 'standard output' err || fail "$(cat err)"

# a date that searches find needs no warning, whatever its datatype
printf '<https://e/1> <https://e/p> "2011-11-22"^^<http://www.w3.org/2001/XMLSchema#dateTime> .\n' >day.ttl
convert day.ttl --to ntriples 2>err >/dev/null
if grep -q 'valid date' err; then fail "$(cat err)"; fi

# a date that is none is kept, and told
printf '<https://e/1> <https://e/p> "2026-02-29"^^<http://www.w3.org/2001/XMLSchema#date> .\n' >date.ttl
convert date.ttl --to ntriples 2>err | grep -q '"2026-02-29"' || fail "a date that is none is gone"
grep -q '^date.ttl:1: "2026-02-29" is not a valid date.*write dates like 2026-03-31' err || fail "$(cat err)"

# --strict writes all of it or nothing, and tells of everything that is in its way
strictly() { # WORDS ARGUMENTS...
    local words=$1
    shift
    expect 1 convert --strict --quiet "$@" >out 2>err
    [ ! -s out ] || fail "convert $*: $(cat out)"
    tr '\n' ' ' <err | grep -q "^$words.*: nothing was written.*omit --strict" || fail "convert $*: $(cat err)"
}
convert plain.ttl --to canonical --strict | cmp wanted || fail "what is right is refused"
printf '<https://e/1> <https://e/p> <https://e/a b> ,\n "x"@e_n , dct:x .\n' >odd.ttl
strictly 'odd.ttl:1: <https://e/a b>.* odd.ttl:2: the prefix "dct:".* odd.ttl:2: "e_n"' odd.ttl
printf '{"@id":"https://e/1","https://e/p":"x",\n"title":"y"}' >key.jsonld
strictly 'key.jsonld:2: "title"' key.jsonld
printf '<https://e/1> <https://e/p> "1" .\n<https://e/1> <https://e/p> 2 .\n' >short.nt
strictly 'fedcat convert: short.nt:2: this abbreviation is only allowed in Turtle' short.nt
strictly 'fedcat convert: short.nt:2: this abbreviation is only allowed in Turtle' short.nt --to ntriples
strictly 'date.ttl:1: "2026-02-29"' date.ttl
strictly 'one.trig: .*ntriples has no named graphs' one.trig --to ntriples

# of any length in little memory; blank nodes stay the same from piece to piece
awk 'BEGIN { for (i = 0; i < 400000; i++)
    printf "_:b%d <https://e/p> \"%d, and some text beside it\" <https://e/g%d> .\n", i % 7, i, i % 3 }' >long.nq
most=24000 # KiB of data, which is less than the file; sanitizers reserve terabytes
[ -z "${FEDCAT_SANITIZED:-}" ] || most=unlimited
(ulimit -d $most && convert long.nq --to nquads) | sort | cmp - <(sort long.nq) || fail "a long file"

# catalogue formats that are not RDF become DCAT, and archives are unpacked
cat >record.xml <<'END'
<MD_Metadata xmlns="http://www.isotc211.org/2005/gmd" xmlns:gco="http://www.isotc211.org/2005/gco">
<fileIdentifier><gco:CharacterString>urn:x:rivers</gco:CharacterString></fileIdentifier>
<identificationInfo><MD_DataIdentification><citation><CI_Citation>
<title><gco:CharacterString>Rivers</gco:CharacterString></title>
</CI_Citation></citation></MD_DataIdentification></identificationInfo></MD_Metadata>
END
convert record.xml --to ntriples >record.nt
grep -q '^<urn:x:rivers> <http://purl.org/dc/terms/title> "Rivers"' record.nt || fail "$(cat record.nt)"
convert - --from iso19139 --to ntriples <record.xml | cmp record.nt
gzip <record.xml | convert - --to ntriples | cmp record.nt
echo '<urn:x:s> <urn:x:p> "o" <urn:x:g> .' >graph.nq
gzip -k graph.nq
convert graph.nq.gz --to nquads | cmp graph.nq
echo '<html><body>Sign in</body></html>' >page
expect 1 convert - <page 2>said
grep -q -e '-:1: expected an IRI' said || fail "$(cat said)"

# a list that breaks off in the middle is not taken for a shorter one
echo '{"success": true, "result": [{"id": "a", "title": "A"} {"id": "b", "title": "B"}]}' >list.json
expect 1 convert list.json --from ckan 2>said
grep -q 'list of records is malformed' said || fail "$(cat said)"
