#!/bin/bash
# A version that takes longer on a slow line than any timeout arrives once, over the first link.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../line.sh"
cd "$SCRATCH" || exit

port=$(new_port) line_port=$(new_port) http_port=$(new_port)
start_line "$line_port" "$port"
fc hub setup --federation Example --name Hub --country DE --url https://hub.example \
    --address "127.0.0.1:$line_port" --listen "tcp://127.0.0.1:$port" --http "$http_port" >said 2>&1
start hub
fc edge join "http://127.0.0.1:$http_port" --federation "$(fc hub status --json | jq -r .federation)" \
    --name Edge --country DE --url https://edge.example --address none --http "$(new_port)" >said 2>&1
fc hub review --yes >said 2>&1
start edge
has_both_feeds() { same_digest hub edge && [ "$(fc edge peers --json | field state)" = open ]; }
eventually 60 has_both_feeds

echo 36000 >line/rate
calls=$(<line/calls)
readings slow 440 5000 >readings.ndjson # 1.7 MB on the line, which takes 47 s
fc hub publish --quiet readings.ndjson
eventually 150 same_digest hub edge
[ "$(<line/calls)" = "$calls" ] || fail "the node gave up its link"
received=$(fc edge status --json | jq .bytes_in)
[ "$received" -lt 2000000 ] || fail "the node received $received bytes"
