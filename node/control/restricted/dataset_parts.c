/* Planning starts at fc_part_plan_make, at the end of this file. An operation on a single part is
 * only checked against its dataset. An operation on a dataset is planned in three steps:
 *
 * 1. Collect the keys of the parts that its old or its new document refers to.
 * 2. If the audience changes, put each part again for the new audience. This is called a move.
 * 3. Delete the other parts or give them the new status, as needed.
 *
 * For example, publishing a public dataset for a group, with a document that keeps part 0 but drops
 * part 1, also puts part 0 for that group and deletes part 1. If a part is too large to encrypt,
 * step 2 splits the dataset again. A part on which the request has an operation of its own is left
 * to that operation.
 *
 * The plan uses real keys, which the publisher chose, and plain documents; offers.c encrypts them.
 * A group of NULL means public. A status of 0 means that the entry is absent or cannot be
 * decrypted. */
#include "node/control/restricted/dataset_parts.h"

#include <stdlib.h>

#include "node/formats/dcat_import/split_again.h"
#include "store/core/record/part.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

struct planner {
    struct fc_group_rewrite *rewrite;
    /* the requested operation, and what the feed has under its key */
    const struct fc_rewrite_target *target;
    struct fc_part_plan *plan;
    struct fc_span key;        /* the real key, also if the request names the encrypted entry */
    enum fc_status status;     /* of the dataset after the operation */
    struct fc_span *part_keys; /* the parts that the old or the new document refers to */
    size_t part_key_count;
    struct fc_hash_map put_keys; /* the set of key hashes of the parts that the plan puts */
};

static enum fc_err refuse(const struct planner *planner, enum fc_err err, const char *message)
{
    return fc_group_owner_fail(&planner->rewrite->owner, err, "%s", message);
}

/* Whether the requester may read the participant's restricted offers. */
static bool may_read(const struct planner *planner)
{
    return planner->rewrite->request->asker >= FC_ASKER_OWNER;
}

/* -- entries of the feed and of the request ---------------------------------------------------- */

/* An entry other than the operation's target: one of a dataset's parts, or a part's dataset. */
struct related_entry {
    struct fc_op op;                /* holds only the key, for the look-up */
    struct fc_rewrite_target found; /* what the feed has under that key */
    struct fc_buf document_buf;
};

static enum fc_err related_open(const struct planner *planner, struct fc_span key,
                                struct related_entry *out)
{
    *out = (struct related_entry){.op = {.key = key, .key_hash = fc_key_hash(key)},
                                  .found.op = &out->op};
    return fc_rewrite_look_up(planner->rewrite, &out->found);
}

static void related_finish(struct related_entry *related_entry)
{
    fc_restricted_opened_finish(&related_entry->found.opened);
    fc_buf_finish(&related_entry->document_buf);
}

static bool entry_exists(const struct fc_rewrite_target *entry)
{
    return entry->is_public || entry->is_restricted;
}

/* Whether the entry is restricted to `group` or, if that is NULL, public. */
static bool has_audience(const struct fc_rewrite_target *entry, const char *group)
{
    if (!group)
        return entry->is_public;
    return entry->group && strcmp(entry->group, group) == 0;
}

/* Reads an entry's plain document. It is empty if there is none, if it is withheld, or if it cannot
 * be decrypted. */
static enum fc_err read_document(const struct planner *planner,
                                 const struct fc_rewrite_target *entry, struct fc_buf *document_buf,
                                 struct fc_span *document)
{
    const struct fc_group_owner *owner = &planner->rewrite->owner;
    *document = entry->opened.offer.document;
    if (!entry->is_public)
        return FC_OK;
    enum fc_err err = fc_replica_content(owner->context.replica, &owner->participant,
                                         &entry->op->key_hash, document_buf);
    *document = err == FC_OK ? fc_buf_span(document_buf) : fc_span(nullptr, 0);
    /* Treat a damaged document as empty too, because publishing or deleting the entry is how the
     * damage is removed. */
    return fc_group_error_is_fatal(err) && err != FC_E_CORRUPT ? err : FC_OK;
}

