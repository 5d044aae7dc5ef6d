#!/bin/bash
# No interface shows an ended, unverified or copied fact without its mark, and each knows whose an
# offer is and whether it is on sale. tests/page/run-same-answer checks the page with JavaScript, and
# its downloads.
# shellcheck disable=SC2154 # labels.sh sets e2e
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/awkward_offers.sh
. "$(dirname "$0")/../awkward_offers.sh"
# shellcheck source=tests/e2e/standing_offers.sh
. "$e2e/standing_offers.sh"
publish_awkward_offers
publish_standing_offers

port=$(new_port)
echo "Bearer secret" >header
echo secret >hub/token
python3 "$e2e/serve_graphs.py" "$port" header &
# shellcheck disable=SC2034 # lib.sh ends it
PID[graphs]=$!
export STORE=http://127.0.0.1:$port
eventually 30 curl -fsS "$STORE/all"
printf 'sparql:\n  graph_store: %s/store\n  token_file: token\n' "$STORE" >>hub/fedcat.yaml
stop hub
sed -i 's/^http:.*/&\n  sign_in: {offers: true}/' hub/fedcat.yaml
start hub
is_exported() { fc hub status --json | jq -e '.sparql | .state == "in step" and .graphs > 0'; }
eventually 60 is_exported

TOKEN=$(fc hub token new test --participant "Corner Shop" 2>/dev/null) FEDCAT_HOME=$SCRATCH/hub \
    python3 -B "$e2e/check_same_answer.py" || fail "the interfaces disagree"
