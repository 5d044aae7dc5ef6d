/* Rewrites a request's operations into those of the delta. The work starts at fc_rewrite_offers, at
 * the end of this file.
 *
 * A request names an offer by its real key, the one that its publisher chose. A public entry is
 * stored under that key (`target->op->key`), and a restricted offer under an opaque key derived
 * from it (`target->id`). A change of audience between public and a group therefore becomes two
 * operations: a put under one key and a deletion of the other. The second is counted in
 * `extra_count`, so that the user sees only one change.
 *
 * A target is one operation together with what the feed has under its key now. `target->group`
 * names the group of the existing offer, and is NULL unless that offer could be decrypted. A draft
 * is the decrypted group for which documents are encrypted. Parts are the further entries over
 * which a large dataset is spread. */
#include <stdlib.h>

#include "node/control/restricted/dataset_parts.h"
#include "node/control/restricted/document_checks.h"
#include "node/control/restricted/group_check_cache.h"
#include "node/control/restricted/restricted_rule.h"
#include "node/control/restricted/rewrite.h"
#include "node/state/home/marks.h"
#include "store/util/os/entropy.h"

static enum fc_err refuse(const struct fc_group_rewrite *rewrite, enum fc_err err,
                          const char *message)
{
    return fc_group_owner_fail(&rewrite->owner, err, "%s", message);
}

/* Refuses to encrypt while a marker file in the home says that the operator has yet to check the
 * groups after a recovery. */
static enum fc_err check_groups_confirmed(const struct fc_group_rewrite *rewrite)
{
    const struct fc_group_owner *owner = &rewrite->owner;
    const struct fc_home *home = owner->context.home;
    if (!home || fc_mark_find(home, FC_MARK_UNCONFIRMED, owner->participant.b) == FC_E_MISSING)
        return FC_OK;
    return refuse(
        rewrite, FC_E_DENIED,
        "after a recovery, the participant's groups may have a member that they should not: "
        "the node's operator must check them, and then run fedcat group confirm");
}

/* Encrypts the offer with the group's current key, and adds it to the delta. */
static enum fc_err put_encrypted(struct fc_group_rewrite *rewrite,
                                 const struct fc_rewrite_target *target,
                                 const struct fc_restricted_offer *offer,
                                 const struct fc_group_draft *draft)
{
    struct fc_restricted_place place = {rewrite->owner.participant, fc_span_str(target->id.text)};
    struct fc_error error = {};
    struct fc_restricted_seed seed;
    struct fc_buf document = {};
    enum fc_err err = fc_entropy_fill(seed.b, sizeof seed.b);
    if (err == FC_OK) {
        err = fc_restricted_offer_seal(offer, &place, &draft->group.keys[0], &seed, &document,
                                       &error);
    }
    if (err == FC_OK)
        err = fc_rewrite_put(rewrite, place.key, FC_RESTRICTED_MEDIA_TYPE, &document);
    else
        err = refuse(rewrite, err, error.text);
    if (err == FC_OK && rewrite->bytes > FC_REWRITE_BYTES_MAX) {
        err = refuse(rewrite, FC_E_BOUND,
                     target->follows_dataset ? FC_DATASET_TOO_LARGE_TO_MOVE
                                             : "the encrypted documents exceed the limit of 6 MiB "
                                               "per delta: send fewer at once");
    }
    fc_wipe(&seed, sizeof seed);
    fc_buf_finish(&document);
    return err;
}

/* Returns the status to publish with. Unless the request's puts set the status, an existing entry
 * keeps its own, even if its audience changes. */
static enum fc_status status_of_put(const struct fc_group_rewrite *rewrite,
                                    const struct fc_rewrite_target *target)
{
    bool keeps_status = target->status != 0 && !rewrite->request->author->puts_set_status;
    return keeps_status ? target->status : target->op->status;
}

