# shellcheck shell=bash
# What the tests with real counterparts share. Each test is a folder with a script `run`, which
# begins like this:
#     . "$(dirname "$0")/../lib.sh"
#     install_python          # or install_maven
#     isolate "$@"
#     . "$TESTS/e2e/lib.sh"
# HERE is the test's folder. INSTALLED is where its counterpart is, and is kept between runs.
set -euo pipefail
HERE=$(cd "$(dirname "$0")" && pwd)
TESTS=${HERE%/*/*}
INSTALLED=${FEDCAT_COUNTERPARTS:-${TESTS%/*}/build-counterparts}/${HERE##*/}

# install_once PINS REGISTRY COMMAND...: runs COMMAND in a new INSTALLED, unless that was made from
# the same file PINS. The test is skipped if the registry is out of reach.
install_once() {
    local pins=$1 registry=$2 log=$INSTALLED.log
    local unreachable='NewConnectionError|ConnectTimeout|ProxyError|Unknown host|[Nn]ame resolution'
    unreachable+='|Name or service not known|Network is unreachable|Connect(ion)? (refused|timed out)'
    shift 2
    if cmp -s "$pins" "$INSTALLED/.pins"; then return; fi
    rm -rf "$INSTALLED"
    mkdir -p "$INSTALLED"
    if "$@" >"$log" 2>&1; then
        cp "$pins" "$INSTALLED/.pins"
    elif grep -E "$unreachable" "$log" | grep -qv '^\[WARNING\]'; then # Maven warns of other hosts
        echo "SKIP: $registry is out of reach; see $log" >&2
        exit 77
    else
        tail -n 30 "$log" >&2
        echo "FAILED: cannot install from $registry; see $log" >&2
        exit 1
    fi
}

make_venv() {
    python3 -m venv "$INSTALLED" &&
        "$INSTALLED/bin/pip" install --no-deps --retries 1 --requirement "$HERE/requirements.txt"
}

# install_python: installs requirements.txt, which pins every package, into a virtual environment
install_python() {
    install_once "$HERE/requirements.txt" PyPI make_venv
}

# install_maven: copies the dependencies of pom.xml into INSTALLED/lib
install_maven() {
    install_once "$HERE/pom.xml" "Maven Central" mvn --batch-mode --file "$HERE/pom.xml" \
        -Dmaven.repo.local="${INSTALLED%/*}/.maven" -DoutputDirectory="$INSTALLED/lib" \
        -Dmdep.prependGroupId org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies
}

# isolate ARGUMENT...: starts the test again in a network namespace that has only loopback, so that
# no request of a counterpart or a node can leave the machine
isolate() {
    if [ -n "${FEDCAT_ISOLATED:-}" ]; then
        ip link set lo up
        return
    fi
    local options=(--net)
    [ "$(id -u)" = 0 ] || options+=(--map-root-user)
    unshare "${options[@]}" true || {
        echo "SKIP: this user may not create a network namespace" >&2
        exit 77
    }
    unset {http,https,all,no}_proxy {HTTP,HTTPS,ALL,NO}_PROXY
    FEDCAT_ISOLATED=1 exec unshare "${options[@]}" bash "$0" "$@"
}
