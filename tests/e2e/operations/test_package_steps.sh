#!/bin/bash
# The manual's steps for building the Debian package install file(1). cpack needs it to find the
# libraries, and a minimal Debian lacks it.
. "$(dirname "$0")/../lib.sh"
cd "$(dirname "$0")/../../.." || exit
for page in README.md docs/start/installing.md docs/start/operator.md; do
    sections=$(grep -B4 'cpack -G DEB' "$page" | sed -n 's|.*node/install-packages \([a-z ]*\).*|\1|p')
    for section in $sections; do
        sed -n "/^\[$section\]/,/^\$/p" node/debian-packages
    done >"$SCRATCH/packages"
    grep -qx file "$SCRATCH/packages" || fail "$page: its steps do not install file"
done
