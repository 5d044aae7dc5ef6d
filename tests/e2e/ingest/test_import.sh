#!/bin/bash
# Catalogues of others as a feed: only what changed is signed, nothing is lost by a bad harvest.
. "$(dirname "$0")/../lib.sh"
data=$(cd "$(dirname "$0")/../../clients/rdf/data" && pwd)
site=https://data.auenland.example

counts() { # NEW CHANGED UNCHANGED DELETED ARGUMENTS...: import says so
    local wanted="$1 new, $2 changed, $3 unchanged, $4 deleted, 0 failed"
    shift 4
    fc solo import "$@" >"$SCRATCH/out" 2>"$SCRATCH/err" || fail "import $*: $(cat "$SCRATCH/err")"
    grep -q "$wanted" "$SCRATCH/out" || fail "import $*: $(cat "$SCRATCH/out"), not $wanted"
}
version() {
    fc solo participants --json | grep -o '"version":"[^"]*"' | head -n 1
}

# text that is elsewhere is not left out in silence: nothing is done
cat >"$SCRATCH/entity.rdf" <<'END'
<?xml version="1.0"?>
<!DOCTYPE r [<!ENTITY b "words">
<!ENTITY x SYSTEM "file:///etc/passwd">]>
<rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#" xmlns:dcat="http://www.w3.org/ns/dcat#" xmlns:dct="http://purl.org/dc/terms/"><dcat:Dataset rdf:about="https://b.example/1"><dct:title>&x;&b;</dct:title></dcat:Dataset></rdf:RDF>
END

found solo other
refused 2 'entity.rdf:3: the entity "x" is external' fc solo import "$SCRATCH/entity.rdf"
expect 4 fc solo get https://b.example/1 2>/dev/null
printf '%s\n' '@prefix dcat: <http://www.w3.org/ns/dcat#> .' \
    '<https://b.example/1> a dcat:Dataset ; dcat:landingPage <https://b.example/a b> .' >"$SCRATCH/odd.ttl"
