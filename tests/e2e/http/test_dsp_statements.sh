#!/bin/bash
# What the Dataspace Protocol's answers state is what was published: for the project's samples and
# for the documents of interop/dsp-cases.mjs, judged by another reader of JSON-LD.
here=$(cd "$(dirname "$0")/.." && pwd)
. "$here/lib.sh"
require node
. "$here/../clients/interop/lib.sh"

found solo
stop solo
echo '{"@type": "Offer", "permission": [{"action": "use"}]}' >"$SCRATCH/policy.json"
sed -i "s|^http:|http:\n  dsp_default_policy: $SCRATCH/policy.json|" "$SCRATCH/solo/fedcat.yaml"
start solo
look dsp-statements --cases | fc solo publish --ndjson - >/dev/null
mapfile -t samples < <(
    find "$here/../../node/samples" -name '*.json*' ! -name participant.json ! -name did.json
)
if have_data gaia-x/loire dcat-ap-3.0.1/example dsp-2025-1/example/dataset.json; then
    mapfile -t public < <(find "$DATA"/gaia-x/loire "$DATA"/dcat-ap-3.0.1/example -name '*.json*')
    samples+=("${public[@]}" "$DATA/dsp-2025-1/example/dataset.json")
fi
fc solo publish "${samples[@]}" >/dev/null
look dsp-statements "$(url solo)" "$DATA" "${samples[@]}" | tee "$SCRATCH/found"
jq -e '.datasets > 80 and .policies > 60 and .leftOut == 5 and .statements > 4000 and .strange == 0' "$SCRATCH/found" >/dev/null ||
    fail "few were looked at"
