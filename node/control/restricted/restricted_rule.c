#include "node/control/restricted/restricted_rule.h"

#include <stdio.h>

#include "node/control/restricted/context.h"
#include "store/core/ledger/rules.h"
#include "store/core/rules/section.h"

enum fc_err fc_restricted_check_allowed(const struct fc_group_context *context)
{
    const struct fc_hash federation = fc_replica_federation(context->replica);
    const struct fc_hash name = fc_key_hash(fc_span_str(FC_RESTRICTED_SECTION));
    const struct fc_ruling ruling =
        fc_ledger_ruling(fc_replica_ledger(context->replica), &federation, &name);
    /* `held` is the record of the rule in force. Restricted offers are allowed unless it sets this
     * section. */
    if (!ruling.held || ruling.rule.kind != FC_RULE_SECTION)
        return FC_OK;

    /* A rule is stored in the form of a takedown record. Its `commitment` is the hash of a
     * manifest, which in turn lists the hashes of the section's data. Compute that hash for the
     * data "forbid", and compare. */
    struct fc_buf manifest = {};
    enum fc_err err = fc_manifest_write(fc_span_str(fc_restricted_rule_data(true)), &manifest);
    const struct fc_hash forbidding = fc_piece_hash(fc_buf_span(&manifest));
    fc_buf_finish(&manifest);
    if (err == FC_OK && fc_hash_eq(&ruling.held->takedown.commitment, &forbidding)) {
        snprintf(context->text, context->text_bytes,
                 "the federation's rules forbid restricted offers; governors can change that with "
                 "fedcat rules restricted allow");
        err = FC_E_DENIED;
    }
    return err;
}
