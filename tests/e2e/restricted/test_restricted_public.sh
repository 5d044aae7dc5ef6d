#!/bin/bash
# What everybody but a reader gets of restricted offers: marked entries in lists and proofs, nothing
# in exports, the same answers with and without reading keys, and no trace of the text in any file.
. "$(dirname "$0")/../lib.sh"
here=$(cd "$(dirname "$0")/.." && pwd)
cd "$SCRATCH" || exit

marker=Quagga # every restricted text and key has it
in_key=${marker}key in_text=${marker}text
secret=https://offers.example/$in_key public=https://offers.example/open
url() { sed -n 's/.*answers at //p' "$1.log" | tail -n 1; }
api() { curl -fsS "$(url "$1")$2" | jq -rc "$3"; }
is() { [ "$1" = "$2" ] || fail "\"$1\" instead of \"$2\""; }
has() { "${@:2}" 2>&1 | grep -- "$1" >/dev/null || fail "no \"$1\" from: ${*:2}"; }
key_of() { # KIND: of the provider's entry of this kind
    fc outsider list --participant "$provider" --json |
        jq -r --arg kind "$1" 'select(.restricted and .restricted_kind == $kind) | .key'
}
as_reader() { curl -fsS -H "Authorization: Bearer $token" "$(url reader)$1"; }
reads() { as_reader "/v1/search?q=$in_text" | jq -e '.total == 1'; }
is_judged() { [ "$(api "$1" '/v1/search?q=conforms:pending' .total)" = 0 ]; }
traces() { python3 "$here/find_word.py" "$1" $marker; }
sign() { fc provider "$@" --key alice.key --key bruno.key --submit --quiet --out signed.fcr >/dev/null; }
dataset() { # NAME
    printf '<https://data.example/%s> a <http://www.w3.org/ns/dcat#Dataset> ;
        <http://purl.org/dc/terms/title> "%s" .\n' "$1" "$1" >catalogue.ttl
}

found provider reader outsider
sed -i 's/^checkpoint_seconds:.*/checkpoint_seconds: 0/; s/rate_per_second:.*/rate_per_second: 1000000/' \
    reader/fedcat.yaml
start reader
start outsider
# A new node serves entries only once it is in sync.
for node in reader outsider; do eventually 60 fc $node status --check; done
provider=$(api provider /v1/status .operator)
reader=$(api reader /v1/status .operator)
echo '@prefix sh: <http://www.w3.org/ns/shacl#> . <urn:shape> a sh:NodeShape ;
    sh:targetClass <http://www.w3.org/ns/dcat#Dataset> ;
    sh:property [ sh:path <http://purl.org/dc/terms/title> ; sh:minCount 1 ] .' >shapes.ttl
sign rules add shapes.ttl
for node in provider reader outsider; do fc $node reading-key new >/dev/null 2>&1; done
eventually 60 fc provider get urn:fedcat:reading-key --participant "$reader"
fc provider group new partners "$reader" >/dev/null 2>&1
offer restricted $in_key "compute for $in_text"
offer public open
fc provider publish --for partners restricted >/dev/null 2>&1
is "$(api provider /v1/status .public_entries)" 0
fc provider publish public >/dev/null 2>&1
token=$(fc reader token new anna --role reader --participant "$reader" 2>/dev/null)
eventually 60 fc outsider get $public
eventually 60 fc reader get $public
eventually 60 reads

# Lists, history, proofs and a search by key keep the entries, marked.
outer=$(key_of offer) group=$(key_of group | tail -n 1)
is "$(key_of reading-key)" urn:fedcat:reading-key
entries=/v1/participants/$provider/entries
is "$(api outsider "$entries?about=1" '[.entries[] | select(.restricted) |
    [.restricted_kind, .about, .conforms]] | unique')" \
    '[["group",null,null],["offer",null,null],["reading-key",null,null]]'
is "$(api outsider "/v1/participants/$provider/history" \
    '[.heads[].ops[]? | select(.restricted_kind == "offer") | .key] | unique[]')" "$outer"
has "active, restricted .*$outer" fc outsider list
has "$outer  restricted" fc outsider history "$provider"
has "Restricted offer" fc outsider search "$outer"
has "Group of readers" fc outsider get "$group" --about
has "Lesergruppe" curl -fsS -H 'Accept-Language: de' "$(url outsider)/participants/$provider"
is "$(api outsider "/v1/search?q=key:$outer" '.hits[] | [.restricted_kind, .name.text]')" '["offer",""]'
is "$(api outsider /v1/search '[.total, .entries]')" '[1,1]'
is "$(api outsider "/v1/participants/$provider" .public_entries)" 1
eventually 60 is_judged outsider
is "$(api outsider "/v1/participants/$provider/violations" '[.entries[]] | add')" 1
fc outsider prove "$outer" --out outer.proof --quiet
fc outsider check-proof outer.proof --federation "$(api outsider /v1/status .federation)" >/dev/null

# Exports leave them out, also where they can be opened.
mkdir exports
for node in provider reader; do
    for format in ndjson dcat-turtle dcat-jsonld csv; do
        fc $node export --participant "$provider" --format $format --out "exports/$node.$format" --quiet
    done
    fc $node export --dir "exports/$node" --quiet
