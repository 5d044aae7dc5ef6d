#!/bin/bash
# Two nodes keep one Virtuoso in step, one with SPARQL Update and one with the Graph Store Protocol.
. "$(dirname "$0")/../lib.sh"
require virtuoso-t
. "$(dirname "$0")/../virtuoso.sh"
here=$(cd "$(dirname "$0")/.." && pwd)
cd "$SCRATCH" || exit
launch_virtuoso
found one two
start two
governors=(--key alice.key --key bruno.key --submit --quiet)

configure() { # NODE LINE...: its section "sparql"
    sed -i '/^sparql:/,$d' "$1/fedcat.yaml"
    printf 'sparql:\n' >>"$1/fedcat.yaml"
    printf '  %s\n' "${@:2}" >>"$1/fedcat.yaml"
    kill -HUP "${PID[$1]}"
}
login=("user: dba" "password_file: password")
by_update=("update: $STORE/sparql-auth" "graph_prefix: 'urn:one:'" "${login[@]}")
by_graphs=("graph_store: $STORE/sparql-graph-crud-auth" "graph_prefix: 'urn:two:'" "${login[@]}")
put() { # NODE NAME TITLE [MORE JSON]
    jq -n --arg name "$2" --arg title "$3" --argjson more "${4:-null}" '{"@context": {
        dcat: "http://www.w3.org/ns/dcat#", dct: "http://purl.org/dc/terms/"},
        "@id": "https://data.example/\($name)", "@type": "dcat:Dataset", "dct:title": $title,
        "dct:description": "A table.", "dcat:distribution": {"@type": "dcat:Distribution",
        "dcat:accessURL": {"@id": "https://data.example/\($name).csv"}}} + $more' >entry.json
    fc "$1" publish entry.json "${@:5}" >/dev/null 2>&1
}
has() { # NODE TITLE...: exactly these
    [ "$(ask "SELECT ?title { GRAPH ?g { ?d dct:title ?title }
        FILTER STRSTARTS(STR(?g), 'urn:$1:') }")" = "$(printf '%s\n' "${@:2}")" ]
}
both_have() {
    eventually 60 has one "$@"
    eventually 60 has two "$@"
}
reports() { # NODE CONDITION
    fc "$1" status --json | jq -e ".sparql | $2"
}
# A node writes its position after the graphs, and overlooks a loss that happens in between.
has_finished() { # NODE GRAPHS
    eventually 60 reports "$1" ".state == \"in step\" and .graphs == $2"
}

# Wrong credentials are reported, and the file is read again.
put one a Alpha
put one b Beta
put two a "Alpha of two"
await_virtuoso
update 'INSERT DATA { GRAPH <urn:other> { <urn:s> <urn:p> "not ours" } }'
echo wrong | tee one/password >two/password
configure one "${by_update[@]}"
configure two "${by_graphs[@]}"
eventually 60 reports one '.state == "failing" and (.error | test("401.*credentials"))'
printf '\xef\xbb\xbfdba\r\n' | tee one/password >two/password
both_have Alpha "Alpha of two" Beta
[ "$(ask 'SELECT ?name { GRAPH ?g { ?g foaf:primaryTopic ?d ;
    <http://www.w3.org/ns/prov#wasAttributedTo> ?by . ?by foaf:name ?name .
    ?d dct:title "Alpha of two" ; dcat:distribution/dcat:accessURL ?url } }' | uniq)" = \
    "Operator of two" ] || fail "the origin or the distribution is missing"

# Text stays text. A refused entry loses its old graph and blocks no other.
# shellcheck disable=SC1003 # it ends with a backslash
text='Q" } }; DROP GRAPH <urn:other> # \u0022 \\U é 😀 %{x} ^{y}^ \'
put one a "$text"
put one b Broken '{"dct:spatial": {"dcat:geometry": {"@value": "POLYGON((x",
    "@type": "http://www.opengis.net/ont/geosparql#wktLiteral"}}}'
put one c Gamma
fc one reading-key new >/dev/null 2>&1
fc one group new partners "Operator of one" >/dev/null 2>&1
put one d Restricted null --for partners
eventually 60 has one "Alpha of two" Gamma "$text"
eventually 60 reports one '.state == "in step" and .graphs == 3 and .refused == 1 and
    .refusals[0].key == "https://data.example/b"'
fc one status | grep -q 'data.example/b: .*geometry' || fail "status does not name the entry"
curl -fsS "$(sed -n 's/.*answers at //p' one.log | tail -n 1)/metrics" >metrics
grep -qx 'fedcat_sparql_refused_entries 1' metrics || fail "no metric"
put one b Beta
both_have "Alpha of two" Beta Gamma "$text"
eventually 60 reports one '.refused == 0 and .refusals == []'

