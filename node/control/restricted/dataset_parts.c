#include "node/control/restricted/dataset_parts.h"

#include <stdlib.h>

#include "node/formats/dcat_import/split_again.h"
#include "store/core/record/part.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

struct planning {
    struct fc_group_rewrite *rewrite;
    const struct fc_rewrite_target *target;
    struct fc_part_plan *plan;
    struct fc_span key;    /* the real key, also if the request names the encrypted entry */
    enum fc_status status; /* of the dataset after the operation */
    struct fc_span *names; /* of the parts that its old or new document names */
    size_t name_count;
    struct fc_hash_map planned; /* H(key) of the parts that the plan puts */
};

static enum fc_err refuse(const struct planning *planning, enum fc_err err, const char *why)
{
    return fc_group_owner_fail(&planning->rewrite->owner, err, "%s", why);
}

static bool may_read(const struct planning *planning)
{
    return planning->rewrite->request->asker >= FC_ASKER_OWNER;
}

/* -- entries of the feed and of the request ---------------------------------------------------- */

/* An entry that is looked up for the sake of another. */
struct related {
    struct fc_op op;
    struct fc_rewrite_target found;
    struct fc_buf hold;
};

static enum fc_err related_open(const struct planning *planning, struct fc_span key,
                                struct related *out)
{
    *out = (struct related){.op = {.key = key, .key_hash = fc_key_hash(key)}, .found.op = &out->op};
    return fc_rewrite_look_up(planning->rewrite, &out->found);
}

static void related_finish(struct related *related)
{
    fc_restricted_opened_finish(&related->found.opened);
    fc_buf_finish(&related->hold);
}

static bool entry_exists(const struct fc_rewrite_target *entry)
{
    return entry->is_public || entry->is_restricted;
}

/* `group` is NULL for the public. */
static bool has_audience(const struct fc_rewrite_target *entry, const char *group)
{
    if (!group)
        return entry->is_public;
    return entry->group && strcmp(entry->group, group) == 0;
}

/* The document is empty if there is none, if it is withheld, or if it cannot be opened. */
static enum fc_err read_document(const struct planning *planning,
                                 const struct fc_rewrite_target *entry, struct fc_buf *hold,
                                 struct fc_span *document)
{
    const struct fc_group_owner *owner = &planning->rewrite->owner;
    *document = entry->opened.offer.document;
    if (!entry->is_public)
        return FC_OK;
    enum fc_err err =
        fc_replica_content(owner->context.replica, &owner->participant, &entry->op->key_hash, hold);
    *document = err == FC_OK ? fc_buf_span(hold) : fc_span(NULL, 0);
    /* Publishing or deleting an entry is how a damaged document is removed. */
    return fc_group_error_is_fatal(err) && err != FC_E_CORRUPT ? err : FC_OK;
}

static bool set_has(const struct fc_hash_map *set, const struct fc_hash *hash)
{
    return fc_hash_map_get(set, fc_span(hash->b, sizeof hash->b)) != NULL;
}

static enum fc_err set_add(struct fc_hash_map *set, const struct fc_hash *hash)
{
    if (set_has(set, hash))
        return FC_OK;
    return fc_hash_map_add(set, fc_span(hash->b, sizeof hash->b), NULL, 0);
}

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

/* Whether the request has an operation of its own on the entry, under either of its keys. */
static bool is_requested(const struct planning *planning, const struct fc_rewrite_target *entry)
{
    const struct fc_hash_map *requested = &planning->rewrite->requested_keys;
    const struct fc_hash encrypted = fc_key_hash(fc_span_str(entry->id.text));
    return set_has(requested, &entry->op->key_hash) ||
           (entry->is_restricted && set_has(requested, &encrypted));
}

static bool names_part(struct fc_span document, struct fc_span part)
{
    const struct fc_span wanted = fc_part_digits(part);
    struct fc_span digits;
    while (fc_part_next_reference(&document, &digits))
        if (fc_span_eq(digits, wanted))
            return true;
    return false;
}

/* -- an operation on a single part ------------------------------------------------------------- */

static enum fc_err check_part_put(const struct planning *planning,
                                  const struct fc_rewrite_target *dataset)
{
    const struct fc_audience *audience = &planning->rewrite->request->audience;
    if (entry_exists(planning->target))
        return FC_OK;
    if (dataset->is_restricted && !fc_audience_is_set(audience) &&
        audience->otherwise == FC_AUDIENCE_PUBLIC_IF_NEW)
        return refuse(planning, FC_E_DENIED, FC_OFFER_NEEDS_AUDIENCE);
    if (dataset->status != 0 && (dataset->is_public || audience->group || may_read(planning)))
        planning->plan->entry.op.status = dataset->status;
    return FC_OK;
}

