#!/bin/bash
# publish and import print each kind of warning once, and publish the documents all the same.
. "$(dirname "$0")/../lib.sh"

found solo
for i in 1 2 3; do
    printf '{"@context":"https://unknown.example/c","@id":"urn:x:%s","@type":"Dataset"}\n' $i
done >"$SCRATCH/sets.ndjson"
fc solo publish "$SCRATCH/sets.ndjson" >"$SCRATCH/out" 2>"$SCRATCH/err"
grep -q "3 published" "$SCRATCH/out" || fail "$(cat "$SCRATCH/out")"
grep -q "sets.ndjson:1 and 2 more: no title" "$SCRATCH/err" || fail "$(cat "$SCRATCH/err")"
grep -q "context https://unknown.example/c is unknown" "$SCRATCH/err" || fail "no context"
[ "$(grep -c warning: "$SCRATCH/err")" = 2 ] || fail "not summarised: $(cat "$SCRATCH/err")"

cat >"$SCRATCH/rivers.ttl" <<'TURTLE'
@prefix dcat: <http://www.w3.org/ns/dcat#> .
<https://water.example/rivers> a dcat:Dataset ; dcat:title "Rivers" .
TURTLE
fc solo import --dry-run "$SCRATCH/rivers.ttl" >/dev/null 2>"$SCRATCH/err"
grep -q "warning: " "$SCRATCH/err" || fail "a dry run does not warn"
fc solo import "$SCRATCH/rivers.ttl" >/dev/null 2>"$SCRATCH/err"
grep -q 'rivers: .*dcat#title is not in its vocabulary and was read as "title"' "$SCRATCH/err" ||
    fail "$(cat "$SCRATCH/err")"
fc solo get --about https://water.example/rivers >"$SCRATCH/out"
grep -q Rivers "$SCRATCH/out" || fail "the misspelt title is lost"