# Takedowns of one part of a large dataset: local, lifted, and by the governors.
tiles=https://data.example/tiles
{
    echo "@prefix dcat: <http://www.w3.org/ns/dcat#>. @prefix dct: <http://purl.org/dc/terms/>."
    echo "<$tiles> a dcat:Dataset; dct:title \"Tiles\"."
    padding=$(printf 'tile %.0s' {1..2400})
    for i in {1..100}; do
        echo "<$tiles> dcat:distribution [ dct:description \"$padding\"; dcat:downloadURL <$tiles/$i> ]."
    done
} >tiles.ttl
fc one import --quiet tiles.ttl >/dev/null 2>&1
part=$(fc one get $tiles | grep -o 'https://[^"]*fedcat-part-[01]*' | sed -n 1p)
rest=$((100 - $(fc one get "$part" | grep -o "$tiles/[0-9]*" | sort -u | wc -l)))
[ "$rest" -lt 100 ] || fail "the part has no files"
has_files() { # NODE COUNT
    [ "$(ask "SELECT ?url { GRAPH ?g { ?d dcat:downloadURL ?url }
        FILTER STRSTARTS(STR(?g), 'urn:$1:') }" | wc -l)" = "$2" ]
}
eventually 60 has_files two 100
fc two takedown "Operator of one" "$part" --local --quiet
eventually 60 has_files two "$rest"
fc two takedown "Operator of one" "$part" --local --lift --quiet
for node in one two; do eventually 60 has_files $node 100; done
fc one takedown "Operator of one" "$part" "${governors[@]}" >/dev/null 2>&1
for node in one two; do eventually 60 has_files $node "$rest"; done
fc one delete $tiles >/dev/null

# A local takedown of a whole entry, and the node's own privacy setting.
fc two takedown "Operator of one" https://data.example/b --local --quiet
eventually 60 has two "Alpha of two" Gamma "$text"
fc two takedown "Operator of one" https://data.example/b --local --lift --quiet
both_have "Alpha of two" Beta Gamma "$text"
cp two/fedcat.yaml public.yaml
sed -i 's/^http:.*/&\n  private: true/' two/fedcat.yaml
kill -HUP "${PID[two]}"
eventually 60 has two
eventually 60 reports two '.state == "withheld"'
cp public.yaml two/fedcat.yaml
kill -HUP "${PID[two]}"
both_have "Alpha of two" Beta Gamma "$text"

# Changes while the store is down: a deletion and a takedown.
stop virtuoso
fc one delete https://data.example/a >/dev/null
fc one takedown "Operator of one" https://data.example/c "${governors[@]}" >/dev/null 2>&1
eventually 60 reports one '.state == "failing"'
launch_virtuoso
await_virtuoso
both_have "Alpha of two" Beta

# The store loses everything of one node's.
for node in one two; do has_finished $node 2; done
update "$(ask "SELECT DISTINCT ?g { GRAPH ?g { ?s ?p ?o } FILTER STRSTARTS(STR(?g), 'urn:one:') }" |
    sed 's/.*/DROP SILENT GRAPH <&>/' | paste -sd';')"
eventually 60 has one "Alpha of two" Beta

# A private federation: entries are withdrawn, unless the operator consents.
configure two "${by_graphs[@]}" "allow_private: true"
fc one rules private on "${governors[@]}" >/dev/null 2>&1
put one e Epsilon
eventually 60 has two "Alpha of two" Beta Epsilon
eventually 60 has one
eventually 60 reports one '.state == "withheld"'
# The status must not suggest that the store is empty while graphs are still being dropped.
# This catalogue is too small to catch that moment, so edit the node's saved progress.
warns_while_dropping() {
    jq '.percent = 40' one/sparql.json >halfway.json && cp halfway.json one/sparql.json &&
        [[ $(fc one status) = *"the store may still hold entries, 40% done"* ]]
}
eventually 60 warns_while_dropping
configure one "${by_update[@]}" "allow_private: true"
eventually 60 has one "Alpha of two" Beta Epsilon

# Basic and bearer authentication, and a store that is restored from a backup.
port=$(new_port)
echo "Basic $(printf dba:dba | base64)" >header
python3 "$here/serve_graphs.py" "$port" header &
PID["graphs"]=$!
small=http://127.0.0.1:$port
small_has() {
    [ "$(curl -fsS "$small/all" | sed -n 's/.*title> "\(.*\)" \.$/\1/p' | LC_ALL=C sort)" = \
        "$(printf '%s\n' "$@")" ]
}
configure two "graph_store: $small/store" "${login[@]}" "allow_private: true"
eventually 60 small_has "Alpha of two" Beta Epsilon
has_finished two 3
curl -fsS -X POST "$small/save"
echo "Bearer secret" >header
echo secret >two/token
configure two "graph_store: $small/store" "token_file: token" "allow_private: true"
put one b "Beta 2"
eventually 60 small_has "Alpha of two" "Beta 2" Epsilon
fc one delete https://data.example/e >/dev/null
eventually 60 small_has "Alpha of two" "Beta 2"
has_finished two 2
curl -fsS -X POST "$small/restore"
eventually 60 small_has "Alpha of two" "Beta 2"

# A revocation; then the node is restored to before it, and to before another entry.
stop two
fc one backup backup >/dev/null 2>&1
put one f Phi
fc one revoke "Operator of two" --reason test --remove --out revocation "${governors[@]}" >/dev/null
eventually 60 has one "Beta 2" Phi
stop one
fc one restore --force backup >/dev/null 2>&1
start one
eventually 60 has one "Alpha of two" "Beta 2"

[ "$(ask 'SELECT ?o { GRAPH <urn:other> { ?s ?p ?o } }')" = "not ours" ] || fail "another graph changed"
configure one "${by_update[@]}" "graph_store: $STORE/sparql-graph-crud-auth"
eventually 60 grep "line [0-9]*: sparql needs exactly one of update and graph_store" one.log
stop one
