#!/bin/bash
# Catalogue files as people have them: compressed, with datasets that lack an IRI, with publishers
# that list their datasets, and files that are no catalogue at all.
. "$(dirname "$0")/../lib.sh"
prefixes='@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> .
@prefix foaf: <http://xmlns.com/foaf/0.1/> .'

counts() { # NEW CHANGED UNCHANGED DELETED COMMAND...
    local wanted="$1 new, $2 changed, $3 unchanged, $4 deleted"
    shift 4
    fc solo "$@" >out 2>err || fail "$*: $(cat out err)"
    grep -q "$wanted" out || fail "$*: $(cat out), not $wanted"
}
turtle() { printf '%s\n' "$prefixes" "$@"; }
named() { turtle "<https://town.example/$1> a dcat:Dataset ; dct:title '$1' ."; }
zip_up() { python3 -m zipfile -c "$@"; }
key_of() { fc solo search --json "$1" | jq -r '.hits[0].key'; }
clear_feed() { fc solo list --json | jq -r .key | xargs -r "$FEDCAT" delete --home "$SCRATCH/solo" >/dev/null; }

found solo
mkdir "$SCRATCH/files"
cd "$SCRATCH/files" || exit

# compressed files
mkdir -p all/__MACOSX
named trees >all/trees.ttl
named parks | gzip >all/parks.ttl.gz
named lakes >all/lakes.ttl
echo '# About these files' >all/README.md
printf '\0\5\26\7' >all/__MACOSX/._trees.ttl
counts 1 0 0 0 import all/parks.ttl.gz
counts 0 0 1 0 import - <all/parks.ttl.gz
zip_up all.zip all
counts 2 0 1 0 import all.zip
grep -q 'README.md" in the archive is not a catalogue' err || fail "$(cat err)"
tar czf all.tgz all
counts 0 0 3 0 import all.tgz
turtle '<https://town.example/half> a dcat:Dataset . } {' >all/lakes.ttl
zip_up broken.zip all
expect 3 fc solo import broken.zip >out 2>err
grep -q '0 new, 0 changed, 2 unchanged, 0 deleted' out || fail "$(cat out)"
grep -q 'all/lakes.ttl" in the archive cannot be read.*line 3' err || fail "$(cat err)"
expect 2 fc solo import --strict broken.zip 2>/dev/null
head -c -30 all.zip >cut.zip
refused 2 'damaged or incomplete' fc solo import cut.zip
{ head -c -8 all/parks.ttl.gz; printf 'checksum'; } >changed.ttl.gz
refused 2 'damaged or incomplete' fc solo import changed.ttl.gz
gzip <all.tgz | gzip | gzip >deep.gz
refused 2 'limit of 3 levels' fc solo import deep.gz
head -c 10000000 /dev/zero | gzip >zeros.gz
for _ in $(seq 30); do cat zeros.gz; done | gzip >vast.gz
expect 2 fc solo import vast.gz 2>err
grep -q 'unpacks to more than the limit' err || fail "$(cat err)"
zip_up readme.zip all/README.md
refused 2 'none of its files is a readable catalogue. README.md' fc solo import readme.zip
clear_feed

expect 1 fc solo import all/ 2>err
grep -qF 'is a folder: name its files, as in all/*.xml' err || fail "$(cat err)"

# converted formats delete only on request, however often they are imported
for name in oaks elms; do
    jq -n --arg name $name '{"@context": "https://schema.org/", "@type": "Dataset",
        "@id": "urn:uuid:\($name)", name: $name}' >$name.jsonld
done
echo "<html><script type='application/ld+json'>$(cat elms.jsonld)</script></html>" >elms.html
counts 1 0 0 0 import all/trees.ttl
counts 1 0 0 0 import oaks.jsonld
counts 0 0 1 0 import oaks.jsonld
counts 1 0 0 0 import elms.html
counts 0 0 1 0 import elms.html
grep -q '2 entries from earlier imports .* --max-delete 2' err || fail "$(cat err)"
counts 0 0 1 1 import elms.html --max-delete 1 --prefix urn:uuid:
counts 0 0 1 0 import all/trees.ttl
clear_feed

# files that are not catalogues
is() { # WORDS NAME CONTENT
    printf '%b' "$3" >"$2"
    refused 2 "$1" fc solo import "$2"
}
is 'no row of headings' list.csv 'Species;URL\nTrees;https://town.example/t.csv\n'
is 'list.ttl:1.* expected an IRI' list.ttl '\xef\xbb\xbf"Species","URL"\r\n"Trees","x"\r\n'
is 'catalog.ttl:1.* expected an IRI' catalog.ttl '502 Bad Gateway\n'
is 'cannot detect the format' notes.md 'Trees, in brief\n\nOaks, elms and limes.\n'
is 'cannot detect the format' post.md '---\ntitle: Trees\n---\nOaks, elms and limes.\n'
is 'cannot detect the format' catalog.ttl.xz '\xfd7zXZ\0\0'
is 'catalog.rdf:2.* root element <html>' catalog.rdf '<!DOCTYPE html>\n<html><head><title>Sign in</title></head></html>'
is 'root element <Error>' catalog.xml '<?xml version="1.0"?><Error><Code>AccessDenied</Code></Error>'
is 'root element <rss>' feed.xml '<rss version="2.0"><channel><title>News</title></channel></rss>'
is 'JSON without an @context' catalog.json '{"success": false, "error": {"message": "Not authorised"}}'
is 'JSON without an @context' rows.json '[{"name": "Trees", "height": 3}]'
is 'mostly describes <https://www.w3.org/ns/dcat#Dataset>' https.ttl '<urn:a> a <https://www.w3.org/ns/dcat#Dataset> .'
is 'mostly describes <http://rdfs.org/ns/void#Dataset>' void.ttl '<urn:a> a <http://rdfs.org/ns/void#Dataset> .'
is 'dcat:Catalog is empty' empty.ttl '<urn:a> a <http://www.w3.org/ns/dcat#Catalog> .'

