#!/bin/bash
# A node below a path of a proxy: nginx, set up as in docs/operate/http.md. Every link that the node
# writes is followed through the proxy.
. "$(dirname "$0")/../lib.sh"
require nginx
PATH=$PATH:/usr/sbin
manual=$(cd "$(dirname "$0")/../../../docs" && pwd)/operate/http.md

at_end() {
    [ ! -e "$SCRATCH/nginx.pid" ] || kill "$(cat "$SCRATCH/nginx.pid")"
}

# configure LINE...: the node's http section, at a port of its own
configure() {
    stop solo
    sed -i '/^http:/,/^  rate_per_second/d' "$SCRATCH/solo/fedcat.yaml"
    printf '%s\n' "http:" "  listen: '127.0.0.1:$node_port'" "$@" "  rate_per_second: 0" \
        >>"$SCRATCH/solo/fedcat.yaml"
    start solo
}

# serve PORT: nginx there, with the lines of the manual
serve() {
    cat >"$SCRATCH/nginx.conf" <<END
pid $SCRATCH/nginx.pid;
error_log $SCRATCH/nginx.log;
events {}
http {
    access_log off;
    client_body_temp_path $SCRATCH/nginx-body;
    client_body_buffer_size 8m; # the folder before is closed to whom nginx works as
    proxy_temp_path $SCRATCH/nginx-proxy;
    fastcgi_temp_path $SCRATCH/nginx-fastcgi;
    uwsgi_temp_path $SCRATCH/nginx-uwsgi;
    scgi_temp_path $SCRATCH/nginx-scgi;
    server {
        listen 127.0.0.1:$1;
$(sed -n '/^    location/,/^    }/p' "$manual" | sed "s/7480/$node_port/")
    }
}
END
    nginx -c "$SCRATCH/nginx.conf" 2>>"$SCRATCH/nginx.log"
}

found solo
node_port=$(new_port)
direct=http://127.0.0.1:$node_port
for i in 1 2 3; do offer "$SCRATCH/docs" "o$i"; done
fc solo publish "$SCRATCH/docs" >/dev/null
port=$(new_port)
serve "$port"
[ -e "$SCRATCH/nginx.pid" ] || eventually 60 test -e "$SCRATCH/nginx.pid"
site=http://127.0.0.1:$port url=http://127.0.0.1:$port/catalogue
configure "  public_url: '$url/'"

get() {
    curl -fsS "$@" || fail "no answer: $*"
}

