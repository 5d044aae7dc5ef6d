#!/bin/bash
# A feed has no proofs while its head names a certificate that the current charter does not carry
# over. The command and the API must say why, and the remedy that they name must work.
# shellcheck disable=SC2154 # governance.sh sets first_governors
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/governance.sh
. "$(dirname "$0")/../governance.sh"

found hub
federation=$(fc hub status --json | jq -r .federation)
key=https://offers.example/first

admit_guest() {
    fc hub apply --keys guest --name Guest --country FR --url https://guest.example --node-key none \
        --federation charter.fcr --out guest.app
    fc hub admit guest.app "${first_governors[@]}" --submit --out guest.cert
} >>hub.log 2>&1
publish_as_guest() {
    offer docs "$1"
    fc hub publish "docs/$1.json" --as guest --quiet >/dev/null
}

# The guest's feed key has a passphrase, so the node cannot sign a new head by itself.
(umask 077 && echo "a long enough passphrase" >passphrase)
export FEDCAT_PASSPHRASE_FILE=$SCRATCH/passphrase
fc hub key new feed guest --seal >/dev/null
fc hub key new recovery guest >/dev/null
admit_guest

# The next charter is drafted before the guest's renewal, and so does not carry it over.
fc hub charter rotate --name Second "${first_governors[@]}" --out next.fcr --quiet >/dev/null
admit_guest
publish_as_guest first
fc hub prove "$key" --out before.proof --quiet
fc hub submit next.fcr >out 2>&1
said "will lapse"

cause="certificate that the current charter does not carry over"
refused 4 "$cause.*publishes again" fc hub prove "$key"
refused 4 "$cause" fc hub prove "$key" --ask "$(page hub)"
guest=$(fc hub participants --json | jq -r 'select(.name == "Guest") | .participant')
proof_path="/v1/participants/$guest/proof?key=$key"
eventually 60 answers 404 hub "$proof_path"
curl -s "$(page hub)$proof_path" >out
said "$cause"

publish_as_guest second
fc hub prove "$key" --out after.proof --quiet
fc nobody check-proof after.proof --federation "$federation" --active "$key" >/dev/null
