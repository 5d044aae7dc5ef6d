#!/bin/bash
# As a new operator does it: one founds a federation, another joins it over HTTP, the governor admits
# them, and what either publishes is found on both nodes.
. "$(dirname "$0")/../lib.sh"

page_of() { sed -n 's/.*answers at //p' "$SCRATCH/$1.log" | tail -n 1; }
admitted() { fc "$1" status --json | jq -e .operator >/dev/null; }
says() { # WORDS COMMAND...: it succeeds, and its output has them
    "${@:2}" >"$SCRATCH/out"
    grep -q -- "$1" "$SCRATCH/out" || fail "no \"$1\": ${*:2} said $(cat "$SCRATCH/out")"
}
has() { fc "$1" get "https://offers.example/$2" >/dev/null; }

# the first hub: one command, and it runs; once more changes nothing
hub=(fc hub setup --federation "Example Data Space" --name "Nimbus Cloud SAS" --country FR
    --url https://nimbus.example --listen "tcp://127.0.0.1:*" --quiet)
says "Example Data Space is founded" "${hub[@]}"
keys=$(cat "$SCRATCH"/hub/keys/*.key | cksum)
says "Example Data Space is founded" fc hub setup --quiet
# a resumed setup warns of the options that differ from its charter, and only of those
own=$SCRATCH/hub/keys/governor-operator.key
refused 0 "--key is ignored" fc hub setup --quiet --key "$SCRATCH/missing.key"
refused 0 "--federation is ignored" fc hub setup --quiet --federation Other
refused 0 "--quorum is ignored" fc hub setup --quiet --quorum 2
refused 0 "--admit is ignored" fc hub setup --quiet --admit 2
refused 0 "--governor-name is ignored" fc hub setup --quiet --governor-name Bruno
refused 0 "--governor is ignored" fc hub setup --quiet --governor "Bruno,IT,$own"
fc hub setup --quiet --governor "Bruno,IT,$SCRATCH/missing.key" >/dev/null 2>&1
"${hub[@]}" --key "$own" --quorum 1 --admit 1 --governor-name "Nimbus Cloud SAS" \
    --governor "Nimbus Cloud SAS,FR,$own" >/dev/null 2>"$SCRATCH/err"
[ ! -s "$SCRATCH/err" ] || fail "unchanged options cause a warning: $(cat "$SCRATCH/err")"
start hub
says "already running" fc hub setup --quiet
[ "$(cat "$SCRATCH"/hub/keys/*.key | cksum)" = "$keys" ] || fail "a key was overwritten"
offer "$SCRATCH/hub-docs" first
fc hub publish "$SCRATCH/hub-docs" --quiet

# nobody joins what they have not compared
page=$(page_of hub)
id=$(fc hub status --json | field federation)
join=(fc provider join "$page/" --name "Alpha SARL" --country FR --url https://alpha.example)
expect 2 "${join[@]}" 2>"$SCRATCH/err" </dev/null
grep -q "$id" "$SCRATCH/err" || fail "the federation was not shown"
expect 5 "${join[@]}" --federation "${id//[0-4]/5}" 2>/dev/null
[ ! -e "$SCRATCH/provider" ] || fail "something was made all the same"
closed=127.0.0.1:$(new_port)
refused 1 "$closed: " fc provider join "http://$closed"

# A first join prints no error, also if the address has no charter or a file is the only argument.
fc hub bootstrap -o "$SCRATCH/join.json"
endpoint=$(jq -r '"\(.nodes[0].endpoint)#\(.nodes[0].key)@\(.federation)"' "$SCRATCH/join.json")
says "admit Beta" fc beta join "$endpoint" --name Beta --country DE --url https://beta.example \
    2>"$SCRATCH/err"
! grep "fedcat join:\|without" "$SCRATCH/err" || fail "a join by endpoint complains"
printf '%s\n' yes Gamma DE https://gamma.example none no |
    says "admit Gamma" python3 -c 'import pty, sys; pty.spawn(sys.argv[1:])' \
        "$FEDCAT" join "$SCRATCH/join.json" --home "$SCRATCH/gamma"
! grep "fedcat join:" "$SCRATCH/out" || fail "a join by file complains"

# the next provider: one command, and it runs
says "Submitted to" "${join[@]}" --federation "$id" --quiet
fc provider join "$page" --federation "$id" --json | jq -e '.nodes == 1 and .charter' >/dev/null
start provider
fc hub applications | grep -q "Alpha SARL"
[ "$(fc hub applications | wc -l)" = 1 ] || fail "the same application waits twice"
admitted provider && fail "admitted by nobody"

# the certificate finds its way by itself
says "admit until .*: Alpha SARL (FR), https://alpha.example" fc hub review </dev/null 2>/dev/null
says "1 complete and submitted" fc hub review --yes
fc hub review --json | jq -e '.items == []' >/dev/null
[ -z "$(fc hub applications)" ] || fail "what was signed still waits"
eventually 70 admitted provider
offer "$SCRATCH/docs" second
fc provider publish "$SCRATCH/docs" --quiet
eventually 60 has hub second
eventually 60 has provider first
eventually 60 same_digest hub provider

# a certificate that ends soon is told everywhere, and renewed by one command on each side
ending() { fc provider status --json | jq -e ".certificates_ending_count == $1" >/dev/null; }
ending 0
fc hub admit "$SCRATCH/provider/application.fcr" --days 12 --key operator --submit --quiet \
    --out "$SCRATCH/short.cert" >/dev/null
eventually 60 ending 1
fc provider status | grep -q "Alpha SARL: the certificate expires in 1"
stop provider
start provider
eventually 60 grep -q "the certificate of Alpha SARL expires in 1" "$SCRATCH/provider.log"
curl -s "$(page_of provider)/metrics" >"$SCRATCH/metrics"
grep -q "^fedcat_ending_certificates 1$" "$SCRATCH/metrics"
fc provider publish "$SCRATCH/docs" --quiet >"$SCRATCH/out" 2>&1
grep -q "the certificate of Alpha SARL expires" "$SCRATCH/out"
token=$(fc provider token new web --any 2>/dev/null)
curl -s -D "$SCRATCH/headers" -H "Authorization: Bearer $token" -H "Content-Type: application/json" \
    -d '{"id":"https://offers.example/http"}' \
    "$(page_of provider)/v1/participants/$(fc provider status --json | field operator)/entries" >"$SCRATCH/out"
jq -e '.changed and (.note | test("certificate expires in 1.*ask the governors to renew it"))' "$SCRATCH/out" >/dev/null ||
    fail "who publishes over HTTP is not told: $(cat "$SCRATCH/out")"
grep -qi "^Fedcat-Note: .*expires in 1" "$SCRATCH/headers"
fc provider join "$page" --federation "$id" --quiet >/dev/null
fc hub review --yes >"$SCRATCH/out"
grep -q "renew until .*: Alpha SARL" "$SCRATCH/out"
[ "$(grep -c Alpha "$SCRATCH/out")" = 1 ] || fail "one renewal is asked for twice"
eventually 70 ending 0