static bool set_has(const struct fc_hash_map *set, const struct fc_hash *hash)
{
    return fc_hash_map_get(set, fc_span(hash->b, sizeof hash->b)) != nullptr;
}

static enum fc_err set_add(struct fc_hash_map *set, const struct fc_hash *hash)
{
    if (set_has(set, hash))
        return FC_OK;
    return fc_hash_map_add(set, fc_span(hash->b, sizeof hash->b), nullptr, 0);
}

/* Fills in `rewrite->requested_keys` on first use. */
static enum fc_err list_requested_keys(struct fc_group_rewrite *rewrite)
{
    const struct fc_author *author = rewrite->request->author;
    enum fc_err err = FC_OK;
    if (rewrite->requested_keys.table.count > 0)
        return FC_OK;
    for (uint32_t i = 0; i < author->op_count && err == FC_OK; i++)
        err = set_add(&rewrite->requested_keys, &author->ops[i].key_hash);
    return err;
}

/* Whether the request has an operation of its own on the entry, under its real key or under the key
 * of its encrypted entry. */
static bool is_requested(const struct planner *planner, const struct fc_rewrite_target *entry)
{
    const struct fc_hash_map *requested = &planner->rewrite->requested_keys;
    const struct fc_hash encrypted = fc_key_hash(fc_span_str(entry->id.text));
    return set_has(requested, &entry->op->key_hash) ||
           (entry->is_restricted && set_has(requested, &encrypted));
}

/* Whether the document refers to the part. Parts are told apart by the binary digits that end their
 * keys. */
static bool references_part(struct fc_span document, struct fc_span part)
{
    const struct fc_span wanted = fc_part_digits(part);
    struct fc_span digits;
    while (fc_part_next_reference(&document, &digits))
        if (fc_span_eq(digits, wanted))
            return true;
    return false;
}

/* -- an operation on a single part ------------------------------------------------------------- */

/* A new part inherits its dataset's status, and must not become public by default if the dataset is
 * restricted. */
static enum fc_err check_part_put(const struct planner *planner,
                                  const struct fc_rewrite_target *dataset)
{
    const struct fc_audience *audience = &planner->rewrite->request->audience;
    if (entry_exists(planner->target))
        return FC_OK;
    if (dataset->is_restricted && !fc_audience_is_set(audience) &&
        audience->otherwise == FC_AUDIENCE_PUBLIC_IF_NEW)
        return refuse(planner, FC_E_DENIED, FC_OFFER_NEEDS_AUDIENCE);
    /* A restricted dataset's status is not copied to a public part unless the requester may read
     * it. */
    if (dataset->status != 0 && (dataset->is_public || audience->group || may_read(planner)))
        planner->plan->entry.op.status = dataset->status;
    return FC_OK;
}

/* Refuses to delete a part, or set its status, while its dataset refers to it, unless the request
 * changes the dataset too. */
static enum fc_err check_part_is_unused(const struct planner *planner,
                                        struct related_entry *dataset)
{
    struct fc_span document;
    enum fc_err err = read_document(planner, &dataset->found, &dataset->document_buf, &document);
    if (err == FC_OK)
        err = list_requested_keys(planner->rewrite);
    /* The part is in use only if the dataset has the same audience and refers to it. */
    if (err != FC_OK || !has_audience(&dataset->found, planner->target->group) ||
        !references_part(document, planner->key) || is_requested(planner, &dataset->found))
        return err;
    return fc_group_owner_fail(&planner->rewrite->owner, FC_E_PROTECTED,
                               "the entry is a part of the dataset %.*s: change or delete the "
                               "dataset, and its parts follow",
                               (int)dataset->op.key.len, (const char *)dataset->op.key.data);
}

