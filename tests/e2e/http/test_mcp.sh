#!/bin/bash
# The MCP server with npm's @modelcontextprotocol/sdk as its client: first in a public federation,
# then on a private node.
here=$(cd "$(dirname "$0")/.." && pwd)
# shellcheck source=tests/e2e/lib.sh
. "$here/lib.sh"
require node
"$here/../tools/install_modules" "$here/../clients/mcp" || fail "what package-lock.json names cannot be installed"

found hub other
start other
node "$here/../clients/mcp/documents.mjs" | fc hub publish --ndjson - >/dev/null
for node in hub other; do
    offer "$SCRATCH/docs" shared "published by $node"
    offer "$SCRATCH/docs" "$node-secret" zebrafish
    fc $node publish "$SCRATCH/docs/shared.json" >/dev/null
    fc $node group new own >/dev/null
    fc $node publish --for own "$SCRATCH/docs/$node-secret.json" >/dev/null
done
offer "$SCRATCH/docs" withdrawn libellous
fc hub publish "$SCRATCH/docs/withdrawn.json" >/dev/null
fc other reading-key export "$SCRATCH/lent.key" >/dev/null
fc hub reading-key import "$SCRATCH/lent.key" >/dev/null
eventually 60 same_digest hub other
fc hub takedown "Operator of hub" https://offers.example/withdrawn --local --reason "court order" >/dev/null

BASE=$(sed -n 's/.*answers at //p' "$SCRATCH/hub.log" | tail -n 1)
HUB_TOKEN=$(fc hub token new a --role reader --participant "Operator of hub")
OTHER_TOKEN=$(fc hub token new b --role reader --participant "Operator of other")
export BASE HUB_TOKEN OTHER_TOKEN SCRATCH
reads() { curl -sf -H "Authorization: Bearer $1" "$BASE/v1/search?q=zebrafish" | grep -q secret; }
eventually 60 reads "$HUB_TOKEN"
eventually 60 reads "$OTHER_TOKEN"
node "$here/../clients/mcp/client.mjs" public || fail "on a public node"

stop hub
sed -i -E -e '/^  (private|public_url):/d' -e "s|- .\\*.\$|- 'https://app.example'|" \
    -e "s|^http:.*|&\n  private: true\n  public_url: 'https://hub.example/cat'|" "$SCRATCH/hub/fedcat.yaml"
start hub
eventually 60 reads "$HUB_TOKEN"
node "$here/../clients/mcp/client.mjs" private || fail "on a private node"
