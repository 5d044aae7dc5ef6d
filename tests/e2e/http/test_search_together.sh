#!/bin/bash
# One dataset that two catalogues hold is one hit of a search, with both; each is found by itself.
. "$(dirname "$0")/../lib.sh"

found one two
start two
dataset() { # FILE KEY
    mkdir -p "$SCRATCH/in"
    cat >"$SCRATCH/in/$1" <<EOF
{"@context": {"dcat": "http://www.w3.org/ns/dcat#", "dct": "http://purl.org/dc/terms/"},
 "@id": "$2", "@type": "dcat:Dataset", "dct:title": "Trees of the city", "dct:identifier": "T1",
 "dct:publisher": {"@id": "https://two.example/office"}}
EOF
}
dataset one.jsonld https://one.example/copies/1
dataset two.jsonld https://two.example/trees
fc one publish "$SCRATCH/in/one.jsonld" >/dev/null
fc two publish "$SCRATCH/in/two.jsonld" >/dev/null
both() { fc one search trees --json | jq -e '.total == 2'; }
eventually 60 fc one get https://two.example/trees # the entry can arrive before its document
eventually 60 both

# for people: the publisher's, and who else has it
fc one search trees >"$SCRATCH/out"
[ "$(grep -c '^Trees of the city' "$SCRATCH/out")" = 1 ] || fail "$(cat "$SCRATCH/out")"
grep -q '^  https://two.example/trees' "$SCRATCH/out"
grep -q '^  also by Operator of one: https://one.example/copies/1$' "$SCRATCH/out"
fc one search trees 'participant:"Operator of one"' | grep -q '^  https://one.example/copies/1'

# for programs as ever, unless they ask for it
site=$(sed -n 's/.*answers at //p' "$SCRATCH/one.log" | tail -n 1)
hits() { curl -fsS "$site/v1/search?q=trees$1" | grep -o '"credential_status"' | wc -l; }
[ "$(hits '')" = 2 ]
[ "$(hits '&together=false')" = 2 ]
[ "$(hits '&together=true')" = 1 ]
curl -fsS "$site/v1/search?q=trees&together=true" |
    grep '"others":\[{"key":"https://one.example/copies/1"' >/dev/null || fail "the other is not named"
! curl -fsS "$site/v1/search?q=trees" | grep '"others"' || fail "nobody asked for others"
curl -fsS -d '{"q": "trees", "together": true}' -H 'Content-Type: application/json' "$site/v1/search" |
    grep '"others"' >/dev/null
[ "$(curl -sS -o /dev/null -w '%{http_code}' "$site/v1/search?q=trees&together=maybe")" = 400 ]

# and on the page
curl -fsS -H 'Accept-Language: en' "$site/search?q=trees" >"$SCRATCH/page.html"
[ "$(grep -c 'class="card hit"' "$SCRATCH/page.html")" = 1 ]
grep -q 'Also from: <a href="[^"]*"><bdi>Operator of one</bdi></a>' "$SCRATCH/page.html" || fail "$(cat "$SCRATCH/page.html")"