expect 2 fc solo import --strict "$SCRATCH/odd.ttl" >/dev/null 2>"$SCRATCH/err"
grep -q 'odd.ttl:2: <https://b.example/a b>' "$SCRATCH/err" || fail "$(cat "$SCRATCH/err")"
grep -q 'nothing was imported' "$SCRATCH/err" || fail "$(cat "$SCRATCH/err")"
expect 4 fc solo get https://b.example/1 2>/dev/null
for mode in running stopped; do
    [ $mode = running ] || stop solo
    d="$SCRATCH/$mode"
    offer "$d" own
    fc solo publish "$d/own.json" >/dev/null
    before=$(version)
    counts 4 0 0 0 --dry-run "$data/ckan.rdf"
    [ "$(version)" = "$before" ] || fail "a dry run signed"
    counts 4 0 0 0 "$data/ckan.rdf"
    before=$(version)
    counts 0 0 4 0 "$data/ckan.rdf"
    counts 0 0 4 0 --format rdfxml - <"$data/ckan.rdf"
    [ "$(version)" = "$before" ] || fail "the same catalogue was signed again"
    fc solo get "$site/dataset/haltestellen" --about >"$d/about"
    grep -q "^name  *Stops$" "$d/about" || fail "$(cat "$d/about")"
    grep -q "^provider_name  *Verkehrsbetriebe Auenland$" "$d/about" || fail "$(cat "$d/about")"
    fc solo get "$site/dataset/baumkataster" | grep '"vcard:fn":"Gartenamt"' >/dev/null

    # other names for blank nodes and another order say the same; another word does not
    sed 's/N4a1f/Nother/; s/N77/M1/; s/N91/A/' "$data/ckan.rdf" >"$d/renamed.rdf"
    counts 0 0 4 0 "$d/renamed.rdf"
    sed 's/Alle Haltestellen/Viele Haltestellen/' "$data/ckan.rdf" >"$d/changed.rdf"
    counts 0 1 3 0 --dry-run "$d/changed.rdf"
    counts 0 1 3 0 "$d/changed.rdf"
    sed 's/Verkehrsbetriebe/Betriebe/' "$d/changed.rdf" >"$d/shared.rdf" # of a node it leads to
    counts 0 1 3 0 "$d/shared.rdf"

    # what was remembered counts while the entry is as it was, and may be lost
    fc solo get "$site/dataset/baumkataster" >"$d/tree.json"
    sed 's/"Gartenamt"/"Amt"/' "$d/tree.json" >"$d/tree2.json"
    fc solo publish "$d/tree2.json" >/dev/null
    counts 0 1 3 0 "$d/shared.rdf"
    fc solo get "$site/dataset/baumkataster" | cmp - "$d/tree.json"
    counts 0 0 4 0 "$d/shared.rdf"
    rm -r "$SCRATCH"/solo/imports
    counts 0 0 4 0 "$d/shared.rdf"

    # gone: one goes, half of them only at a word, and what was not imported never
    grep -v 'rdf:about="'"$site"'/api"' "$data/ckan.rdf" | sed '/<dcat:service>/,/<\/dcat:service>/d' >"$d/three.rdf"
    counts 0 1 2 1 "$d/three.rdf"
    echo '<https://x.example/> a <https://x.example/Thing> .' >"$d/empty.ttl"
    refused 2 "contains no dcat:Dataset" fc solo import "$d/empty.ttl" --max-delete 100% --quiet
    for limit in --quiet --max-delete={2,99%}; do
        refused 3 "lacks 3 of its 3 earlier entries" fc solo import "$limit" --prefix h "$d/empty.ttl" --quiet
    done
    refused 2 "mostly describes <https://x.example/Thing>" fc solo import --keep "$d/empty.ttl"
    refused 2 "contains no dcat:Dataset" fc solo import --prefix https://elsewhere.example/ "$d/empty.ttl"
    grep -q '0 deleted' "$SCRATCH/out"
    counts 0 0 0 3 --max-delete 3 --prefix h --dry-run "$d/empty.ttl"
    counts 0 0 0 3 --max-delete 100% --prefix h "$d/empty.ttl"
    [ "$(fc solo get https://offers.example/own)" = "$(cat "$d/own.json")" ] || fail "own entry is gone"

    # two catalogues in one feed
    counts 4 0 0 0 --prefix $site/ "$data/ckan.rdf"
    printf '@prefix dcat: <http://www.w3.org/ns/dcat#> .\n<https://b.example/1> a dcat:Dataset .\n' >"$d/b.ttl"
    counts 1 0 0 0 --prefix https://b.example/ "$d/b.ttl"
    counts 0 0 4 0 --prefix $site/ "$data/ckan.rdf"
    expect 2 fc solo import --prefix https://c.example/ --keep "$d/b.ttl" >/dev/null 2>"$SCRATCH/err"
    grep -q "^https://b.example/1: does not begin" "$SCRATCH/err"
    counts 0 0 0 5 --max-delete 5 --prefix h "$d/empty.ttl"

    # JSON
    fc solo import "$data/ckan.rdf" --json | grep '"new":4,"changed":0,"unchanged":0,"deleted":0' >/dev/null
    counts 0 0 0 4 --max-delete 4 --prefix h "$d/empty.ttl"
done