/* Handles a requested operation whose key is that of a part. It adds no operations to the plan. It
 * only checks the operation against the part's dataset, so that the dataset does not lose a part
 * that it needs, and a new part does not become public by accident. */
static enum fc_err plan_single_part(const struct planner *planner)
{
    const struct fc_rewrite_target *part = planner->target;
    const struct fc_group_rewrite *rewrite = planner->rewrite;
    const bool is_put = part->op->kind == FC_OP_PUT;
    /* This is a deletion or a change of status, and the part either does not exist or is hidden
     * from the requester. A deletion then succeeds without effect, because the part may have been
     * deleted with its dataset. But if the list of groups cannot be decrypted (`index_err`), a
     * restricted part may still exist, so the deletion is left to fail in offers.c. */
    if (!is_put && !part->is_public && !(part->is_restricted && may_read(planner))) {
        planner->plan->is_already_deleted =
            part->op->kind == FC_OP_DELETE && rewrite->owner.index_err == FC_OK;
        return FC_OK;
    }

    /* A deletion or change of status needs no check if the operator forces it, or if the dataset's
     * key (fc_part_whole) is of a kind that cannot have parts. */
    if (!is_put && (rewrite->request->asker == FC_ASKER_FORCING ||
                    !fc_part_can_belong_to(fc_part_whole(planner->key))))
        return FC_OK;

    struct related_entry dataset;
    enum fc_err err = related_open(planner, fc_part_whole(planner->key), &dataset);
    if (err == FC_OK && is_put)
        err = check_part_put(planner, &dataset.found);
    else if (err == FC_OK)
        err = check_part_is_unused(planner, &dataset);
    related_finish(&dataset);
    return err;
}

/* -- an operation on a dataset ----------------------------------------------------------------- */

static enum fc_err add_part_key(void *ctx, struct fc_span key)
{
    struct planner *planner = ctx;
    if (!fc_list_room_of(planner->part_keys, planner->part_key_count))
        return FC_E_NOMEM;
    planner->part_keys[planner->part_key_count++] = key;
    return FC_OK;
}

/* Adds the key of the part that is numbered by the top `digits` bits of `prefix`, if the feed has
 * it. */
static enum fc_err add_part_if_present(struct planner *planner, uint64_t prefix, unsigned digits)
{
    char *text = fc_part_key(planner->key, prefix, digits);
    if (!text)
        return FC_E_NOMEM;
    struct fc_span key = fc_span_str(text);
    struct related_entry part;
    enum fc_err err = related_open(planner, key, &part);
    const bool exists = err == FC_OK && entry_exists(&part.found);
    related_finish(&part);
    if (exists)
        err = fc_rewrite_copy_into_batch(planner->rewrite, &key);
    if (exists && err == FC_OK)
        err = add_part_key(planner, key);
    free(text);
    return err;
}

/* Finds the parts of a dataset whose document was erased. The store has no index by prefix, and the
 * keys of restricted parts are hidden, so this tries every part number of up to DIGITS_MAX binary
 * digits: 0, 1, 00, 01 and so on. An even split of the largest dataset uses no others. */
static enum fc_err probe_part_keys(struct planner *planner)
{
    enum { DIGITS_MAX = 10 };
    enum fc_err err = FC_OK;
    for (unsigned digits = 1; digits <= DIGITS_MAX; digits++)
        for (uint64_t number = 0; number < (UINT64_C(1) << digits) && err == FC_OK; number++)
            err = add_part_if_present(planner, number << (64 - digits), digits);
    return err;
}

