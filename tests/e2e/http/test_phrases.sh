#!/bin/bash
# Every hit satisfies the query's phrases and exclusions, in any order and on any page.
# shellcheck disable=SC2154 # labels.sh sets e2e
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/labels.sh
. "$(dirname "$0")/../labels.sh"
found solo
address=$(sed -n 's|.*answers at http://||p' solo.log | tail -n 1)
python3 "$e2e/phrase_scan.py" entries | fc solo publish --quiet --ndjson - >/dev/null 2>&1
python3 "$e2e/phrase_scan.py" check "$address" >out 2>&1 || fail "$(tail -n 12 out)"

fc solo search --facets=language '"end start"' >out || true
for words in '^at most ' 'counts are not exact' 'took too long' '^more: --next'; do
    grep -q "$words" out || fail "the command does not say '$words': $(cat out)"
done
curl -s "http://$address/search?q=%22end+start%22" >out
for words in 'took too long' 'not exact' 'rel="next"'; do
    grep -q "$words" out || fail "the page does not say '$words'"
done
! grep -q 'Nothing matches' out || fail "the page says that nothing matches"
for _ in $(seq 30); do
    next=$(sed -n 's/.*rel="next" href="\([^"]*\)".*/\1/p' out | sed 's/&amp;/\&/g')
    [ -n "$next" ] || break
    curl -s "http://$address$next" >out
done
grep -q 'no more results' out || fail "the last page does not say so"
curl -s "http://$address/search?q=%22zok+qib%22" | grep 'at most [0-9,]* entries found' >/dev/null ||
    fail "the page has no total"

# A price list in which every machine has both words, and the cheaper half lacks the phrase.
awk 'BEGIN {
    print "ID,Type,Title,Description,Price,Currency,Price unit"
    for (i = 1; i <= 5000; i++) {
        printf "s%d,Service,Machine small-%d,A machine with 1 vCPU and 8 GB RAM.,0.11,EUR,hour\n", i, i
        printf "l%d,Service,Machine large-%d,A machine with 8 vCPU and 32 GB RAM.,1.11,EUR,hour\n", i, i
    }
}' >prices.csv
fc solo import --quiet --decimal point prices.csv >/dev/null 2>&1
summary() { # QUERY
    "$FEDCAT" search --home "$SCRATCH/solo" --json --limit 20 -- "$1" |
        jq -c '[.total, .at_most, (.hits | length), ([.hits[].name.text[8:13]] | unique)]'
}
is '[5000,false,20,["large"]]' summary '"8 vCPU" sort:price'
is '[5000,false,20,["small"]]' summary 'machine -"8 vCPU" sort:-price'

# Neither the words of a query nor the spellings of a word are cut off.
words=$(printf 'zok-%.0s' $(seq 70))
is 0 jq .total <<<"$(fc solo search --json "${words}machine")"
for first in {a..z}; do
    for second in {a..f}; do echo "{\"id\":\"urn:typo:$first$second\",\"name\":\"mmmmmmmm$first$second\"}"; done
done | fc solo publish --quiet --ndjson - >/dev/null 2>&1
is 156 jq .total <<<"$(fc solo search --json 'mmmmmmmm~')"
