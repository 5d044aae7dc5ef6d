#!/bin/bash
# With --json, every command and subcommand prints JSON, or refuses the option. The list comes from
# the program's own help, so a new command fails this test until it is tried here.
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/e2e/lib.sh
. "$here/../lib.sh"
# shellcheck source=tests/e2e/moving.sh
. "$here/../moving.sh"

cd "$SCRATCH" || exit
exec </dev/null
me="Operator of hub"
governors=(--key ./alice.key --key ./bruno.key)
decided=("${governors[@]}" --submit --out decision.fcr)
node=hub

json() { # COMMAND...: it succeeds on $node, and prints at least one JSON value and nothing else
    echo "$* " >>tried
    fc "$node" "$@" --json >out 2>err || fail "$* ended with $?: $(cat err)"
    jq -se 'length > 0' out >/dev/null || fail "$* printed no JSON: $(head -c 200 out)"
}
not_json() { # COMMAND...
    echo "$* " >>tried
    refused 2 --json fc "$node" "$1" --json "${@:2}"
    [ ! -s out ] || fail "$* printed: $(head -c 200 out)"
}

node_commands() {
    json status
    json status --check
    json run --check
    json peers
    json clock
    json clock --confirm
    json nodes
    json node list
    json node add "$(printf '%064d' 7)"
    json node drop "$(printf '%064d' 7)"
    json bootstrap
    json bootstrap --out written.json
    json bootstrap --txt seed.example
    json erase
    not_json manual
    not_json completion bash
    not_json completion words -- search
    not_json records --out -
}

keys_and_access() {
    json key list
    json key new governor --out ./spare.key
    json key show ./spare.key
    (umask 077 && echo secret >passphrase)
    json key seal ./spare.key --passphrase-file passphrase
    json key export exported
    json token new script --any
    json token list
    json token revoke script
    json grant add "$(printf '%064d' 1)" --participant "$me" --role admin
    json grant list
    json grant revoke "$(printf '%064d' 1)"
    json audit
    json notify key
    json notify new reader
    json notify allow reader reader
    json notify list
    json notify remove reader
}

publishing() {
    offer docs one
    offer docs two
    offer later three
    json publish docs
    json import "$here/../machines.csv" --base https://hub.example/machines/
    json set-status deprecated https://offers.example/one
    json delete https://offers.example/one
    json prepare later --participant "$me" --out prepared.bin
    json sign prepared.bin --out signed.bin
    json submit signed.bin
    json follow "$(page two)" --once
    json convert docs/one.json
    not_json convert docs/one.json --to turtle
}

groups() {
    offer private four
    json group new partners
    json group add partners "Operator of two"
    json group remove partners "Operator of two"
    json publish --for partners private
    json group list
    json group show partners
    json group refresh
    json group confirm
    json group confirm --all
    json group new unused
    json group delete unused
    json reading-key list
    json reading-key export reading.key
    json reading-key import reading.key
    json reading-key new --replace
    fc two reading-key new >/dev/null
    fc two reading-key export lent.key >/dev/null
    json reading-key import lent.key
    json reading-key delete "$(basename two/keys/reading-*.key .key | sed 's/.*-//')" --force
}

reading() {
    local key=https://offers.example/two
    json search offer
    json filters
    json get $key
    json get $key --about
    json get $key --out document.json
    json participants
    json list
    json history "$me"
    json digest
    json export
    json export --out offers.csv
    json export --dir documents
    json import --template template.csv
    not_json export --format csv
    json prove $key --out entry.proof
    not_json prove $key
    json check-proof entry.proof
    json violations
    json labels
}

sources() {
    mkdir site
    cp "$here/../price-lists/linode.json" site
    python3 -B "$here/../serve_documents.py" site &
    # shellcheck disable=SC2034 # lib.sh ends these processes
    PID["site"]=$!
    eventually 30 test -s site/port
    local url
    url=http://127.0.0.1:$(cat site/port)/linode.json
    json source maps
    json source check "$url" --any-address
    json source add "$url" --any-address --name prices
    json source run prices
    json source list
    json source report prices
    json source pause prices
    json source add prices --every 2h
    json source resume prices
    json source pause prices
    eventually 60 fc hub source run prices
    json source remove prices
}

