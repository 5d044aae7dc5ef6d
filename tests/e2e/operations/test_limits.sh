#!/bin/bash
# Large inputs that fit are answered; a refusal names its limit and its cause.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit

convert() {
    "$FEDCAT" convert "$@" --home "$SCRATCH/none"
}
repeat() { # COUNT TEXT
    python3 -c 'import sys; print(sys.argv[2] * int(sys.argv[1]), end="")' "$1" "$2"
}

# -- canonical form
for i in {1..12}; do for j in {1..12}; do echo "_:n$i <u:p> _:n$j ."; done; done >clique.nt
refused 1 'too similar.*limit of [0-9]* steps.*--max-steps' convert clique.nt --to canonical
echo "<u:s> <u:p> ($(repeat 100 ' 1')) ." >list.ttl
refused 1 'limit of 1000 steps' convert list.ttl --to canonical --max-steps 1000
[ "$(convert list.ttl --to canonical | wc -l)" = 201 ] || fail "a list of equal values"
echo "<u:s> <u:p> ($(repeat 5000 ' 1')) ." >long.ttl
refused 1 'chain.*limit of 2048' convert long.ttl --to canonical
repeat 2 "[] <u:p> $(repeat 29 '[ <u:q> 1 ], ') [ <u:q> 1 ] . " >twins.ttl
[ "$(convert twins.ttl --to canonical --max-steps 100000 | wc -l)" = 120 ] || fail "equal leaves"
# the same bytes as from trying every order of the leaves
repeat 2 "[] <u:p> $(repeat 4 '[ <u:q> 1 ], ') [ <u:q> 2 ] ; <u:r> ( 1 1 1 1 ) . " >few.ttl
convert few.ttl --to canonical | sha256sum |
    grep -q 172be1ac9a6bc32a49dd811d6b85f70f80aef2d62828a360d93ccc307f46fee1 || fail "other canonical bytes"
{ # a long property costs steps
    echo "@prefix l: <u:$(repeat 100000 x)> ."
    for i in {0..19}; do echo "_:n$i l:p _:n$(((i + 1) % 20)) ."; done
} >ring.ttl
refused 1 'limit of 10000 steps' convert ring.ttl --to canonical --max-steps 10000

# -- text that expands
xml() { # ENTITIES TEXT
    echo "<!DOCTYPE r [$1]><rdf:RDF xmlns:rdf=\"http://www.w3.org/1999/02/22-rdf-syntax-ns#\">
<rdf:Description rdf:about=\"u:s\"><rdf:value>$2</rdf:value></rdf:Description></rdf:RDF>"
}
entities='<!ENTITY e0 "0123456789">'
for i in {1..7}; do entities+="<!ENTITY e$i \"$(repeat 12 "&e$((i - 1));")\">"; done
xml "$entities" '&e7;' >many.rdf
refused 1 'entities expand.*8 MiB' convert many.rdf
xml '<!ENTITY a "&b;"><!ENTITY b "&a;">' '&a;' >round.rdf
refused 1 'recursive entity' convert round.rdf

# -- a node
found solo
truncate -s 513M large.csv
refused 2 'limit of 536870912 bytes' fc solo host large.csv
printf 'name,country,url\n%s,FR,https://a.example\nB,FR,https://a.example\n' "$(repeat 513 n)" >bad.csv
expect 2 fc solo host bad.csv 2>err
grep -q 'row 2.*at most 512 bytes' err || fail "$(cat err)"
grep -q 'row 3.*duplicate of row 2' err || fail "$(cat err)"

echo "{\"id\":\"u:dense\",\"name\":\"wombat\",\"x\":[0$(repeat 340000 ',{}')]}" >dense.json
fc solo publish dense.json >/dev/null
fc solo search wombat | grep -q u:dense || fail "a document with many values is not found"

# -- what is not checked is not verified
eventually 60 grep -q "answers at" solo.log
url() {
    sed -n 's/.*answers at //p' "$SCRATCH/$1.log" | tail -n 1
}
token=$(fc solo token new all --any --json --quiet | field token)
verify() { # GRAPH WORDS
    echo "{\"id\":\"u:list\",\"@graph\":[$1]}" >list.json
    curl --silent --noproxy '*' --output page --data-binary @list.json --oauth2-bearer "$token" \
        --header 'Content-Type: application/json' "$(url solo)/xfsc/verification"
    grep -q "$2" page || fail "$(cat page)"
}
signed='{"id":"u:last","credentialSubject":{"id":"u:s"},"proof":{"type":"UnknownSuite"}}'
verify "$(repeat 2000 'null,') $signed" UnknownSuite
verify "$(repeat 12 '[') $signed $(repeat 12 ']')" 'wrapped more than 4 times'

# -- a Dataspace filter that is too long for a link
python3 - >offers.ndjson <<'END'
import json
for i in range(5):
    print(json.dumps({
        "@context": {"dcat": "http://www.w3.org/ns/dcat#", "odrl": "http://www.w3.org/ns/odrl/2/"},
        "@id": f"https://offers.example/{i:080}", "@type": "dcat:Dataset",
        "dcat:distribution": [{"dcat:downloadURL": {"@id": f"https://f.example/{k}"}}
                              for k in range(300)],
        "odrl:hasPolicy": {"@type": "odrl:Offer",
                           "odrl:permission": [{"odrl:action": {"@id": "odrl:use"}}]}}))
END
fc solo publish offers.ndjson >/dev/null
ask() { # VALUES [QUERY]: the answer is in page, its header in head
    python3 - "$1" >request <<'END'
import json, sys
ids = [f"https://offers.example/{i:080}" for i in range(1, 1 + int(sys.argv[1]))]
criterion = {"operandLeft": "id", "operator": "in", "operandRight": ids}
print(json.dumps({"@context": ["https://w3id.org/dspace/2025/1/context.jsonld"],
                  "@type": "CatalogRequestMessage",
                  "filter": [{"limit": 2, "filterExpression": [criterion]}] if ids else []}))
END
    curl --silent --noproxy '*' --dump-header head --output page --data-binary @request \
        --header 'Content-Type: application/json' "$(url solo)/dsp/2025-1/catalog/request${2:-}"
}
ids() {
    jq -r '.dataset[]?["@id"]' page
}
# A page ends early at the node's time limit, so the number of pages depends on the machine.
remaining_ids() { # VALUES QUERY
    local query=$2
    for _ in {1..20}; do
        ask "$1" "$query"
        ids
        query=$(sed -n 's/.*\(?continuationToken=[^>]*\)>; rel="next".*/\1/p' head)
        [ -n "$query" ] || return 0
    done
    fail "the pages do not end"
}
ask 1001
grep -q 'at most 1000 values' page || fail "$(cat page)"
ask 1000
grep -q 'beyond the limit of 256' page || fail "distributions are left out without a word"
ids >first
next=$(grep -io '?continuationToken=[^>]*' head)
[ "${#next}" -lt 300 ] || fail "the link carries the filter"
remaining_ids 0 "$next" >second
[ "$(sort first second | grep -o '.$' | xargs)" = "1 2 3 4" ] || fail "pages: $(cat first second)"
stop solo
start solo
ask 0 "$next"
grep -q 'Send the same filter' page || fail "$(cat page)"
remaining_ids 1000 "$next" | cmp - second || fail "the later pages after a restart"
