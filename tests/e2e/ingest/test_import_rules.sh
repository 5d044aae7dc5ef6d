#!/bin/bash
# Spreadsheets and price lists are checked against the federation's rules, as catalogues are.
# shellcheck disable=SC2154 # labels.sh sets e2e
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/labels.sh
. "$(dirname "$0")/../labels.sh"

imports() { # STATUS WORDS ARGUMENT...
    expect "$1" fc shop import "${@:3}" >out 2>&1
    grep -q -- "$2" out || fail "line ${BASH_LINENO[0]}: no \"$2\" in: $(cat out)"
}

found shop
eventually 60 fc shop reading-key new
cat >shapes.ttl <<'END'
@prefix sh: <http://www.w3.org/ns/shacl#>.
@prefix dct: <http://purl.org/dc/terms/>.
<urn:datasets> sh:targetClass <http://www.w3.org/ns/dcat#Dataset>;
  sh:property [sh:path dct:description; sh:minCount 1].
<urn:services> sh:targetClass <http://www.w3.org/ns/dcat#DataService>, <https://w3id.org/gaia-x/development#ServiceOffering>;
  sh:property [sh:path dct:creator; sh:minCount 1].
END
decide shop rules add shapes.ttl
eventually 60 eval "fc shop rules list --json | jq -e '.state == \"in_force\"'"
printf '%s\n' ID,Title,Type,Description 'trees,Trees,Dataset,All street trees' >good.csv
printf '%s\n' ID,Title,Type,Description 'parks,Parks,Dataset,All parks' 'beds,Beds,Dataset,' >bad.csv
cp "$e2e/price-lists/linode.json" list.json

before=$(digest shop)
imports 5 "dct:description is missing" --strict bad.csv
imports 5 "dct:description is missing" --strict bad.csv --for members
imports 5 "dct:creator is missing" --strict list.json
imports 0 "1 of 2 documents does not conform" --dry-run bad.csv
is "$before" digest shop

imports 0 "1 new" --strict good.csv
imports 0 "1 of 2 documents does not conform" bad.csv
grep -q "2 new" out || fail "the rows were not imported: $(cat out)"
imports 0 "do not conform" list.json

# A row is checked as the document that results from its edit.
printf '%s\n' ID,Title 'trees,Street trees' >edit.csv
imports 0 "1 changed" --strict edit.csv
