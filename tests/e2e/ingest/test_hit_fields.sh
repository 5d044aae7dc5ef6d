#!/bin/bash
# search --json gives a hit's licences, formats and dates, as the API does.
. "$(dirname "$0")/../lib.sh"

found solo
cd "$SCRATCH" || exit
shows() { # QUERY JQ-FILTER EXPECTED
    local shown
    shown=$(fc solo search "$1" --json | jq -c ".hits[0] | $2")
    [ "$shown" = "$3" ] || fail "$1 has $shown, not $3"
}

cat >offers.ndjson <<'END'
{"id":"urn:x:roads","type":"Dataset","title":"Roads","license":"Own terms","modified":"2019-12-04","distribution":[{"format":"XML"}]}
{"id":"urn:x:wall","name":"Firewall","isSellable":true,"validFor":{"endDateTime":"2018-03-25T10:30"}}
END
jq -nc '{id: "urn:x:many", type: "Dataset", title: "Many", modified: "2020-01-02",
         distribution: [range(2000) | {format: "own format number \(.)"}]}' >>offers.ndjson
fc solo publish offers.ndjson

check() {
    shows roads '[.licenses, .formats, .modified]' '[["Own terms"],["XML"],"2019-12-04"]'
    shows firewall '[.valid_until, .warnings]' '["2018-03-25T10:30:00Z",["expired"]]'
    shows many '[.modified, (.formats | length > 500)]' '["2020-01-02",true]'
}
check
stop solo
check
