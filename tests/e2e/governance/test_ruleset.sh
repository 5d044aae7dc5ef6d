#!/bin/bash
# A rule set from draft to use: two governors on two nodes, strict publishing, the API and XFSC.
. "$(dirname "$0")/../lib.sh"

cd "$SCRATCH" || exit
alice=(--key ./alice.key)
bruno=(--key ./bruno.key)
both=("${alice[@]}" "${bruno[@]}" --submit --quiet --out signed.fcr)

page() { sed -n 's/.*answers at //p' "$1.log" | tail -n 1; }
said() { grep -q -- "$1" out || fail "no \"$1\" in: $(cat out)"; }
is() { jq -e "$1" out >/dev/null || fail "not $1: $(head -c 2000 out)"; }
ask() { # STATUS PATH CURL_OPTION...
    [ "$(curl -s -o out -w '%{http_code}' "${@:3}" "$(page two)$2")" = "$1" ] ||
        fail "$2 did not answer $1: $(head -c 500 out)"
}
fails() { # STATUS TEXT COMMAND...: as refused, for more than one line
    expect "$1" "${@:3}" >out 2>&1
    said "$2"
}
in_force() { [ "$(fc "$1" rules list --json 2>/dev/null | jq -r '[.files[].name] | join(" ")')" = "$2" ]; }
proposed() { fc two review --json | jq -e '.items[0].preview.ruleset.state == "ready"'; }
dataset() { # NAME MEMBERS
    echo "{\"@context\": \"https://terms.example/v1\", \"@id\": \"urn:$1\", \"@type\": \"Set\" $2}" >"$1.json"
}

cat >shapes.ttl <<'END'
@prefix sh: <http://www.w3.org/ns/shacl#>.
<urn:shape> sh:targetClass <http://www.w3.org/ns/dcat#Dataset>;
  sh:property [sh:path <http://purl.org/dc/terms/title>; sh:minCount 1].
END
echo '<urn:code:a> a <http://www.w3.org/2004/02/skos/core#Concept>.' >codes.ttl
echo '{"@context": {"Set": "http://www.w3.org/ns/dcat#Dataset",
  "name": "http://purl.org/dc/terms/title"}, "name": "a note by a generator"}' >terms.jsonld
