/* What the steps of copying share: the marks of finished steps, and the batches of documents.
 * In a preview, which has no `publisher`, documents are only counted and no mark is set. */
#include "node/cmd/node/move/internal.h"

#include "node/state/home/marks.h"

/* -- what has been done ------------------------------------------------------------------------ */

static struct fc_hash mark_id(const struct fc_copy *copy, const char *step, const char *name)
{
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.move.1");
    fc_hasher_add(&hasher, fc_span(&copy->mover->old_id, sizeof copy->mover->old_id));
    fc_hasher_add(&hasher, fc_span(&copy->mover->id, sizeof copy->mover->id));
    fc_hasher_add(&hasher, fc_span(step, strlen(step) + 1)); /* the NUL separates it from `name` */
    fc_hasher_add(&hasher, fc_span_str(name));
    return fc_hasher_end(&hasher);
}

/* A mark that cannot be read counts as set, because copying again is the greater harm: it could
 * bring back what was withdrawn in the new federation. */
bool fc_copy_is_done(const struct fc_copy *copy, const char *step, const char *name)
{
    const struct fc_hash id = mark_id(copy, step, name);
    return fc_mark_find(&copy->move->cli->home, FC_MARK_COPIED, id.b) != FC_E_MISSING;
}

enum fc_err fc_copy_set_done(const struct fc_copy *copy, const char *step, const char *name)
{
    const struct fc_hash id = mark_id(copy, step, name);
    if (!copy->publisher)
        return FC_OK;
    return fc_mark_set(&copy->move->cli->home, FC_MARK_COPIED, id.b);
}

/* -- documents --------------------------------------------------------------------------------- */

/* The batch calls this for a document that it refuses. `key` is the key of its entry. */
static void report_refused_document(void *ctx, const char *key, const char *reason)
{
    struct fc_copy *copy = ctx;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    fc_copy_leave(copy, FC_MOVE_STAYS, "%s: %s", key, reason);
    if (fc_harvest_keys_add(&copy->kept_back, &key_hash) != FC_OK)
        copy->has_unknown_offers = true; /* which holds back all sources */
}

enum fc_err fc_copy_begin(struct fc_copy *copy, const char *group)
{
    if (!copy->publisher)
        return FC_OK;
    const struct fc_batch_config config = {.ops_max = copy->publisher->ops_max,
                                           .publisher = copy->publisher,
                                           .ctx = copy,
                                           .fault = report_refused_document,
                                           .review.input = FC_PLAN_OWN};
    const enum fc_err err =
        fc_audience_choose(copy->publisher, &(struct fc_audience){.group = group});
    if (err != FC_OK)
        return err;
    return fc_batch_create(&config, &copy->batch);
}

enum fc_err fc_copy_add(struct fc_copy *copy, const struct fc_entry *entry, struct fc_span document,
                        uint64_t *count)
{
    if (copy->batch)
        return fc_batch_add_unread(copy->batch, entry, document);
    ++*count;
    return FC_OK;
}

enum fc_err fc_copy_end(struct fc_copy *copy, enum fc_err err, uint64_t *count)
{
    if (!copy->batch)
        return err;
    if (err == FC_OK)
        err = fc_batch_flush(copy->batch);
    *count += fc_batch_counts(copy->batch).published;
    fc_batch_destroy(copy->batch);
    copy->batch = nullptr;
    return err;
}

enum fc_err fc_copy_leave_entry(struct fc_copy *copy, const struct fc_message_entry *entry,
                                enum fc_err why)
{
    const struct fc_span key = entry->entry.key;
    const char *reason = "its document is missing or damaged there";
    if (entry->hidden)
        reason = "a freeze hides it; an earlier backup may have it";
    else if (why == FC_E_WITHHELD)
        reason = "the old governors have taken it down";
    fc_copy_leave(copy, FC_MOVE_STAYS, "%.*s: %s", (int)key.len, (const char *)key.data, reason);
    return fc_harvest_keys_add(&copy->kept_back, &entry->entry.key_hash);
}
