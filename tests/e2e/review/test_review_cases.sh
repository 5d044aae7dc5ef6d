#!/bin/bash
# Mistakes that were once signed without a word, and that take more than one step to make.
# test_hazards.sh has those of one step, and test_unconfirmed.sh has the rollback.
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/e2e/lib.sh
. "$here/../lib.sh"
# shellcheck source=tests/e2e/machines.sh
. "$here/../machines.sh"

mkdir site
python3 -B "$here/../serve_documents.py" site &
# shellcheck disable=SC2034 # lib.sh ends it
PID["site"]=$!
found hub
stop hub
sed -i 's/^http:.*/&\n  sign_in: {offers: true}/' hub/fedcat.yaml
start hub

ends_with() { # STATUS COMMAND...: on the hub; its messages are in the file "out"
    local status=0
    fc hub "${@:2}" </dev/null >out 2>&1 || status=$?
    [ $status = "$1" ] || fail "line ${BASH_LINENO[0]}: status $status instead of $1: $(cat out)"
}
keys() { fc hub export 2>/dev/null | jq -r --arg prefix "$1" '.key | select(startswith($prefix))'; }
has_entries() { # COUNT PREFIX
    [ "$(keys "$2" | wc -l)" = "$1" ] || fail "line ${BASH_LINENO[0]}: not $1 entries: $(keys "$2")"
}
has_hits() { fc hub search --json --limit 1 "$2" | jq -e ".total == $1 and .pending_offers == 0"; }
finds() { eventually 60 has_hits "$@"; } # COUNT QUERY

# -- a file that corrects one of nine datasets --
datasets() { # PREFIX FIRST LAST [DESCRIPTION]
    local n
    for ((n = $2; n <= $3; n++)); do
        echo "<$1$n> a <http://www.w3.org/ns/dcat#Dataset> ;" \
            "<http://purl.org/dc/terms/title> \"Gauge $n\" ;" \
            "<http://purl.org/dc/terms/description> \"${4:-Levels}\" ."
    done
}
rivers=https://rivers.example/gauges/
datasets $rivers 1 9 >rivers.ttl
ends_with 0 import rivers.ttl
datasets $rivers 3 3 'Daily levels' >correction.ttl
ends_with 3 import correction.ttl
said 'lacks 8 of its 9 .* --max-delete 8; .* --keep'
ends_with 0 import correction.ttl --keep
said ' 1 changed'
has_entries 9 $rivers

# -- a higher limit reaches no other catalogue, and no other sheet --
canals=https://canals.example/locks/
datasets $canals 1 30 >canals.ttl
ends_with 0 import canals.ttl
datasets $canals 1 18 >canals.ttl
ends_with 3 import canals.ttl
has_entries 30 $canals
ends_with 0 import canals.ttl --max-delete 70%
has_entries 18 $canals
has_entries 9 $rivers

printf '%s\n' ID,Type,Title urn:shop:mail,Service,Mailboxes >services.csv
printf '%s\n' ID,Title,Description urn:town:{benches,ponds,paths,wells}",Map,A map" >maps.csv
ends_with 0 import services.csv
ends_with 0 import maps.csv
sed '$d' maps.csv >renamed.csv
ends_with 0 import renamed.csv
said '--max-delete 1\b'
has_entries 4 urn:town:
ends_with 0 import renamed.csv --max-delete 1
has_entries 3 urn:town:
ends_with 0 import renamed.csv --max-delete 100%
has_entries 1 urn:shop:
has_entries 18 $canals

# -- two sheets that each number their rows from 1 --
printf '%s\n' 'ID,Type,Title,Price,Certifications' '1,Service,Patient records,90 EUR/month,HDS' \
    '2,Service,Image archive,40 EUR/month,HDS' >health.csv
