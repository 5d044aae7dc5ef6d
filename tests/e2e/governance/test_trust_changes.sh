#!/bin/bash
# The log names the issuers that a decision changes, and the list of mirrors warns of a removed member.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit

house=did:key:z6MktwupdmLXVVqTzCw4i46r4uGyosGXRnR3XjN4Zq7oMMsw
decide() { fc hub "$@" --key ./alice.key --key ./bruno.key --submit --quiet -o signed.fcr >/dev/null; }
said() { grep -q -- "$1" out || fail "no \"$1\" in: $(cat out)"; }
changes() { jq -c 'map(.decision | select(.kind == "issuers") | .issuers | if . then map("\(.change) \(.name)") end)'; }

# shellcheck disable=SC2034 # lib.sh reads it
LEGAL["agency"]="Security Agency"
found hub agency
url=$(sed -n 's/.*answers at //p' hub.log | tail -n 1)

decide rules mirror add "Security Agency" --name FedRAMP --url https://list.example/all.json --scheme fedramp
fc hub rules mirror list >out
! grep WARNING out || fail "a member in good standing causes a warning"

decide rules issuer add "Security Agency" --scheme hds
decide rules issuer add $house --name "Clearing House" --scheme hds
decide rules issuer add "Security Agency" --scheme iso-27001
decide rules issuer remove $house
decide rules issuer add $house --name "Clearing House" --scheme hds --fresh
wanted='[["added Security Agency"],["added Clearing House"],["changed Security Agency"],["removed Clearing House"],["added Clearing House","removed Security Agency"]]'
got=$(fc hub log --json | changes)
[ "$got" = "$wanted" ] || fail "the log has $got"
got=$(curl -s "${url%/}/v1/changes?limit=1000" | jq .changes | changes)
[ "$got" = "$wanted" ] || fail "the API has $got"
fc hub log >out
said "change of the trusted issuers .*superseded.*  changed: Security Agency$"
said "change of the trusted issuers .*  added: Clearing House  removed: Security Agency$"

decide revoke "Security Agency" --remove --reason "has left"
fc hub rules mirror list >out
said 'WARNING: "Security Agency" is revoked, so its copy does not count'
