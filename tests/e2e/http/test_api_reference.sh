#!/bin/bash
# The API reference at /api: all of openapi.json is in it, also below a path prefix, and it is
# shown to whoever may read openapi.json.
. "$(dirname "$0")/../lib.sh"

found solo
url=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)
python3 "$(dirname "$0")/../api_reference.py" "$url" /data/catalogue

status() { curl -s -o "$SCRATCH/body" -w '%{http_code}' "${@:2}" "$url$1"; }
equal() { [ "$1" = "$2" ] || fail "${3:-}: $1 instead of $2"; }

for folder in tags operations schemas; do
    equal "$(status "/api/$folder/%3Cb%3Enone")" 404 "$folder"
    ! grep -q '<b>none' "$SCRATCH/body" || fail "the path is not escaped"
done
equal "$(status /api/)" 308
equal "$(status /api/3)" 200 CKAN
jq -e .version "$SCRATCH/body" >/dev/null

# same_access STATUS [OPTION...]
same_access() {
    for path in /v1/openapi.json /api /api/tags/node /api/operations/search /api/schemas \
        /api/schemas/Hash; do
        equal "$(status $path "${@:2}")" "$1" "$path"
    done
}
same_access 200
token=$(fc solo token new program --participant "$(curl -s "$url/v1/status" | jq -r .operator)")
stop solo
sed -i 's/^http:.*/&\n  private: true/' "$SCRATCH/solo/fedcat.yaml"
start solo
same_access 401
same_access 303 -H "Accept: text/html"
same_access 200 -H "Authorization: Bearer $token"
