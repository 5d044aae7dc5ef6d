# shellcheck shell=bash disable=SC2034,SC2154 # lib.sh has FEDCAT and the variables for ports
# For tests in which today's program goes on with what a release stored. Source it after lib.sh; it
# changes to the scratch directory. tests/release/fixtures/README.md describes the fixtures.
cd "$SCRATCH" || exit

# upgrade_after FUNCTION: fills the scratch directory with what the function stores, and leaves every
# node stopped. The function runs with the program RELEASED, or else with today's. With FIXTURE it
# does not run at all, so it must leave its results in files, not in variables.
upgrade_after() {
    local node
    if [ -n "${FIXTURE:-}" ]; then
        unpack_fixture
        return
    fi
    [ -z "${SAVE_FIXTURE:-}" ] || choose_fixture_ports
    FEDCAT=${RELEASED:-$FEDCAT} "$1"
    for node in "${!PID[@]}"; do stop "$node"; done
    [ -z "${SAVE_FIXTURE:-}" ] || save_fixture
}

# Signed records and sources name ports, so a fixture keeps its block of ports for good. The block is
# above those of lib.sh, where another test's node could answer.
choose_fixture_ports() {
    echo $((20000 + SRANDOM % 200 * PORTS_PER_TEST)) | tee .first_port >"$last_port_file"
    lock_fixture_ports
}
lock_fixture_ports() {
    first_port=$(<.first_port)
    exec {port_lock}>>"/tmp/fedcat-test-ports.$UID/$first_port"
    flock "$port_lock"
}

save_fixture() {
    date +%s >.saved_at
    tar --create --sparse --sort=name --owner=0 --group=0 --mtime="@$(<.saved_at)" \
        --exclude='./*.log' . | xz -9e >"$SAVE_FIXTURE"
}

# Certificates, tokens and labels expire, so every program that the test starts from here on gets a
# clock that goes on shortly after the fixture was saved.
unpack_fixture() {
    tar --extract --file "$FIXTURE" --no-same-owner --same-permissions
    lock_fixture_ports
    echo $(($(<.saved_at) + 10 - EPOCHSECONDS)) >.skew
    export SKEW_FILE=$SCRATCH/.skew LD_PRELOAD=${SKEW:?the library of tests/tools/skew.c}
}
