#!/bin/bash
# Tractus-X looks for the registries of its partners in the catalogue (dct:type), and learns where to
# negotiate for them.
here=$(cd "$(dirname "$0")/.." && pwd)
. "$here/lib.sh"
require node
. "$here/../clients/interop/lib.sh"

found solo
look registry-lookup --documents | fc solo publish --ndjson - >/dev/null
have_data dsp-2025-1/context gaia-x/ontology-2511/gx.context.jsonld || true # else built-in copies
look registry-lookup "$(url solo)" "$DATA"
