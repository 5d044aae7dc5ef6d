#!/bin/bash
# search --follow conforms: waits for each verdict, however late it comes, and shows it.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit

put() { # NAME MEMBERS
    echo "{\"@id\": \"urn:$1\", \"@type\": \"http://www.w3.org/ns/dcat#Dataset\" $2}" |
        "${PROGRAM[two]:-$FEDCAT}" publish --force=unconfirmed --quiet --ndjson - --home two >/dev/null 2>&1
}
rules() { # PROPERTY that a dataset must have
    echo "@prefix sh: <http://www.w3.org/ns/shacl#> .
<urn:shape> sh:targetClass <http://www.w3.org/ns/dcat#Dataset> ;
    sh:property [ sh:path <$1> ; sh:minCount 1 ] ." >shapes.ttl
    fc one rules add shapes.ttl --key alice.key --key bruno.key --submit --quiet --out rule.fcr \
        >/dev/null 2>&1
}
round=0
follows() { # only what comes after the first request is reported
    put marker ", \"urn:round\": $((round += 1))"
    grep -q urn:marker followed
}

found one two
echo 0 >skew
if [ -n "${SKEW:-}" ]; then
    printf '#!/bin/bash\nSKEW_FILE=%q LD_PRELOAD=%q exec %q "$@"\n' "$SCRATCH/skew" "$SKEW" "$FEDCAT" >ahead
    chmod +x ahead
    PROGRAM["two"]=$SCRATCH/ahead
fi
start two
rules urn:title
eventually 60 same_digest one two
refused 2 'cannot follow conforms:pending' fc two search conforms:pending --follow
"$FEDCAT" search conforms:no --follow --json --home two >followed &
# shellcheck disable=SC2034 # lib.sh ends it
PID["follower"]=$!
eventually 60 follows

# The node learns of new rules, but gets their files only two minutes after two entries.
stop two
rules urn:name
stop one
fc two submit rule.fcr --quiet >/dev/null
start two
put good ', "urn:name": "Rain"'
put late ', "urn:title": "Wind"'
echo 120 >skew
sleep 2 # lets the follower poll; it must pass over neither entry
start one
eventually 60 grep -q urn:late followed
got=$(jq -r 'select(.key != "urn:marker") | .key + " " + .conforms' followed)
[ "$got" = "urn:late no" ] || fail "followed: $got"
