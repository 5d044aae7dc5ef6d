#!/bin/bash
# Sources that list their datasets, fetch a context, serve a converted format, or refuse access.
. "$(dirname "$0")/../lib.sh"
here=$(cd "$(dirname "$0")/.." && pwd)
site=$SCRATCH/site
mkdir -p "$site"
python3 "$here/serve_documents.py" "$site" &
# shellcheck disable=SC2034 # lib.sh ends it
PID[site]=$!
eventually 30 test -s "$site/port"
url=http://127.0.0.1:$(cat "$site/port")

says() { # WORDS COMMAND...: its output has them
    local words=$1
    shift
    "$@" >"$SCRATCH/out" 2>&1 || true
    grep -q -- "$words" "$SCRATCH/out" || fail "no \"$words\": $* said $(cat "$SCRATCH/out")"
}
harvest() { # NAME WORDS: the report has them
    : >"$site/asked"
    says "$2" fc solo source run "$1"
}
add() { # NAME PATH WORDS
    fc solo source add "$url/$2" --any-address --name "$1" >/dev/null
    harvest "$1" "$3"
}
asked() { # REQUESTS: those of the last harvest
    [ "$(tr '\n' ' ' <"$site/asked")" = "$1 " ] || fail "asked: $(cat "$site/asked")"
}

# Without a running node, nothing is harvested on a schedule.
found solo
stop solo

# A Czech local catalogue. One document has an IRI of its own, and one has none.
czech='"@context": "https://ofn.gov.cz/rozhraní-katalogů-otevřených-dat/2021-01-11/kontexty/rozhraní-katalogů-otevřených-dat.jsonld"'
dataset() { # FILE TITLE [IRI]
    echo "{$czech, ${3:+\"iri\": \"$3\",} \"typ\": \"Datová sada\", \"název\": {\"cs\": \"$2\"}}" >"$site/$1"
}
echo "{$czech, \"iri\": \"@HERE@/katalog.jsonld\", \"typ\": \"Katalog\",
    \"datová_sada\": [\"@HERE@/a.jsonld\", \"@HERE@/b.jsonld\", \"@HERE@/č.jsonld\"]}" >"$site/katalog.jsonld"
dataset a.jsonld Faktury @HERE@/a.jsonld
dataset b.jsonld Dotace urn:example:dotace
dataset č.jsonld Parky
add obec katalog.jsonld '3 new'
grep -q 'not described' "$SCRATCH/out" && fail "$(cat "$SCRATCH/out")"
says Parky fc solo get --about "$url/č.jsonld"
harvest obec unchanged
dataset a.jsonld Smlouvy @HERE@/a.jsonld
harvest obec '1 changed'
asked '304 katalog.jsonld 200 a.jsonld 304 b.jsonld 304 č.jsonld'

# A document that fails keeps its entry, however often.
echo 404 >"$site/b.jsonld.status"
echo '<html>Maintenance</html>' >"$site/a.jsonld"
for _ in 1 2 3; do harvest obec 'b.jsonld": its last copy is used'; done
says Dotace fc solo get --about urn:example:dotace
says Smlouvy fc solo get --about "$url/a.jsonld"
rm "$site/b.jsonld.status"
dataset a.jsonld Smlouvy @HERE@/a.jsonld
harvest obec '3 unchanged'
says '"result":"good"' fc solo source list --json

# A FAIR Data Point has a document for each level, with a container for the next one
# (FAIRDataTeam/FAIRDataPoint: MetadataEnhancer.enhanceWithLinks, GenericController.getMetaData).
level() { # NAME CLASS STATEMENTS [RELATION CHILD]
    {
        echo '@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> .'
        echo '@prefix ldp: <http://www.w3.org/ns/ldp#> . @prefix fdp: <https://w3id.org/fdp/fdp-o#> .'
        echo "<@HERE@/$1> a dcat:Resource, $2 ; dct:title \"$1\" $3 ${4:+; $4 <@HERE@/$5>} ."
        [ $# = 3 ] || echo "<@HERE@/$5/> a ldp:DirectContainer ; ldp:membershipResource <@HERE@/$1> ;
            ldp:hasMemberRelation $4 ; ldp:contains <@HERE@/$5> ."
    } >"$site/$1"
}
level fdp 'dcat:DataService, fdp:FAIRDataPoint' '; dcat:endpointURL <@HERE@/fdp>' fdp:metadataCatalog catalog
level catalog dcat:Catalog '; dct:isPartOf <@HERE@/fdp>' dcat:dataset genes
level genes dcat:Dataset '; dct:isPartOf <@HERE@/catalog>' dcat:distribution file
level file dcat:Distribution '; dcat:downloadURL <@HERE@/genes.csv>'
add fair fdp '2 new'
asked '200 fdp 200 catalog 200 genes 200 file'
echo 403 >"$site/genes.status"
harvest fair 'its last copy is used'
says genes.csv fc solo get --about "$url/genes"

# A context is named while it cannot be had, then fetched once and kept.
own() { # TITLE
    echo "{\"@context\": \"@HERE@/terms.jsonld\", \"@id\": \"urn:example:own\", \"@type\": \"Satz\",
        \"titel\": \"$1\"}" >"$site/own.jsonld"
}
own Brunnen
add own own.jsonld "context $url/terms.jsonld"
echo '{"@context": {"Satz": "http://www.w3.org/ns/dcat#Dataset", "titel": "http://purl.org/dc/terms/title"}}' \
    >"$site/terms.jsonld"
harvest own '1 new'
own Bänke
harvest own '1 changed'
asked '200 own.jsonld'
says Bänke fc solo get --about urn:example:own
# A term moves to a context that cannot be had: the entry keeps what it says.
echo '{"@context": ["@HERE@/moved.jsonld", {"Satz": "http://www.w3.org/ns/dcat#Dataset"}],
    "@id": "urn:example:own", "@type": "Satz", "titel": "Bänke"}' >"$site/own.jsonld"