/* Publishes an offer for a group, and deletes the public entry that it replaces, if any. */
static enum fc_err put_restricted(struct fc_group_rewrite *rewrite,
                                  const struct fc_rewrite_target *target,
                                  const struct fc_group_draft *draft)
{
    const struct fc_op *op = target->op;
    if (!target->content || target->content->compressed)
        return FC_E_ARG;
    struct fc_restricted_offer offer = {op->key, op->media_type, status_of_put(rewrite, target),
                                        target->content->bytes};
    bool is_unchanged = target->group && strcmp(target->group, draft->group.name) == 0 &&
                        fc_span_eq(target->opened.offer.document, offer.document) &&
                        fc_span_eq(target->opened.offer.media_type, offer.media_type);

    enum fc_err err = FC_OK;
    if (!is_unchanged)
        err = put_encrypted(rewrite, target, &offer, draft);
    if (err == FC_OK && target->is_public) {
        if (!is_unchanged)
            rewrite->out->extra_count++;
        err = fc_rewrite_delete(rewrite, op->key);
    }
    return err;
}

/* Publishes a public entry. It replaces a restricted offer only if the request says "public". */
static enum fc_err put_public(struct fc_group_rewrite *rewrite,
                              const struct fc_rewrite_target *target)
{
    struct fc_op op = *target->op;
    bool is_explicitly_public = rewrite->request->audience.is_public;
    const struct fc_group_owner *owner = &rewrite->owner;
    if (owner->index_err != FC_OK && !target->is_public && !is_explicitly_public) {
        return fc_group_owner_fail(
            owner, owner->index_err == FC_E_AGAIN ? FC_E_AGAIN : FC_E_DENIED,
            "this node cannot open the participant's groups, so it cannot tell whether the offer "
            "is restricted: run fedcat reading-key %s, or say --public (over HTTP, public=true) to "
            "show it to everybody",
            owner->has_index ? "import" : "new --replace --discard-groups");
    }
    if (!target->is_restricted) {
        enum fc_err err = FC_OK;
        if (target->content && target->is_public)
            err = fc_rewrite_check_order(rewrite, target);
        if (err == FC_OK && target->content && !is_explicitly_public)
            err = fc_rewrite_check_labels(rewrite, target->content->bytes);
        return err == FC_OK ? fc_rewrite_add_op(rewrite, &op, target->content) : err;
    }
    if (!is_explicitly_public)
        return refuse(rewrite, FC_E_DENIED, FC_OFFER_NEEDS_AUDIENCE);

    op.status = status_of_put(rewrite, target);
    rewrite->out->extra_count++;
    enum fc_err err = fc_rewrite_add_op(rewrite, &op, target->content);
    if (err != FC_OK)
        return err;
    return fc_rewrite_delete(rewrite, fc_span_str(target->id.text));
}

/* A restricted offer's status is part of its ciphertext, so the offer is encrypted again. */
static enum fc_err set_status(struct fc_group_rewrite *rewrite,
                              const struct fc_rewrite_target *target)
{
    struct fc_restricted_offer offer = target->opened.offer;
    struct fc_group_draft *draft;
    if (!target->group) {
        return refuse(rewrite, FC_E_DENIED,
                      "the restricted offer cannot be opened: publish it again, or delete it");
    }
    if (offer.status == target->op->status)
        return FC_OK;
    offer.status = target->op->status;
    enum fc_err err = check_groups_confirmed(rewrite);
    if (err == FC_OK)
        err = fc_rewrite_use_group(rewrite, target->group, &draft);
    if (err != FC_OK)
        return err;
    return put_encrypted(rewrite, target, &offer, draft);
}

static enum fc_err delete_or_set_status(struct fc_group_rewrite *rewrite,
                                        const struct fc_rewrite_target *target)
{
    const struct fc_op *op = target->op;
    enum fc_err err = FC_OK;
    if (target->is_public)
        err = fc_rewrite_add_op(rewrite, op, nullptr);
    if (err != FC_OK || !target->is_restricted)
        return err;
    if (op->kind == FC_OP_DELETE)
        return fc_rewrite_delete(rewrite, fc_span_str(target->id.text));
    return set_status(rewrite, target);
}

