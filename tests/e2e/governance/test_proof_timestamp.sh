#!/bin/bash
# The manual's lines for a timestamp on a proof, against a local authority.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/manual.sh
. "$(dirname "$0")/../manual.sh"
authority=$(realpath "$(dirname "$0")/../serve_timestamps.py")
cd "$SCRATCH" || exit

found hub
offer docs real
fc hub publish docs --quiet >/dev/null
fc hub prove https://offers.example/real -o offer.proof --quiet

mkdir tsa
new_certificate() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes "$@" 2>/dev/null; }
new_certificate -subj /CN=Root -keyout tsa/root.key -out tsa-root.pem
new_certificate -subj /CN=Timestamps -keyout tsa/signer.key -out tsa/signer.pem -CA tsa-root.pem \
    -CAkey tsa/root.key -addext extendedKeyUsage=critical,timeStamping -addext basicConstraints=CA:false
echo 01 >tsa/serial
cat >tsa/tsa.conf <<END
[tsa]
default_tsa = local
[local]
serial = serial
signer_cert = signer.pem
signer_key = signer.key
signer_digest = sha256
ess_cert_id_alg = sha256
default_policy = 1.2.3.4
digests = sha256
END
env -C tsa python3 "$authority" 2>tsa.log &
# shellcheck disable=SC2034 # lib.sh stops it
PID["authority"]=$!
eventually 30 test -s tsa/port

manual_lines publish/verifying.md "openssl ts -query" | sed "s|https://tsa.example/|http://127.0.0.1:$(<tsa/port)/|" >lines
bash -e lines >out 2>&1 || fail "the manual's lines failed: $(cat out)"
grep -q "Verification: OK" out || fail "not verified: $(cat out)"
grep -q " $(date -u +%Y) GMT" out || fail "no time: $(cat out)"
tail -n 2 lines >verify
if [ -z "${FEDCAT_SANITIZED:-}" ]; then # years later, when the authority's certificate has expired
    echo 100000000 >skew
    LD_PRELOAD=$SKEW SKEW_FILE=$PWD/skew bash -e verify >out 2>&1 || fail "not verified later: $(cat out)"
fi
echo >>offer.proof
expect 1 bash verify >/dev/null 2>&1
