#!/bin/bash
# The same rules hold for a change, whichever route it comes through.
here=$(dirname "$0")/..
# shellcheck source=tests/e2e/lib.sh
. "$here/lib.sh"

found solo
stop solo
sed -i 's/^http:.*/&\n  sign_in: {offers: true, review: true, source_networks: [127.0.0.0\/8]}/' "$SCRATCH/solo/fedcat.yaml"
start solo
printf 'name,country,url\nFirm 0,FR,https://f0.example\nFirm 1,FR,https://f1.example\n' >"$SCRATCH/firms.csv"
fc solo host "$SCRATCH/firms.csv" -o "$SCRATCH/firms.fcr" >/dev/null
for governor in alice bruno; do
    fc solo review "$SCRATCH/firms.fcr" --key "$SCRATCH/$governor.key" --yes >/dev/null
done

export FEDCAT SCRATCH
NODE_URL=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1) \
    python3 -B -m unittest discover --start-directory "$here/access" --pattern write_routes.py
