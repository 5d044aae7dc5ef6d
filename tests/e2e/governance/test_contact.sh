#!/bin/bash
# FEDCAT_CONTACT reaches the installed contributing.md and the packages; unset, nothing is promised.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
root=$(cd "$(dirname "$0")/../../.." && pwd)
page=$root/docs/develop/contributing.md
cd "$SCRATCH" || exit

printf '%s\n' "include($root/node/packaging/contact.cmake)" "message(\"\${maintainer}\")" >try.cmake
configure() {
    cmake -DFEDCAT_CONTACT="$1" -Dmade="$SCRATCH" -Dsecurity_page="$page" -P try.cmake 2>said
}

configure ''
cmp contributing.md "$page"
! sed -n '/^\*\*Contact/,$p' contributing.md | grep -E '@|within|days' ||
    fail "an address or a promise without a contact"
grep -q '\.invalid>$' said || fail "$(cat said)"

contact='Security Team <security@firm.example>'
configure "$contact"
grep -qxF "$contact" said || fail "$(cat said)"
grep -qF "$contact" contributing.md || fail "the page lacks the contact"
! grep -q 'None is set' contributing.md || fail "the page says that there is no contact"
grep -q 'What to report' contributing.md || fail "the rest of the page is gone"

expect 1 configure 'security at firm'
grep -q 'Name <user@host>' said || fail "$(cat said)"