# one odd value costs that value, and is told with its line
told() { # STATUS WORDS FILE...: the import ends so and says this on standard error
    local status=$1 words=$2
    shift 2
    expect "$status" fc solo import --keep "$@" >"$SCRATCH/out" 2>"$SCRATCH/err"
    grep -q -- "$words" "$SCRATCH/err" || fail "import $*: no word of \"$words\": $(cat "$SCRATCH/err")"
}
cd "$SCRATCH"
prefixes='@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> .
@prefix hydra: <http://www.w3.org/ns/hydra/core#> .'
printf '%s\n<https://odd.example/1> a dcat:Dataset ; dct:title "Odd" ;\n  dcat:landingPage <https://odd.example/a b\t> .\n' "$prefixes" >odd.ttl
told 3 '^odd.ttl:4: <https://odd.example/a b\\t> is not a valid IRI' odd.ttl
fc solo get https://odd.example/1 | grep -q '"dcat:landingPage":{"@id":"https://odd.example/a%20b"}'
expect 3 fc solo import --keep odd.ttl --json >json
grep -q '"unchanged":1,.*"failed":\[\],"values":\[{"kind":"iri","note":false,"file":"odd.ttl","line":4,' json || fail "$(cat json)"
printf '{"@context":{"dcat":"http://www.w3.org/ns/dcat#"},"@id":"https://odd.example/2",\n"note":1,"@type":"dcat:Dataset"}' >key.jsonld
told 0 '^key.jsonld:2: "note" is neither a term' key.jsonld
[ -z "$(fc solo import --keep --quiet key.jsonld 2>&1 >/dev/null)" ]
{
    echo "$prefixes"
    for i in $(seq 50); do echo "<https://odd.example/set/$i> a dcat:Dataset ; dcat:landingPage <page $i> ."; done
} >many.ttl
told 3 'and 42 more like these' many.ttl
[ "$(wc -l <"$SCRATCH/err")" = 10 ] # the tenth says that none has a title
fc solo import --keep --dry-run "$data/ckan.rdf" >/dev/null 2>"$SCRATCH/err"
[ "$(wc -l <"$SCRATCH/err")" = 1 ] && grep -q '"irgendwann" is not a date' "$SCRATCH/err" ||
    fail "only a date is odd in it: $(cat "$SCRATCH/err")"
expect 2 fc solo import --base nowhere odd.ttl 2>/dev/null

# a page is not the whole: it deletes nothing. All of them are, as files or joined
page() { # N MORE: page N of 3, with one dataset
    echo "$prefixes"
    echo "<https://p.example/$1> a dcat:Dataset ; dct:publisher _:b . _:b dct:title \"publisher $1\" ."
    echo "<https://p.example/c?page=$1> a hydra:PagedCollection ; hydra:totalItems 3 ; hydra:itemsPerPage 1 ;"
    echo "  $2 hydra:firstPage \"https://p.example/c?page=1\" ; hydra:lastPage \"https://p.example/c?page=3\" ."
}
page 1 'hydra:nextPage "https://p.example/c?page=2" ;' >page1.ttl
page 2 'hydra:nextPage "https://p.example/c?page=3" ;' >page2.ttl
page 3 '' >page3.ttl
counts 3 0 0 0 --prefix https://p.example/ page1.ttl page2.ttl page3.ttl
cat page?.ttl | counts 0 0 3 0 --prefix https://p.example/ -
for i in 1 2 3; do
    fc solo get "https://p.example/$i" | grep -q "publisher $i\"" || fail "publishers of pages were taken for one"
done
expect 3 fc solo import --prefix https://p.example/ --max-delete 100% page1.ttl >out 2>err
grep -q ' 1 unchanged, 0 deleted, 0 failed' out
grep -q '^page1.ttl: page 1 of 3, 1 of 3 entries; download the other pages too (https://p.example/c?page=2)' err ||
    fail "$(cat err)"
expect 3 fc solo import --prefix https://p.example/ page1.ttl page3.ttl >out 2>err
grep -q '2 of 3 entries; download the other pages too' err || fail "$(cat err)"

# what is listed and not described is told, and stays; another catalogue comes beside the first
printf '%s\n<https://p.example/c> a dcat:Catalog ; dcat:dataset <https://p.example/1>, <https://p.example/2> .
<https://p.example/1> dct:title "one" .' "$prefixes" >listed.ttl
expect 3 fc solo import --prefix https://p.example/ listed.ttl >out 2>err
grep -q ' 0 new, 1 changed, 0 unchanged, 1 deleted, 1 failed' out || fail "$(cat out)"
grep -q '^https://p.example/2: is listed in the catalogue' err
fc other import odd.ttl >/dev/null 2>&1 || true
fc other import page?.ttl >out 2>err || fail "$(cat err)"
grep -q ' 3 new, 0 changed, 0 unchanged, 0 deleted' out
grep -q '^page1.ttl: has nothing in common with the 1 entries' err