static enum fc_err add_op(struct planner *planner, enum fc_op_kind kind, struct fc_span key)
{
    struct fc_part_plan *plan = planner->plan;
    if (fc_rewrite_copy_into_batch(planner->rewrite, &key) != FC_OK ||
        !fc_list_room_of(plan->parts, plan->count))
        return FC_E_NOMEM;
    plan->parts[plan->count++] =
        (struct fc_planned_op){.op = {.kind = kind, .key = key, .key_hash = fc_key_hash(key)}};
    if (kind != FC_OP_DELETE)
        plan->parts[plan->count - 1].op.status = planner->status;
    return FC_OK;
}

/* Gives a planned put a copy of its document. */
static enum fc_err set_document(struct planner *planner, struct fc_planned_op *put,
                                struct fc_span document)
{
    put->op.size = document.len;
    put->content = (struct fc_content){.key_hash = put->op.key_hash, .bytes = document};
    return fc_rewrite_copy_into_batch(planner->rewrite, &put->content.bytes);
}

/* Plans a put of a part, or replaces the dataset's document if `key` is the dataset's own. */
static enum fc_err add_put(void *ctx, const char *key, struct fc_span document)
{
    struct planner *planner = ctx;
    struct fc_part_plan *plan = planner->plan;
    if (fc_span_eq(fc_span_str(key), planner->key))
        return set_document(planner, &plan->entry, document);
    enum fc_err err = add_op(planner, FC_OP_PUT, fc_span_str(key));
    if (err != FC_OK)
        return err;
    struct fc_planned_op *put = &plan->parts[plan->count - 1];
    put->op.media_type = fc_span_str(FC_DCAT_DOCUMENT_TYPE);
    err = set_document(planner, put, document);
    if (err != FC_OK)
        return err;
    return set_add(&planner->put_keys, &put->op.key_hash);
}

/* Plans a put of the part's unchanged document, and adds the document's size to `*bytes`. */
static enum fc_err add_move(struct planner *planner, struct related_entry *part, size_t *bytes)
{
    struct fc_span document, key = part->op.key;
    if (part->found.is_restricted && !may_read(planner))
        return refuse(planner, FC_E_DENIED,
                      "a part is restricted, and changing its audience needs the right to read");

    enum fc_err err = read_document(planner, &part->found, &part->document_buf, &document);
    if (err == FC_OK && document.len == 0) {
        return refuse(planner, FC_E_DENIED,
                      "a part of the dataset is taken down or not on this node, so it cannot "
                      "move: import the dataset's catalogue again with --for or --public");
    }

    *bytes += document.len;
    if (err == FC_OK && *bytes > FC_REWRITE_BYTES_MAX)
        return refuse(planner, FC_E_BOUND, FC_DATASET_TOO_LARGE_TO_MOVE);
    if (err == FC_OK)
        err = fc_rewrite_copy_into_batch(planner->rewrite, &key); /* for its terminating NUL */
    if (err != FC_OK)
        return err;
    return add_put(planner, (const char *)key.data, document);
}

/* Plans a move of each part that the new document refers to, unless the part already has the
 * requested audience or the request has an operation on it.
 *
 * split_for_group needs every part, and passes `move_all`. The parts' audience is then ignored, and
 * an operation of the request on a part is an error. */
static enum fc_err add_moves(struct planner *planner, bool move_all)
{
    const struct fc_span document = planner->plan->entry.content.bytes;
    size_t bytes = document.len;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < planner->part_key_count && err == FC_OK; i++) {
        struct related_entry part;
        if (!references_part(document, planner->part_keys[i]))
            continue;
        err = related_open(planner, planner->part_keys[i], &part);
        const bool is_in_request = err == FC_OK && is_requested(planner, &part.found);
        const bool moves =
            move_all || !has_audience(&part.found, planner->rewrite->request->audience.group);
        if (is_in_request && move_all)
            err = refuse(planner, FC_E_BOUND, "a part is too large: send the dataset alone");
        else if (err == FC_OK && !is_in_request && moves && entry_exists(&part.found))
            err = add_move(planner, &part, &bytes);
        related_finish(&part);
    }
    return err;
}

