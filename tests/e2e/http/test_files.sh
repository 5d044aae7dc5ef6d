#!/bin/bash
# A dataset's files and licences in get, the API and the server-rendered page, including a dataset
# that the import splits into parts; and the operator's logo and links.
. "$(dirname "$0")/../lib.sh"

found solo
cat >"$SCRATCH/town.ttl" <<'END'
@prefix dcat: <http://www.w3.org/ns/dcat#> .
@prefix dct: <http://purl.org/dc/terms/> .
@prefix foaf: <http://xmlns.com/foaf/0.1/> .
<https://town.example/trees> a dcat:Dataset; dct:title "Trees"@en;
  dct:description "Oaks.\r\n\r\nElms."; dct:spatial [ dcat:bbox "POLYGON((1 2,3 2,3 4,1 4,1 2))" ];
  dcat:contactPoint [ foaf:name "Desk A" ], [ foaf:name "Desk B" ]; dct:issued "2021-05-04";
  dct:modified "2024-02-03"; dct:identifier "doi:10.1234/trees"; dct:creator [ foaf:name "Ada" ];
  dct:publisher [ foaf:name "The Town" ];
  dcat:distribution [ dct:title "Sample"; dct:format "text/csv"; dcat:byteSize 1500;
      dct:license <http://creativecommons.org/publicdomain/zero/1.0/>;
      dcat:downloadURL "https://files.example/a sample.csv" ],
    [ dct:license <https://creativecommons.org/licenses/by-nc/4.0/>;
      dcat:accessURL <https://files.example/all> ],
    [ dct:title "Local"; dcat:downloadURL <file:///trees.csv> ] .
<https://town.example/tiles> a dcat:Dataset; dct:title "Tiles";
  dct:license <https://creativecommons.org/licenses/by/4.0/> .
END
padding=$(printf 'tile %.0s' {1..200})
for i in {1..1500}; do
    echo "<https://town.example/tiles> dcat:distribution [ dct:description \"$padding\";" \
        "dcat:downloadURL <https://files.example/tile-$i.tif> ] ."
done >>"$SCRATCH/town.ttl"
fc solo import --quiet "$SCRATCH/town.ttl"

has() { grep -qF -- "$1" "$SCRATCH/out" || fail "no $1 in: $(head -c 3000 "$SCRATCH/out")"; }
# json EXPRESSION: its value for the JSON on standard input, which it calls d
json() { python3 -c 'import json, sys; d = json.load(sys.stdin); print(eval(sys.argv[1]))' "$1"; }
equal() { [ "$1" = "$2" ] || fail "$1 instead of $2"; }

equal "$(fc solo get --urls https://town.example/trees | sort | xargs)" \
    "https://files.example/a%20sample.csv https://files.example/all"
echo '{"name":"Ships","url":"https://town.example/ships","datePublished":"2020-01-02",
  "@context":"https://schema.org/","@type":"Dataset","distribution":{"contentUrl":"a.csv"}}' \
    >"$SCRATCH/ships.json"
fc solo publish "$SCRATCH/ships.json" >/dev/null 2>&1
refused 4 "left out: 1 of 1" fc solo get --urls https://town.example/ships
equal "$(fc solo get --about https://town.example/ships | grep -c '^valid_from' || true)" 0
fc solo delete https://town.example/ships >/dev/null
refused 2 "cannot be combined" fc solo get --urls --json https://town.example/trees
fc solo get --about https://town.example/trees >"$SCRATCH/out"
has "Oaks. Elms."
has "1,2,3,4"
has "Desk A"
has "Desk B"
has "CC BY-NC 4.0"
has "Sample | CSV | 1500 bytes | CC0"
has "Ada (2021). Trees. The Town. https://doi.org/10.1234/trees"
equal "$(fc solo get --urls https://town.example/tiles | sort -u | wc -l)" 1500
equal "$(fc solo get --json https://town.example/tiles |
    json '[f["licenses"][0]["code"] for f in d["description"]["files"]].count("CC-BY-4.0")')" 1500

echo '<svg xmlns="http://www.w3.org/2000/svg"/>' >"$SCRATCH/solo/logo.svg"
sed -i "s|^http:|http:\n  logo: logo.svg\n  privacy_url: 'https://town.example/?a=1\&b'|" \
    "$SCRATCH/solo/fedcat.yaml"
stop solo
start solo
eventually 60 grep -q 'answers at http' "$SCRATCH/solo.log"
url=$(sed -n 's/.*answers at \(http[^ ]*\).*/\1/p' "$SCRATCH/solo.log" | tail -n 1)
get() { curl -sf --noproxy '*' "$url$1"; }
status() { curl -s --noproxy '*' -o /dev/null -w '%{http_code}' "$url$1"; }

get "/v1/search?q=trees" >"$SCRATCH/hits"
equal "$(json '[d["hits"][0][n] for n in ("modified", "formats")]' <"$SCRATCH/hits")" \
    "['2024-02-03', ['CSV']]"
get "$(json 'd["hits"][0]["page"]' <"$SCRATCH/hits")" >"$SCRATCH/out"
has 'href="https://files.example/all"'
has 'href="https://town.example/?a=1&amp;b">Privacy'
has '<img src="/logo"'
! grep -q 'href="file:\|>Imprint<' "$SCRATCH/out" || fail "a link that must not be there"
get /logo | cmp - "$SCRATCH/solo/logo.svg"

# /meta has the first files, and /v1/files continues where it ends.
get "$(get "/v1/search?q=tiles" | json 'd["hits"][0]["href"]')/meta" |
    json 'json.dumps(d["description"])' >"$SCRATCH/out"
has files_next
while :; do
    json '"\n".join(f["url"] for f in d["files"])' <"$SCRATCH/out" >>"$SCRATCH/urls"
    after=$(json 'd.get("files_next", "")' <"$SCRATCH/out")
    [ -n "$after" ] || break
    get "/v1/files?key=https://town.example/tiles&limit=400&after=$after" >"$SCRATCH/out"
done
equal "$(grep . "$SCRATCH/urls")" "$(fc solo get --urls https://town.example/tiles)"
equal "$(status "/v1/files?key=https://town.example/tiles&after=x")" 400
equal "$(status "/v1/files?key=https://town.example/none")" 404
equal "$(get "/v1/files?key=https://town.example/tiles&after=999.0")" '{"files":[]}'

# A part that was taken down makes the list incomplete, and that is reported.
part=$(fc solo get https://town.example/tiles | grep -o 'https://[^"]*fedcat-part-[01]*' | sed -n 1p)
fc solo takedown --local --reason test "Operator of solo" "$part" >/dev/null
refused 4 "incomplete" fc solo get --urls https://town.example/tiles
equal "$(get "/v1/files?key=https://town.example/tiles" | json 'd["missing_parts"]')" 1

stop solo
echo text >"$SCRATCH/solo/logo.svg"
refused 2 "logo: .*not a PNG" fc solo run
