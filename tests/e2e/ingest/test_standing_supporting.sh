#!/bin/bash
# The rows of a register do not bury offers, in any interface.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../standing.sh"

mcp_hits() {
    curl -s "$NODE/mcp" -H 'Content-Type: application/json' -d '{"jsonrpc": "2.0", "id": 1,
        "method": "tools/call", "params": {"name": "search", "arguments": '"$1"'}}' |
        jq '.result.structuredContent.total'
}
at_terminal() { answering "" "$FEDCAT" search "$@" --limit 50 --home hub; }

printf 'ID,Type,Title,Description\nbox,Service,Alpha Box,File storage in the cloud\n' | import_offers
echo 'holder,website,scheme,status,service,number' >register.csv
for i in $(seq 30); do
    echo "Outsider $i Inc.,https://outsider$i.example,ISO 27001,valid,Outsider Cloud $i,$i"
done >>register.csv
quietly register import register.csv --as audit.example

search cloud | jq -e '.total == 31 and .hits[0].name.text == "Alpha Box"' >/dev/null
search cloud limit=100 | jq -e '[.hits[].country] | unique == [null, "FR"]' >/dev/null
finds "cloud country:DE" ""
finds "cloud -kind:other" box
search cloud sort=newest | jq -e '.hits[0].kind == "other"' >/dev/null
curl -s "$NODE/v1/search.atom?q=cloud&limit=1" | grep -q "Alpha Box" || fail "the feed begins with a row"

[ "$(mcp_hits '{"query": "cloud"}')" = 1 ] || fail "MCP lists rows unasked"
[ "$(mcp_hits '{"query": "cloud", "supporting": true}')" = 31 ] || fail "MCP lacks the rows"

[ "$(at_terminal cloud | grep -c urn:fedcat:register)" = 0 ] || fail "a terminal lists rows unasked"
[ "$(at_terminal cloud --supporting | grep -c urn:fedcat:register)" = 30 ] || fail "--supporting lacks the rows"
fc hub search cloud --limit 50 >out
[ "$(grep -c urn:fedcat:register out)" = 30 ] || fail "a program no longer gets the rows"
sed -n 2p out | grep -q "Alpha Box" || fail "the command begins with a row: $(head -n 3 out)"
