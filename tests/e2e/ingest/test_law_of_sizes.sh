#!/bin/bash
# The law that a size is under depends neither on the layout of its document, nor on where it or its
# service came from.
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/standing.sh
. "$(dirname "$0")/../standing.sh"
base=https://alpha.example

# publish NAME MEMBERS [NODES]: a service whose graph also has these nodes at its top level
publish() {
    jq -n --arg id "$base/$1" 'def in($country): {"gx:countryCode": $country};
        def offices: {"gx:legalAddress": in("FR"), "gx:headquartersAddress": in("FR")};
        def cores($n): {additionalProperty: {propertyID: "vcpu", value: $n}};
        def size_of($name): {isVariantOf: {"@id": "https://alpha.example/\($name)"}};
        def owned: {"gx:subOrganisationOf": {name: "Holding Inc.", "gx:legalAddress": in("US")}};
        {"@context": {"@vocab": "https://schema.org/", gx: "https://w3id.org/gaia-x/development#"},
         "@graph": [{"@id": $id, "@type": "gx:ServiceOffering", name: $id} + ('"$2"'), ('"${3:-empty}"')]}' >"$1.json"
    quietly publish "$1.json" --as alpha.example
}

# A size repeats its provider's name. The service has the offices, and perhaps a parent company.
layouts() {
    publish free '{provider: ({name: "Nuage"} + offices)}'
    publish owned '{provider: ({name: "Nuage"} + offices + owned)}'
    publish named '{provider: ({"@id": "urn:nuage", name: "Nuage"} + offices + owned)}'
    for n in 1 2 3 4 5 6; do # the other text changes the hash by which blank nodes are sorted
        local company="{name: \"Nuage\", slogan: \"No. $n\"}"
        publish "flat$n" 'cores(2) + size_of("free") + {provider: {"@id": "_:p"}}' "{\"@id\": \"_:p\"} + $company"
        publish "hidden$n" 'cores(2) + size_of("owned") + {provider: {"@id": "_:p"}}' "{\"@id\": \"_:p\"} + $company + offices"
    done
    publish nested 'cores(2) + size_of("free") + {provider: {name: "Nuage"}}'
    publish by-iri 'cores(2) + size_of("named") + {provider: {"@id": "urn:nuage"}}' '{"@id": "urn:nuage", name: "Nuage"} + offices'
    finds "vcpu:2 jurisdiction-only:EU" "flat1 flat2 flat3 flat4 flat5 flat6 nested"
    finds "vcpu:2 jurisdiction:US" "by-iri hidden1 hidden2 hidden3 hidden4 hidden5 hidden6"
}

# A sheet writes the documents that it changes as flat graphs.
new_prices() {
    local sizes="" country
    for country in AT BE CZ DK ES FI IT NL; do
        publish "in-$country" "{provider: {name: \"Nuage $country\", \"gx:legalAddress\": in(\"$country\"), \"gx:headquartersAddress\": in(\"$country\")}}"
        publish "$country" "cores(3) + size_of(\"in-$country\") + {provider: {name: \"Nuage $country\"},
            offers: {price: 4711, priceCurrency: \"EUR\", unitText: \"month\"}}"
        sizes+=" $country"
    done
    finds "vcpu:3 jurisdiction-only:EU" "${sizes# }"
    quietly export --participant "Alpha SARL" --format csv --out exported.csv
    sed s/4711/4712/ exported.csv | import_offers
    finds "vcpu:3 monthly:>4711.5EUR jurisdiction-only:EU" "${sizes# }"
}

sites() {
    import_offers <<CSV
ID,Type,Title,Variant of,vCPU,Data stored in,Registered office,Headquarters,Parent companies,Data transfers
$base/compute,Service,Compute,,,,FR,FR,none,none
$base/lyon,Service,Lyon,$base/compute,4,Lyon (FR),,,,
$base/oslo,Service,Oslo,$base/compute,4,Oslo (NO),,,,
$base/ashburn,Service,Ashburn,$base/compute,4,Ashburn (US),,,,
$base/siteless,Service,Siteless,$base/compute,4,,,,,
$base/alone,Service,Alone,,4,FR; US,FR,FR,none,none
$base/global,Service,Global,,,FR; SG,FR,FR,,
$base/anywhere,Service,Anywhere,$base/global,4,,,,,
$base/paris,Service,Paris,$base/global,4,Paris (FR),,,,
CSV
    publish coded 'cores(4) + size_of("compute") + {"gx:hostedOn": "us-east-1"}'
    publish backed-up 'cores(4) + size_of("compute") + {"gx:hostedOn": "FR", "gx:backupLocation": in("US")}'
    publish mirrored 'cores(4) + size_of("compute") + {"gx:hostedOn": {"gx:location": (in("FR") + {mirror: "United States"})}}'
    finds "vcpu:4 jurisdiction-only:EU" "lyon oslo paris siteless"
    finds "vcpu:4 jurisdiction-only:EU,US" "alone ashburn backed-up lyon mirrored oslo paris siteless"
    finds "vcpu:4 jurisdiction:US" "alone ashburn backed-up"
    finds "vcpu:4 jurisdiction-only:EU unstated:jurisdiction-only" coded
}

price_lists() {
    cat >list.jq <<'JQ'
def service: {Title: "Listed", Provider: "Alpha SARL", "Registered office": "FR", Headquarters: "FR"};
def records: .[].items[];
def row: {ID: .id, Title: .id, vCPU: .cores, "Data stored in": .site, Price: "5 EUR/month"};
JQ
    list() { # CORES OPTION...
        jq -n --argjson cores "$1" '{items: [{id: "lille", site: "Lille (FR)"}, {id: "ohio", site: "US"},
            {id: "moon", site: "site moon1"} | .cores = $cores]}' >list.json
        quietly import list.json --map list.jq --as alpha.example --base "$base/list$1/" "${@:2}"
        finds "vcpu:$1" "lille moon ohio"
        finds "vcpu:$1 jurisdiction-only:EU" lille
        finds "vcpu:$1 jurisdiction:US" ohio
    }
    import_offers <<CSV
ID,Type,Title,Registered office,Headquarters,Data transfers
$base/own,Service,Own,FR,FR,none
CSV
    list 8
    list 16 --service $base/own
}

for part in ${PART:-new_prices layouts sites price_lists}; do "$part"; done