# one entry that is oddly written does not stop the export of all
printf '{"@context":{"dcat":"http://www.w3.org/ns/dcat#","t":"http://purl.org/dc/terms/"},"@id":"https://x.example/1",
"@type":["dcat:Dataset","dct:Odd"],"t:title":"T","t:description":"D"}' >odd.json
fc other publish odd.json >/dev/null
fc other export --format dcat-jsonld --quiet >export.jsonld || fail "an entry stops the export"
grep -q '"@type":\["dct:Odd","dcat:Dataset"\]' export.jsonld

# what is no catalogue, and where
printf '<a> <b> <c> .\n' >relative.ttl
expect 2 fc solo import --keep relative.ttl >/dev/null 2>err
grep -q '^relative.ttl:1: <a> is relative: use --base' err
refused 2 'nothing in it has a class' fc solo import --base https://x.example/ relative.ttl --keep
printf '<https://a.example/> a <https://b.example/> ;\n  oops:x "1" .\n' >prefix.ttl
expect 2 fc solo import --keep prefix.ttl >/dev/null 2>err
grep -q '^prefix.ttl:2: the prefix "oops:" is not declared' err
printf '<https://a.example/> a <https://b.example/> .\n\n<https://a.example/> "x" .\n' >broken.ttl
refused 2 "broken.ttl:3:" fc solo import broken.ttl
head -n 20 "$data/ckan.rdf" >cut.rdf
refused 2 "cut.rdf:2[0-9]*: " fc solo import cut.rdf
printf '{"@context":"https://x.example/c.jsonld","@id":"https://a.example/"}' >remote.jsonld
refused 2 'remote.jsonld:1: the context https://x.example/c.jsonld is unknown' fc solo import remote.jsonld
# What else there is can be read, and nothing is deleted for what may only not be understood.
printf '{"@context":["https://x.example/c.jsonld",{"dcat":"http://www.w3.org/ns/dcat#"}],
"@id":"https://far.example/1","@type":"dcat:Dataset","dct:title":"T","@note":"x"}' >partly.jsonld
expect 3 fc solo import --dry-run partly.jsonld >out 2>err
grep -q '^partly.jsonld:1: the context https://x.example/c.jsonld is unknown' err
grep -q ' 1 new, .* 0 deleted' out || fail "$(cat out)"
# A key that only the missing context defines may be a restriction, so the old entry stays.
sed 's/"@note":"x"/"dct:rights":"non-commercial use only"/' partly.jsonld >whole.jsonld
expect 3 fc solo import whole.jsonld >/dev/null 2>&1
for key in rights terms:rights; do
    sed "s/dct:rights/$key/" whole.jsonld >stripped.jsonld
    refused 2 "c.jsonld is unknown, so \"$key\" would be lost: save" fc solo import stripped.jsonld
done
tar cf both.tar whole.jsonld stripped.jsonld
expect 3 fc solo import both.tar >out 2>err
grep -q ' 0 new, 0 changed, 1 unchanged' out || fail "$(cat out err)"
fc solo get https://far.example/1 | grep -q 'rights":"non-commercial' || fail "the entry was stripped"
fc solo delete https://far.example/1 >/dev/null
printf '{"@graph":[\n{"@id":}]}' >broken.jsonld
refused 2 "broken.jsonld:2:" fc solo import broken.jsonld
printf 'hello' >unknown
refused 2 'cannot detect the format' fc solo import unknown
printf '<https://a.example/> <https://b.example/> "\xff" .\n' >latin.ttl
refused 2 "latin.ttl:1: not UTF-8" fc solo import latin.ttl
printf '<https://a.example/> <https://b.example/> "\0" .\n' >zero.ttl
refused 2 "zero.ttl:1: zero byte" fc solo import zero.ttl
refused 4 "nothere.ttl: not found" fc solo import nothere.ttl
expect 4 fc solo import a b 2>/dev/null
expect 2 fc solo import 2>/dev/null
expect 2 fc solo import --max-delete many broken.ttl 2>/dev/null
expect 2 fc solo import --max-delete 101% broken.ttl 2>/dev/null
expect 2 fc solo export --format rdf 2>/dev/null
expect 2 fc solo export --format dcat-turtle --base "no address" --out x.ttl 2>/dev/null
