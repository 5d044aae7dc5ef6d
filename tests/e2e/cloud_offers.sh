# shellcheck shell=bash disable=SC2034 # the tests use its variables
# The offers of cloud_offers.py, and the questions that a buyer asks of them. Source it after lib.sh.
cloud=https://cloud.example

publish_cloud_offers() { # NODE
    python3 "$(dirname "${BASH_SOURCE[0]}")/cloud_offers.py" "$SCRATCH/cloud"
    fc "$1" publish --quiet "$SCRATCH/cloud" >"$SCRATCH/out" 2>&1 || fail "$(cat "$SCRATCH/out")"
}

names_of_hits() { jq -r '[.hits[] | select(.partial | not) | .key | split("/")[-1]] | join(" ")'; }
alphabetical() { xargs -n 1 | sort | xargs; }
ranked() { # NODE QUERY; status 4: there are no hits
    { fc "$1" search --json --limit 50 "$2" || [ $? = 4 ]; } | names_of_hits
}

# finds NODE: each line of standard input is "QUERY => the names of its hits, in any order"
finds() {
    local line got wrong=""
    while read -r line; do
        got=$(ranked "$1" "${line% =>*}" | alphabetical)
        [ "$got" = "$(alphabetical <<<"${line#*=>}")" ] || wrong+=$'\n'"$line, but: $got"
    done
    [ -z "$wrong" ] || fail "$wrong"
}

# The purchaser's whole question.
question='category:object-storage hosting-only:EU jurisdiction-only:EU certified:secnumcloud price:<10EUR/month'
