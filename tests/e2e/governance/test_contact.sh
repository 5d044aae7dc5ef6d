#!/bin/bash
# FEDCAT_CONTACT reaches the installed SECURITY.md and the packages; unset, nothing is promised.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
root=$(cd "$(dirname "$0")/../../.." && pwd)
cd "$SCRATCH" || exit

printf '%s\n' "include($root/node/packaging/contact.cmake)" "message(\"\${maintainer}\")" >try.cmake
configure() {
    cmake -DFEDCAT_CONTACT="$1" -Dmade="$SCRATCH" -Dsecurity_page="$root/docs/SECURITY.md" \
        -P try.cmake 2>said
}

configure ''
cmp SECURITY.md "$root/docs/SECURITY.md"
! grep -E '@|within|days' SECURITY.md || fail "an address or a promise without a contact"
grep -q '\.invalid>$' said || fail "$(cat said)"

contact='Security Team <security@firm.example>'
configure "$contact"
grep -qxF "$contact" said || fail "$(cat said)"
grep -qF "$contact" SECURITY.md || fail "the page lacks the contact"
! grep -q 'None is set' SECURITY.md || fail "the page says that there is no contact"
grep -q 'What to report' SECURITY.md || fail "the rest of the page is gone"

expect 1 configure 'security at firm'
grep -q 'Name <user@host>' said || fail "$(cat said)"
