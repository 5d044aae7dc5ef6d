/* B+tree snapshots: a tree as it was before the changes in a log. */
#include "store/kv/core/btree_priv.h"

static enum fc_err put_all(const struct fc_btree *from, struct fc_pool *pool,
                           struct fc_btree_log *log, struct fc_btree *to)
{
    struct fc_btree_path path;
    struct fc_span key, value;
    enum fc_err err = FC_OK;
    for (bool there = fc_btree_seek(from, fc_span(NULL, 0), &path); there && err == FC_OK;
         there = fc_btree_next(from, &path)) {
        fc_btree_row(&path, &key, &value);
        err = fc_btree_put(to, log, pool, false, key, value);
    }
    return err;
}

enum fc_err fc_btree_log_before(const struct fc_btree_log *log, uint8_t tag,
                                const struct fc_btree *now, struct fc_btree *before)
{
    struct fc_pool *pool = log->pool;
    struct fc_btree_log *made = fc_btree_log_create(pool);
    *before = (struct fc_btree){0};
    if (!made)
        return FC_E_NOMEM;
    enum fc_err err = put_all(now, pool, made, before);
    for (uint32_t i = log->count; i-- > 0 && err == FC_OK;) {
        const struct fc_change_note *at = &log->notes[i];
        if (at->tag != tag)
            continue;
        if (at->kind == FC_CHANGE_IN)
            err = fc_btree_del(before, made, fc_row_key(at->of.row));
        else if (at->kind == FC_CHANGE_OUT)
            err = fc_btree_put(before, made, pool, false, fc_row_key(at->of.row),
                               fc_row_value(at->of.row));
    }
    if (err == FC_OK) {
        fc_btree_log_keep(made);
        return FC_OK;
    }
    *before = (struct fc_btree){0};
    fc_btree_log_destroy(made);
    return err;
}
