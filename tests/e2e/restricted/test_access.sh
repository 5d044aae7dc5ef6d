#!/bin/bash
# What one participant or caller does changes nothing for the others: revocations, who answers for
# an id, tokens, memory, redirects, and what a source shows only to a credential.
here=$(dirname "$0")/..
# shellcheck source=tests/e2e/lib.sh
. "$here/lib.sh"

found solo
{
    echo name,country,url
    for i in $(seq 0 19); do echo "Firm $i,FR,https://f$i.example"; done
} >"$SCRATCH/firms.csv"
fc solo host "$SCRATCH/firms.csv" -o "$SCRATCH/firms.fcr" >/dev/null
for governor in alice bruno; do
    fc solo review "$SCRATCH/firms.fcr" --key "$SCRATCH/$governor.key" --yes >/dev/null
done

export FEDCAT SCRATCH
NODE_URL=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1) \
    python3 -B -m unittest discover --start-directory "$here/access" --pattern 'check_*.py'

# A source of an earlier release that has a token is named in the log when the node starts.
stop solo
mkdir "$SCRATCH/solo/sources/old"
echo '{"url": "https://old.example", "paused": true, "token_file": "old.token"}' \
    >"$SCRATCH/solo/sources/old/source.json"
start solo
eventually 60 grep -q 'source old: .*published to everyone.*--no-public' "$SCRATCH/solo.log"
