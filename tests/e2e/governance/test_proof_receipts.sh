#!/bin/bash
# Proofs with other members' receipts, and against today's governance.
# shellcheck disable=SC2154 # governance.sh sets them
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/recovery.sh
. "$(dirname "$0")/../recovery.sh"
forger=$(realpath "$(dirname "$0")/../forge_proof.py")
# shellcheck source=tests/e2e/governance.sh
. "$(dirname "$0")/../governance.sh"

nodes=(hub shop witness)
found "${nodes[@]}"
for node in "${nodes[@]:1}"; do start "$node"; done
federation=$(fc hub status --json | jq -r .federation)
key=https://offers.example/real
offer docs real
fc shop publish docs/real.json --quiet >/dev/null
eventually 60 same_digest "${nodes[@]}"
for node in hub shop witness; do eventually 60 answers 200 "$node" /v1/participants; done
shop=$(member hub shop .participant)
witness=$(member hub witness .participant)

check() { fc nobody check-proof "$@" --federation "$federation"; }
passes() { check "$@" >out 2>&1 || fail "$*: $(cat out)"; }
fails() { refused 5 "not proven: .*$1" check "${@:2}"; } # REASON PROOF OPTION...
forge() { python3 -B "$forger" "$@"; }
prove() { fc shop prove "$key" "$@" >out 2>&1; }

# -- receipts
prove -o plain.proof
passes plain.proof
said "seen by        no other member"
said "that this version was ever published"
prove -o seen.proof --ask "$(page witness)" --ask "$(page hub)/"
passes seen.proof --witness "$witness"
said "seen by        Operator of witness (DE) at $(date -u +%Y)-"
said "seen by        Operator of hub"
check seen.proof --json | jq -se --arg id "$witness" \
    '.[0].receipts | length == 2 and .[0].witness == $id and all(.counts)' >/dev/null
fails "no receipt from $witness" plain.proof --witness "$witness" --content unproven
[ ! -e unproven ] || fail "the document of a refused proof was written"
fails "its own witness" seen.proof --witness "$shop"
expect 2 check seen.proof --witness "Operator of witness" 2>/dev/null
fc hub prove https://offers.example/none -p "$shop" --ask "$(page witness)" -o absent.proof 2>/dev/null
passes absent.proof --witness "$witness"
said "proven absent"

expect 3 prove -o some.proof --ask "$(page shop)" --ask "$(page witness)" --ask "$(page witness)" \
    --ask "http://127.0.0.1:$(new_port)"
said "own operator"
said "already given one"
said "cannot be reached"
passes some.proof --witness "$witness"
expect 1 prove -o none.proof --ask "$(page shop)"
[ ! -e none.proof ] || fail "a proof without the receipts was written"

# -- a member's forgery
forge seen.proof shop/keys/feed-operator.key 900 >forged.proof
passes forged.proof
said "signed 2020-01-01"
said "a receipt was ignored"
fails "no receipt" forged.proof --witness "$witness"
head=$(check forged.proof --json | jq -r .head)
answers 409 witness "/v1/participants/$shop/receipt?head=$head" || fail "a forged head got a receipt"
seq=$(check plain.proof --json | jq -r '.version | split(".")[1]')
forge plain.proof shop/keys/feed-operator.key "$seq" >twin.proof
refused 5 "two histories" fc hub check-proof twin.proof --current
fc hub check-proof seen.proof --current --witness "Operator of witness" >out
said "this node received that version too"

