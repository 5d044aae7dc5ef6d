#!/bin/bash
# Many datasets of two participants, exported as DCAT: all of them, in one order, whether or not the node
# runs; of each, the word of whoever it belongs to, also where the other has an entry under its key.
. "$(dirname "$0")/../lib.sh"

count=300 taken=10
sets() { # OWNER OTHER: its datasets, and some of the other's under another title
    echo "@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> ."
    for number in $(seq $count); do
        echo "<https://$1.example/set/$number> a dcat:Dataset ; dct:title \"Own $1 $number\" ;" \
            "dct:publisher <https://$1.example> ; dcat:distribution [ dct:title \"a\" ], [ dct:title \"b\" ] ."
    done
    for number in $(seq $taken); do
        echo "<https://$2.example/set/$number> a dcat:Dataset ; dct:title \"Taken by $1 $number\" ."
    done
}
export_all() { # FILE [OPTION...]
    fc two export --format dcat-turtle --out "$@" 2>"$SCRATCH/said" || fail "export: $(cat "$SCRATCH/said")"
}
titles() { # FILE WORDS: how many titles begin so
    grep -c "dct:title \"$2 " "$1" || true
}

found one two
start two
sets one two >"$SCRATCH/one.ttl"
sets two one >"$SCRATCH/two.ttl"
for node in one two; do
    fc $node import "$SCRATCH/$node.ttl" >"$SCRATCH/out" 2>&1 || fail "$(cat "$SCRATCH/out")"
    grep -q "$((count + taken)) new, .* 0 failed" "$SCRATCH/out" || fail "$(cat "$SCRATCH/out")"
done
eventually 60 same_digest one two

export_all "$SCRATCH/all.ttl"
grep -q "^$((2 * (count + taken))) entries exported" "$SCRATCH/said" || fail "$(cat "$SCRATCH/said")"
[ "$(titles "$SCRATCH/all.ttl" Own)" = $((2 * count)) ] || fail "own: $(titles "$SCRATCH/all.ttl" Own)"
[ "$(titles "$SCRATCH/all.ttl" Taken)" = 0 ] || fail "taken: $(grep Taken "$SCRATCH/all.ttl" | head -3)"
[ "$(grep -c 'a dcat:Dataset' "$SCRATCH/all.ttl")" = $((2 * count)) ] || fail "not each dataset once"

# its feed alone is its word alone
export_all "$SCRATCH/one-alone.ttl" --participant 'Operator of one'
[ "$(titles "$SCRATCH/one-alone.ttl" Own)" = $count ] || fail "own, alone"
[ "$(titles "$SCRATCH/one-alone.ttl" Taken)" = $taken ] || fail "taken, alone"

stop two
export_all "$SCRATCH/stopped.ttl"
cmp "$SCRATCH/all.ttl" "$SCRATCH/stopped.ttl" || fail "a node that does not run exports otherwise"
fc two import "$SCRATCH/two.ttl" | grep -q " 0 new, 0 changed, $((count + taken)) unchanged" ||
    fail "unchanged datasets, imported while the node does not run"
