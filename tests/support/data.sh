# shellcheck shell=bash
# Test data from outside the project, for scripts (docs/testing.md; data.h is the same for C).
# DATA is the folder of public files, and is empty if there is none.
data_support=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
DATA=${FEDCAT_TEST_DATA:-$data_support/../../../shared/data}
if [ -d "$DATA" ]; then
    DATA=$(realpath "$DATA")
elif [ -n "${FEDCAT_TEST_DATA:-}" ]; then
    echo "FAILED: FEDCAT_TEST_DATA names $DATA, which is not a folder" >&2
    exit 1
else
    DATA=""
fi
export DATA

# skip REASON: ends the test, which counts as skipped.
skip() {
    echo "SKIP: $*" >&2
    exit 77
}

# skip_part REASON: a part of the test does not run, and counts as one skipped test.
skip_part() {
    echo "SKIP: $*" >&2
}

# have_data PATH...: whether the public files are there. If not, the part that needs them counts as
# skipped. A folder of public files that lacks one of them fails the test.
have_data() {
    local path source
    if [ -z "$DATA" ]; then
        source=$(awk -v path="$1" 'index(path, $1) == 1 { sub(/ /, ", from "); print; exit }' \
            "$data_support/data_sources.txt")
        skip_part "needs the public data $source (FEDCAT_TEST_DATA names its folder)"
        return 1
    fi
    for path in "$@"; do
        [ -e "$DATA/$path" ] || {
            echo "FAILED: the public test data in $DATA has no $path" >&2
            exit 1
        }
    done
}

# need_released COMMIT: sets RELEASED_FILES to the folder of files that this release wrote, which is
# beside the public data. Skips the test if there is none.
need_released() {
    local all=${DATA%/*}/released
    [ -n "$DATA" ] && [ -d "$all" ] ||
        skip "needs the files that release $1 wrote, in released/$1 beside the folder that" \
            "FEDCAT_TEST_DATA names (docs/testing.md)"
    RELEASED_FILES=$all/$1
    [ -d "$RELEASED_FILES" ] || {
        echo "FAILED: $all has no $1" >&2
        exit 1
    }
}