dataset good ', "name": "Air"'
dataset bad ''
dataset worse ''
files=(shapes.ttl codes.ttl https://terms.example/v1=terms.jsonld --kind dataset)

found one two old
mkdir -p two/contexts/private.example
cp terms.jsonld two/contexts/private.example/v1.jsonld
start two
start old
fc two publish --strict good.json bad.json >/dev/null 2>&1
eventually 60 same_digest one two old
eventually 60 curl -fsS "$(page two)/v1/participants" # refused until the first sync
ask 200 /v1/validate --data-binary @bad.json
is '.rules == null and .verdict == "no_rule"'
for body in '<urn:a> a <urn:b>.' '{"id":' a.b.c ' '; do
    ask 400 /v1/validate --data-binary "$body"
    is '.code == "JSON"'
done
ask 200 /v1/validate --data-binary e30.e30.AA
ask 200 /v1/validate --data-binary '{"jwtCredential":"broken"}'

# A draft that does not load is refused, and one that does can be tried.
echo '<urn:a> <urn:b> {' >broken.ttl
refused 2 "broken.ttl: line 1" fc one rules add broken.ttl "${alice[@]}"
refused 2 "URL=terms.jsonld" fc one rules add terms.jsonld "${alice[@]}"
refused 2 "not in the format" fc one rules set validation shapes.ttl "${alice[@]}"
refused 4 "no file" fc one rules remove shapes.ttl "${alice[@]}"
mkdir other
sed 's/minCount/mincount/' shapes.ttl >other/shapes.ttl
sed 's,http://www.w3.org/ns/shacl,https://www.w3.org/ns/shacl,' shapes.ttl >https.ttl
refused 2 "write sh:minCount" fc one rules try other/shapes.ttl
refused 2 "not in SHACL's namespace" fc one rules try https.ttl
sed 's/minCount/maxCount/' shapes.ttl >other/shapes.ttl
fc one rules try "${files[@]}" >out
said "^1 of 2 entries would not conform; 1 would conform"
said "dct:title"
[ ! -e rule.fcr ] || fail "trying a rule set wrote a record"
in_force one "" || fail "trying a rule set put it in force"

# The second governor sees the change on her own node, and signs there.
printf 'governance:\n  forward_to: ["%s"]\n' "$(page two)" >>one/fedcat.yaml
kill -HUP "${PID[one]}"
eventually 60 grep -q "configuration reloaded" one.log
fc one rules add shapes.ttl --kind dataset -o first.fcr >/dev/null 2>&1
refused 2 "already has another shapes.ttl" fc one rules try other/shapes.ttl --kind service --amend first.fcr
fc one rules try other/shapes.ttl --kind service --remove shapes.ttl --amend first.fcr >out 2>&1
fc one rules try other/shapes.ttl --amend first.fcr >out 2>&1
said "replaces the shapes.ttl of first.fcr"
fc one rules add "${files[@]:1}" --amend first.fcr --reason "titles" >/dev/null 2>&1
fc one review rule.fcr "${alice[@]}" --yes >/dev/null 2>&1
eventually 60 proposed
fc two review "${bruno[@]}" --yes >out 2>&1
said "adds shapes.ttl: shapes for dataset; 1 node shape, 1 property shape"
said "adds terms.jsonld: context https://terms.example/v1"
for node in one two; do eventually 60 in_force $node "codes.ttl shapes.ttl terms.jsonld"; done
fc two rules export exported >/dev/null
cmp exported/shapes.ttl shapes.ttl
judges() { # NODE VERDICT KEY
    fc "$1" search "conforms:$2" --json | jq -e --arg key "$3" '[.hits[].key] == [$key]'
}
eventually 60 judges old yes urn:good
eventually 60 judges old no urn:bad

# Publishing.
fails 5 "dct:title is missing" fc two publish --strict worse.json
expect 4 fc two get urn:worse 2>/dev/null
expect 5 fc two publish --strict good.json worse.json >/dev/null 2>&1
echo '<urn:imported> a <http://www.w3.org/ns/dcat#Dataset>.' >catalogue.ttl
fails 5 "dct:title is missing" fc two import --strict catalogue.ttl
expect 4 fc two get urn:imported 2>/dev/null
fc two import catalogue.ttl >out 2>&1
said "1 of 1 document does not conform"
fc two publish bad.json good.json >out 2>&1
said "1 of 2 documents does not conform"

# The operator's own contexts have no effect.
sed 's/terms.example/private.example/' good.json >private.json
fails 5 "private.example/v1 is not in the rules" fc two publish --strict private.json
ask 200 /v1/validate --data-binary @private.json
is '.reason == "unknown_context"'

# The API.
ask 200 /v1/rules
is '.state == "in_force" and .reason == "titles" and .kinds == ["dataset"]'
ask 200 "$(jq -r '.files[1].href' out)"
cmp out shapes.ttl
ask 200 /v1/validate --data-binary @bad.json
is '.verdict == "violates" and .results[0].code == "min_count" and .results[0].focus == "urn:bad"'
ask 400 /v1/validate --data-binary @shapes.ttl
is '.detail | test("line 1, column")'
participant=$(fc two publish good.json --json | jq -r .participant)
token=(-H "Authorization: Bearer $(fc two token new test --participant "$participant" 2>/dev/null)")
entries=/v1/participants/$participant/entries
ask 422 "$entries?strict=true" "${token[@]}" --data-binary @worse.json
is '.code == "NONCONFORMING" and .validation.violations == 1'
ask 400 "$entries?strict=yes" "${token[@]}" --data-binary @worse.json
ask 200 "$entries?strict=true" "${token[@]}" --data-binary @good.json

# XFSC.
ask 200 /xfsc/schemas
is '.shapes == ["shapes.ttl"] and .vocabularies == ["codes.ttl"] and .ontologies == []'
ask 200 /xfsc/schemas/shapes.ttl
cmp out shapes.ttl
ask 200 "/xfsc/schemas/latest?type=SHAPE"
said minCount
ask 403 /xfsc/schemas "${token[@]}" --data-binary @shapes.ttl
ask 200 /xfsc/assets/validate -d '{"assetIds": ["urn:good"], "schemaIds": ["shapes.ttl"]}'
is '.conforms and .schemaIds == ["shapes.ttl"]'
ask 200 /xfsc/assets/validate -d '{"assetIds": ["urn:good", "urn:bad"], "validateAgainstAllSchemas": true}'
is '.conforms == false and [.report.violations[].focusNode] == ["urn:bad"]'
ask 404 /xfsc/assets/validate -d '{"assetIds": ["urn:none"], "validateAgainstAllSchemas": true}'
ask 422 "/xfsc/assets?verifySchema=true" "${token[@]}" --data-binary @worse.json
said "Schema error"
ask 422 "/xfsc/verification?verifySchema=true" --data-binary @worse.json
said "Schema error"
expect 4 fc two get urn:worse 2>/dev/null

# Nobody signs a rule set that has not reached their node.
stop two
large=(shapes.ttl)
names="shapes.ttl terms.jsonld"
if have_data gaia-x/ontology-2511/shapes.ttl gaia-x/loire/service-offering.jsonld; then
    cp "$DATA/gaia-x/ontology-2511/shapes.ttl" gaia-x.ttl
    large=(gaia-x.ttl --kind participant --kind service)
    names="gaia-x.ttl $names"
fi
fc one rules add "${large[@]}" --remove codes.ttl "${alice[@]}" -o next.fcr >/dev/null 2>&1
fails 5 "has not reached this node" fc two review next.fcr "${bruno[@]}" --yes
fails 5 "has not reached this node" fc two cosign next.fcr "${bruno[@]}"

# The third node alone carries it from one node to the other.
fc one cosign next.fcr "${bruno[@]}" --submit >/dev/null 2>&1
eventually 60 same_digest one old
# shellcheck disable=SC2016 # expanded at each try
eventually 60 eval '[ "$(fc old log --type takedown --json | wc -l)" = \
    "$(fc one log --type takedown --json | wc -l)" ]'
stop one
start two
eventually 60 in_force two "$names"
if [ -e gaia-x.ttl ]; then
    ask 200 /v1/validate --data-binary "@$DATA/gaia-x/loire/service-offering.jsonld"
    is '.verdict == "conforms"'
    ask 200 /v1/validate --data-binary "@$DATA/gaia-x/loire/legal-person-missing-required.jsonld"
    is '.verdict == "violates"'
fi

# Without shapes, nothing is refused.
fc two rules remove shapes.ttl "${both[@]}" >/dev/null
fc two publish --strict worse.json >/dev/null 2>&1