rules() {
    cat >shapes.ttl <<'END'
@prefix sh: <http://www.w3.org/ns/shacl#>.
<urn:shape> sh:targetClass <http://www.w3.org/ns/dcat#Dataset>;
  sh:property [sh:path <http://purl.org/dc/terms/description>; sh:minCount 1].
END
    echo '<urn:data> a <http://www.w3.org/ns/dcat#Dataset>;
        <http://purl.org/dc/terms/description> "Rainfall".' >dataset.ttl
    json validate dataset.ttl --shapes shapes.ttl
    json rules try shapes.ttl
    json rules add shapes.ttl "${decided[@]}"
    json rules list
    json rules export exported-rules
    json rules remove shapes.ttl "${decided[@]}"
    json rules set my.section shapes.ttl "${decided[@]}"
    json rules get my.section
    json rules restricted allow "${decided[@]}"
    json rules private off "${decided[@]}"
    json rules identity set "$me" --domain hub.example "${decided[@]}"
    json rules identity list
    json rules identity remove "$me" "${decided[@]}"
    json rules mirror add "Operator of two" --name Register --url https://register.example/ \
        --scheme fedramp "${decided[@]}"
    json rules mirror list
    json rules mirror remove "Operator of two" "${decided[@]}"
    json rules issuer add "$me" --scheme secnumcloud "${decided[@]}"
    json rules issuer list

    printf '%s\n' holder,scheme,status,offer \
        "$me,SecNumCloud 3.2,valid,https://offers.example/two" >register.csv
    json register import register.csv
    json register list
    json register accept https://offers.example/two
    json register withdraw "$(fc hub list --json | jq -r '.key | select(contains("register"))')"
    json rules issuer remove "$me" "${decided[@]}"
}

membership() {
    node=three
    json init
    json join bootstrap.json
    json apply --name Three --country DE --url https://three.example --federation charter.fcr \
        --out three.app
    node=hub
    curl -sf --data-binary @three.app "$(page hub)/v1/applications" >/dev/null
    json applications list
    json applications save "$(jq -r .application.hash out)" --out saved.app
    json review
    json applications drop --all
    json admit three.app --key ./alice.key --out three.cert
    json cosign three.cert --key ./bruno.key
    json submit three.cert
    json revoke Three --reason unpaid "${decided[@]}"
    json takedown "$me" https://offers.example/two --reason unlawful "${decided[@]}"
    json blocks
    json log
    json show charter.fcr
    json records --out records.fcr
    printf '%s\n' name,country,url Hosted,DE,https://hosted.example >hosted.csv
    json host hosted.csv
}

charters() {
    json charter show
    json charter pin "$(jq -r .hash out)"
    json charter rotate --name Renamed --key ./alice.key --out next.fcr
    json charter refresh next.fcr --key ./alice.key
    json charter sign next.fcr --key ./bruno.key
    json federation new --name Other --governor Alice,FR,alice.key --key ./alice.key --out other.fcr
    node=solo json setup --federation Solo --name Solo --country DE --url https://solo.example \
        --address none
}

recovery() {
    json verify
    json reindex
    json repair --dry-run
    json recover "$me" --dry-run
    json recover "$me"
    json backup hub.backup
    node=copy json restore hub.backup
    export_keys two
    node=moved json move other.fcr --from two --recovery two.keys
    node=two json leave --yes
    json takeover --recovery exported --caught-up
}

# Each form in the usage lines of a command, such as "rules issuer add", has been tried.
nothing_is_left_out() {
    local command form
    for command in $("$FEDCAT" completion words -- "" | cut -f1 | grep -vx help); do
        while read -r form; do
            grep -q "^$command $form" tried || fail "--json was not tried with: $command $form"
        done < <("$FEDCAT" --home hub help "$command" |
            sed -nE 's/^(Usage|  or): +fedcat [a-z-]+ \[OPTION...\] ?(([a-z-]+( |$))*).*/\2/p')
    done
}

found hub two
start two
node_commands
keys_and_access
publishing
groups
reading
sources
rules
membership
charters
recovery
nothing_is_left_out
