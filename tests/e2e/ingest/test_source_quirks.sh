#!/bin/bash
# Sources whose software departs from the standards: DKAN 2, EDC, pycsw 2 and GeoNetwork 4.0.
. "$(dirname "$0")/../lib.sh"
export no_proxy='*'

port=$(new_port)
site=http://127.0.0.1:$port
python3 "$(dirname "$0")/../serve_quirks.py" "$port" "$SCRATCH" 2>"$SCRATCH/site.log" &
# shellcheck disable=SC2034 # lib.sh ends these processes
PID["site"]=$!
eventually 60 curl -fs "$site/North/data.json"
found solo
stop solo
cd "$SCRATCH" || exit

add() { fc solo source add "$2" --name "$1" --any-address --quiet "${@:3}" >out; }
says() { grep -q -- "$1" out || fail "no \"$1\" in: $(cat out)"; }
keys_are() { # PATTERN KEY...: the public keys that match, without DKAN's common prefix
    local keys
    keys=$(fc solo list --json | jq -r .key | sed -n "s/^urn:fedcat:data-json://; /$1/p" | sort | xargs)
    [ "$keys" = "${*:2}" ] || fail "keys: $keys, not ${*:2}"
}
dkan='budget\|trees\|salaries'

# Without its address, a DKAN portal gets the keys that all of them got up to release 0.4.
for town in North South; do curl -fso $town.json "$site/$town/data.json"; done
fc solo import North.json >out 2>&1
says 'Give it with --base'
keys_are "$dkan" dkan:budget dkan:trees

# Another portal gets its own keys, and the first keeps its entries, also through edits.
fc solo import South.json --base https://south.example/data.json >out
touch revised
curl -fso North.json "$site/North/data.json"
fc solo import North.json --base https://north.example/data.json >out
says '0 new, 2 changed'
keys_are "$dkan" dkan:budget dkan:trees south.example:budget south.example:trees
fc solo get urn:fedcat:data-json:dkan:budget >out
says https://north.example/data.json
fc solo import North.json --base https://west.example/data.json --dry-run >out
says '2 new, 0 changed'
for key in {dkan,south.example}:{budget,trees}; do fc solo delete "urn:fedcat:data-json:$key" >out; done

# A restricted entry does not become public under a new key.
fc solo reading-key new >out 2>&1
fc solo import North.json --for members >out 2>&1
expect 3 fc solo import North.json --base https://north.example/data.json >out 2>&1
keys_are "$dkan"
for key in dkan:{budget,trees}; do fc solo delete "urn:fedcat:data-json:$key" >out; done

# A source adopts the entries of its own portal only, with and without its token.
fc solo import North.json >out 2>&1
echo secret >token
add south "${site/127.0.0.1/localhost}/South/data.json"
add north "$site/North/data.json" --token-file "$SCRATCH/token" --for members
expect 3 fc solo source run south >out 2>&1
says 'no source owns them'
for _ in 1 2; do
    fc solo source run north >out 2>&1 || fail "$(cat out)"
    fc solo source run south --anew >out 2>&1 || fail "$(cat out)"
    keys_are "$dkan" dkan:budget dkan:trees localhost:budget localhost:trees
    [ "$(fc solo source list --json | jq 'select(.name == "north") | .restricted')" = 1 ] ||
        fail "$(fc solo source list --json)"
done

# A connector in two data spaces. Its ETag is not sent with the next request, which is a POST.
add health "$site/edc/health"
for _ in 1 2; do fc solo source run health >out; done
keys_are '\/edc\/' "$site/edc/health#health"
fc solo source check "$site/edc" --any-address >out 2>&1
says 'the data space at /edc/health'
touch left
expect 2 fc solo source run health >out 2>&1
says 'at the endpoint that was given'
keys_are '\/edc\/' "$site/edc/health#health"

# A wrong length of compressed responses.
add pycsw "$site/pycsw"
fc solo source run pycsw >out
keys_are '^urn:example:3:' urn:example:3:{1,2,3}

# A server that asks for a long rest gets it, up to a day, also if only its group's records are read.
add grouped "$site/East/data.json" --for members
for row in pycsw:12:12 pycsw:100:24 grouped:12:12; do
    IFS=: read -r name asked hours <<<"$row"
    echo $((asked * 3600)) >./wait
    expect 1 fc solo source run "$name" >out 2>&1
    next=$(date -d "$(fc solo source list --json | jq -r "select(.name == \"$name\") | .next")" +%s)
    [ $(((next - $(date +%s) + 1800) / 3600)) = "$hours" ] || fail "$row: next at $(date -d "@$next")"
done
rm wait

# A total that may be a limit of the server.
add capped "$site/geonetwork"
expect 3 fc solo source run capped >out 2>&1
says 'exactly 10,000.*may have more'