is "broken.json:2.* expected ',' or '}'" broken.json '{"a": 1\n "b": 2}'
# the rule under the headings of a Markdown table is no row
printf '# Offers\n\n| ID | Title |\n|---|:--|\n| a | Storage |\n' >offers.md
fc solo convert offers.md >out 2>err || true
grep -qF '"Storage"' out && ! grep -qF -e '--' out || fail "$(cat out err)"
# accents that fit two code pages, unless the headings' language tells which
is 'windows-1250 and windows-1257: .*--encoding' air.csv 'ID;Title\na;Gaisa kvalit\xe2te\n'
printf 'ID;Titolo;Descrizione\na;Attivit\xe0;Negozi\n' >shops.csv
expect 3 fc solo convert shops.csv >out 2>err # with a warning that the code page was guessed
grep -qF '"Attività"' out || fail "$(cat out err)"

# datasets without an IRI
unnamed() { # TITLE FILE [STATEMENTS]
    echo "[] a dcat:Dataset ; dct:title '$1' ; dcat:landingPage <https://town.example/data> ;
        dcat:distribution [ dcat:accessURL <https://town.example/$2.csv> ] ; ${3:-} ."
}
turtle "$(unnamed Trees t)" >1.ttl
turtle "$(unnamed Budget b)" "$(unnamed Schools s)" "$(unnamed Trees t)" >2.ttl
turtle "$(unnamed Trees moved)" "$(unnamed Colleges s)" "$(unnamed Budget b 'dcat:keyword "tax"')" >3.ttl
turtle "$(unnamed Budget b 'dcat:keyword "tax"')" >4.ttl
counts 1 0 0 0 import 1.ttl
trees=$(key_of Trees)
counts 2 0 1 0 import 2.ttl
schools=$(key_of Schools) budget=$(key_of Budget)
counts 0 3 0 0 import 3.ttl
counts 0 0 3 0 import 3.ttl
[ "$(key_of Trees) $(key_of Colleges)" = "$trees $schools" ] || fail "keys have moved"
counts 0 0 1 2 import --max-delete 2 4.ttl # the landing page is its own now, and once gave Trees its key
[ "$(key_of Budget)" = "$budget" ] || fail "Budget has the key of another dataset"
turtle "$(unnamed Budget other | sed 's|/data>|/other>|')" >5.ttl
counts 1 0 0 0 import --keep 5.ttl # in a part of a catalogue, a title proves nothing
clear_feed

# a publisher that lists its datasets, in a short list and in a long one
listing() {
    turtle "<urn:office> foaf:name 'Office' ; foaf:made <urn:not-here> ."
    for i in $(seq "$1"); do
        echo "<urn:office> foaf:made <urn:set:$i> . <urn:set:$i> a dcat:Dataset ; dct:publisher <urn:office> ."
    done
}
for size in 3 200; do
    counts "$size" 0 0 0 import <(listing "$size")
    counts 1 0 "$size" 0 import <(listing $((size + 1)))
    [ "$(fc solo get urn:set:2 | grep -o 'urn:set:[0-9]*' | uniq -c | xargs)" = "2 urn:set:2" ] ||
        fail "$(fc solo get urn:set:2)"
    clear_feed
done

# a source takes the same files, and keeps keys in the same way
port=$(new_port)
python3 -m http.server --bind 127.0.0.1 "$port" >/dev/null 2>&1 &
# shellcheck disable=SC2034 # lib.sh ends it
PID["files"]=$!
zip_up source.zip 2.ttl all/trees.ttl
touch -d '1 hour ago' source.zip
eventually 60 curl -fsS "http://127.0.0.1:$port/source.zip"
stop solo
fc solo source add "http://127.0.0.1:$port/source.zip" --any-address --name town >/dev/null 2>&1
counts 4 0 0 0 source run town
zip_up source.zip 3.ttl all/trees.ttl
counts 0 3 1 0 source run town

# each page of /dcat describes its publishers, also from a credential on another page
start solo
cat >firm.json <<'END'
{"@context": ["https://www.w3.org/ns/credentials/v2", "https://w3id.org/gaia-x/2511#"],
 "id": "https://firm.example/credential", "type": ["VerifiableCredential"],
 "credentialSubject": {"id": "https://firm.example/firm", "type": "gx:LegalPerson", "gx:legalName": "Firm Ltd"}}
END
fc solo publish firm.json >/dev/null 2>&1
counts 1 0 0 0 import --keep <(turtle '<urn:beds> a dcat:Dataset ; dct:title "Beds" ; dct:publisher <https://firm.example/firm> .')
address=$(sed -n "s/^  listen: '\(127.*\)'/\1/p" "$SCRATCH/solo/fedcat.yaml")
url="http://$address/dcat/catalog.ttl?limit=1"
until curl -fsS -D head -o page "$url" && grep -q '"Beds"' page; do
    url=$(sed -n 's/^link: <\(.*\)>; rel="next".*/\1/Ip' head)
    [ -n "$url" ] || fail "no page has the dataset"
done
grep -q 'Firm Ltd' page || fail "$(cat page)"