static bool fits_restricted_offers(const struct fc_part_plan *plan)
{
    for (size_t i = 0; i < plan->count; i++)
        if (plan->parts[i].op.size > FC_RESTRICTED_DOCUMENT_BYTES_MAX)
            return false;
    return plan->entry.content.bytes.len <= FC_RESTRICTED_DOCUMENT_BYTES_MAX;
}

static void clear_planned_puts(struct planner *planner)
{
    planner->plan->count = 0;
    fc_hash_map_finish(&planner->put_keys);
}

/* Splits the dataset again into smaller parts, because a restricted offer holds only half as much
 * as a public entry. */
static enum fc_err split_for_group(struct planner *planner)
{
    struct fc_part_plan *plan = planner->plan;
    /* Plan a move of every part, only to load their documents. The new parts then replace those
     * puts. */
    clear_planned_puts(planner);
    enum fc_err err = add_moves(planner, true);
    if (err != FC_OK)
        return err;

    const size_t count = plan->count + 1;
    struct fc_span *documents = calloc(count, sizeof *documents);
    if (!documents)
        return FC_E_NOMEM;
    documents[0] = plan->entry.content.bytes;
    for (size_t i = 1; i < count; i++)
        documents[i] = plan->parts[i - 1].content.bytes;

    clear_planned_puts(planner);
    const struct fc_dcat_split split = {
        .ctx = planner, .each = add_put, .bytes_max = FC_RESTRICTED_DOCUMENT_BYTES_MAX};
    err = fc_dcat_split_again(planner->key, documents, count, &split);
    free(documents);
    if (err != FC_E_FORMAT)
        return err;
    return refuse(planner, FC_E_BOUND,
                  "the dataset's parts are too large for restricted offers, and it cannot be "
                  "split again without loss: import its catalogue again with --for");
}

static bool changes_audience(const struct planner *planner)
{
    const struct fc_audience *audience = &planner->rewrite->request->audience;
    return planner->target->op->kind == FC_OP_PUT && fc_audience_is_set(audience) &&
           entry_exists(planner->target) && !has_audience(planner->target, audience->group);
}

/* Step 2: plans the puts that give the parts their new audience. If that audience is a group and a
 * document is too large to encrypt, the dataset is split again instead. */
static enum fc_err plan_move(struct planner *planner)
{
    const struct fc_part_plan *plan = planner->plan;
    enum fc_err err = add_moves(planner, false);
    if (err == FC_OK && planner->rewrite->request->audience.group && !fits_restricted_offers(plan))
        err = split_for_group(planner);
    return err;
}

/* Step 3, for one part. The part is deleted if the dataset is deleted, or if the dataset's new
 * document no longer refers to it. Otherwise, if the dataset's status changes, the part gets the
 * new status. */
static enum fc_err plan_other_part(struct planner *planner, struct fc_span key)
{
    const struct fc_planned_op *entry = &planner->plan->entry;
    const bool deletes =
        entry->op.kind == FC_OP_DELETE ||
        (entry->op.kind == FC_OP_PUT && !references_part(entry->content.bytes, key));
    if (!deletes && planner->status == planner->target->status)
        return FC_OK;

    struct related_entry part;
    enum fc_err err = related_open(planner, key, &part);
    /* A part follows its dataset unless the request or the plan already deals with it. A requester
     * who may not read can affect only parts with the dataset's own audience. */
    const bool follows = err == FC_OK && entry_exists(&part.found) &&
                         !is_requested(planner, &part.found) &&
                         !set_has(&planner->put_keys, &part.op.key_hash) &&
                         (may_read(planner) || has_audience(&part.found, planner->target->group));
    if (follows && (deletes || part.found.status != planner->status))
        err = add_op(planner, deletes ? FC_OP_DELETE : FC_OP_STATUS, key);
    related_finish(&part);
    return err;
}

