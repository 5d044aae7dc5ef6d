# shellcheck shell=bash
# Test data from outside the project, for scripts (testing.md; data.h is the same for C).
data_support=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
data_folder=${FEDCAT_TEST_DATA-$data_support/../../../shared/data}
if [ -d "$data_folder" ]; then
    data_folder=$(realpath "$data_folder")
elif [ -n "${FEDCAT_TEST_DATA:-}" ]; then
    echo "FAILED: FEDCAT_TEST_DATA names $data_folder, which is not a folder" >&2
    exit 1
else
    data_folder=""
fi
# Only the functions below set these. They report a skip if the data is absent, which tells
# tests/run to run the script again with it.
unset DATA RELEASED_FILES

# skip REASON: ends the test, which counts as skipped.
skip() {
    echo "SKIP: $*" >&2
    exit 77
}

# skip_part REASON: a part of the test does not run, and counts as one skipped test.
skip_part() {
    echo "SKIP: $*" >&2
}

# have_data PATH...: whether the public files are there, and sets DATA to their folder. If they are
# not, DATA is empty and the part that needs them counts as skipped. The test fails if the folder
# lacks one of them, or if data_sources.txt does not list its origin.
have_data() {
    local path source first=""
    : "${1:?have_data needs the paths that the test reads}"
    export DATA=$data_folder
    for path in "$@"; do
        source=$(awk -v path="$path/" 'index(path, $1 "/") == 1 { sub(/ /, ", from "); print }' \
            "$data_support/data_sources.txt")
        if [ -z "$source" ]; then
            echo "FAILED: tests/support/data_sources.txt does not say where $path comes from" >&2
            exit 1
        elif [ -n "$DATA" ] && [ ! -e "$DATA/$path" ]; then
            echo "FAILED: the public test data in $DATA has no $path" >&2
            exit 1
        fi
        first=${first:-$source}
    done
    [ -z "$DATA" ] || return 0
    skip_part "needs the public data $first (see FEDCAT_TEST_DATA in docs/develop/testing.md)"
    return 1
}

# have_released: whether the files that the releases wrote are there, beside the public data. Sets
# RELEASED_FILES to their folder, which has one folder for each commit.
have_released() {
    if [ -n "$data_folder" ] && [ -d "${data_folder%/*}/released" ]; then
        export RELEASED_FILES=${data_folder%/*}/released
        return 0
    fi
    skip_part "needs the files that the releases wrote, in released/ beside the folder that" \
        "FEDCAT_TEST_DATA names (docs/develop/testing.md)"
    return 1
}
