#!/bin/bash
# Each hazard of the review, crossed with each way in. hazards.py has the table. Arguments go to
# unittest, as in: -k price_falls
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/e2e/lib.sh
. "$here/../lib.sh"
# shellcheck source=tests/e2e/governance.sh
. "$here/../governance.sh"

mkdir site
python3 -B "$here/../serve_documents.py" site &
# shellcheck disable=SC2034 # lib.sh ends it
PID["site"]=$!

# Only "running" ever runs, so no home has a peer to wait for.
found running stopped harvester offline
stop running
sed -i 's/^http:.*/&\n  sign_in: {offers: true}/; s/^  rate_per_second:.*/  rate_per_second: 100000/' \
    running/fedcat.yaml
start running
for home in running stopped harvester offline; do
    eventually 60 fc $home reading-key new
    fc $home group new partners >/dev/null
done

url=$(page running)
fc nodeless join "$url" --federation "$(fc running status --json | jq -r .federation)" --name Shop \
    --country FR --url https://shop.example --address none >out 2>&1
fc running admit nodeless/application.fcr --key alice.key --key bruno.key --submit >out 2>&1
fc nodeless submit --to "$url" >out 2>&1

eventually 30 test -s site/port
FEDCAT=$FEDCAT SCRATCH=$SCRATCH NODE_URL=$url python3 -B "$here/hazards.py" "$@"