/* Returns the content of a put, or NULL. Contents mostly come in the order of their operations, so
 * the search starts at `*next`, just after the previous match. */
static const struct fc_content *find_content(const struct fc_author *author, const struct fc_op *op,
                                             uint32_t *next)
{
    if (op->kind != FC_OP_PUT)
        return nullptr;
    for (uint32_t i = 0; i < author->content_count; i++) {
        uint32_t at = (*next + i) % author->content_count;
        if (fc_hash_eq(&author->contents[at].key_hash, &op->key_hash)) {
            *next = at + 1;
            return &author->contents[at];
        }
    }
    return nullptr;
}

/* Checks that the group could be used, without creating anything. The built-in group need not
 * exist, because it is created on first use. */
static enum fc_err check_group(struct fc_group_rewrite *rewrite, const char *name)
{
    struct fc_restricted_group group = {};
    bool is_stale;
    if (strcmp(name, FC_GROUP_OF_MEMBERS) == 0)
        return fc_group_owner_check_index(&rewrite->owner);
    enum fc_err err = fc_group_owner_load_named(&rewrite->owner, name, &group, &is_stale);
    fc_restricted_group_finish(&group);
    return err;
}

/* Checks that the request may use the group. Sets `*draft` only if the request has a put. */
static enum fc_err open_group(struct fc_group_rewrite *rewrite, const char *name,
                              struct fc_group_draft **draft)
{
    enum fc_err err = FC_OK;
    /* These checks apply to a request that publishes, and to an empty one, which only tests whether
     * publishing would work. */
    if (rewrite->has_puts || rewrite->request->author->op_count == 0) {
        err = fc_restricted_check_allowed(&rewrite->owner.context);
        if (err == FC_OK)
            err = check_groups_confirmed(rewrite);
    }
    if (err != FC_OK)
        return err;
    if (rewrite->has_puts)
        return fc_rewrite_use_group(rewrite, name, draft);
    return check_group(rewrite, name);
}

/* Checks that the requester may make one operation, and adds the resulting operations to the delta.
 * `draft` is the group that the request names, or NULL.
 *
 * A put is encrypted for `draft` if there is one. An edit that names no audience is encrypted for
 * the offer's current group, if it has one. Any other put is public.
 *
 * A requester who may not read restricted offers can still replace one within its group. If that
 * requester tries to edit or delete the offer, or to set its status, the offer is reported as
 * missing. */
static enum fc_err change_entry(struct fc_group_rewrite *rewrite, struct fc_rewrite_target *target,
                                struct fc_group_draft *draft)
{
    const struct fc_publish_request *request = rewrite->request;
    const bool is_put = target->op->kind == FC_OP_PUT;
    /* The entry must exist already for a deletion, a change of status, or an edit
     * (FC_AUDIENCE_UNCHANGED). Parts that an edit adds may be new. */
    const bool needs_entry = !is_put || (request->audience.otherwise == FC_AUDIENCE_UNCHANGED &&
                                         !target->follows_dataset);
    /* `may_read` says whether this operation may see an existing restricted offer. An owner's may.
     * So may a deletion or change of status that was planned for a part, because whoever may
     * replace a dataset may also delete the parts that it no longer has. */
    const bool may_read = request->asker >= FC_ASKER_OWNER || (target->follows_dataset && !is_put);

    /* A requester who may not read must not learn that a restricted offer exists. */
    if (!may_read && !is_put)
        target->is_restricted = false;
    if (needs_entry && !target->is_public && !(target->is_restricted && may_read)) {
        /* If the groups cannot be opened, the entry may well exist, so report that instead. */
        enum fc_err err = fc_group_owner_check_index(&rewrite->owner);
        return err == FC_OK ? FC_E_MISSING : err;
    }
    if (!is_put)
        return delete_or_set_status(rewrite, target);

