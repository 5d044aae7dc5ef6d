#include "store/core/replica/news.h"

#include <string.h>

#include "store/core/replica/priv.h"

/* Table STEP: 'I' index -> participant; 'P' participant, index -> version, accepted_ms, time_ms. */
struct index_key {
    uint8_t b[9];
};
struct step_key {
    uint8_t b[41];
};
enum { STEP_BYTES = 24 };

static struct index_key index_key(uint64_t index)
{
    struct index_key key = {{'I'}};
    fc_put_be64(key.b + 1, index);
    return key;
}

static struct step_key step_key(const struct fc_hash *participant, uint64_t index)
{
    struct step_key key = {{'P'}};
    memcpy(key.b + 1, participant->b, 32);
    fc_put_be64(key.b + 33, index);
    return key;
}

static bool is_of(struct fc_span found, const struct step_key *key)
{
    return found.len == sizeof key->b && memcmp(found.data, key->b, 33) == 0;
}

/* -- writing ----------------------------------------------------------------------------------- */

static enum fc_err drop(struct fc_replica *replica, const struct step_key *key)
{
    struct index_key index = index_key(fc_get_be64(key->b + 33));
    enum fc_err err = fc_kv_del(replica->txn, FC_TABLE_STEP, fc_span(key->b, sizeof key->b));
    if (err == FC_OK || err == FC_E_MISSING)
        err = fc_kv_del(replica->txn, FC_TABLE_STEP, fc_span(index.b, sizeof index.b));
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Drops the oldest until one more has room. */
static enum fc_err trim(struct fc_replica *replica, const struct fc_hash *participant)
{
    struct step_key from = step_key(participant, 0), oldest[4];
    size_t count = 0;
    struct fc_kv_scan scan =
        fc_kv_scan_from(replica->txn, FC_TABLE_STEP, fc_span(from.b, sizeof from.b), 33);
    for (; fc_kv_scan_next(&scan); count++)
        if (count < 4)
            memcpy(oldest[count].b, scan.key.data, sizeof from.b);
    enum fc_err err = fc_kv_scan_end(&scan);
    for (size_t i = 0; i < 4 && err == FC_OK && count >= FC_STEPS_KEPT; i++, count--)
        err = drop(replica, &oldest[i]);
    return err;
}

enum fc_err fc_replica_step_add(struct fc_replica *replica, const struct fc_hash *participant,
                                uint64_t at, const struct fc_head *head, uint64_t accepted_ms)
{
    struct index_key index = index_key(at);
    struct step_key key = step_key(participant, at);
    uint8_t value[STEP_BYTES];
    enum fc_err err = trim(replica, participant);
    fc_put_be64(value, head->version);
    fc_put_be64(value + 8, accepted_ms);
    fc_put_be64(value + 16, head->time_ms);
    if (err == FC_OK)
        err = fc_kv_put(replica->txn, FC_TABLE_STEP, fc_span(key.b, sizeof key.b),
                        fc_span(value, sizeof value));
    if (err == FC_OK)
        err = fc_kv_put(replica->txn, FC_TABLE_STEP, fc_span(index.b, sizeof index.b),
                        fc_span(participant->b, sizeof participant->b));
    return err;
}

/* -- one feed ---------------------------------------------------------------------------------- */

/* Rows above (version, key_hash) up to `last`, with the transaction open. */
static enum fc_err since(struct fc_txn *txn, uint32_t generation, fc_version version,
                         const struct fc_hash *key_hash, fc_version last,
                         enum fc_err (*each)(void *ctx, const struct fc_entry *entry), void *ctx)
{
    struct fc_version_key key = fc_version_key(generation, version, key_hash);
    struct fc_span from = fc_span(key.b, sizeof key.b);
    struct fc_buf hold = {0};
    struct fc_kv_scan scan = fc_kv_scan_from(txn, FC_TABLE_BYVER, from, 4);
    while (fc_kv_scan_next(&scan) && fc_get_be64(scan.key.data + 4) <= last) {
        struct fc_entry entry;
        struct fc_hash at;
        if (fc_span_eq(scan.key, from))
            continue;
        memcpy(at.b, scan.key.data + 12, sizeof at.b);
        fc_buf_clear(&hold);
        scan.err = fc_entry_get(txn, generation, &at, &hold, &entry);
        if (scan.err == FC_OK)
            scan.err = each(ctx, &entry);
        else if (scan.err == FC_E_MISSING || scan.err == FC_E_CORRUPT)
            scan.err = FC_OK; /* verify finds it */
    }
    fc_buf_finish(&hold);
    return fc_kv_scan_end(&scan);
}

enum fc_err fc_replica_since(struct fc_replica *replica, const struct fc_hash *participant,
                             fc_version version, const struct fc_hash *key_hash,
                             enum fc_err (*each)(void *ctx, const struct fc_entry *entry),
                             void *ctx)
{
    struct fc_replica_row row;
    struct fc_replica_read read;
    enum fc_err err = fc_replica_row_seen(replica, participant, &row);
    if (err == FC_OK)
        err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = since(read.txn, row.feed.generation, version, key_hash, UINT64_MAX, each, ctx);
    fc_replica_read_end(&read);
    return err;
}

/* -- all of them ------------------------------------------------------------------------------- */

struct telling {
    struct fc_replica *replica;
    struct fc_txn *txn;
    const struct fc_news_mark *after;
    struct fc_news news;
    enum fc_err (*each)(void *ctx, const struct fc_news *news);
    void *ctx;
};

static enum fc_err tell_entry(void *ctx, const struct fc_entry *entry)
{
    struct telling *telling = ctx;
    telling->news.entry = *entry;
    return telling->each(telling->ctx, &telling->news);
}

static enum fc_err parse_step(struct fc_span value, struct fc_news *out, fc_version *version)
{
    if (value.len != STEP_BYTES)
        return FC_E_CORRUPT;
    *version = fc_get_be64(value.data);
    out->accepted_ms = fc_get_be64(value.data + 8);
    out->time_ms = fc_get_be64(value.data + 16);
    return FC_OK;
}

/* The version of the step before, 0: this is the oldest that is known. */
static enum fc_err step_before(struct fc_txn *txn, const struct step_key *key, fc_version *version)
{
    struct fc_kv_cursor *cursor = NULL;
    struct fc_span found, value;
    struct fc_news ignored;
    *version = 0;
    enum fc_err err = fc_kv_cursor_open(txn, FC_TABLE_STEP, &cursor);
    if (err != FC_OK)
        return err;
    err = fc_kv_seek_before(cursor, fc_span(key->b, sizeof key->b), &found, &value);
    if (err == FC_OK && is_of(found, key))
        err = parse_step(value, &ignored, version);
    fc_kv_cursor_close(cursor);
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err tell_step(struct telling *telling, uint64_t index,
                             const struct fc_hash *participant)
{
    struct step_key key = step_key(participant, index);
    struct fc_news *news = &telling->news;
    struct fc_hash last_of_all;
    struct fc_replica_row row;
    struct fc_span value;
    fc_version from = 0, to = 0;
    memset(last_of_all.b, 0xff, sizeof last_of_all.b);
    *news = (struct fc_news){.index = index, .participant = *participant};
    enum fc_err err = fc_kv_get(telling->txn, FC_TABLE_STEP, fc_span(key.b, sizeof key.b), &value);
    if (err == FC_OK)
        err = parse_step(value, news, &to);
    if (err == FC_OK)
        err = step_before(telling->txn, &key, &from);
    if (err == FC_OK)
        err = fc_replica_row_seen(telling->replica, participant, &row);
    if (err == FC_E_MISSING || err == FC_E_CORRUPT || (err == FC_OK && row.feed.damaged))
        return FC_OK;
    if (err != FC_OK)
        return err;
    const struct fc_hash *key_hash = &last_of_all;
    if (index == telling->after->index && telling->after->version > from) {
        from = telling->after->version;
        key_hash = &telling->after->key_hash;
    }
    return since(telling->txn, row.feed.generation, from, key_hash, to, tell_entry, telling);
}

enum fc_err fc_replica_news(struct fc_replica *replica, const struct fc_news_mark *after,
                            enum fc_err (*each)(void *ctx, const struct fc_news *news), void *ctx)
{
    struct telling telling = {.replica = replica, .after = after, .each = each, .ctx = ctx};
    struct index_key from = index_key(after->index);
    struct fc_replica_read read;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    telling.txn = read.txn;
    struct fc_kv_scan scan =
        fc_kv_scan_from(read.txn, FC_TABLE_STEP, fc_span(from.b, sizeof from.b), 1);
    while (fc_kv_scan_next(&scan)) {
        struct fc_hash participant;
        if (scan.value.len != sizeof participant.b)
            continue;
        memcpy(participant.b, scan.value.data, sizeof participant.b);
        scan.err = tell_step(&telling, fc_get_be64(scan.key.data + 1), &participant);
    }
    err = fc_kv_scan_end(&scan);
    fc_replica_read_end(&read);
    return err;
}

enum fc_err fc_replica_news_arrival(struct fc_replica *replica, const struct fc_hash *participant,
                                    fc_version version, struct fc_news *out)
{
    struct step_key from = step_key(participant, 0);
    struct fc_replica_read read;
    bool found = false;
    *out = (struct fc_news){.participant = *participant};
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    struct fc_kv_scan scan =
        fc_kv_scan_from(read.txn, FC_TABLE_STEP, fc_span(from.b, sizeof from.b), 33);
    while (!found && fc_kv_scan_next(&scan)) {
        fc_version there = 0;
        scan.err = parse_step(scan.value, out, &there);
        found = scan.err == FC_OK && there >= version;
    }
    if (found)
        out->index = fc_get_be64(scan.key.data + 33);
    err = fc_kv_scan_end(&scan);
    fc_replica_read_end(&read);
    return err == FC_OK && !found ? FC_E_MISSING : err;
}

enum fc_err fc_replica_news_steps(struct fc_replica *replica, const struct fc_hash *participant,
                                  enum fc_err (*each)(void *ctx, fc_version version,
                                                      const struct fc_news *step),
                                  void *ctx)
{
    struct step_key from = step_key(participant, 0);
    struct fc_replica_read read;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    struct fc_kv_scan scan =
        fc_kv_scan_from(read.txn, FC_TABLE_STEP, fc_span(from.b, sizeof from.b), 33);
    while (fc_kv_scan_next(&scan)) {
        struct fc_news step = {.index = fc_get_be64(scan.key.data + 33),
                               .participant = *participant};
        fc_version version;
        scan.err = parse_step(scan.value, &step, &version);
        if (scan.err == FC_OK)
            scan.err = each(ctx, version, &step);
    }
    err = fc_kv_scan_end(&scan);
    fc_replica_read_end(&read);
    return err;
}

/* -- every head -------------------------------------------------------------------------------- */

/* What stands in the arrival log: any record, and of each feed the last head. */
static enum fc_err latest_at(struct fc_txn *txn, const struct fc_kv_scan *scan,
                             struct fc_arrival *out, struct fc_span *ops)
{
    *ops = (struct fc_span){0};
    enum fc_err err = fc_replica_arrival_parse(scan->key, scan->value, out);
    if (err == FC_OK && out->type == FC_RECORD_HEAD)
        return fc_replica_head_get(txn, &out->subject, out->version, &out->record, ops);
    return err == FC_OK ? fc_replica_arrival_record(txn, out) : err;
}

/* A head that the log has no more, since another of its feed came. */
static enum fc_err earlier_at(struct fc_txn *txn, const struct fc_kv_scan *scan,
                              struct fc_arrival *out, struct fc_span *ops)
{
    struct fc_news ignored;
    struct fc_record record;
    struct fc_span value;
    if (scan->value.len != sizeof out->subject.b)
        return FC_E_CORRUPT;
    *out = (struct fc_arrival){.index = fc_get_be64(scan->key.data + 1), .type = FC_RECORD_HEAD};
    memcpy(out->subject.b, scan->value.data, sizeof out->subject.b);
    struct step_key key = step_key(&out->subject, out->index);
    enum fc_err err = fc_kv_get(txn, FC_TABLE_STEP, fc_span(key.b, sizeof key.b), &value);
    if (err == FC_OK)
        err = parse_step(value, &ignored, &out->version);
    if (err == FC_OK)
        err = fc_replica_head_get(txn, &out->subject, out->version, &out->record, ops);
    if (err == FC_OK && fc_record_parse(out->record, &record) != FC_OK)
        err = FC_E_CORRUPT;
    if (err == FC_OK)
        out->hash = record.hash;
    return err;
}

enum fc_err fc_replica_arrivals_every(
    struct fc_replica *replica, uint64_t after,
    enum fc_err (*each)(void *ctx, const struct fc_arrival *arrival, struct fc_span ops), void *ctx)
{
    struct index_key from = index_key(after + 1);
    struct fc_replica_read read;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    struct fc_kv_scan latest =
        fc_kv_scan_from(read.txn, FC_TABLE_ARRIVAL, fc_span(from.b + 1, 8), 0);
    struct fc_kv_scan earlier =
        fc_kv_scan_from(read.txn, FC_TABLE_STEP, fc_span(from.b, sizeof from.b), 1);
    bool in_log = fc_kv_scan_next(&latest), in_steps = fc_kv_scan_next(&earlier);
    while (err == FC_OK && (in_log || in_steps)) {
        uint64_t log = in_log ? fc_get_be64(latest.key.data) : UINT64_MAX;
        uint64_t step = in_steps ? fc_get_be64(earlier.key.data + 1) : UINT64_MAX;
        struct fc_arrival arrival;
        struct fc_span ops;
        err = log <= step ? latest_at(read.txn, &latest, &arrival, &ops)
                          : earlier_at(read.txn, &earlier, &arrival, &ops);
        if (err == FC_OK)
            err = each(ctx, &arrival, ops);
        else if (err == FC_E_MISSING || err == FC_E_CORRUPT)
            err = FC_OK; /* no longer kept, or damaged: verify finds that */
        in_log = log <= step ? fc_kv_scan_next(&latest) : in_log;
        in_steps = step <= log ? fc_kv_scan_next(&earlier) : in_steps;
    }
    enum fc_err ended[] = {fc_kv_scan_end(&latest), fc_kv_scan_end(&earlier)};
    fc_replica_read_end(&read);
    err = err == FC_OK ? ended[0] : err;
    return err == FC_OK ? ended[1] : err;
}
