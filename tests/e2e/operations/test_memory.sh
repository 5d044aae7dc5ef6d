#!/bin/bash
# A limit on the address space is named as the cause, and memory is measured in the machine's pages.
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/recovery.sh
. "$(dirname "$0")/../recovery.sh"
cd "$SCRATCH" || exit
[ -z "${FEDCAT_SANITIZED:-}" ] || skip "a sanitizer allows neither such a limit nor preloading"

wrap() { # NAME SHELL-COMMAND: a program that runs fedcat after that command
    printf '#!/bin/bash\n%s\nexec %q "$@"\n' "$2" "$FEDCAT" >"$1"
    chmod +x "$1"
}
found hub
stop hub

cause='address space is limited to 512 MiB.*ulimit -v'
wrap small "ulimit -v $((512 * 1024))"
refused 1 "out of memory: the $cause" ./small status --home hub
expect 1 ./small run --home hub 2>out
grep -q "store: out of memory: the $cause" out || fail "run: $(cat out)"

# The node starts, but cannot enlarge its map for a backup. Few threads, so that they fit anywhere.
wrap tight "ulimit -v $((1800 * 1024)); export MALLOC_ARENA_MAX=1; taskset -pc \
    $(awk '/^Cpus_allowed_list/ { print $2 + 0 }' /proc/self/status) \$\$ >/dev/null"
PROGRAM["hub"]=$SCRATCH/tight
start hub
grep -q 'warning *the address space is limited to 1800 MiB' hub.log || fail "the log lacks the limit"
refused 1 'address space is limited to 1800 MiB' "$FEDCAT" backup backup --home hub
stop hub

# The node is told that pages are four times as large as they are.
wrap large_pages "export LD_PRELOAD=${LARGE_PAGES:?the library that tests/tools/large_pages.c makes}"
# shellcheck disable=SC2034 # lib.sh reads it
PROGRAM["hub"]=$SCRATCH/large_pages
start hub
reported=$(curl -sf "$(page hub)/metrics" | awk '$1 == "process_resident_memory_bytes" { print $2 }')
resident=$(awk '$1 == "VmRSS:" { print $2 * 1024 }' "/proc/${PID[hub]}/status")
((reported > 3 * resident && reported < 5 * resident)) || fail "$reported bytes for $resident"
