#!/bin/bash
# Two members use the same IRIs. Each dataset keeps its own files, and the owner's entry is served.
. "$(dirname "$0")/../lib.sh"

found hub city
start city
site=$(sed -n 's/.*answers at //p' "$SCRATCH/hub.log" | tail -n 1)
cd "$SCRATCH" || exit

context='"@context":{"dcat":"http://www.w3.org/ns/dcat#","dct":"http://purl.org/dc/terms/"}'
publish() { # NODE KEY DISTRIBUTIONS
    echo "{$context,\"@id\":\"$2\",\"@type\":\"dcat:Dataset\",\"dct:title\":\"By $1\",
        \"dcat:distribution\":[$3]}" | fc "$1" publish - >/dev/null 2>&1
}
file() { # NODE IRI [URL]
    echo "{\"@id\":\"$2\",\"@type\":\"dcat:Distribution\",\"dct:license\":{\"@id\":\"urn:licence:$1\"},
        \"dcat:downloadURL\":{\"@id\":\"${3:-urn:download:$1}\"}}"
}
values() { # SUBJECT PROPERTY, in all.nt
    awk -v s="$1" -v p="$2>" '$1 == s && index($2, p) { print $3 }' all.nt
}
# files KEY: the licence and access URL of each distribution, sorted
files() {
    for node in $(values "<$1>" '#distribution'); do
        echo "$(values "$node" /license | xargs)$(values "$node" '#accessURL' | xargs)"
    done | LC_ALL=C sort | xargs
}
has_records() { [ "$(curl -fsS "$site/dcat/catalog.ttl" | grep -c primaryTopic)" = "$1" ]; }
serves() { curl -fsS "$site/$1" | grep "By $2"; }

# The hub's copy comes first.
copy=https://city.example/copied
record="oai?verb=GetRecord&metadataPrefix=oai_dc&identifier=$copy"
publish hub $copy "$(file hub urn:file:copied)"
eventually 30 serves "$record" hub
sleep 1
since=$(date -u +%FT%TZ)
publish city $copy "$(file city urn:file:copied)"
eventually 30 serves "dcat/catalog.ttl" city
eventually 30 serves "$record" city
eventually 30 serves "dcat/catalog.ttl?modified_since=$since" city

# Each describes a file in its own domain, one in the other's, and one in nobody's.
for node in hub city; do
    publish $node "urn:set:$node" "$(file $node https://city.example/csv),
        $(file $node https://hub.example/csv https://hub.example/csv),$(file $node urn:file:csv)"
done
# The hub publishes the city's file as an entry, and describes one that the city only links.
publish city urn:set:taken "$(file city https://city.example/taken),{\"@id\":\"urn:file:linked\"}"
publish hub https://city.example/taken "$(file hub urn:file:linked)"
eventually 30 has_records 6

fc hub export --format dcat-turtle >export.ttl 2>/dev/null
curl -fsS "$site/dcat/catalog.ttl" >dcat.ttl
for export in export.ttl dcat.ttl; do
    "$FEDCAT" convert $export --to ntriples >all.nt 2>/dev/null
    for node in hub city; do
        own="<urn:licence:$node><urn:download:$node>"
        [ "$(files "urn:set:$node")" = "<urn:licence:$node><https://hub.example/csv> $own $own" ] ||
            fail "$export: $node has $(files "urn:set:$node")"
        [ "$(values "<https://$node.example/csv>" /license)" = "<urn:licence:$node>" ]
    done
    [ "$(files $copy)" = "<urn:licence:city><urn:download:city>" ]
    [ "$(values '<urn:file:copied>' /license)" = "<urn:licence:city>" ]
    [[ "$(files urn:set:taken)" = *"<urn:licence:city><urn:download:city>"* ]]
    [[ "$(files urn:set:taken)" != *hub* ]]
    [ "$(files https://city.example/taken)" = "<urn:licence:hub><urn:download:hub>" ]
done