static enum fc_err check_part_is_unused(const struct planning *planning, struct related *dataset)
{
    struct fc_span document;
    enum fc_err err = read_document(planning, &dataset->found, &dataset->hold, &document);
    if (err == FC_OK)
        err = list_requested_keys(planning->rewrite);
    if (err != FC_OK || !has_audience(&dataset->found, planning->target->group) ||
        !names_part(document, planning->key) || is_requested(planning, &dataset->found))
        return err;
    return fc_group_owner_fail(&planning->rewrite->owner, FC_E_PROTECTED,
                               "the entry is a part of the dataset %.*s: change or delete the "
                               "dataset, and its parts follow",
                               (int)dataset->op.key.len, (const char *)dataset->op.key.data);
}

static enum fc_err plan_single_part(const struct planning *planning)
{
    const struct fc_rewrite_target *part = planning->target;
    const struct fc_group_rewrite *rewrite = planning->rewrite;
    const bool is_put = part->op->kind == FC_OP_PUT;
    if (!is_put && !part->is_public && !(part->is_restricted && may_read(planning))) {
        planning->plan->is_done = part->op->kind == FC_OP_DELETE && rewrite->owner.locked == FC_OK;
        return FC_OK;
    }
    if (!is_put && (rewrite->request->asker == FC_ASKER_FORCING ||
                    !fc_part_can_belong_to(fc_part_whole(planning->key))))
        return FC_OK;
    struct related dataset;
    enum fc_err err = related_open(planning, fc_part_whole(planning->key), &dataset);
    if (err == FC_OK && is_put)
        err = check_part_put(planning, &dataset.found);
    else if (err == FC_OK)
        err = check_part_is_unused(planning, &dataset);
    related_finish(&dataset);
    return err;
}

/* -- an operation on a dataset ----------------------------------------------------------------- */

static enum fc_err add_name(void *ctx, struct fc_span key)
{
    struct planning *planning = ctx;
    if (!fc_list_room_of(planning->names, planning->name_count))
        return FC_E_NOMEM;
    planning->names[planning->name_count++] = key;
    return FC_OK;
}

/* Adds the name of the part with these digits, if the feed has it. */
static enum fc_err add_if_held(struct planning *planning, uint64_t place, unsigned digits)
{
    char *text = fc_part_key(planning->key, place, digits);
    if (!text)
        return FC_E_NOMEM;
    struct fc_span key = fc_span_str(text);
    struct related part;
    enum fc_err err = related_open(planning, key, &part);
    const bool is_held = err == FC_OK && entry_exists(&part.found);
    related_finish(&part);
    if (is_held)
        err = fc_rewrite_retain(planning->rewrite, &key);
    if (is_held && err == FC_OK)
        err = add_name(planning, key);
    free(text);
    return err;
}

/* Finds the parts of a dataset whose document was erased. The store has no index by prefix, and the
 * keys of restricted parts are hidden, so this tries the short keys: an even split of the largest
 * dataset uses no others. */
static enum fc_err find_names(struct planning *planning)
{
    enum { DIGITS_MAX = 10 };
    enum fc_err err = FC_OK;
    for (unsigned digits = 1; digits <= DIGITS_MAX; digits++)
        for (uint64_t number = 0; number >> digits == 0 && err == FC_OK; number++)
            err = add_if_held(planning, number << (64 - digits), digits);
    return err;
}

static enum fc_err add_op(struct planning *planning, enum fc_op_kind kind, struct fc_span key)
{
    struct fc_part_plan *plan = planning->plan;
    if (fc_rewrite_retain(planning->rewrite, &key) != FC_OK ||
        !fc_list_room_of(plan->parts, plan->count))
        return FC_E_NOMEM;
    plan->parts[plan->count++] =
        (struct fc_planned_op){.op = {.kind = kind, .key = key, .key_hash = fc_key_hash(key)}};
    if (kind != FC_OP_DELETE)
        plan->parts[plan->count - 1].op.status = planning->status;
    return FC_OK;
}

static enum fc_err set_document(struct planning *planning, struct fc_planned_op *put,
                                struct fc_span document)
{
    put->op.size = document.len;
    put->content = (struct fc_content){.key_hash = put->op.key_hash, .bytes = document};
    return fc_rewrite_retain(planning->rewrite, &put->content.bytes);
}

