#!/bin/bash
# Large versions reach a hub in parts, and an upload that fails takes nothing away.
# shellcheck disable=SC2154 # nodeless.sh sets these variables
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../nodeless.sh"

found_hub hub
join_provider shop
start_front
line_port=$(new_port)
start_line "$line_port" "${hub_url##*:}"
line_url=http://127.0.0.1:$line_port

has_sent() { [ "$(<line/sent)" -ge "$1" ]; }
interrupt_after() { # BYTES: the line fails after so many, and `submit` is killed while it waits
    local until=$(($(<line/sent) + $1)) submit
    echo $until >line/down
    "$FEDCAT" submit --to "$line_url" --home shop >said 2>&1 &
    submit=$!
    eventually 60 has_sent $until
    kill -KILL $submit
    wait $submit 2>/dev/null || true
    rm line/down
}
sent_by_submit() {
    local before
    before=$(<line/sent)
    fc shop submit --to "$line_url" >said 2>&1 || fail "$(cat said)"
    echo $(($(<line/sent) - before))
}

import_machines shop 3000 10
echo 1 >line/cuts # even the first request is repeated
whole=$(sent_by_submit)
eventually 60 finds 3000 "$(costing 10)"
eventually 60 has_no_uploads

# New prices and their correction. The first version is sent without its documents.
import_machines shop 3000 11
import_machines shop 3000 12
readings padding 400 5000 >padding.ndjson
fc shop publish --quiet padding.ndjson >said 2>&1
interrupt_after $((whole * 2 + 800000))
[ "$(uploaded_files)" -ge 2 ] || fail "the first version has not arrived"
finds 3000 "$(costing 10)" || fail "buyers find $(hits "$(costing 10)") machines at the old price"
[ "$(hub_shows missing)" = 0 ]

# The next run goes on, although the hub has restarted, a part is torn, and there is a new version.
stop hub
truncate -s -100 "$(find hub/uploads -type f | sort | tail -n 1)"
start hub
offer offers late
fc shop publish --quiet offers/late.json >said 2>&1
rest=$(sent_by_submit) # the padding alone takes 1.5 MB
[ "$rest" -lt 1300000 ] || fail "the second run has sent $rest bytes"
eventually 60 finds 3000 "$(costing 12)"
[ "$(hub_shows entries) $(hub_shows missing)" = "3401 0" ]
eventually 60 has_no_uploads

# An upload that is damaged on the hub is refused as a whole, and then sent again.
import_machines shop 3000 13
readings second 400 5000 >padding.ndjson
fc shop publish --quiet padding.ndjson >said 2>&1
interrupt_after $((whole + 800000))
dd if=/dev/urandom of="$(find hub/uploads -type f | sort | tail -n 1)" bs=100 seek=50 count=1 \
    conv=notrunc status=none
refused 5 'damaged\|not what was signed' fc shop submit --to "$line_url"
finds 3000 "$(costing 12)" || fail "a part of the upload was applied"
fc shop submit --to "$hub_url" >said
eventually 60 finds 3000 "$(costing 13)"

# An abandoned upload expires.
readings third 150 5000 >padding.ndjson
fc shop publish --quiet padding.ndjson >said 2>&1
interrupt_after 100000
stop hub
find hub/uploads -type f -exec touch -d '23 hours ago' {} +
start hub
[ "$(uploaded_files)" = 1 ] || fail "the upload has expired too early"
stop hub
find hub/uploads -type f -exec touch -d '25 hours ago' {} +
start hub
eventually 60 has_no_uploads

# No request reaches 512 KiB, even for the largest documents, and a proxy may allow less.
readings large 6 1000000 >large.ndjson
fc shop publish --quiet large.ndjson >said 2>&1
fc shop submit --to "$front/limit-524287" >said
largest=$(awk '{ print $3 }' requests | sort -n | tail -n 1)
((largest > 100000 && largest < 524288)) || fail "the largest request had $largest bytes"
readings larger 2 1000000 >large.ndjson
fc shop publish --quiet large.ndjson >said 2>&1
refused 5 'proxy refuses a request of .* too large' fc shop submit --to "$front/limit-9000"
fc shop submit --to "$front/limit-50000" >said

# A hub without uploads takes what fits one request, and nothing of a larger change.
import_machines shop 300 14
fc shop submit --to "$front/old" >said
eventually 60 finds 300 "$(costing 14)"
import_machines shop 300 15
import_machines shop 3000 16
version=$(hub_shows version)
refused 5 'ask its operator to upgrade' fc shop submit --to "$front/old"
[ "$(hub_shows version)" = "$version" ]

# A terminal shows the progress.
echo 100000 >line/rate
answering '' "$FEDCAT" submit --to "$line_url" --home shop >said
grep -q 'sending changes: [0-9]* of 3300' said || fail "$(cat said)"

# A small version that lacks a replaced document waits for the next one.
offer offers late 'a wrong price'
fc shop publish --quiet offers/late.json >said 2>&1
offer offers late 'the right price'
fc shop publish --quiet offers/late.json >said 2>&1
readings between 1 20000 >padding.ndjson
offer offers late 'a wrong price again'
fc shop publish --quiet offers/late.json padding.ndjson >said 2>&1
refused 5 'too large' fc shop submit --to "$front/limit-9000"
fc hub get https://offers.example/late | grep -q 'nearby region' || fail "the offer is gone"
fc shop submit --to "$hub_url" >said
fc hub get https://offers.example/late | grep -q 'a wrong price again'
eventually 60 has_no_uploads

# A damaged document is named, nothing is sent, and the advice helps.
join_provider kiosk
readings scan 1 80000 >scan.json
fc kiosk publish --quiet scan.json >said 2>&1
fc kiosk erase >said 2>&1 # so that no old copy is hit instead
python3 -B "$line_tools/flip_bit.py" kiosk/store/data.mdb
version=$(hub_shows version)
refused 1 'readings.example/scan/0 is damaged' fc kiosk submit --to "$hub_url"
[ "$(hub_shows version)" = "$version" ]
fc kiosk verify --repair >said 2>&1 || true
fc kiosk publish --quiet scan.json >said 2>&1 || fail "$(cat said)"
fc kiosk submit --to "$hub_url" >said
[ "$(hub_shows entries) $(hub_shows missing)" = "1 0" ]