printf '%s\n' ID,Type,Title 1,Service,Webshop >retail.csv
ends_with 0 import health.csv
ends_with 3 import retail.csv
said 'row 2.*"Webshop" would replace the offer "Patient records".* --force=replaces'
finds 1 'patient certified:hds'
finds 0 webshop

# -- the column of IDs is renamed, and the prices are a hundredth --
machines() { # HEADING TITLE PRICE
    echo "$1,Type,Title,vCPU,Data stored in,Price"
    for n in {1..20}; do echo "$2-$n,Service,$2 $n,$n,DE,$3"; done
}
participant=$(fc hub status --json | jq -r .operator)
token=$(fc hub token new upload --participant "$participant" 2>/dev/null)
post_sheet() { # FILE PATH
    curl -sS --fail-with-body -H "Authorization: Bearer $token" --data-binary "@$1" \
        "$(page hub)/v1/account/participants/$participant/sheet$2"
}
upload() { # FILE: its preview is in the file "out"
    post_sheet "$1" /preview >out
    post_sheet "$1" "?plan=$(jq -r .plan out)" >/dev/null
}
machines ID Falcon '50 EUR/month' >first.csv
machines 'Our number' Falcon '0.50 EUR/month' >second.csv
ends_with 0 import first.csv
ends_with 3 import second.csv
said 'is published already'
ends_with 3 import second.csv --max-delete 100%
machines ID Heron '50 EUR/month' >first.csv
machines 'Our number' Heron '0.50 EUR/month' >second.csv
upload first.csv
upload second.csv
jq -e '.held == 20 and .added == 0' out >/dev/null || fail "$(cat out)"
finds 40 'vcpu:>=1 hosting:DE'
finds 40 'hosting:DE monthly:50EUR'

# -- a service is ended, and later deleted --
printf '%s\n' 'ID,Type,Title,Variant of,vCPU' urn:cloud:old,Service,Legacy,, \
    urn:cloud:xl,Service,Colossus,urn:cloud:old,96 >legacy.csv
ends_with 0 import legacy.csv
finds 1 'vcpu:96 lifecycle:current'
ends_with 0 set-status ended urn:cloud:old
finds 0 'vcpu:96 lifecycle:current'
ends_with 3 delete urn:cloud:old
ends_with 0 delete urn:cloud:old --force=orphans
has_entries 1 urn:cloud:
finds 0 'vcpu:96 lifecycle:current'

# -- a source loses its prices, and gets them back as a hundredth --
eventually 30 test -s site/port
machines ID Osprey '300 EUR/month' >site/ospreys.csv
ends_with 0 source add "http://127.0.0.1:$(cat site/port)/ospreys.csv" --any-address --name ospreys
ends_with 0 source run ospreys
lacks_condition hub source_needs_decision
machines ID Osprey '' >site/ospreys.csv
ends_with 3 source run ospreys
said 'source run ospreys --force=loses'
machines ID Osprey '3 EUR/month' >site/ospreys.csv
for _ in 1 2; do # the second harvest finds the file unchanged
    ends_with 3 source run ospreys
    said 'source run ospreys --force=price'
done
finds 20 'osprey monthly:300EUR'

# Nobody watches a harvest, so its holds raise one condition.
eventually 60 has_condition hub source_needs_decision
status_has hub '[.conditions[] | select(.name == "source_needs_decision")] | length == 1'

# Its entries are not replaced by hand, either.
key=$(fc hub search --json --limit 1 osprey | jq -r '.hits[0].key')
printf '%s\n' ID,Price "$key,310 EUR/month" >by_hand.csv
ends_with 3 import by_hand.csv
said 'harvested from the source ospreys.* --force=replaces'

ends_with 0 source run ospreys --force=price
finds 20 'osprey monthly:3EUR'
eventually 60 lacks_condition hub source_needs_decision

# The report of a source lists its holds.
machines ID Osprey '3 USD/month' >site/ospreys.csv
ends_with 3 source run ospreys
fc hub source report ospreys >out 2>&1 || true
said 'changes its currency'
