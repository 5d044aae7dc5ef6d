#!/bin/bash
# Governors are told when an applicant's URL speaks for the same DID as a member's.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit
both=(--key ./alice.key --key ./bruno.key)

applicant() { # NAME URL
    fc "$1" init >/dev/null 2>&1
    fc "$1" apply --name "$1" --country FR --url "$2" --federation charter.fcr -o "$1.app" >/dev/null 2>&1
}
member() {
    applicant "$@"
    fc one admit "$1.app" "${both[@]}" --submit -o "$1.cert" </dev/null >/dev/null 2>&1
}
number=0
# shares URL TRAITS: what an applicant with this URL has in common with members
shares() {
    local name=applicant$((++number)) got
    applicant $name "$1"
    got=$(fc one review $name.app --json | jq -r --arg name $name \
        '[.items[] | select(.record.name == $name).conflicts[] | select(.role == "member") | .name, .same[]] | join(" ")')
    [ "$got" = "$2" ] || fail "$1 shares \"$got\" instead of \"$2\""
}

found one
member site https://site.example
member unit did:web:group.example:unit
member port https://port.example:8443
shares did:web:site.example "site URL"
shares did:web:site.example:cloud "site DID"
shares https://site.example/.well-known/did.json "site DID"
shares https://group.example "unit DID"
shares https://group.example/unit/did.json "unit DID"
shares did:web:port.example%3A8443 "port DID"
shares did:web:group.example:other ""
shares did:web:port.example ""

expect 3 fc one review applicant2.app "${both[@]}" --yes >out 2>&1
grep -q 'possible duplicate: same DID as the member "site"' out || fail "$(cat out)"

# A page on a member's site gets a warning, but is no duplicate.
member host https://host.example
applicant page https://host.example/page
fc one review page.app "${both[@]}" --yes >out 2>&1 || true
grep -q 'WARNING: its URL is on .* same DID as the member "host"' out || fail "$(cat out)"
fc one participants --json | grep host.example/page >/dev/null || fail "not admitted: $(cat out)"
