# shellcheck shell=bash
# The inputs for small changes beside a large feed. tests/bench/small-changes uses them too.

sizes_sheet() { # NAME COUNT PRICE: a service and its sizes
    echo 'ID,Type,Title,Variant of,Data stored in,vCPU,Price'
    echo "urn:x:$1,Service,Compute $1,,DE,,"
    seq "$2" | awk -v name="$1" -v price="$3" \
        '{ print "urn:x:" name "-" $1 ",Service,Size " $1 ",urn:x:" name ",," 1 + $1 % 32 "," price " EUR/month" }'
}

small_catalogue() { # DESCRIPTION
    echo '@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> .'
    for number in {1..5}; do
        echo "<https://town.example/set/$number> a dcat:Dataset; dct:title 'Set $number'; dct:description '$1' ."
    done
}

# Calls MEASURE NAME ARGUMENT... with the arguments of fedcat for each change.
small_changes() { # MEASURE OPTION...: the options delete a service that has sizes
    sizes_sheet small 23 10 >small.csv
    "$1" 'a new sheet of 24 rows' import small.csv
    sizes_sheet small 23 13 >small.csv
    "$1" 'the sheet with other prices' import small.csv
    small_catalogue first >town.ttl
    "$1" 'a new catalogue of 5 datasets' import town.ttl
    small_catalogue second >town.ttl
    "$1" 'the catalogue with other texts' import town.ttl
    "$1" 'deleting the service' delete "${@:2}" urn:x:small
}
