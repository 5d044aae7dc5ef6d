#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "store/core/replica/updates/precheck.h"

/* -- operations -------------------------------------------------------------------------------- */

/* The frame to keep of a content that came along; none when it is not what was signed. */
static enum fc_err take_content(struct fc_change *change, const struct fc_content *content,
                                const struct fc_precheck_content *ahead,
                                const struct fc_entry *entry, struct fc_span *frame)
{
    enum fc_err err = FC_OK;
    *frame = content->bytes;
    if (ahead) {
        err = ahead->err;
        *frame = ahead->frame;
    } else if (!change->trusted) { /* else packed and committed to a moment ago */
        err = fc_replica_content_check(change->replica, content, entry->size, &entry->commitment,
                                       frame);
    }
    if (err != FC_E_SIGNATURE)
        return err;
    change->bad++;
    *frame = (struct fc_span){0};
    return FC_OK;
}

/* What a put leaves of its content: given here, kept from before, withheld, or still to come. */
static enum fc_err settle_content(struct fc_change *change, const struct fc_entry *old,
                                  const struct fc_content *content,
                                  const struct fc_precheck_content *ahead, struct fc_entry *entry,
                                  struct fc_span *frame)
{
    struct fc_replica *replica = change->replica;
    bool withheld;
    enum fc_err err = fc_replica_withheld(replica, replica->txn, &change->row->feed.participant,
                                          entry, &withheld);
    *frame = (struct fc_span){0};
    entry->state = withheld ? FC_CONTENT_REFUSED : FC_CONTENT_MISSING;
    if (err != FC_OK || withheld)
        return err;
    if (old && old->state == FC_CONTENT_PRESENT && old->size == entry->size &&
        fc_hash_eq(&old->commitment, &entry->commitment)) {
        entry->state = FC_CONTENT_PRESENT;
        memcpy(entry->salt, old->salt, sizeof entry->salt);
        return FC_OK;
    }
    if (content)
        err = take_content(change, content, ahead, entry, frame);
    if (err != FC_OK || !frame->data)
        return err;
    entry->state = FC_CONTENT_PRESENT;
    memcpy(entry->salt, content->salt, sizeof entry->salt);
    return FC_OK;
}

/* Of a content that was packed here, or that take_content has just opened; else empty. */
static struct fc_span plain_of(const struct fc_change *change, const struct fc_content *content)
{
    if (!change->trusted && !change->replica->shared)
        return content->compressed ? fc_buf_span(&change->replica->plain) : content->bytes;
    const struct fc_content *plain =
        fc_contents_find(change->plain, change->plain_count, &content->key_hash);
    return plain ? plain->bytes : (struct fc_span){0};
}

static enum fc_err apply_put(struct fc_change *change, const struct fc_op *op,
                             const struct fc_entry *old, const struct fc_content *content,
                             const struct fc_precheck_content *ahead)
{
    struct fc_entry entry = {.key_hash = op->key_hash,
                             .version = change->version,
                             .status = op->status,
                             .commitment = op->commitment,
                             .media_type = op->media_type,
                             .size = op->size,
                             .key = op->key};
    struct fc_entry_put put = {.old = old, .entry = &entry};
    change->used += content ? 1 : 0;
    enum fc_err err = settle_content(change, old, content, ahead, &entry, &put.frame);
    if (err != FC_OK)
        return err;
    if (put.frame.data)
        put.plain = ahead ? ahead->plain : plain_of(change, content);
    return fc_replica_entry_write(change->replica, change->row, &put);
}

static enum fc_err apply_status(struct fc_change *change, const struct fc_op *op,
                                const struct fc_entry *old)
{
    struct fc_entry entry = *old;
    const struct fc_entry_put put = {.old = old, .entry = &entry};
    entry.version = change->version;
    entry.status = op->status;
    return fc_replica_entry_write(change->replica, change->row, &put);
}

static enum fc_err apply_op(struct fc_change *change, const struct fc_op *op)
{
    struct fc_entry held;
    const struct fc_content *content =
        op->kind == FC_OP_PUT
            ? fc_contents_find(change->contents, change->content_count, &op->key_hash)
            : NULL;
    const struct fc_precheck_content *ahead =
        content && change->ahead ? fc_precheck_take(change->ahead) : NULL;
    fc_buf_clear(&change->hold);
    enum fc_err err = fc_entry_get(change->replica->txn, change->row->feed.generation,
                                   &op->key_hash, &change->hold, &held);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    const struct fc_entry *old = err == FC_OK ? &held : NULL;
    if (!old && op->kind != FC_OP_PUT)
        return FC_E_FORMAT;
    switch (op->kind) {
    case FC_OP_PUT:
        return apply_put(change, op, old, content, ahead);
    case FC_OP_STATUS:
        return apply_status(change, op, old);
    case FC_OP_DELETE:
        return fc_replica_entry_delete(change->replica, change->row, &op->key_hash,
                                       change->version);
    }
    return FC_E_FORMAT;
}

static enum fc_err apply_ops(struct fc_change *change, struct fc_ops ops, struct fc_hash *keys)
{
    struct fc_op op;
    enum fc_err err =
        FC_OBSERVE(change->replica, batch_begin, change->row->feed.generation, ops.count);
    change->ahead = change->trusted ? NULL : fc_precheck_begin(change, ops);
    while (err == FC_OK && fc_ops_next(&ops, &op)) {
        *keys++ = op.key_hash;
        err = apply_op(change, &op);
    }
    fc_precheck_end(change->ahead);
    change->ahead = NULL;
    return err;
}

