#!/bin/bash
# Federations that follow each other's event streams, two of them and a ring of three: what one deletes
# goes everywhere and does not come back; what another has of itself stays.
. "$(dirname "$0")/../lib.sh"

all=$SCRATCH
at() { # FEDERATION COMMAND...: on its node
    local node=$1
    shift
    "$FEDCAT" "$@" --home "$all/$node/$node"
}
put() { # FEDERATION NUMBER...: datasets that it has of itself
    local name=$1
    shift
    for i in "$@"; do
        echo '{"@context":{"dcat":"http://www.w3.org/ns/dcat#","dct":"http://purl.org/dc/terms/"},' \
            "\"@id\":\"https://data.example/$i\",\"@type\":\"dcat:Dataset\",\"dct:title\":\"$i of $name\"," \
            '"dct:description":"x"}' >"$all/$i.json"
        at "$name" publish "$all/$i.json" >/dev/null
    done
}
follow() { # FEDERATION OTHER [PATH]
    at "$1" source add "$(sed -n 's/.*answers at //p' "$all/$2/$2.log" | tail -n 1)${3:-/ldes}" --name "$2" \
        --any-address >/dev/null 2>&1
}
rounds() { # all read each other, twice, whoever deleted first
    for pair in $followed $followed; do
        at "${pair%:*}" source run "${pair#*:}" >"$all/run" 2>&1 || true
    done
}
has() { # FEDERATION WORDS: the numbers of its entries
    [ "$(at "$1" list --json | sed 's|.*data.example/\([0-9]*\)".*|\1|' | sort | tr '\n' ' ')" = "$2 " ]
}
settled() { # WORDS: they all have these
    rounds
    for name in $federations; do
        has "$name" "$1" || return 1
    done
}

for name in here there yonder; do
    mkdir "$all/$name"
    SCRATCH=$all/$name
    found $name
done
SCRATCH=$all
put here 1 2 3 4
put there 2 5 6
put yonder 7

federations='here there' followed='here:there there:here'
follow there here
follow here there
eventually 60 settled '1 2 3 4 5 6'
at there get https://data.example/2 | grep -q '2 of there' || fail "what was there of itself was replaced"
at here delete https://data.example/1 >/dev/null
eventually 60 settled '2 3 4 5 6'

federations='here there yonder' followed='here:yonder here:there there:here yonder:there'
follow yonder there /dcat/catalog.ttl # which says it, too
follow here yonder
eventually 60 settled '2 3 4 5 6 7'
at here delete https://data.example/3 >/dev/null
at there delete https://data.example/5 >/dev/null
eventually 60 settled '2 4 6 7'
settled '2 4 6 7' || fail "something came back"

# both had it of themselves: the other's comes with its next change, and goes when that deletes it, too
at here delete https://data.example/2 >/dev/null
put there 8
from_there() {
    rounds
    at here get https://data.example/2 2>/dev/null | grep -q '2 of there'
}
eventually 60 from_there
at there delete https://data.example/2 >/dev/null
eventually 60 settled '4 6 7 8'
settled '4 6 7 8' || fail "it came back"
