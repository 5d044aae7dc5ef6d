#!/bin/bash
# The Kubernetes manifest, as far as it can be checked without a cluster: its start script runs on a
# home whose modes were changed as the kubelet changes them for fsGroup.
. "$(dirname "$0")/../lib.sh"
manifest=$(realpath "$(dirname "$0")/../../../node/packaging/container/kubernetes.yaml")
cd "$SCRATCH" || exit

grep -q '^      automountServiceAccountToken: false' "$manifest" || fail "the pod gets an API token"

[ "$(grep -cE '\{name: tmp, (mountPath: /var/tmp|emptyDir: \{\})\}' "$manifest")" = 2 ] ||
    fail "/var/tmp is not writable"
job=$(sed -n 's/^ *expr: up{job="\(.*\)"} == 0$/\1/p' "${manifest%/*}/../monitoring/fedcat.rules.yml")
grep -q "^      labels: {.*job: ${job}[,}]" "$manifest" || fail "FedcatDown does not watch the pod"

# The probe's port is the one that the node listens on, at every address. Here it is on loopback.
probed=$(sed -n 's/.*httpGet: {path: \(.*\), port: http}/\1/p' "$manifest")
[ "$probed" = /readyz ] || fail "the probes request $probed"
# Only the peers' Service leads to a pod that is not ready.
open=$(awk '/^  name:/ { name = $2 } /^  publishNotReadyAddresses: true/ { print name }' "$manifest")
[ "$open" = fedcat-peers ] || fail "the Services that include unready pods: $open"
container_port=$(sed -n 's/.*{name: http, containerPort: \([0-9]*\)}/\1/p' "$manifest")
port=$(new_port)
sed -n '/^            - |$/,/^          [a-z]/s/^              //p' "$manifest" >start.sh
grep -q "FEDCAT_HTTP_LISTEN=:$container_port " start.sh || fail "the probe cannot reach the listener"
sed -i "s/=:$container_port /=127.0.0.1:$port /; s/sleep [0-9]*/sleep 0.2/" start.sh
mkdir bin pod
ln -s "$(realpath "$FEDCAT")" bin/fedcat

mount_volume() {
    find pod -type f -exec chmod ug+rw {} +
    find pod -type d -exec chmod ug+rwx,g+s {} +
}
run_pod() { exec env -C pod PATH="$SCRATCH/bin:$PATH" FEDCAT_HOME="$SCRATCH/pod" sh ../start.sh; }
start_pod() {
    mount_volume
    run_pod 2>>pod.log &
    PID["pod"]=$!
}
ready() { curl -sf "http://127.0.0.1:$port$probed"; }

# A pod that waits for `setup` can be stopped.
start_pod
eventually 60 pgrep -P "${PID[pod]}" sleep
stop pod

fc pod setup --federation F --name Pod --country DE --url https://pod.example \
    --listen "tcp://127.0.0.1:$(new_port)" </dev/null >/dev/null 2>&1
token=$(fc pod token new writer --any --json | jq -r .token)
(umask 077 && echo secret >pod/passphrase)
fc pod key new governor sealed --seal --passphrase-file pod/passphrase >/dev/null
for round in first second; do
    start_pod
    eventually 60 ready
    offer $round $round
    curl -sf -H "Authorization: Bearer $token" -H "Content-Type: application/json" --data-binary "@$round/$round.json" \
        "http://127.0.0.1:$port/v1/participants/$(fc pod status --json | jq -r .operator)/entries" >/dev/null ||
        fail "the $round pod does not publish with a token"
    fc pod key new governor $round --seal --passphrase-file pod/passphrase >/dev/null
    stop pod
done

# The pod also starts after `repair` has set a damaged bootstrap.json aside.
: >pod/bootstrap.json
fc pod repair --yes >/dev/null 2>&1
start_pod
eventually 60 ready
stop pod

# A restarted hub is not ready until its only peer, which it cannot dial, reaches it. A private node
# answers the probe too.
start_pod
eventually 60 ready
fc pod bootstrap --out bootstrap.json
fc leaf init >/dev/null 2>&1
fc leaf join bootstrap.json >/dev/null 2>&1
fc leaf apply --name Leaf --country DE --url https://leaf.example --out leaf.app >/dev/null 2>&1
fc pod admit leaf.app --key pod/keys/governor-operator.key --submit >/dev/null 2>&1
start leaf
has_leaf() { fc pod nodes --json | jq -se 'any(.name == "Leaf" and .release)'; }
eventually 60 has_leaf
stop leaf
stop pod
sed -i 's/^http:.*/&\n  private: true/' pod/fedcat.yaml
start_pod
unready() { [ "$(curl -s -w '%{http_code}' "http://127.0.0.1:$port$probed")" = $'never in sync\n503' ]; }
eventually 60 unready
start leaf
eventually 60 ready
stop pod

chmod o+r pod/keys/node.key
start_pod
expect 1 wait "${PID[pod]}"
unset "PID[pod]"
grep -q "permissions are too open" pod.log || fail "a key that everyone can read was not refused"
