#!/bin/bash
# Contexts that the program lacks: from the operator's folder, and from the publisher of a document,
# whose documents are read anew when it changes.
. "$(dirname "$0")/../lib.sh"

found solo
cd "$SCRATCH" || exit
site=$(sed -n 's/.*answers at //p' solo.log | tail -n 1)
eventually 60 curl -fsS "$site/dcat/catalog.ttl"
says() { # NUMBER TEXT: in the catalogue over HTTP, and in the one that is exported
    [ "$(curl -fsS "$site/dcat/catalog.ttl" | grep -cF "$2")" = "$1" ] || fail "HTTP: not $1 of $2"
    [ "$(fc solo export --format dcat-turtle | grep -cF "$2")" = "$1" ] || fail "export: not $1 of $2"
}

# What only a missing context explains is left out, the rest is there.
printf '{"@context":["https://firma.example/terms",{"dcat":"http://www.w3.org/ns/dcat#"}],
"@id":"https://firma.example/weather","@type":"dcat:Dataset","dcat:version":"7","beiname":"Sonne"}' >data.json
fc solo publish data.json >/dev/null 2>err
grep -q 'the context https://firma.example/terms is unknown: .* in 1 document ' err
says 1 'dcat:version "7"'
says 0 '"Sonne"'

# The publisher's own context, and another state of it.
terms() { printf '{"@id":"https://firma.example/terms","@context":{"beiname":"%s"}}' "$1" >terms.json; }
terms http://purl.org/dc/terms/alternative
fc solo publish terms.json >/dev/null
says 1 'dct:alternative "Sonne"'
fc solo publish data.json 2>&1 | grep 'is unknown:' && fail "it is known"
terms http://www.w3.org/2004/02/skos/core#altLabel
fc solo publish terms.json >/dev/null
says 1 'skos:altLabel "Sonne"'
says 0 'dct:alternative "Sonne"'

# A file names no publisher. The operator's folder counts for all.
expect 3 fc solo convert data.json >out 2>err
grep -q 'data.json:1: the context https://firma.example/terms is unknown' err
grep -q 'dcat:version "7"' out
mkdir -p contexts/firma.example
printf '{"@context":{"beiname":"http://xmlns.com/foaf/0.1/nick"}}' >contexts/firma.example/terms.jsonld
printf '\ncontexts: %s\n' "$SCRATCH/contexts" >>solo/fedcat.yaml
fc solo convert data.json | grep -q 'foaf:nick "Sonne"'
fc solo import --dry-run --keep data.json >/dev/null || fail "import needs the folder"
stop solo
start solo
site=$(sed -n 's/.*answers at //p' solo.log | tail -n 1)
eventually 60 curl -fsS "$site/dcat/catalog.ttl"
says 1 'foaf:nick "Sonne"'

# The index uses the folder as it was at the start, and is rebuilt after a change.
printf '{"@context":"https://firma.example/names","@id":"https://firma.example/rain",
"@type":"dcat:Dataset","erster":"Regen","zweiter":"Hagel"}' >rain.json
names() { printf '{"@context":{"%s":"http://purl.org/dc/terms/title"}}' "$1" >contexts/firma.example/names; }
named() { fc solo search --json "name:$1" | grep -F '"total":1,' | grep -qF "\"name\":{\"text\":\"$1\""; }
names erster
fc solo publish rain.json >/dev/null
named Regen && fail "the folder was read again"
stop solo
start solo
eventually 60 named Regen
names zweiter
stop solo
start solo
eventually 60 named Hagel
