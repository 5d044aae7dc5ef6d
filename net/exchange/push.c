/* Push: sends one new record to one peer. */
#include "net/exchange/push.h"

#include "store/core/replica/large_version.h"

bool fc_push_is_offer(struct fc_core *core, const struct fc_arrival *arrival)
{
    return arrival->type == FC_RECORD_HEAD && core->spread_ops->offer_tag != 0 &&
           fc_replica_is_large(core->config.replica, &arrival->subject, arrival->version);
}

static enum fc_err add_contents(struct fc_core *core, const struct fc_hash *participant,
                                struct fc_span ops_bytes, struct fc_buf *list, uint32_t *count)
{
    struct fc_ops ops;
    struct fc_op op;
    struct fc_buf frame = {0};
    enum fc_err err = fc_ops_init(&ops, ops_bytes);
    while (err == FC_OK && fc_ops_next(&ops, &op)) {
        struct fc_content content;
        if (op.kind != FC_OP_PUT)
            continue;
        fc_buf_clear(&frame);
        enum fc_err got = fc_replica_content_frame(core->config.replica, participant, &op.key_hash,
                                                   &frame, &content);
        if (fc_core_store_failed(core, got)) {
            err = got;
        } else if (got == FC_OK && list->len + content.bytes.len + 64 <= FC_PUSH_CONTENT_BYTES) {
            fc_wire_put_content(list, NULL, &content);
            (*count)++;
        }
    }
    fc_buf_finish(&frame);
    return err;
}

/* The part of a push that follows its mark: a DELTA if the operations of the held head are here,
 * else the head as a RECORD. A large version always goes as a RECORD. */
static enum fc_err encode_head(struct fc_core *core, const struct fc_hash *participant,
                               struct fc_buf *tail, enum fc_wire_kind *kind)
{
    struct fc_buf record = {0}, ops = {0}, delta = {0}, list = {0};
    bool has_ops = false;
    uint32_t count = 0;
    enum fc_err err = fc_replica_head(core->config.replica, participant, &record, &ops, &has_ops);
    if (has_ops && core->spread_ops->offer_tag != 0 &&
        fc_ops_totals(fc_buf_span(&ops)).put_bytes > FC_LARGE_VERSION_BYTES)
        has_ops = false;
    *kind = has_ops ? FC_WIRE_DELTA : FC_WIRE_RECORD;
    if (err == FC_OK && !has_ops)
        fc_pack_bin(tail, fc_buf_span(&record));
    if (err == FC_OK && has_ops)
        err = fc_delta_write(fc_buf_span(&record), fc_buf_span(&ops), &delta);
    if (err == FC_OK && has_ops)
        err = add_contents(core, participant, fc_buf_span(&ops), &list, &count);
    if (err == FC_OK && has_ops) {
        fc_pack_bin(tail, fc_buf_span(&delta));
        fc_pack_array(tail, count);
        fc_buf_append(tail, list.data, list.len);
    }
    if (record.failed || ops.failed || list.failed || tail->failed)
        err = FC_E_NOMEM;
    fc_buf_finish(&record);
    fc_buf_finish(&ops);
    fc_buf_finish(&delta);
    fc_buf_finish(&list);
    return err;
}

static enum fc_err encode_record(struct fc_core *core, const struct fc_hash *hash,
                                 struct fc_buf *tail)
{
    const struct fc_held *held = fc_ledger_find(fc_replica_ledger(core->config.replica), hash);
    if (!held)
        return FC_E_MISSING;
    fc_pack_bin(tail, held->record.bytes);
    return fc_buf_check(tail);
}

/* Once for all receivers: they differ in the mark alone. */
static bool encode(struct fc_core *core, const struct fc_arrival *arrival)
{
    if (fc_hash_eq(&core->pushed_hash, &arrival->hash) && core->push_tail.len != 0)
        return true;
    fc_buf_clear(&core->push_tail);
    core->pushed_hash = arrival->hash;
    core->push_kind = FC_WIRE_RECORD;
    enum fc_err err = arrival->type == FC_RECORD_HEAD
                          ? encode_head(core, &arrival->subject, &core->push_tail, &core->push_kind)
                          : encode_record(core, &arrival->hash, &core->push_tail);
    if (err != FC_OK) {
        fc_buf_clear(&core->push_tail);
        fc_core_store_failed(core, err);
    }
    return err == FC_OK;
}

static bool may_push(struct fc_core *core, const struct fc_session *session)
{
    if (core->effects->bytes > FC_EFFECTS_BYTES_MAX)
        fc_core_limit(core, "push-limit", FC_EFFECTS_BYTES_MAX);
    return session && !session->blocked && core->effects->bytes <= FC_EFFECTS_BYTES_MAX;
}

static void send(struct fc_core *core, struct fc_session *session, const struct fc_wire_mark *mark,
                 uint32_t tag)
{
    struct fc_buf message = {0};
    fc_wire_push(&message, core->push_kind, mark, tag);
    fc_buf_append(&message, core->push_tail.data, core->push_tail.len);
    fc_session_send_bytes(core, session, &message);
}

bool fc_push_one(void *ctx, const struct fc_key *key, const struct fc_arrival *arrival,
                 uint32_t tag)
{
    struct fc_core *core = ctx;
    struct fc_session *session = fc_session_of(core, key);
    if (!may_push(core, session) || session->pushed >= arrival->index || !encode(core, arrival))
        return false;
    struct fc_arrival_mark own = fc_replica_arrival_mark(core->config.replica);
    struct fc_wire_mark mark = {own.epoch, session->told, arrival->index};
    if (mark.prev > mark.index)
        mark.prev = mark.index;
    if (fc_session_holds_marks(session))
        mark.index = mark.prev;
    session->told = mark.index;
    session->pushed = arrival->index;
    send(core, session, &mark, tag);
    return true;
}

bool fc_push_again(struct fc_core *core, struct fc_session *session,
                   const struct fc_arrival *arrival, uint32_t tag)
{
    if (!may_push(core, session) || !encode(core, arrival))
        return false;
    struct fc_arrival_mark own = fc_replica_arrival_mark(core->config.replica);
    uint64_t at = fc_earlier(session->told, own.index);
    send(core, session, &(struct fc_wire_mark){own.epoch, at, at}, tag);
    return true;
}
