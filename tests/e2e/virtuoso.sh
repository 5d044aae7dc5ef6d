# shellcheck shell=bash
# A Virtuoso of the test's own, on loopback. Source it after lib.sh.
virtuoso_home=$SCRATCH/virtuoso
virtuoso_sql_port=$(new_port)
virtuoso_port=$(new_port)
STORE=http://127.0.0.1:$virtuoso_port
mkdir "$virtuoso_home"
cat >"$virtuoso_home/virtuoso.ini" <<END
[Database]
DatabaseFile = virtuoso.db
[Parameters]
ServerPort = 127.0.0.1:$virtuoso_sql_port
DisableUnixSocket = 1
NumberOfBuffers = 20000
[HTTPServer]
ServerPort = 127.0.0.1:$virtuoso_port
ServerThreads = 4
MaxKeepAlives = 10
END

# ask QUERY: the first variable's values, sorted, one a line
ask() {
    curl -fsS "$STORE/sparql" -H 'Accept: application/sparql-results+json' --data-urlencode \
        "query=PREFIX dct: <http://purl.org/dc/terms/> PREFIX dcat: <http://www.w3.org/ns/dcat#> $1" |
        jq -r '.head.vars[0] as $name | [.results.bindings[][$name].value] | sort[]'
}

# update TEXT: as the administrator of a new database
update() {
    curl -fsS --digest -u dba:dba "$STORE/sparql-auth" --data-urlencode "update=$1" >/dev/null
}

launch_virtuoso() {
    rm -f "$virtuoso_home/virtuoso.lck"
    (cd "$virtuoso_home" && exec virtuoso-t +foreground) >>"$SCRATCH/virtuoso.log" 2>&1 &
    # shellcheck disable=SC2034 # lib.sh ends it
    PID["virtuoso"]=$!
}

await_virtuoso() {
    eventually 120 ask 'SELECT ?s { ?s ?p ?o } LIMIT 1'
}
