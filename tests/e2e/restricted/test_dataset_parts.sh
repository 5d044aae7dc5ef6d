#!/bin/bash
# A dataset and its parts are one unit: for its audience, its status, its deletion, in sheets, and
# for governors.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../recovery.sh"

key=https://offers.example/tiles
owner="Operator of hub"
# catalogue FILES: a dataset with that many files, of about 1 kB each
catalogue() {
    python3 - "$key" "$1" <<'END'
import hashlib, sys
key = sys.argv[1]
print("@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> .")
print(f'<{key}> a dcat:Dataset; dct:title "Tiles"; dct:description "Aerial photos" .')
for n in range(int(sys.argv[2])):
    text = hashlib.sha512(str(n).encode()).hexdigest() * 6
    print(f'<{key}> dcat:distribution [ a dcat:Distribution; dct:description "{text}";',
          f"dcat:accessURL <https://files.example/{n}> ] .")
END
}
# sees COUNT [READER]: that many of its files
sees() { [ "$(fc hub get --urls "$key" ${2:+--reader "$2"} 2>/dev/null | grep -c files.example)" = "$1" ]; }
restricted() { fc hub export --restricted 2>/dev/null | jq -r "$1" | sort -u | xargs; }
parts() { fc hub get "$key" | grep -o "$key#fedcat-part-[01]*" | sort -u; }
status_of() { fc hub get --json "$1" | jq -r '.. | .status? // empty' | sort -u; }
# put_again QUERY [TOKEN]: sends the dataset's own document again, and prints the status
put_again() {
    curl -s -H "Authorization: Bearer $token" "$entry" >document.json
    curl -s -o answer -w '%{http_code}' -X PUT -H "Authorization: Bearer ${2:-$token}" \
        -H 'Content-Type: application/ld+json' --data-binary @document.json "$entry?$1"
}

found hub
cd "$SCRATCH" || exit
host_tenant hub >/dev/null 2>&1
stop hub
sed -i 's/^http:.*/&\n  sign_in: {offers: true, read: true}/' hub/fedcat.yaml
start hub
fc hub reading-key new --as tenant.example >/dev/null
fc hub group new own >/dev/null
fc hub group new tenants Tenant >/dev/null
token=$(fc hub token new reader --participant "$owner" --read)
publisher=$(fc hub token new publisher --participant "$owner")
id=$(fc hub participants --json | jq -r --arg name "$owner" 'select(.name == $name).participant')
catalogue 1500 >tiles.ttl
fc hub import tiles.ttl
entry=$(page hub)/v1/participants/$id/entries/$(fc hub search Tiles --json | jq -rs 'first(.. | .key_hash? // empty)')
eventually 60 sees 1500
mapfile -t public_parts < <(parts)

# A sheet has one row for it, and cannot edit some of its files.
fc hub export --format csv --out export.csv 2>err
grep -q 'too many files' err
[ "$(wc -l <export.csv)" = 2 ] || fail "$(wc -l <export.csv) rows"
fc hub import export.csv | grep '0 changed, 1 unchanged'
curl -s -H "Authorization: Bearer $token" "$(page hub)/v1/account/participants/$id/sheet?format=csv" >download.csv
grep -q "$key" download.csv
expect 1 grep -q fedcat-part download.csv
printf 'ID,Access URL\n%s,https://files.example/only\n%s,\n' "$key" "${public_parts[0]}" >files.csv
fc hub import files.csv 2>err | grep '2 failed' || grep -q 'too many files' err
grep -q 'is a part of a large dataset' err
sees 1500

# Connectors are told that they do not get all its files.
echo '{"@type": "Offer", "permission": [{"action": "use"}]}' >policy.json
stop hub
sed -i "s|^http:.*|&\n  dsp_default_policy: $SCRATCH/policy.json|" hub/fedcat.yaml
start hub
curl -s -H 'Content-Type: application/json' "$(page hub)/dsp/2025-1/catalog/request" -d '{"@type":
    "CatalogRequestMessage", "@context": ["https://w3id.org/dspace/2025/1/context.jsonld"]}' >catalog.json
grep -q "further parts" catalog.json

# Its status and its deletion.
fc hub set-status deprecated "$key" | grep '1 changed'
for part in "${public_parts[@]}"; do [ "$(status_of "$part")" = deprecated ] || fail "$part"; done
refused 2 "part of the dataset $key" fc hub delete "${public_parts[0]}"
refused 2 "part of the dataset $key" fc hub set-status active "${public_parts[0]}"