# follows PATTERN ADDRESS: the link that PATTERN finds in an answer begins with the public path, and
# leads to something; its own answer is in $SCRATCH/body
follows() {
    local link
    get "$2" >"$SCRATCH/body"
    link=$(grep -oE "$1" "$SCRATCH/body" | sed -n 1p | grep -oE '(http:/)?/[^"<> ]*' | tail -n 1) ||
        fail "no $1 in $2"
    case $link in
    "$url"/*) ;;
    /catalogue/*) link=$site$link ;;
    *) fail "$2 leads to $link" ;;
    esac
    get "$link" >"$SCRATCH/body"
}

# the page and its files, also without the proxy
follows 'src="[^"]*main.js"' "$url/"
follows 'src="[^"]*main.js"' "$url/search?q=offer"
link=$(get "$direct/" | grep -o 'src="[^"]*main.js"' | cut -d '"' -f 2)
get "$direct$link" | cmp - "$SCRATCH/body"

# the API
follows '"status":"[^"]*"' "$url/v1"
follows '"url": "[^"]*"' "$url/v1/openapi.json"
follows '"href":"[^"]*"' "$url/v1/search?q=offer"
follows '"href":"[^"]*"' "$url/v1/entries?list=1&key=https://offers.example/o1"
curl -s -o /dev/null -D "$SCRATCH/head" "$url/v1/status/"
grep -qi "^location: \(http://[^/]*\)\{0,1\}/catalogue/v1/status" "$SCRATCH/head" ||
    fail "$(cat "$SCRATCH/head")"

# what the node takes passes the proxy: signed versions are up to 8 MiB
[ "$(head -c 5000000 /dev/zero | curl -s -o /dev/null -w '%{http_code}' --data-binary @- "$url/v1/deltas")" = 400 ] ||
    fail "the proxy keeps large versions back"

# others' protocols
follows 'hydra:nextPage <[^>]*>' "$url/dcat/catalog.ttl?limit=1"
follows '<http[^>]*/proof>' "$url/dcat/catalog.ttl"
get "$site/.well-known/dspace-version" | grep -q '"path":"/catalogue/dsp/2025-1"'
# EDC asks below the address that it was given, and puts the path behind that
get "$url$(get "$url/.well-known/dspace-version" | jq -r '.protocolVersions[0].path')/catalog/request" \
    -H "Content-Type: application/json" -d \
    '{"@context":["https://w3id.org/dspace/2025/1/context.jsonld"],"@type":"CatalogRequestMessage"}' \
    >/dev/null
get "$url/dsp/2025-1/catalog/request" -H "Content-Type: application/json" -d \
    '{"@context":["https://w3id.org/dspace/2025/1/context.jsonld"],"@type":"CatalogRequestMessage"}' \
    >/dev/null

# A proxy that is not named is not believed; one that is says how clients call the server.
told() { # HEADER...: the beginning of the links in an answer to a request with these
    get "$direct/dcat/catalog.ttl?limit=1" "$@" | grep -o 'hydra:nextPage <.*/dcat' | cut -d '<' -f 2
}
proto=(-H "X-Forwarded-Proto: https")
[ "$(told "${proto[@]}" -H 'X-Forwarded-Prefix: /a')" = "$url/dcat" ] || fail "a header changes the public address"
configure
[ "$(told)" = "$direct/dcat" ]
[ "$(told "${proto[@]}")" = "https://${direct#*//}/dcat" ]
[ "$(told "${proto[@]}" -H 'X-Forwarded-Host: a.example, b.example')" = "https://b.example/dcat" ]
[ "$(told -H 'Forwarded: host=a.example, proto=https;host="b.example:8"')" = "https://b.example:8/dcat" ]
# below a path, too, whether the proxy takes it away or not; and nowhere else
prefix=(-H 'X-Forwarded-Prefix: /a, /data/cat/')
[ "$(told "${prefix[@]}" -H 'X-Forwarded-Host: b.example')" = "http://b.example/data/cat/dcat" ] ||
    fail "a proxy's path is not in links: $(told "${prefix[@]}")"
link=$(get "$direct/" "${prefix[@]}" | grep -o 'src="[^"]*main.js"' | cut -d '"' -f 2)
case $link in /data/cat/assets/*) ;; *) fail "the page asks for $link" ;; esac
get "$direct$link" "${prefix[@]}" | cmp - <(get "$direct${link#/data/cat}") || fail "another file"
get "$direct/v1/entries?list=1&key=https://offers.example/o1" "${prefix[@]}" | grep -q '"href":"/data/cat/v1/'
get "$direct/.well-known/dspace-version" "${prefix[@]}" | grep -q '"path":"/data/cat/dsp/2025-1"'
for odd in //evil.example 'https://evil.example' '/a"><b>' /a/../b /a//b a / "/$(printf 'a%.0s' $(seq 200))"; do
    [ "$(told -H "X-Forwarded-Prefix: $odd")" = "$direct/dcat" ] || fail "links begin with $odd"
done
configure "  proxies: ['192.0.2.0/24']"
[ "$(told "${proto[@]}" -H 'X-Forwarded-Host: b.example' "${prefix[@]}")" = "$direct/dcat" ] ||
    fail "anyone is believed: $(told "${proto[@]}")"

# Search engines are sent to the catalogue's main address, where another node has it.
configure "  public_url: '$url'" "  catalogue_url: 'https://main.example/all/'"
says() { # ADDRESS PATTERN
    get "$1" >"$SCRATCH/body"
    grep -q -- "$2" "$SCRATCH/body" || fail "no $2 in $1"
}
says "$url/" '<link rel="canonical" href="https://main.example/all/"'
says "$url/robots.txt" '^Sitemap: https://main.example/all/sitemap.xml'
says "$url/sitemap.xml" '<loc>https://main.example/all/sitemaps/'
says "$url/v1/search.atom?limit=1" "href=\"$url/v1/search.atom?limit=1&amp;cursor="
