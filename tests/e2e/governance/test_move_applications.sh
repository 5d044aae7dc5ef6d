#!/bin/bash
# The applications of members who move: who is admitted in bulk, and that a certificate never loses
# its recovery on the way.
# shellcheck disable=SC2154 # the sourced files set these variables
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../moving.sh"
has_recovered() { member "$1" "$2" '.g == 1 and .r == 1 and .imposed_keys == null' >/dev/null; } # NODE OPERATOR
pending() { fc "$1" review --json 2>/dev/null | jq '.items | length'; }

found one two renamed twice late filed
for node in two renamed twice late filed; do export_keys $node; done
export_keys one
stop one
found_new 2

# The founders' nodes. Two governors sign one file in turn, the second without a node.
refused 2 "needs a home of its own" fc one move new.fcr --from one
refused 2 "this very federation" fc elsewhere move charter.fcr --from one --recovery one.keys
moves 0 one new.fcr one --recovery one.keys
said "the governors sign here"
runs 2 new-one review new-one/application.fcr --key ./nora.key --yes --quota-entries 5
said "give it others in a renewal"
runs 0 new-one review new-one/application.fcr --key ./nora.key --yes
"$FEDCAT" review new-one/to-sign.fcr --records new.fcr --key ./olaf.key --continuing one --yes \
    --out signed.fcr --home "$SCRATCH" >out 2>&1
runs 0 new-one review signed.fcr
has_recovered new-one one
start new-one
eventually 60 has_endpoint new-one
url=$(page new-one)

fc desk join "$url" --federation "$new_id" --name Desk --country DE --url https://desk.example \
    --listen 'tcp://127.0.0.1:*' >out 2>&1 || fail "$(cat out)"
runs 0 new-one review --continuing one --key ./nora.key --key ./olaf.key --yes
! is_member new-one Desk || fail "--continuing has signed an ordinary application"
runs 0 new-one review --key ./nora.key --key ./olaf.key --yes
start desk
eventually 60 is_member desk Desk

# The application is forwarded, and each governor signs on a node of their own.
stop desk
printf 'governance:\n  forward_to: ["%s"]\n' "$url" >>desk/fedcat.yaml
start desk
moves 0 two "$(page desk)" one --recovery two.keys
becomes 1 pending new-one
runs 0 new-one review --continuing one --key ./olaf.key --yes
runs 0 desk review --continuing one --key ./nora.key --yes
for node in new-one desk; do eventually 60 has_recovered $node two; done

# The home that it has moved from was another member's, which cannot have its sources.
said_before_copying=$(fc new-two move "$url" --from one --json | jq -r '.left[].text')
grep -q "its sources, if it has any" <<<"$said_before_copying" || fail "$said_before_copying"

# Other details, and two claims to one id.
moves 0 renamed "$url" one --recovery renamed.keys --name "Another Name"
moves 0 twice "$url" one --recovery twice.keys
moves 0 thief "$url" one --recovery twice.keys
moves 0 twice "$url" one
is 3 pending new-one
runs 3 new-one review --continuing one --key ./nora.key --key ./olaf.key --yes
said "its name was Operator of renamed"
said "another application claims the same id"
is 3 pending new-one
renamed=$(fc new-one review --continuing one --json |
    jq -r '.items[] | select(.move.difference | test("name")).id')
runs 0 new-one review --only "$renamed" --key ./nora.key --key ./olaf.key
runs 3 new-one review --key ./nora.key --key ./olaf.key --yes
is 2 pending new-one

# A certificate that the applicant has altered, or that its recovery does not cover.
moves 0 filed new.fcr one --recovery filed.keys
python3 - <<'END'
pair = open("new-filed/application.fcr", "rb").read()
open("forged.fcr", "wb").write(pair.replace(b"Operator of filed", b"Operator of FILED", 1))
open("greedy.fcr", "wb").write(pair.replace((2500000).to_bytes(4, "big"), (9500000).to_bytes(4, "big")))
END
for file in forged greedy; do
    runs 5 new-one review $file.fcr --key ./nora.key --key ./olaf.key --continuing one --yes
    said "is not offered"
    [ "$(curl -s -o out -w '%{http_code}' --data-binary @$file.fcr "$url/v1/applications")" = 422 ] ||
        fail "$(cat out)"
done
said "quotas"
! is_member new-one "Operator of filed" || fail "an altered application was signed"

# A rotation drops what is unfinished, and the mover applies again.
moves 0 late "$url" one --recovery late.keys
late=$(fc new-one review --json | jq -r '.items[] | select(.record.name == "Operator of late").id')
runs 0 new-one review --only "$late" --key ./nora.key
runs 0 new-one charter rotate --admit 1 --key ./nora.key --key ./olaf.key --allow-lapse -o next.fcr --submit
runs 0 new-one review --key ./nora.key --yes
said "applies again with fedcat move"
is 0 pending new-one
moves 3 late "$url" one
said "out of date"
moves 0 late "$url" one --recovery late.keys
runs 0 new-one review --continuing one --key ./nora.key --yes
has_recovered new-one late
