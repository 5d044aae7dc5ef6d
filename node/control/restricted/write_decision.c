#include "node/control/restricted/write_decision.h"

#include <stdlib.h>

#include "node/control/restricted/rewrite.h"
#include "node/state/home/foreign_heads.h"

void fc_encrypted_batch_finish(struct fc_encrypted_batch *batch)
{
    for (size_t i = 0; i < batch->owned_count; i++)
        free(batch->owned[i]);
    free(batch->owned);
    free(batch->ops);
    free(batch->contents);
    *batch = (struct fc_encrypted_batch){};
}

void fc_encrypted_batch_abandon(const struct fc_encrypted_batch *batch, const struct fc_home *home,
                                const struct fc_hash *participant)
{
    if (!fc_key_is_zero(&batch->made_key))
        (void)!fc_reading_key_remove(home, participant, &batch->made_key);
}

/* Refuses operations on the keys of groups, reading keys and encrypted offers, because only the
 * node writes those entries. There are two exceptions: an operator may force the deletion of any of
 * them, and a requester who may read may delete an encrypted offer. */
static enum fc_err check_reserved(const struct fc_group_rewrite *rewrite, const struct fc_op *op)
{
    static const char *const protections[] = {
        [FC_RESTRICTED_GROUP] =
            "holds the keys of a group's restricted offers: change it with fedcat group",
        [FC_RESTRICTED_READING_KEY] =
            "is the participant's reading key: change it with fedcat reading-key"};
    const struct fc_publish_request *request = rewrite->request;
    const enum fc_restricted_kind kind = fc_restricted_kind(op->key);
    const bool deletes = op->kind == FC_OP_DELETE;
    /* A put with FC_AUDIENCE_UNCHANGED is an edit of an existing entry. */
    const bool creates =
        op->kind == FC_OP_PUT && request->audience.otherwise != FC_AUDIENCE_UNCHANGED;

    if (kind == FC_RESTRICTED_NONE || (deletes && request->asker == FC_ASKER_FORCING))
        return FC_OK;
    /* An attempt to change a group or the reading key gets an error that names the right command.
     * An attempt to publish under such a key gets the general error below. */
    if (protections[kind] && !creates) {
        return fc_group_owner_fail(&rewrite->owner, FC_E_PROTECTED, "the entry %.*s %s",
                                   (int)op->key.len, (const char *)op->key.data, protections[kind]);
    }
    if (!deletes) {
        return fc_group_owner_fail(&rewrite->owner, FC_E_ARG,
                                   "the key %.*s is reserved for restricted offers, groups and "
                                   "reading keys",
                                   (int)op->key.len, (const char *)op->key.data);
    }
    /* What remains is the deletion of an encrypted offer. */
    if (request->asker >= FC_ASKER_OWNER)
        return FC_OK;
    return fc_group_owner_fail(&rewrite->owner, FC_E_DENIED,
                               "deleting a restricted offer needs the right to read");
}

/* Checks the requester's rights and each operation's key, and notes whether the request has puts or
 * forced deletions. */
static enum fc_err check_request(struct fc_group_rewrite *rewrite)
{
    const struct fc_publish_request *request = rewrite->request;
    const struct fc_audience *audience = &request->audience;
    const enum fc_asker needed =
        audience->action == FC_GROUP_PUBLISH ? FC_ASKER_PUBLISHER : FC_ASKER_OWNER;
    if (request->asker < needed) {
        return fc_group_owner_fail(&rewrite->owner, FC_E_DENIED,
                                   "you may not publish for this participant");
    }

    const struct fc_group_context *context = &rewrite->owner.context;
    if (fc_foreign_heads_prevent_signing(context->home, context->replica,
                                         &request->author->participant)) {
        return fc_group_owner_fail(&rewrite->owner, FC_E_DENIED,
                                   "the feed's last versions were signed with a key that the "
                                   "governors set: " FC_FOREIGN_HEADS_REMEDY);
    }

    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < request->author->op_count && err == FC_OK; i++) {
        const struct fc_op *op = &request->author->ops[i];
        rewrite->has_puts = rewrite->has_puts || op->kind == FC_OP_PUT;
        rewrite->is_forced =
            rewrite->is_forced || (request->asker == FC_ASKER_FORCING && fc_restricted_is(op->key));
        err = check_reserved(rewrite, op);
    }

    if (err == FC_OK && rewrite->has_puts && !fc_audience_is_set(audience) &&
        audience->otherwise == FC_AUDIENCE_NOT_STATED) {
        return fc_group_owner_fail(&rewrite->owner, FC_E_ARG, "the request names no audience");
    }
    return err;
}

/* Stops a scan with FC_E_KNOWN at the first restricted offer. */
static enum fc_err stop_at_offer(void *ctx, const struct fc_entry *entry)
{
    (void)ctx;
    return fc_restricted_kind(entry->key) == FC_RESTRICTED_OFFER ? FC_E_KNOWN : FC_OK;
}

/* Called for a feed without a group index, the entry that lists its groups. If the feed
 * nevertheless has restricted offers, the index was deleted, and the node can no longer find those
 * offers by their real keys. This function then sets `owner->index_err`, so that the request
 * neither publishes such an offer unencrypted nor creates a new index that would conceal the loss.
 *
 * The check scans the feed, so its result is cached. */
static enum fc_err detect_lost_index(struct fc_group_rewrite *rewrite)
{
    struct fc_group_owner *owner = &rewrite->owner;
    const struct fc_audience *audience = &rewrite->request->audience;
    struct fc_encrypted_batch *out = rewrite->out;
    /* Skip the scan if the cache says that this version of the feed has no restricted offers, or if
     * the request neither names a group nor could make an offer public by default. */
    out->check = fc_group_check_unrestricted(owner->context.replica, &owner->participant);
    out->is_checked = fc_group_checks_has(owner->context.checks, &out->check);
    const bool needs_index = audience->group || (rewrite->has_puts && !audience->is_public);
    if (out->is_checked || !needs_index)
        return FC_OK;