/* Drops the operations on parts that exceed the participant's quota per delta, so that a dataset
 * can always be deleted. A part that is left behind is listed as a stray entry, and the next import
 * deletes it. */
static void fit_into_quota(const struct planner *planner)
{
    const struct fc_group_rewrite *rewrite = planner->rewrite;
    const bool is_only_op = rewrite->request->author->op_count == 1;
    const bool puts_parts = planner->put_keys.table.count > 0;
    if (is_only_op && !puts_parts && planner->plan->count >= rewrite->ops_max)
        planner->plan->count = rewrite->ops_max - 1; /* leaves one for the dataset itself */
}

/* Runs steps 2 and 3 on the collected keys. */
static enum fc_err plan_parts(struct planner *planner)
{
    planner->part_key_count = fc_sort_unique(planner->part_keys, planner->part_key_count,
                                             sizeof *planner->part_keys, fc_compare_spans);
    enum fc_err err = list_requested_keys(planner->rewrite);
    if (err == FC_OK && changes_audience(planner))
        err = plan_move(planner);
    for (size_t i = 0; i < planner->part_key_count && err == FC_OK; i++)
        err = plan_other_part(planner, planner->part_keys[i]);
    fit_into_quota(planner);
    return err;
}

/* Whether offers.c will refuse the operation because the requester may not read restricted offers.
 * Such a requester may only replace a restricted dataset within its current group. Any other
 * operation is not planned, because an error from planning could reveal something about the
 * parts. */
static bool lacks_right(const struct planner *planner)
{
    const char *group = planner->rewrite->request->audience.group;
    const struct fc_rewrite_target *target = planner->target;
    return target->is_restricted && !may_read(planner) &&
           !(target->op->kind == FC_OP_PUT && group && has_audience(target, group));
}

static enum fc_err plan_dataset(struct planner *planner)
{
    const struct fc_rewrite_target *target = planner->target;
    const bool is_put = target->op->kind == FC_OP_PUT;
    const bool has_plain_document = target->content && !target->content->compressed;
    /* There is nothing to plan for a new dataset or for an operation that will be refused. A
     * compressed document is not searched for references to parts. */
    if (!entry_exists(target) || lacks_right(planner) || (is_put && !has_plain_document))
        return FC_OK;

    /* A put leaves the dataset's status as it is, unless the request says that its puts set the
     * status. */
    const bool keeps_status = is_put && !planner->rewrite->request->author->puts_set_status;
    planner->status = keeps_status && target->status != 0 ? target->status : target->op->status;

    struct fc_buf document_buf = {};
    struct fc_span old;
    enum fc_err err = read_document(planner, target, &document_buf, &old);
    /* Collect the parts of the old document, and then those of the new one. A withheld document was
     * erased by a takedown, so its parts have to be searched for. */
    if (err == FC_OK && target->is_withheld)
        err = probe_part_keys(planner);
    else if (err == FC_OK)
        err = fc_part_each_reference(planner->key, old, add_part_key, planner);
    if (err == FC_OK && is_put)
        err = fc_part_each_reference(planner->key, target->content->bytes, add_part_key, planner);
    if (err == FC_OK && planner->part_key_count > 0)
        err = plan_parts(planner);
    fc_buf_finish(&document_buf);
    return err;
}

enum fc_err fc_part_plan_make(struct fc_group_rewrite *rewrite,
                              const struct fc_rewrite_target *target, struct fc_part_plan *plan)
{
    struct planner planner = {
        .rewrite = rewrite,
        .target = target,
        .plan = plan,
        .key = target->group ? target->opened.offer.key : target->op->key,
    };
    plan->entry.op = *target->op;
    if (target->content)
        plan->entry.content = *target->content;

    enum fc_err err;
    if (fc_part_is(planner.key))
        err = plan_single_part(&planner);
    else
        err = plan_dataset(&planner);
    free(planner.part_keys);
    fc_hash_map_finish(&planner.put_keys);
    return err;
}