    const bool stays_in_group =
        draft && target->group && strcmp(target->group, draft->group.name) == 0;
    if (target->is_restricted && !may_read && fc_audience_is_set(&request->audience) &&
        !stays_in_group) {
        return refuse(rewrite, FC_E_DENIED,
                      "the offer is restricted, and changing its audience needs the right to read");
    }

    /* An edit that names no audience keeps the offer in its current group. */
    if (needs_entry && !fc_audience_is_set(&request->audience) && !target->is_public &&
        target->group) {
        enum fc_err err = open_group(rewrite, target->group, &draft);
        if (err != FC_OK)
            return err;
    }
    return draft ? put_restricted(rewrite, target, draft) : put_public(rewrite, target);
}

/* Whether to leave a restricted part's status as it is, because the part cannot be opened or might
 * not fit into the delta. That is harmless: readers go by the status of the dataset. */
static bool skips_status(const struct fc_group_rewrite *rewrite,
                         const struct fc_rewrite_target *part)
{
    /* Allow twice the largest document for padding and encoding. */
    const size_t sealed_bytes_max = 2 * (size_t)FC_RESTRICTED_DOCUMENT_BYTES_MAX;
    return part->op->kind == FC_OP_STATUS && part->is_restricted &&
           (!part->group || rewrite->bytes + sealed_bytes_max > FC_REWRITE_BYTES_MAX);
}

/* Rewrites the operations that were planned for a dataset's parts. All of them count as extra. */
static enum fc_err change_parts(struct fc_group_rewrite *rewrite, const struct fc_part_plan *plan,
                                struct fc_group_draft *draft)
{
    struct fc_encrypted_batch *out = rewrite->out;
    const uint32_t requested = out->op_count - out->extra_count;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < plan->count && err == FC_OK; i++) {
        struct fc_rewrite_target part = {
            .op = &plan->parts[i].op, .content = &plan->parts[i].content, .follows_dataset = true};
        err = fc_rewrite_look_up(rewrite, &part);
        if (err == FC_OK && !skips_status(rewrite, &part))
            err = change_entry(rewrite, &part, draft);
        fc_restricted_opened_finish(&part.opened);
    }
    out->extra_count = out->op_count - requested;
    return err;
}

/* Rewrites one requested operation, and those that it implies for the parts of its dataset. */
static enum fc_err change_with_parts(struct fc_group_rewrite *rewrite,
                                     struct fc_rewrite_target *target, struct fc_group_draft *draft)
{
    struct fc_part_plan plan = {};
    enum fc_err err = fc_rewrite_look_up(rewrite, target);
    if (err == FC_OK)
        err = fc_part_plan_make(rewrite, target, &plan);
    if (err == FC_OK && !plan.is_already_deleted) {
        /* Planning may have changed the operation's status or document, so use the plan's
         * version. */
        struct fc_rewrite_target planned = *target;
        planned.op = &plan.entry.op;
        planned.content = target->content ? &plan.entry.content : nullptr;
        err = change_entry(rewrite, &planned, draft);
    }
    if (err == FC_OK && plan.count > 0)
        err = change_parts(rewrite, &plan, draft);
    free(plan.parts);
    fc_restricted_opened_finish(&target->opened);
    return err;
}

enum fc_err fc_rewrite_offers(struct fc_group_rewrite *rewrite)
{
    const struct fc_author *author = rewrite->request->author;
    const char *group = rewrite->request->audience.group;
    struct fc_group_draft *draft = nullptr;
    enum fc_err err = FC_OK;
    if (group)
        err = open_group(rewrite, group, &draft);
    for (uint32_t i = 0, next = 0; i < author->op_count && err == FC_OK; i++) {
        const struct fc_op *op = &author->ops[i];
        struct fc_rewrite_target target = {.op = op, .content = find_content(author, op, &next)};
        err = change_with_parts(rewrite, &target, draft);
    }
    return err;
}