    enum fc_err err = fc_replica_entries_all(owner->context.replica, &owner->participant, nullptr,
                                             stop_at_offer, nullptr);
    out->is_checked = err == FC_OK;
    /* The scan has three normal results:
     * - FC_OK: the feed has no restricted offers.
     * - FC_E_MISSING: there is no feed yet.
     * - FC_E_KNOWN: the feed has a restricted offer, so the index is lost. That is recorded in
     *   `index_err`, and later steps refuse the operations that need the index. */
    owner->index_err = err == FC_E_KNOWN ? FC_E_MISSING : FC_OK;
    return err == FC_E_KNOWN || err == FC_E_MISSING ? FC_OK : err;
}

/* Returns the most operations that one delta of the participant may have. */
static uint32_t ops_max_of(struct fc_replica *replica, const struct fc_hash *participant)
{
    struct fc_participant owner;
    if (fc_ledger_participant(fc_replica_ledger(replica), participant, &owner) != FC_OK)
        return FC_OPS_MAX;
    const uint32_t quota = owner.certificate->certificate.quota_ops;
    return quota > 0 && quota < FC_OPS_MAX ? quota : FC_OPS_MAX;
}

static enum fc_err rewrite_request(struct fc_group_rewrite *rewrite)
{
    const struct fc_audience *audience = &rewrite->request->audience;
    enum fc_group_action action = audience->action;
    /* A request with a group but no operations only asks whether that group can be used. */
    bool only_checks =
        action == FC_GROUP_PUBLISH && audience->group && rewrite->request->author->op_count == 0;
    enum fc_err err =
        action == FC_GROUP_PUBLISH ? fc_rewrite_offers(rewrite) : fc_rewrite_action(rewrite);
    /* No group has to be written after a mere check, when all groups are being deleted, or if the
     * feed has none. */
    if (err != FC_OK || only_checks || action == FC_GROUP_DISCARD || !rewrite->out->uses_groups)
        return err;

    /* Creating, deleting or changing the members of one group writes that group alone. Other
     * requests, unless forced, also bring the remaining groups up to date. */
    bool changes_one_group =
        (action >= FC_GROUP_NEW && action <= FC_GROUP_DELETE) || action == FC_GROUP_MOVE_IN;
    if (!rewrite->is_forced && !changes_one_group)
        err = fc_rewrite_refresh_groups(rewrite);
    if (err == FC_OK)
        err = fc_rewrite_write_groups(rewrite);
    if (err == FC_OK && rewrite->out->op_count > rewrite->ops_max) {
        err = fc_group_owner_fail(&rewrite->owner, FC_E_BOUND,
                                  "the change takes %u operations, and the participant's limit is "
                                  "%u per delta",
                                  rewrite->out->op_count, rewrite->ops_max);
    }
    return err;
}

enum fc_err fc_write_decide(const struct fc_group_context *context,
                            const struct fc_publish_request *request,
                            struct fc_encrypted_batch *out)
{
    const struct fc_hash *participant = &request->author->participant;
    struct fc_group_rewrite rewrite = {
        .request = request,
        .out = out,
        .roster = {.replica = context->replica,
                   .home = context->home,
                   .board = context->board,
                   .now_ms = context->now_ms},
        .ops_max = ops_max_of(context->replica, participant),
    };
    *out = (struct fc_encrypted_batch){};

    enum fc_err err = fc_group_owner_open(context, participant, &rewrite.owner);
    if (err == FC_OK)
        err = check_request(&rewrite);
    if (err == FC_OK && !rewrite.owner.has_index)
        err = detect_lost_index(&rewrite);
    out->uses_groups = rewrite.owner.has_index || rewrite.owner.index_err != FC_OK ||
                       fc_audience_is_set(&request->audience) ||
                       request->audience.otherwise == FC_AUDIENCE_UNCHANGED;
    if (err == FC_OK)
        err = rewrite_request(&rewrite);

    while (rewrite.drafts) {
        struct fc_group_draft *draft = rewrite.drafts;
        rewrite.drafts = draft->next;
        fc_restricted_group_finish(&draft->group);
        free(draft);
    }
    fc_hash_map_finish(&rewrite.requested_keys);
    fc_roster_finish(&rewrite.roster);
    fc_group_owner_finish(&rewrite.owner);
    return err;
}

enum fc_err fc_encrypted_entry(const struct fc_group_context *context,
                               const struct fc_hash *participant, const struct fc_hash *key_hash,
                               struct fc_entry *out)
{
    struct fc_group_owner owner;
    struct fc_restricted_opened opened = {};
    const char *group;
    enum fc_err err = fc_group_owner_open(context, participant, &owner);
    if (err == FC_OK && (!owner.has_index || owner.index_err != FC_OK))
        err = FC_E_MISSING;
    if (err == FC_OK) {
        struct fc_restricted_id id = fc_group_owner_offer_id(&owner, key_hash);
        struct fc_hash encrypted_key_hash = fc_key_hash(fc_span_str(id.text));
        err = fc_group_owner_entry(&owner, &encrypted_key_hash, out);
        if (err == FC_OK &&
            fc_group_owner_open_offer(&owner, &encrypted_key_hash, &opened, &group) == FC_OK)
            out->status = opened.offer.status;
    }
    fc_restricted_opened_finish(&opened);
    fc_group_owner_finish(&owner);
    return err;
}
