#!/bin/bash
# `fedcat nodes` prints a table on a terminal, and the released lines to a script.
. "$(dirname "$0")/../lib.sh"
tests=$(realpath "$(dirname "$0")/..")
cd "$SCRATCH" || exit

table() { python3 "$tests/type_at_prompts.py" "" "$FEDCAT" nodes --home hub >out; }
shows() {
    table
    grep -Eq "$1" out
}

found hub shop
start shop
eventually 60 shows "Operator of shop +DE +in sync "
grep -Eq "^NODE +OPERATOR +COUNTRY +LINK +RELEASE +PRIVACY" out || fail "no headings: $(cat out)"
grep -Eq "Operator of hub +DE +this node " out || fail "this node is not marked: $(cat out)"
stop shop
eventually 60 shows "Operator of shop +DE +(connecting|not linked) "
stop hub
shows "Operator of shop +DE +- " || fail "a stopped node claims to know its links: $(cat out)"

fc hub nodes >out 2>/dev/null
[ "$(grep -Ec "^[0-9a-f]{12}  Operator of (hub|shop) +[0-9]" out)" = 2 ] || fail "a script gets: $(cat out)"
[ "$(wc -l <out)" = 2 ] || fail "a script gets headings"
