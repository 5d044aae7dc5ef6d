#include "node/cmd/review/quorum/signing.h"

#include <stdlib.h>

#include "node/cmd/review/quorum/governance.h"
#include "store/core/proof/proof.h"

enum fc_exit fc_signing_open(struct fc_cli *cli, const char *const *names, uint32_t count,
                             struct fc_signing *out)
{
    *out = (struct fc_signing){.names = names};
    out->keys = calloc(count + 1, sizeof *out->keys);
    if (!out->keys)
        return fc_cli_fail(cli, FC_E_NOMEM, "keys");
    enum fc_exit status = FC_EXIT_OK;
    for (uint32_t i = 0; i < count && status == FC_EXIT_OK; i++) {
        status = fc_governance_key(cli, "governor", names[i], &out->keys[i]);
        out->count += status == FC_EXIT_OK;
    }
    if (status != FC_EXIT_OK)
        fc_signing_close(out);
    return status;
}

void fc_signing_close(struct fc_signing *signing)
{
    for (uint32_t i = 0; i < signing->count; i++)
        fc_keyfile_wipe(&signing->keys[i]);
    free(signing->keys);
    *signing = (struct fc_signing){0};
}

enum fc_exit fc_signing_add(struct fc_cli *cli, const struct fc_signing *signing,
                            const struct fc_record *record, struct fc_buf *out)
{
    struct fc_buf before = {0};
    fc_buf_append(&before, record->bytes.data, record->bytes.len);
    for (uint32_t i = 0; i < signing->count; i++) {
        struct fc_record parsed;
        struct fc_buf after = {0};
        enum fc_err err = fc_record_parse(fc_buf_span(&before), &parsed);
        if (err == FC_OK)
            err = fc_record_cosign(&parsed, &signing->keys[i].sign, &after);
        fc_buf_finish(&before);
        if (err != FC_OK) {
            fc_buf_finish(&after);
            return fc_cli_fail(cli, err, "cannot sign with %s", signing->names[i]);
        }
        before = after;
    }
    fc_buf_append(out, before.data, before.len);
    fc_buf_finish(&before);
    enum fc_err err = fc_buf_check(out);
    return err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "signing");
}

void fc_signing_warn(const struct fc_cli *cli, const struct fc_signing *signing,
                     const struct fc_record *record, const struct fc_ledger *ledger)
{
    const struct fc_held *held = ledger ? fc_ledger_charter(ledger, NULL) : NULL;
    struct fc_charter *next = calloc(1, sizeof *next);
    bool is_charter =
        next && record->type == FC_RECORD_CHARTER && fc_charter_parse(record, next) == FC_OK;
    for (uint32_t i = 0; i < signing->count && (held || is_charter); i++) {
        const struct fc_key *key = &signing->keys[i].public_key;
        if (!(is_charter && fc_proof_governs(next, key)) &&
            !(held && fc_proof_governs(&held->charter, key)))
            fc_cli_warn(cli,
                        "%s is not a governor key in the charter: its signature does not count",
                        signing->names[i]);
    }
    free(next);
}