# -- the page's route asks private addresses only if the operator has listed them
proof_url="$(page hub)/v1/participants/$shop/proof?key=$key"
code_of() { curl -s "$@" | jq -r .code; }
[ "$(code_of "$proof_url&receipts=true")" = NO_WITNESSES ] || fail "it had someone to ask"
curl -s "$proof_url&ask=$(page witness)" >out
said "cannot be reached at a public address"
[ "$(code_of "$proof_url&ask=file:///etc/passwd")" = QUERY ] || fail "a file's URL was accepted"
sed -i "s|^http:.*|&\n  sign_in: {read: true}\n  witnesses: ['$(page witness)', '$(page shop)']|" hub/fedcat.yaml
kill -HUP "${PID[hub]}"
eventually 30 curl -sf -D out -o page.proof "$proof_url&receipts=true"
said "received=1, asked=2"
passes page.proof --witness "$witness"
# Of a hosted participant's restricted offer, it is the encrypted entry that is confirmed.
host_tenant hub >/dev/null 2>&1
offer docs secret
fc hub reading-key new --as tenant.example >/dev/null
fc hub group new own --as tenant.example >/dev/null
fc hub publish docs/secret.json --as tenant.example --for own --quiet >/dev/null
reader=(-H "Authorization: Bearer $(fc hub token new tenant --participant Tenant --role reader 2>/dev/null)")
secret_url=$(page hub)/v1/participants/$(fc hub participants --json | jq -r 'select(.name == "Tenant").participant')
secret_url+=/entries/$(python3 -c 'import hashlib
print(hashlib.blake2b(b"https://offers.example/secret", digest_size=32, person=b"fedcat.key.1").hexdigest())')
eventually 30 curl -sf "${reader[@]}" -o secret.proof "$secret_url/proof?ask=$(page witness)"
passes secret.proof --witness "$witness"
said "^proven  urn:fedcat:restricted:"
[ "$(code_of "$secret_url/proof?receipts=true")" = MISSING ] || fail "a stranger found the offer"
limited() { [ "$(code_of -H 'X-Forwarded-For: 192.0.2.1' "$proof_url&ask=$(page hub)")" = RATE ]; }
eventually 30 limited

# -- a private node gives receipts only to readers
token=$(fc witness token new reader --role reader 2>/dev/null)
(umask 077 && echo "$token" >reader.token)
sed -i 's/^http:.*/&\n  private: true/' witness/fedcat.yaml
kill -HUP "${PID[witness]}"
eventually 30 answers 401 witness /v1/participants
expect 1 prove -o none.proof --ask "$(page witness)"
said "--token-file"
prove -o private.proof --ask "$(page witness)" --token-file reader.token

# -- retired governors
retire_governors "${nodes[@]}"
fc hub charter pin "$genuine" >/dev/null 2>&1
fc nobody key new feed -o thief.key >/dev/null
fc nobody key new recovery -o thief-recovery.key >/dev/null
retired=(thief.key 1 --recovery thief-recovery.key --governor alice.key --governor bruno.key)
rivals 1 >rival.fcr
forge plain.proof "${retired[@]}" >retired.proof
forge plain.proof "${retired[@]}" --charter rival.fcr >rival.proof
post hub rival.fcr
save_records
passes retired.proof
said "retired governors and revoked members"
fails "retired charter" retired.proof --records held.fcr
fails "rival of the charter" rival.proof --records held.fcr
fc nobody records "$(page hub)" -o fetched.fcr >out 2>&1
said "follow that node's choice: $genuine"
fails "retired charter" retired.proof --records fetched.fcr
refused 5 "retired charter" fc hub check-proof retired.proof --current
passes seen.proof --records held.fcr --witness "Operator of witness"
said "valid under charter version 2, according to records"
fc nobody federation new --name Other --governor Dora,ES,dora.key --key ./dora.key -o other.fcr >/dev/null
refused 2 "not the records of the federation" check seen.proof --records other.fcr

# -- takedowns and revocations
decide() { fc hub "$@" "${later_governors[@]}" --submit -o "decision$SRANDOM.fcr" >/dev/null 2>&1 && save_records; }
decide takedown "$shop" "$key"
passes seen.proof --records held.fcr
said "taken this entry down"
fc hub prove "$key" -o emptied.proof 2>out
said "has no document"
decide revoke "$shop" --freeze
fails "revoked (frozen)" forged.proof --records held.fcr
fails "revoked (frozen)" twin.proof --records held.fcr
passes seen.proof --records held.fcr --witness "$witness"
said "revoked (frozen) since"
expect 1 prove -o none.proof --ask "$(page hub)"
said "does not confirm this feed"
decide revoke "$witness" --remove
fails "the witness is revoked" seen.proof --records held.fcr --witness "$witness"
decide revoke "$shop" --remove
fails "revoked (removed" seen.proof --records held.fcr
passes seen.proof
