#include "node/http/xfsc/xfsc_history.h"

#include <stdio.h>
#include <string.h>

#include "store/core/replica/news.h"

struct reading {
    struct fc_xfsc_history *out;
    struct fc_hash key_hash; /* its key at that time */
    enum fc_status later;    /* status that a newer head gave the next version; 0: none */
    bool renewed;            /* the key is that of a replaced credential */
    bool gap;                /* a head's operations are not stored */
    fc_version first;        /* the oldest stored head */
};

static bool is_credential(struct fc_span media_type)
{
    static const char lead[] = "application/v";
    size_t len = sizeof lead - 1;
    return media_type.len > len && memcmp(media_type.data, lead, len) == 0 &&
           (media_type.data[len] == 'c' || media_type.data[len] == 'p');
}

static void add_version(struct reading *reading, const struct fc_record *record,
                        const struct fc_head *head, const struct fc_op *put)
{
    struct fc_xfsc_version *version = &reading->out->versions[reading->out->count++];
    *version = (struct fc_xfsc_version){.time_ms = head->time_ms,
                                        .status = reading->later ? reading->later : put->status,
                                        .size = put->size,
                                        .head = record->hash};
    (void)snprintf(version->media_type, sizeof version->media_type, "%.*s",
                   (int)put->media_type.len, (const char *)put->media_type.data);
    reading->later = 0;
}

/* Applies a head's operations on the asset. False: the asset was created there. */
static bool read_ops(struct reading *reading, const struct fc_record *record,
                     const struct fc_head *head, struct fc_ops *ops)
{
    struct fc_op op, other = {.kind = 0};
    bool alone = ops->count == 2, put = false;
    while (fc_ops_next(ops, &op)) {
        if (!fc_hash_eq(&op.key_hash, &reading->key_hash)) {
            other = op;
        } else if (op.kind == FC_OP_DELETE ||
                   (op.kind == FC_OP_PUT && reading->renewed && !is_credential(op.media_type))) {
            return false;
        } else if (op.kind == FC_OP_PUT) {
            add_version(reading, record, head, &op);
            put = is_credential(op.media_type);
        } else if (!reading->later) {
            reading->later = op.status;
        }
    }
    if (put && alone && other.kind == FC_OP_DELETE) {
        reading->key_hash = other.key_hash;
        reading->renewed = true;
    }
    return true;
}

static enum fc_err read_head(void *ctx, struct fc_span head_record, struct fc_span ops_bytes)
{
    struct reading *reading = ctx;
    struct fc_record record;
    struct fc_head head;
    struct fc_ops ops;
    if (fc_record_parse(head_record, &record) != FC_OK || fc_head_parse(&record, &head) != FC_OK)
        return FC_E_CORRUPT;
    reading->first = head.version;
    if (!ops_bytes.data || fc_ops_init(&ops, ops_bytes) != FC_OK) {
        reading->gap = true;
        return FC_OK;
    }
    if (!read_ops(reading, &record, &head, &ops)) {
        reading->out->whole = !reading->gap;
        return FC_E_CLOSED;
    }
    return reading->out->count == FC_XFSC_VERSIONS_MAX ? FC_E_CLOSED : FC_OK;
}

enum fc_err fc_xfsc_history(struct fc_replica *replica, const struct fc_hash *participant,
                            const struct fc_entry *entry, struct fc_xfsc_history *out)
{
    struct reading reading = {.out = out, .key_hash = entry->key_hash};
    struct fc_news news = {.time_ms = 0};
    *out = (struct fc_xfsc_history){.count = 0};
    enum fc_err err = fc_replica_history(replica, participant, 0, read_head, &reading);
    if (err != FC_OK && err != FC_E_CLOSED)
        return err;
    if (err == FC_OK && !reading.gap && reading.first == fc_version_make(1, 1))
        out->whole = true;
    if (out->count == 0) { /* older than all stored heads */
        (void)!fc_replica_news_arrival(replica, participant, entry->version, &news);
        out->versions[out->count++] = (struct fc_xfsc_version){.time_ms = news.time_ms};
    }
    out->versions[0].status = entry->status;
    return FC_OK;
}