# Each move keeps all files, for the new audience alone.
printf 'ID,Version\n%s,2\n' "$key" >edit.csv
fc hub import edit.csv --for own | grep '1 changed'
eventually 60 sees 1500 "$owner"
for part in "$key" "${public_parts[@]}"; do expect 4 fc hub get "$part" 2>/dev/null; done
[ "$(restricted .status)" = deprecated ] || fail "$(restricted .status)"
fc hub set-status active "$key"
[ "$(restricted .status)" = active ] || fail "$(restricted .status)"
fc hub import tiles.ttl --for own | grep '1 changed'
[ "$(put_again for=tenants "$publisher")" = 404 ] || fail "$(cat answer)"
[ "$(put_again for=tenants)" = 200 ] || fail "$(cat answer)"
eventually 60 sees 1500 Tenant
[ "$(restricted .group)" = tenants ] || fail "$(restricted .group)"
[ "$(put_again public=true)" = 200 ] || fail "$(cat answer)"
sees 1500
[ -z "$(restricted .key || true)" ] || fail "a part stayed restricted"
fc hub import tiles.ttl
[ "$(put_again for=own)" = 200 ] || fail "$(cat answer)"
eventually 60 sees 1500 "$owner"
fc hub import tiles.ttl --for own | grep '1 unchanged'
fc hub delete "$key" | grep '1 deleted'
[ -z "$(restricted .key || true)" ] || fail "a restricted part outlived its dataset"

# What does not fit into one delta moves only by an import.
catalogue 7000 >large.ttl
fc hub import large.ttl
expect 2 fc hub import edit.csv --for own 2>err
grep -q 'too large to change their audience' err
sees 7000
fc hub import large.ttl --for own | grep '0 failed'
fc hub import large.ttl --for tenants | grep '0 failed'
eventually 60 sees 7000 Tenant
fc hub import large.ttl --public | grep '0 failed'
sees 7000

# A document without parts leaves none behind.
mapfile -t public_parts < <(parts)
echo "{\"id\": \"$key\", \"type\": \"gx:ServiceOffering\", \"name\": \"Tiles\"}" | fc hub publish -
for part in "${public_parts[@]}"; do expect 4 fc hub get "$part" 2>/dev/null; done

# Governors see, drop and sign one takedown.
fc hub import tiles.ttl
mapfile -t public_parts < <(parts)
propose() {
    fc hub takedown "$owner" "$key" --reason "court order" --key alice.key --out takedown.fcr >/dev/null
    fc hub review takedown.fcr --key alice.key --yes >/dev/null
    fc hub review --json >pending.json
    jq -e --argjson parts ${#public_parts[@]} '[.items[].parts] == [$parts]' pending.json
}
propose
fc hub review --drop "$(jq -r '.items[0].id' pending.json)"
fc hub review --json | jq -e '.items == []'
propose
fc hub review --key bruno.key --hash "$(jq -r '.items[0].record.hash' pending.json)"
fc hub review --json | jq -e '.items == []'

# A takedown has erased the document that named the parts. They still go with the dataset.
entries() { fc hub participants --json | jq --arg name "$owner" 'select(.name == $name).entries'; }
has_entries() { [ "$(entries)" = "$1" ] || fail "$(entries) entries, not $1"; }
eventually 60 lacks hub tiles
without=$(($(entries) - 1 - ${#public_parts[@]}))
fc hub delete "$key" | grep '1 deleted'
has_entries $without

# The same for a restricted one, which is replaced.
key=https://offers.example/maps
catalogue 1500 >maps.ttl
fc hub import maps.ttl --for own --max-delete 0
printf 'ID,Version\n%s,2\n' "$key" >edit.csv
version=$(fc hub import edit.csv --for own | grep -o 'version [0-9.]*') # which has the main entry alone
encrypted=$(fc hub list --json | jq -r --arg version "${version#* }" 'select(.version == $version).key')
fc hub takedown "$owner" "$encrypted" --this-version --reason test --key alice.key --key bruno.key --submit --out takedown2.fcr >/dev/null
expect 4 fc hub get "$encrypted"
put hub maps --for own
has_entries $((without + 1))
