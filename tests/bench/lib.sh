# shellcheck shell=bash
# tests/e2e/lib.sh for benchmarks. tests/run does not start them, so they install what they need.
bench_root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
. "$bench_root/tests/e2e/lib.sh"

# need SECTION PROGRAM...: installs that section of node/debian-packages if a program is missing
need() {
    type "${@:2}" >/dev/null 2>&1 || "$bench_root/node/install-packages" "$1" >&2
}

need script curl jq
need unit python3
