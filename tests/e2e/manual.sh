# shellcheck shell=bash
# For tests that run the manual's own lines. Source it after lib.sh.
MANUAL=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../../docs")

# manual_lines PAGE FIRST: prints the code block whose first line begins with FIRST
manual_lines() {
    awk -v first="    $2" 'index($0, first) == 1 { found = 1 } found && /^$/ { exit }
        found { print substr($0, 5) } END { exit !found }' "$MANUAL/$1" ||
        fail "$1 has no lines that begin with $2"
}

# each_command FUNCTION: calls it for each command in the indented blocks on standard input. Its
# arguments are the command, and the output that the "# " lines below the command show.
each_command() {
    local line typed='' expected=()
    while IFS= read -r line; do
        if [[ $line =~ ^\ {4}(fedcat|curl) || $line != "    "* ]]; then
            [ -z "$typed" ] || "$1" "$typed" "${expected[@]}" </dev/null
            typed='' expected=()
        fi
        case $line in
        "    # "*) expected+=("${line#    \# }") ;;
        "    "*) typed+=${typed:+$'\n'}${line#    } ;;
        esac
    done
    [ -z "$typed" ] || "$1" "$typed" "${expected[@]}" </dev/null
}

# works_as_shown COMMAND LINE...: the command succeeds and prints these lines, in which "..." matches
# anything
works_as_shown() {
    local line
    echo "$1" >"$SCRATCH/command.log"
    as_typed "$1" >"$SCRATCH/output.log" 2>&1 || return 1
    for line in "${@:2}"; do
        grep -qx -- "$(sed 's/[][\.*^$]/\\&/g; s/\\\.\\\.\\\./.*/g' <<<"$line")" \
            "$SCRATCH/output.log" || return 1
    done
}