static enum fc_err add_put(void *ctx, const char *key, struct fc_span document)
{
    struct planning *planning = ctx;
    struct fc_part_plan *plan = planning->plan;
    if (fc_span_eq(fc_span_str(key), planning->key))
        return set_document(planning, &plan->entry, document);
    enum fc_err err = add_op(planning, FC_OP_PUT, fc_span_str(key));
    if (err != FC_OK)
        return err;
    struct fc_planned_op *put = &plan->parts[plan->count - 1];
    put->op.media_type = fc_span_str(FC_DCAT_DOCUMENT_TYPE);
    err = set_document(planning, put, document);
    return err == FC_OK ? set_add(&planning->planned, &put->op.key_hash) : err;
}

/* Plans a put of the part's document as it is. `*bytes` adds up their sizes. */
static enum fc_err add_move(struct planning *planning, struct related *part, size_t *bytes)
{
    struct fc_span document, key = part->op.key;
    if (part->found.is_restricted && !may_read(planning))
        return refuse(planning, FC_E_DENIED,
                      "a part is restricted, and changing its audience needs the right to read");
    enum fc_err err = read_document(planning, &part->found, &part->hold, &document);
    if (err == FC_OK && document.len == 0) {
        return refuse(planning, FC_E_DENIED,
                      "a part of the dataset is taken down or not on this node, so it cannot "
                      "move: import the dataset's catalogue again with --for or --public");
    }
    *bytes += document.len;
    if (err == FC_OK && *bytes > FC_REWRITE_BYTES)
        return refuse(planning, FC_E_BOUND, FC_DATASET_TOO_LARGE_TO_MOVE);
    if (err == FC_OK)
        err = fc_rewrite_retain(planning->rewrite, &key); /* for its terminating NUL */
    return err == FC_OK ? add_put(planning, (const char *)key.data, document) : err;
}

/* Plans a put for each part of the new document that has another audience, or with `all` for each
 * part that the feed has. */
