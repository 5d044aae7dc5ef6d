#include "node/governance/founding_charter.h"

#include <stdlib.h>

#include "node/governance/governance.h"

static int compare_governor_keys(const void *a, const void *b)
{
    return fc_key_cmp(&((const struct fc_governor *)a)->key, &((const struct fc_governor *)b)->key);
}

static void apply_terms(struct fc_charter *charter, const struct fc_founding *terms)
{
    charter->version = 1;
    charter->name = fc_span_str(terms->name);
    charter->format = FC_FORMAT;
    charter->governor_count = terms->governor_count;
    charter->quorum = terms->quorum ? (uint32_t)terms->quorum : terms->governor_count / 2 + 1;
    charter->admit = terms->admit ? (uint32_t)terms->admit : charter->quorum;
    charter->heartbeat_ms = terms->heartbeat_ms;
    charter->quota_entries = terms->entries;
    charter->quota_bytes = terms->bytes;
    charter->quota_ops = (uint32_t)terms->ops;
    charter->quota_nodes = (uint32_t)terms->nodes;
}

enum fc_exit fc_founding_body(struct fc_cli *cli, const struct fc_founding *terms,
                              struct fc_buf *body)
{
    struct fc_charter *charter = calloc(1, sizeof *charter);
    if (!charter)
        return fc_cli_fail(cli, FC_E_NOMEM, "charter");
    apply_terms(charter, terms);
    /* The fc_governance_* calls validate the name, parse each governor, and validate the whole
     * charter. Each prints its own error. */
    enum fc_exit status = fc_governance_text(cli, "--name", terms->name);
    for (uint32_t i = 0; i < terms->governor_count && status == FC_EXIT_OK; i++)
        status = fc_governance_governor(cli, terms->governors[i], &charter->governors[i]);
    if (status == FC_EXIT_OK) {
        qsort(charter->governors, charter->governor_count, sizeof charter->governors[0],
              compare_governor_keys);
        status = fc_governance_terms(cli, charter);
    }
    if (status == FC_EXIT_OK) {
        const enum fc_err err = fc_charter_body(charter, body);
        if (err != FC_OK)
            status = fc_cli_fail(cli, err, "charter");
    }
    free(charter);
    return status;
}
