#!/bin/bash
# `status`, /readyz and /metrics agree on whether a node is ready and which keys cannot sign.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"

url_of() { sed -n 's/.*answers at //p' "$SCRATCH/$1.log" | tail -n 1; }
metric() { # NODE SERIES VALUE
    curl --silent --insecure "$(url_of "$1")/metrics" | grep -xF "$2 $3"
}
readyz() { # NODE TEXT STATUS
    [ "$(curl --silent --write-out '%{http_code}' "$(url_of "$1")/readyz")" = "$2"$'\n'"$3" ]
}
ready() { # NODE TEXT
    eventually 60 readyz "$1" "$2" 200
    eventually 60 fc "$1" status --check
    eventually 60 metric "$1" fedcat_ready 1
}
unready() { # NODE REASON
    eventually 60 readyz "$1" "$2" 503
    expect 1 fc "$1" status --check
    metric "$1" fedcat_ready 0 >/dev/null || fail "the metrics say that $1 is ready"
    fc "$1" status >"$SCRATCH/out"
    grep -q "not ready" "$SCRATCH/out" && ! grep -q "in sync" "$SCRATCH/out" ||
        fail "status of $1: $(cat "$SCRATCH/out")"
    curl --silent --include "$(url_of "$1")/v1/status" >"$SCRATCH/out"
    ! grep -q "in sync" "$SCRATCH/out" || fail "the API of $1 says that it is in sync"
}
unusable() { # NODE REASONS
    [ "$(fc "$1" status --json | jq -r '.unusable_keys | map(.reason) | join(" ")')" = "$2" ]
}
reports() { # NODE REASON: in the text, the JSON and the metrics
    eventually 60 unusable "$1" "$2"
    fc "$1" status | grep "^cannot sign .*with keys/feed-.*key" >/dev/null || fail "no line on $2"
    eventually 60 metric "$1" "fedcat_unusable_keys{reason=\"$2\"}" 1
}
put() {
    offer "$SCRATCH/docs/$2" "$2"
    fc "$1" publish "$SCRATCH/docs/$2" --quiet "${@:3}" >/dev/null
}
governors=(--key "$SCRATCH/alice.key" --key "$SCRATCH/bruno.key" --submit --quiet)

# Members that have never run do not count, or nobody could join through a load balancer.
found one removed frozen spare
ready one "no peers"
unusable one "" || fail "a sound key is reported"
metric one fedcat_tls_certificate_end_timestamp_seconds 0.000 >/dev/null || fail "TLS without TLS"

stop one
start spare
unready spare "never in sync"
start one
start removed
start frozen
for node in one removed frozen spare; do ready $node "in sync"; done

put frozen early
eventually 60 same_digest one removed frozen spare
# The digest leaves out descriptors, without which these two could not find each other later.
knows_all_nodes() { fc "$1" nodes --json | jq -se 'map(select(.release)) | length == 4'; }
for node in removed frozen; do eventually 60 knows_all_nodes $node; done
stop removed
stop frozen
fc one revoke "Operator of removed" --remove --reason fraud "${governors[@]}" -o "$SCRATCH/1.fcr" >/dev/null
fc one revoke "Operator of frozen" --freeze --reason theft "${governors[@]}" -o "$SCRATCH/2.fcr" >/dev/null
# Neither has heard of it, so they still accept each other.
revoked_at_spare() { fc spare participants --json | jq -se 'map(select(.revoked)) | length == 2'; }
eventually 60 revoked_at_spare
start removed
start frozen
excluded() { # NODE PEERS SYNC
    fc "$1" status --json | jq -e ".peers_open == $2 and .sync == \"$3\"" &&
        fc "$1" status | grep "^refused "
}
for node in removed frozen; do
    eventually 90 excluded $node 1 "catching up"
    eventually 60 readyz $node "refused by peers" 503
    eventually 60 metric $node fedcat_refused_by_peers 1