static enum fc_err add_moves(struct planning *planning, bool all)
{
    const struct fc_span document = planning->plan->entry.content.bytes;
    size_t bytes = document.len;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < planning->name_count && err == FC_OK; i++) {
        struct related part;
        if (!names_part(document, planning->names[i]))
            continue;
        err = related_open(planning, planning->names[i], &part);
        const bool is_sent = err == FC_OK && is_requested(planning, &part.found);
        const bool moves =
            all || !has_audience(&part.found, planning->rewrite->request->audience.group);
        if (is_sent && all)
            err = refuse(planning, FC_E_BOUND, "a part is too large: send the dataset alone");
        else if (err == FC_OK && !is_sent && moves && entry_exists(&part.found))
            err = add_move(planning, &part, &bytes);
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

static void forget_puts(struct planning *planning)
{
    planning->plan->count = 0;
    fc_hash_map_finish(&planning->planned);
}

/* A restricted offer holds half as much as a public entry, so the dataset needs other parts. */
static enum fc_err split_for_group(struct planning *planning)
{
    struct fc_part_plan *plan = planning->plan;
    forget_puts(planning);
    enum fc_err err = add_moves(planning, true);
    if (err != FC_OK)
        return err;
    const size_t count = plan->count + 1;
    struct fc_span *documents = calloc(count, sizeof *documents);
    if (!documents)
        return FC_E_NOMEM;
    documents[0] = plan->entry.content.bytes;
    for (size_t i = 1; i < count; i++)
        documents[i] = plan->parts[i - 1].content.bytes;
    forget_puts(planning);
    const struct fc_dcat_split split = {
        .ctx = planning, .each = add_put, .bytes_max = FC_RESTRICTED_DOCUMENT_BYTES_MAX};
    err = fc_dcat_split_again(planning->key, documents, count, &split);
    free(documents);
    if (err != FC_E_FORMAT)
        return err;
    return refuse(planning, FC_E_BOUND,
                  "the dataset's parts are too large for restricted offers, and it cannot be "
                  "split again without loss: import its catalogue again with --for");
}

static bool changes_audience(const struct planning *planning)
{
    const struct fc_audience *audience = &planning->rewrite->request->audience;
    return planning->target->op->kind == FC_OP_PUT && fc_audience_is_set(audience) &&
           entry_exists(planning->target) && !has_audience(planning->target, audience->group);
}

static enum fc_err plan_move(struct planning *planning)
{
    const struct fc_part_plan *plan = planning->plan;
    enum fc_err err = add_moves(planning, false);
    if (err == FC_OK && planning->rewrite->request->audience.group && !fits_restricted_offers(plan))
        err = split_for_group(planning);
    return err;
}

/* Plans the deletion or the new status of a part that is not put. */
static enum fc_err plan_other_part(struct planning *planning, struct fc_span key)
{
    const struct fc_planned_op *entry = &planning->plan->entry;
    const bool deletes = entry->op.kind == FC_OP_DELETE ||
                         (entry->op.kind == FC_OP_PUT && !names_part(entry->content.bytes, key));
    if (!deletes && planning->status == planning->target->status)
        return FC_OK;
    struct related part;
    enum fc_err err = related_open(planning, key, &part);
    const bool follows = err == FC_OK && entry_exists(&part.found) &&
                         !is_requested(planning, &part.found) &&
                         !set_has(&planning->planned, &part.op.key_hash) &&
                         (may_read(planning) || has_audience(&part.found, planning->target->group));
    if (follows && (deletes || part.found.status != planning->status))
        err = add_op(planning, deletes ? FC_OP_DELETE : FC_OP_STATUS, key);
    related_finish(&part);
    return err;
}

/* Even under the smallest quota of operations, a dataset can be deleted. A part that is left is
 * listed as a stray entry, and the next import deletes it. */
static void fit_into_quota(const struct planning *planning)
{
    const struct fc_group_rewrite *rewrite = planning->rewrite;
    if (rewrite->request->author->op_count == 1 && planning->planned.table.count == 0 &&
        planning->plan->count >= rewrite->ops_max)
        planning->plan->count = rewrite->ops_max - 1;
}

static enum fc_err plan_parts(struct planning *planning)
{
    planning->name_count = fc_sort_unique(planning->names, planning->name_count,
                                          sizeof *planning->names, fc_compare_spans);
    enum fc_err err = list_requested_keys(planning->rewrite);
    if (err == FC_OK && changes_audience(planning))
        err = plan_move(planning);
    for (size_t i = 0; i < planning->name_count && err == FC_OK; i++)
        err = plan_other_part(planning, planning->names[i]);
    fit_into_quota(planning);
    return err;
}

/* Whether the operation itself will be refused, so that nothing may be revealed about the parts. */
static bool lacks_right(const struct planning *planning)
{
    const char *group = planning->rewrite->request->audience.group;
    const struct fc_rewrite_target *target = planning->target;
    return target->is_restricted && !may_read(planning) &&
           !(target->op->kind == FC_OP_PUT && group && has_audience(target, group));
}

static enum fc_err plan_dataset(struct planning *planning)
{
    const struct fc_rewrite_target *target = planning->target;
    const bool is_put = target->op->kind == FC_OP_PUT;
    const bool has_plain_document = target->content && !target->content->compressed;
    if (!entry_exists(target) || lacks_right(planning) || (is_put && !has_plain_document))
        return FC_OK;
    const bool keeps_status = is_put && !planning->rewrite->request->author->puts_set_status;
    planning->status = keeps_status && target->status != 0 ? target->status : target->op->status;
    struct fc_buf hold = {0};
    struct fc_span old;
    enum fc_err err = read_document(planning, target, &hold, &old);
    if (err == FC_OK && target->is_withheld)
        err = find_names(planning);
    else if (err == FC_OK)
        err = fc_part_named(planning->key, old, add_name, planning);
    if (err == FC_OK && is_put)
        err = fc_part_named(planning->key, target->content->bytes, add_name, planning);
    if (err == FC_OK && planning->name_count > 0)
        err = plan_parts(planning);
    fc_buf_finish(&hold);
    return err;
}

enum fc_err fc_part_plan_make(struct fc_group_rewrite *rewrite,
                              const struct fc_rewrite_target *target, struct fc_part_plan *plan)
{
    struct planning planning = {
        .rewrite = rewrite,
        .target = target,
        .plan = plan,
        .key = target->group ? target->opened.offer.key : target->op->key,
    };
    plan->entry.op = *target->op;
    if (target->content)
        plan->entry.content = *target->content;
    enum fc_err err =
        fc_part_is(planning.key) ? plan_single_part(&planning) : plan_dataset(&planning);
    free(planning.names);
    fc_hash_map_finish(&planning.planned);
    return err;
}
