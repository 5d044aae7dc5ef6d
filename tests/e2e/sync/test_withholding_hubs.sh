#!/bin/bash
# Six of seven hubs withhold all feeds. Dial-only providers get the honest hub's offers through their
# audits, and then keep a link with it.
. "$(dirname "$0")/../lib.sh"

colluders=(c1 c2 c3 c4 c5 c6)
providers=(p1 p2 p3 p4 p5)
# shellcheck disable=SC2004,SC2034 # lib.sh reads it
for node in "${colluders[@]}"; do PROGRAM[$node]=$WITHHOLDING_HUB; done
found c1 honest "${colluders[@]:1}" "${providers[@]}"
for node in honest "${colluders[@]:1}"; do start "$node"; done
for node in "${providers[@]}"; do
    sed -i "/^ *- 'tcp:/d; s/^listen:.*/listen: []/" "$SCRATCH/$node/fedcat.yaml"
    start "$node"
done
honest_key=$(fc honest status --json | jq -r .node_key)

published=0
publish_next() {
    published=$((published + 1))
    offer "$SCRATCH/offers" "o$published"
    fc honest publish "$SCRATCH/offers/o$published.json" >/dev/null
}
eventually 120 publish_next
began=$SECONDS
for node in "${providers[@]}"; do
    eventually 180 fc "$node" get "https://offers.example/o$published"
done
echo "all providers had the offer after $((SECONDS - began)) s"

# An audit's link lasts 15 s, so an older one is there to stay. A provider that had the offer over a
# link that the ranking has since replaced needs another offer to find. That must be published between
# audits, because a head that is replaced during one is no finding.
keeps_link() {
    local last
    last=$(grep -E "peer ${honest_key:0:8}: (session open|link closed)" "$SCRATCH/$1.log" | tail -n 1)
    if [[ $last != *"session open" ]] && fc "$1" get "https://offers.example/o$published"; then
        publish_next
    fi
    [[ $last = *"session open" && $(($(date +%s) - $(date -d "${last%% *}" +%s))) -gt 20 ]]
}
for node in "${providers[@]}"; do eventually 180 keeps_link "$node"; done