done
has offers.example/open cat exports/reader.ndjson
! grep -rlE 'fedcat:(restricted|group|reading)' exports || fail "an export has restricted entries"

# The ordinary commands and routes leave groups and reading keys alone.
stored() { fc provider list --json | jq -c 'select(.restricted)'; }
before=$(stored)
refused 2 "fedcat group" fc provider delete "$group"
refused 2 "fedcat reading-key" fc provider set-status ended urn:fedcat:reading-key
expect 2 fc provider prepare --participant "$provider" --delete "$group" --out prepared 2>/dev/null
publisher=$(fc provider token new shop --participant "$provider" 2>/dev/null)
send() { curl -s -o /dev/null -w '%{http_code}' -H "Authorization: Bearer $publisher" "$@"; }
for key in "$group" urn:fedcat:reading-key "$outer"; do
    jq --arg key "$key" '.id = $key' public/open.json >impostor.json
    ! fc provider publish impostor.json >/dev/null 2>&1 || fail "publish replaced $key"
    [ "$(send --data-binary @impostor.json "$(url provider)$entries")" -ge 400 ] ||
        fail "a POST replaced $key"
    hash=$(api provider "$entries" ".entries[] | select(.key == \"$key\") | .key_hash")
    [ "$key" = "$outer" ] || is "$(send -X DELETE "$(url provider)$entries/$hash")" 403
done
for name in first second; do
    dataset $name
    fc provider import catalogue.ttl --max-delete 100% --quiet >/dev/null
done
expect 4 fc provider get https://data.example/first 2>/dev/null
is "$(stored)" "$before"

# Imports keep a cache, and writes over HTTP are audited: neither may hold the marker.
dataset ${marker}import
fc provider import catalogue.ttl --for partners --quiet >/dev/null 2>&1
offer posted ${marker}post
is "$(send --data-binary @posted/${marker}post.json "$(url provider)$entries?for=partners")" 200
fc provider set-status deprecated https://offers.example/${marker}post >/dev/null

# One store gives the same public answers with reading keys, right after a reader's requests, and
# without keys.
eventually 60 same_digest provider reader outsider
eventually 60 is_judged reader
is_logged() { # the event stream is written in the background
    local path=/ldes/feed.trig kind
    for kind in volumes parts; do
        path=$(curl -fsS "$(url reader)$path" | grep -o "/ldes/$kind/[0-9]*.trig" | tail -n 1)
    done
    curl -fsS "$(url reader)$path" | grep data.example/second
}
eventually 60 is_logged
real_hash=$(as_reader "/v1/search?q=$in_text" | jq -r '.hits[0].key_hash')
curl -fsS "$(url reader)$entries" | jq --arg secret $secret --arg hash "$real_hash" --arg outer "$outer" \
    --arg participants "$provider $reader" --arg markers "$in_key $in_text" \
    '.entries |= map(select(.restricted_kind != "offer" or .key == $outer)) |
     {participants: ($participants / " "), markers: ($markers / " "),
      keys: [.entries[].key, $secret], hashes: [.entries[].key_hash, $hash]}' >facts.json
answers() { python3 "$here/public_answers.py" "$(url "$1")" facts.json "$2" "${@:3}"; }
restart_reader() { # COMMAND...: runs in between
    stop reader
    "$@"
    start reader
    eventually 60 is_judged reader
}
mkdir backups aside
for node in provider reader outsider; do
    fc $node backup "backups/$node" --quiet >/dev/null
    fc $node verify >/dev/null || fail "$node is damaged"
done
stop provider
stop outsider
restart_reader true
eventually 60 reads
answers reader with-keys
answers reader after-reader "$token"
restart_reader mv reader/keys/reading-* reader/views aside
answers reader without-keys
[ "$(grep -ac '^200$' with-keys)" -gt 150 ] || fail "few requests succeeded"
for other in after-reader without-keys; do
    diff -a with-keys $other >differences || fail "$other: $(cut -c1-600 differences | head -n 20)"
done

# The text is in the private views and in no other file.
stop reader
rm -rf reader/views
mv aside/reading-* reader/keys/
mv aside/views reader/
mkdir logs
cp ./*.log logs/
for place in outsider backups exports logs; do
    is "$(traces $place)" ""
done
for node in provider reader; do
    is "$(traces $node | cut -d/ -f1 | sort -u)" views
done
has store python3 "$here/find_word.py" outsider "nearby region" # it finds compressed text

# A takedown of the encrypted entry reaches its readers, and leaving deletes everything.
for node in provider reader outsider; do start $node; done
eventually 60 reads
sign takedown "$provider" "$outer" --reason "court order"
is_gone() { as_reader "/v1/search?q=$in_text" | jq -e '.total == 0'; }
eventually 60 is_gone
is "$(api reader "/v1/entries?list=1&key=$outer" '.entries[0].content')" refused
fc provider delete --force "$group" >/dev/null
expect 4 fc provider get "$group" 2>/dev/null
eventually 60 fc provider leave --yes
has_nothing() { # the peer that confirmed may have been the other one
    local listed
    listed=$(fc outsider list --participant "$provider" --json) && [ -z "$listed" ]
}
eventually 60 has_nothing