enum fc_err fc_change_apply(struct fc_change *change, struct fc_ops ops, struct fc_subtree *root)
{
    struct fc_hash *keys = malloc((ops.count + 1) * sizeof *keys);
    if (!keys)
        return FC_E_NOMEM;
    enum fc_err err = apply_ops(change, ops, keys);
    if (err == FC_OK)
        err = fc_replica_deletes_trim(change->replica, change->row);
    if (err == FC_OK)
        err = fc_tree_update(change->replica->txn, change->row->feed.generation, keys, ops.count,
                             root);
    free(keys);
    change->bad += change->content_count - change->used;
    return err;
}

void fc_change_finish(struct fc_change *change)
{
    fc_buf_finish(&change->hold);
    free(change->contents);
}

/* A feed that is not held yet starts with a generation of its own. */
enum fc_err fc_replica_row_start(struct fc_replica *replica, const struct fc_hash *participant,
                                 struct fc_replica_row *row)
{
    enum fc_err err = fc_replica_row_get(replica, participant, row);
    if (err != FC_E_MISSING)
        return err;
    *row = (struct fc_replica_row){.feed.participant = *participant};
    err = fc_replica_generation_new(replica, participant, &row->feed.generation);
    return err == FC_OK ? fc_replica_generation_keep(replica, row->feed.generation) : err;
}

/* -- deltas of others -------------------------------------------------------------------------- */

static enum fc_err check_quota(const struct fc_replica *replica, const struct fc_delta *delta)
{
    const struct fc_held *held = fc_ledger_find(replica->ledger, &delta->head.certificate);
    if (!held || held->record.type != FC_RECORD_CERTIFICATE)
        return FC_E_UNKNOWN;
    return delta->list.count > held->certificate.quota_ops ? FC_E_QUOTA : FC_OK;
}

static enum fc_err apply_marked(struct fc_change *change, const struct fc_delta *delta,
                                uint64_t now_ms)
{
    struct fc_replica *replica = change->replica;
    const struct fc_head *head = &delta->head;
    struct fc_subtree root;
    enum fc_err err = fc_replica_row_start(replica, &head->participant, change->row);
    if (err == FC_OK)
        err = fc_change_apply(change, delta->list, &root);
    if (err != FC_OK)
        return err;
    const struct fc_feed *feed = &change->row->feed;
    if (!fc_hash_eq(&root.hash, &head->root) || feed->entries != head->entries ||
        feed->bytes != head->bytes)
        return FC_E_ROOT;
    return fc_replica_hold(replica, change->row, &delta->record, head, delta->ops, now_ms);
}

static enum fc_err apply(struct fc_replica *replica, const struct fc_delta *delta,
                         const struct fc_content *contents, uint32_t count, uint64_t now_ms,
                         uint32_t *bad)
{
    struct fc_replica_row row;
    struct fc_change change = {
        .replica = replica, .row = &row, .version = delta->head.version, .content_count = count};
    struct fc_replica_state before = replica->state;
    enum fc_err err = check_quota(replica, delta);
    if (err == FC_OK)
        err = fc_contents_sort(contents, count, &change.contents);
    if (err != FC_OK)
        return err;
    fc_kv_undo_mark(replica->txn);
    err = apply_marked(&change, delta, now_ms);
    if (err == FC_OK) {
        err = fc_replica_release(replica);
    } else {
        err = fc_replica_rollback(replica, err);
        replica->state = before;
    }
    *bad = change.bad;
    fc_change_finish(&change);
    return err;
}

enum fc_err fc_replica_apply(struct fc_replica *replica, const struct fc_delta *delta,
                             const struct fc_content *contents, uint32_t count, uint64_t now_ms,
                             uint32_t *bad)
{
    assert(replica->txn);
    *bad = 0;
    enum fc_err err = fc_replica_relate(replica, &delta->record, &delta->head);
    return err == FC_OK ? apply(replica, delta, contents, count, now_ms, bad) : err;
}

/* FC_E_GAP when it does not. */
static enum fc_err opens_incarnation(struct fc_replica *replica, const struct fc_head *head)
{
    struct fc_replica_row row;
    const struct fc_held *named = fc_ledger_find(replica->ledger, &head->certificate);
    if (!named || named->record.type != FC_RECORD_CERTIFICATE ||
        fc_version_seq(head->version) != named->certificate.floor + 1 ||
        !fc_hash_is_zero(&head->previous))
        return FC_E_GAP;
    enum fc_err err = fc_replica_row_get(replica, &head->participant, &row);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    bool opens = !row.feed.damaged &&
                 fc_version_incarnation(head->version) > fc_version_incarnation(row.feed.version);
    return opens ? FC_OK : FC_E_GAP;
}

enum fc_err fc_replica_apply_opening(struct fc_replica *replica, const struct fc_delta *delta,
                                     const struct fc_content *contents, uint32_t count,
                                     uint64_t now_ms, uint32_t *bad)
{
    assert(replica->txn);
    struct fc_key key;
    *bad = 0;
    enum fc_err err = opens_incarnation(replica, &delta->head);
    if (err == FC_OK)
        err = fc_ledger_judge(replica->ledger, &delta->head, &key);
    if (err == FC_E_FROZEN)
        err = FC_E_REVOKED;
    return err == FC_OK ? apply(replica, delta, contents, count, now_ms, bad) : err;
}