done
ready one "in sync"
fc removed submit "$SCRATCH/1.fcr" --quiet >/dev/null
fc frozen submit "$SCRATCH/2.fcr" --quiet >/dev/null
for node in removed frozen; do
    unready $node revoked
    [ "$(fc $node status --json | field sync)" = "not a member" ] || fail "$node is a member"
    metric $node fedcat_operator_revoked 1 >/dev/null || fail "$node is not reported as revoked"
    stop $node
done

# A frozen daemon. The check runs in the background, because it takes ten seconds.
start removed
unready removed revoked
kill -STOP "${PID[removed]}"
timeout 120 "$FEDCAT" status --home "$SCRATCH/removed" >/dev/null 2>"$SCRATCH/frozen.err" &
probe=$!
thaw() { # keeps the test's exit status for finish
    local result=$?
    kill -CONT "${PID[removed]}"
    return $result
}
trap 'thaw && finish || finish' EXIT

# A certificate that the next charter does not carry over.
fc one charter rotate --name Next --key "$SCRATCH/alice.key" --key "$SCRATCH/bruno.key" \
    -o "$SCRATCH/next.fcr" --quiet >/dev/null
fc lapsed init --listen "tcp://127.0.0.1:*" --quiet >/dev/null
fc lapsed join "$SCRATCH/bootstrap.json" --quiet >/dev/null
admit lapsed 2>/dev/null
fc lapsed submit "$SCRATCH/one.cert" --quiet >/dev/null
start lapsed
# A hub that has not heard of the admission refuses the node, which is a member all the same.
eventually 60 excluded lapsed 0 "no peers"
fc one submit "$SCRATCH/lapsed.cert" --quiet >/dev/null
ready lapsed "in sync"
fc lapsed submit "$SCRATCH/next.fcr" --quiet >/dev/null 2>&1
unready lapsed "not admitted"
stop lapsed

# Keys. Peers stay down, so that they cannot repair the feed.
stop spare
keys=$SCRATCH/one/keys
stop one
cp -a "$SCRATCH/one" "$SCRATCH/before"
for name in a b c; do put one $name --force=unconfirmed; done
cp -a "$SCRATCH/one" "$SCRATCH/after"
swap() { # PART FROM
    rm -r "${SCRATCH:?}/one/$1"
    cp -a "$SCRATCH/$2/$1" "$SCRATCH/one/$1"
}
swap store before
unusable one feed_behind || fail "a stopped node does not report a feed behind its key"
start one
reports one feed_behind
stop one
swap store after
swap keys before
start one
reports one counter_behind
rm "$keys"/feed-operator.key.count*
reports one no_counter
chmod 644 "$keys/feed-operator.key"
reports one unreadable
stop one
swap keys after
unusable one "" || fail "a sound key is reported"

fc one key new feed -o "$SCRATCH/elsewhere.key" --quiet >/dev/null
fc spare recover "Operator of spare" --recovery operator --feed "$SCRATCH/elsewhere.key" --quiet >/dev/null
unusable spare replaced || fail "a replaced key is not reported"
(umask 077 && echo secret >"$SCRATCH/passphrase")
fc spare recover "Operator of spare" --recovery operator --name new --seal \
    --passphrase-file "$SCRATCH/passphrase" --quiet >/dev/null
unusable spare sealed || fail "a sealed key is not reported, or its predecessor still is"

openssl req -x509 -newkey ed25519 -nodes -days 1 -subj /CN=localhost -keyout "$SCRATCH/tls.key" \
    -out "$SCRATCH/tls.pem" 2>/dev/null
sed -i "s|^http:.*|&\n  tls_certificate: $SCRATCH/tls.pem\n  tls_key: $SCRATCH/tls.key|" "$SCRATCH/one/fedcat.yaml"
start one
ends=$(date +%s -d "$(openssl x509 -in "$SCRATCH/tls.pem" -noout -enddate | cut -d= -f2)")
eventually 60 metric one fedcat_tls_certificate_end_timestamp_seconds "$ends.000"

expect 6 wait $probe
grep -q "has not responded" "$SCRATCH/frozen.err" || fail "frozen: $(cat "$SCRATCH/frozen.err")"
