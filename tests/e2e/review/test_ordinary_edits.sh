#!/bin/bash
# A review that cries wolf gets switched off. Real files must pass it twice, and with ordinary edits.
# With --all, this takes every file of the public data that can be imported, which needs minutes.
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/e2e/lib.sh
. "$here/../lib.sh"
have_data price-lists dcat-ap-3.0.1 iso19139 || exit 77
cd "$SCRATCH" || exit

mkdir site
python3 -B "$here/../serve_documents.py" site &
# shellcheck disable=SC2034 # lib.sh ends it
PID["site"]=$!
found empty
stop empty
eventually 30 test -s site/port
# The recordings have links to real hosts. A harvest that follows one must get no further than here.
http_proxy=http://127.0.0.1:$(cat site/port)
export http_proxy https_proxy=$http_proxy no_proxy=127.0.0.1

files=("$DATA"/price-lists/{hetzner/server-types,openstack/flavors}.json
    "$DATA/dcat-ap-3.0.1/example/es-nsip-catalog.ttl"
    "$DATA/iso19139/pycsw/be-wallonie-captages.iso19115-3.xml")
if [ "${1:-}" = --all ]; then
    export SKIP_UNREADABLE=1
    mapfile -t files < <(find "$DATA" -path "$DATA/w3c" -prune -o -type f \
        -regex '.*\.\(json\|jsonld\|ttl\|xml\|csv\)' -print | sort)
fi
FEDCAT=$FEDCAT SCRATCH=$SCRATCH python3 -B "$here/ordinary_edits.py" "${files[@]}"
