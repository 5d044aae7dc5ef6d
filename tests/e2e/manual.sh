# shellcheck shell=bash
# For tests that run the manual's own lines. Source it after lib.sh.
MANUAL=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../../docs")

# manual_lines PAGE FIRST: prints the code block whose first line begins with FIRST
manual_lines() {
    awk -v first="    $2" 'index($0, first) == 1 { found = 1 } found && /^$/ { exit }
        found { print substr($0, 5) } END { exit !found }' "$MANUAL/$1" ||
        fail "$1 has no lines that begin with $2"
}
