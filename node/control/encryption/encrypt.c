#include "node/control/encryption/encrypt.h"

#include <stdlib.h>

#include "node/control/encryption/rewrite.h"

void fc_encrypted_batch_finish(struct fc_encrypted_batch *batch)
{
    for (size_t i = 0; i < batch->owned_count; i++) {
        free(batch->owned[i]);
    }
    free(batch->owned);
    free(batch->ops);
    free(batch->contents);
    *batch = (struct fc_encrypted_batch){0};
}

void fc_encrypted_batch_abandon(const struct fc_encrypted_batch *batch, const struct fc_home *home,
                                const struct fc_hash *participant)
{
    if (!fc_key_is_zero(&batch->made_key)) {
        (void)!fc_reading_key_remove(home, participant, &batch->made_key);
    }
}

/* Only the node writes encrypted entries and reading keys. A participant that leaves deletes them.
 */
static enum fc_err check_reserved(const struct fc_rewrite *rewrite, bool *deletes_reserved)
{
    const struct fc_author *author = rewrite->request->author;
    *deletes_reserved = false;
    for (uint32_t i = 0; i < author->op_count; i++) {
        const struct fc_op *op = &author->ops[i];
        if (!fc_restricted_is(op->key)) {
            continue;
        }
        if (op->kind != FC_OP_DELETE) {
            return fc_group_owner_fail(&rewrite->owner, FC_E_ARG,
                                       "the key %.*s is reserved for restricted offers, groups and "
                                       "reading keys",
                                       (int)op->key.len, (const char *)op->key.data);
        }
        *deletes_reserved = true;
    }
    return FC_OK;
}

static uint32_t ops_max_of(struct fc_replica *replica, const struct fc_hash *participant)
{
    struct fc_participant owner;
    uint32_t quota = fc_ledger_participant(fc_replica_ledger(replica), participant, &owner) == FC_OK
                         ? owner.certificate->certificate.quota_ops
                         : 0;
    return quota > 0 && quota < FC_OPS_MAX ? quota : FC_OPS_MAX;
}

static enum fc_err rewrite_request(struct fc_rewrite *rewrite, bool deletes_reserved)
{
    const struct fc_audience *audience = &rewrite->request->audience;
    enum fc_group_action action = audience->action;
    bool only_checks =
        action == FC_GROUP_PUBLISH && audience->group && rewrite->request->author->op_count == 0;
    enum fc_err err =
        action == FC_GROUP_PUBLISH ? fc_rewrite_offers(rewrite) : fc_rewrite_action(rewrite);
    if (err != FC_OK || only_checks || action == FC_GROUP_DISCARD) {
        return err;
    }
    /* A change of one group writes that group alone. */
    bool changes_one = action >= FC_GROUP_NEW && action <= FC_GROUP_DELETE;
    if (!deletes_reserved && !changes_one) {
        err = fc_rewrite_refresh(rewrite);
    }
    if (err == FC_OK) {
        err = fc_rewrite_write_groups(rewrite);
    }
    if (err == FC_OK && rewrite->out->op_count > rewrite->ops_max) {
        err = fc_group_owner_fail(&rewrite->owner, FC_E_BOUND,
                                  "the change takes %u operations, and the participant's limit is "
                                  "%u per delta",
                                  rewrite->out->op_count, rewrite->ops_max);
    }
    return err;
}

enum fc_err fc_encrypt_batch(const struct fc_group_context *context,
                             const struct fc_publish_request *request,
                             struct fc_encrypted_batch *out)
{
    const struct fc_hash *participant = &request->author->participant;
    struct fc_rewrite rewrite = {
        .request = request,
        .out = out,
        .roster = {.replica = context->replica, .now_ms = context->now_ms},
        .ops_max = ops_max_of(context->replica, participant),
    };
    bool deletes_reserved = false;
    *out = (struct fc_encrypted_batch){0};
    enum fc_err err = fc_group_owner_open(context, participant, &rewrite.owner);
    if (err == FC_OK) {
        err = check_reserved(&rewrite, &deletes_reserved);
    }
    if (err == FC_OK && (rewrite.owner.has_index || fc_audience_is_set(&request->audience))) {
        out->is_rewritten = true;
        err = rewrite_request(&rewrite, deletes_reserved);
    }
    while (rewrite.drafts) {
        struct fc_group_draft *draft = rewrite.drafts;
        rewrite.drafts = draft->next;
        fc_restricted_group_finish(&draft->group);
        free(draft);
    }
    fc_roster_finish(&rewrite.roster);
    fc_group_owner_finish(&rewrite.owner);
    return err;
}

enum fc_err fc_encrypted_entry(const struct fc_group_context *context,
                               const struct fc_hash *participant, const struct fc_hash *key_hash,
                               struct fc_entry *out)
{
    struct fc_group_owner owner;
    struct fc_restricted_opened opened = {0};
    const char *group;
    enum fc_err err = fc_group_owner_open(context, participant, &owner);
    if (err == FC_OK && (!owner.has_index || owner.locked != FC_OK)) {
        err = FC_E_MISSING;
    }
    if (err == FC_OK) {
        struct fc_restricted_id id = fc_group_owner_offer_id(&owner, key_hash);
        struct fc_hash stored = fc_key_hash(fc_span_str(id.text));
        err = fc_group_owner_entry(&owner, &stored, out);
        if (err == FC_OK && fc_group_owner_open_offer(&owner, &stored, &opened, &group) == FC_OK) {
            out->status = opened.offer.status;
        }
    }
    fc_restricted_opened_finish(&opened);
    fc_group_owner_finish(&owner);
    return err;
}
