#include "node/control/oversight/claimants.h"

#include "node/control/render/record_text.h"
#include "store/util/append.h"

enum { CLAIMANTS_NAMED = 4 };

void fc_claimants_append(const struct fc_ledger *ledger, const struct fc_node *node,
                         struct fc_buf *out)
{
    fc_buf_text(out, node->claims == 2 ? "claimed by both " : "claimed by ");
    for (uint32_t i = 0; i < node->claims && i < CLAIMANTS_NAMED; i++) {
        struct fc_node claim;
        fc_ledger_node_claim_at(ledger, &node->key, i, &claim);
        fc_buf_format(out, "%s%.8s%s", i == 0 ? "" : " and ", fc_hex_of(&claim.participant),
                      fc_name_suffix(fc_record_name(ledger, &claim.participant)).text);
    }
    if (node->claims > CLAIMANTS_NAMED)
        fc_buf_format(out, " and %u others", node->claims - CLAIMANTS_NAMED);
}

void fc_claimants_print(const struct fc_ledger *ledger, const struct fc_node *node)
{
    struct fc_buf text = {};
    if (node->claims > 1)
        fc_claimants_append(ledger, node, &text);
    if (text.len > 0)
        printf("    %.*s\n", (int)text.len, (const char *)text.data);
    fc_buf_finish(&text);
}

void fc_claimants_json(struct fc_json *json, const struct fc_ledger *ledger,
                       const struct fc_node *node)
{
    fc_json_array(json, "claimed_by");
    for (uint32_t i = 0; node->claims > 1 && i < node->claims; i++) {
        struct fc_node claim;
        fc_ledger_node_claim_at(ledger, &node->key, i, &claim);
        fc_json_hash(json, nullptr, &claim.participant);
    }
    fc_json_end(json);
}