harvest own 'moved.jsonld is unknown, so "titel" would be lost'
says Bänke fc solo get --about urn:example:own

# data.json is found from a front page.
echo '<html><title>Open data</title></html>' >"$site/index.html"
echo '{"conformsTo": "https://project-open-data.cio.gov/v1.1/schema", "dataset": [
    {"identifier": "trees", "title": "Trees", "description": "{{description}}"}]}' >"$site/data.json"
add county '' '1 new'
says Trees fc solo get --about urn:fedcat:data-json:127.0.0.1:trees

# A DataCatalog in a web page lists landing pages, which embed their datasets.
page() { # FILE MEMBERS
    echo "<!DOCTYPE html><script type=\"application/ld+json\">{\"@context\": \"https://schema.org\", $2}</script>" \
        >"$site/$1"
}
page museum.html '"@type": "DataCatalog", "dataset": ["@HERE@/paintings.html"]'
page paintings.html '"@type": "Dataset", "name": "Paintings",
    "distribution": {"@type": "DataDownload", "contentUrl": "@HERE@/paintings.csv"}'
add museum museum.html '1 new'
says paintings.csv fc solo get --about "$url/paintings.html"

# DKAN has no package_search (GetDKAN/open_data_schema_map, open_data_schema_ckan.module).
mkdir -p "$site/dkan/api/3/action"
packages=dkan/api/3/action/current_package_list_with_resources
echo '{"help": "Return a list", "success": true, "result": [[{"id": "w1", "name": "wells",
    "title": "Wells", "state": "Active", "private": true, "type": "Dataset",
    "metadata_modified": "2024-05-01"}]]}' >"$site/$packages"
check() { says "$1" "$FEDCAT" source check "$url/$2" --any-address; } # WORDS PATH
for path in dkan dkan/api/3 dkan/api/3/action/package_list; do
    check '1 entr' "$path"
done
add dkan "$packages" '1 new'
says Wells fc solo get --about "$url/dkan/dataset/w1"

# A refusal is explained as one.
for refusal in '401 requires a token' '403 refused access: it may block' '451 for legal reasons'; do
    echo "${refusal%% *}" >"$site/$packages.status"
    check "${refusal#* }" "$packages"
    harvest dkan "${refusal#* }"
done
echo 403 >"$site/closed.ttl.status"
says 'refused access.*(status 403)' fc solo source add "$url/closed.ttl" --any-address
echo '<!DOCTYPE html><title>Just a moment...</title>' >"$site/$packages"
for status in 200 403; do
    echo $status >"$site/$packages.status"
    check bot-protection "$packages"
    harvest dkan bot-protection
done
says Wells fc solo get --about "$url/dkan/dataset/w1"
says 'import reads only files' fc solo import "$url/closed.ttl"
rm "$site/data.json"
echo 403 >"$site/catalog.ttl.status"
check "refused access to $url/catalog.ttl" ''

# A nameless dataset keeps its key when it gains an identifier.
berths() { # MEMBERS
    echo "{\"dataset\": [{$1 \"title\": \"Berths\", \"description\": \"All\",
        \"publisher\": \"Port\", \"accessLevel\": \"public\"}]}" >"$SCRATCH/data.json"
}
berths ''
says '1 new' fc solo import "$SCRATCH/data.json"
berths '"identifier": {"@id": "https://port.example/1"},'
says '0 new, 1 changed' fc solo import "$SCRATCH/data.json"
