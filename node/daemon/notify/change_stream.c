#include "node/daemon/notify/change_stream.h"

#include "node/control/render/record_text.h"
#include "node/http/v1/cursor.h"
#include "store/core/replica/arrival_tags.h"
#include "store/derived/changelog/activity_tail.h"
#include "store/util/json/json.h"
#include "store/util/list.h"
#include "store/util/os/entropy.h"
#include "store/util/sorted.h"

enum { BATCH = 256, ID_CHARS = 64 };

/* A participant's message count and heartbeat subscriptions. */
struct counter {
    struct fc_hash participant;
    uint64_t sequence;
    /* The subscriptions that match this participant's heartbeats. Several topic prefixes can match,
     * and each is cancelled separately, so each has a bit. Bit n stands for the participant's id
     * followed by the first n bytes of "/heartbeat": bit 0 for "ID", bit 1 for "ID/", and bit 10
     * for "ID/heartbeat". */
    uint32_t prefixes;
};

struct change {
    struct fc_activity activity; /* without its key */
    size_t key_at, key_len;      /* the key's place in the stream's `keys` */
    const char *reason;          /* of a deletion */
};

/* The stream keeps two positions. `sent_us` is its own position in the changelog, from which it
 * reads the next batch. `cursor` is for subscribers, who use it to catch up over HTTP. */
struct fc_change_stream {
    /* A random id, by which subscribers notice that the numbering has restarted. */
    uint8_t id[8];
    uint32_t tag;      /* the replica's tag for new arrivals when the id was drawn */
    uint64_t sequence; /* the number of changes sent so far */
    uint64_t sent_us;  /* time of the last activity that was sent */
    uint64_t epoch;    /* of the arrival log; it changes when that log is reset */
    /* A position in that log. The changes of all updates up to it have been sent. */
    char cursor[FC_ARRIVAL_CURSOR_BYTES];
    /* The cursor once the batch is sent. */
    char next_cursor[FC_ARRIVAL_CURSOR_BYTES];
    struct counter *counters; /* sorted by participant */
    /* `watched` is the number of counters with a subscription. */
    size_t counter_count, counter_cap, watched;
    struct change batch[BATCH];
    size_t batch_count;
    struct fc_buf keys; /* the entry keys of the batch, one after another */
};

static enum fc_err draw_id(struct fc_change_stream *stream, const struct fc_replica *replica)
{
    const enum fc_err err = fc_entropy_fill(stream->id, sizeof stream->id);
    if (err == FC_OK)
        stream->tag = fc_arrival_tag_current(replica);
    return err;
}

enum fc_err fc_change_stream_create(struct fc_replica *replica, struct fc_change_stream **out)
{
    struct fc_activity_end end;
    struct fc_change_stream *stream = calloc(1, sizeof *stream);
    enum fc_err err = stream ? fc_activity_end(replica, &end) : FC_E_NOMEM;
    if (err == FC_OK) {
        stream->sent_us = end.time_us;
        stream->epoch = end.arrival.epoch;
        err = fc_arrival_cursor_write(replica, end.arrival.index, stream->cursor);
        memcpy(stream->next_cursor, stream->cursor, sizeof stream->cursor);
    }
    if (err == FC_OK)
        err = draw_id(stream, replica);
    if (err != FC_OK)
        free(stream);
    *out = err == FC_OK ? stream : nullptr;
    return err;
}

void fc_change_stream_destroy(struct fc_change_stream *stream)
{
    if (!stream)
        return;
    fc_buf_finish(&stream->keys);
    free(stream->counters);
    free(stream);
}

/* -- counters ---------------------------------------------------------------------------------- */

/* Finds or adds a participant's counter, which is valid until the next is added. Returns NULL when
 * out of memory. */
static struct counter *find_or_add_counter(struct fc_change_stream *stream,
                                           const struct fc_hash *id)
{
    const size_t low = fc_lower_bound(i, stream->counter_count,
                                      fc_hash_cmp(&stream->counters[i].participant, id) < 0);
    if (low < stream->counter_count && fc_hash_eq(&stream->counters[low].participant, id))
        return &stream->counters[low];
    if (!fc_list_room(stream->counters, stream->counter_count, stream->counter_cap))
        return nullptr;
    struct counter *at = &stream->counters[low];
    memmove(at + 1, at, (stream->counter_count++ - low) * sizeof *at);
    *at = (struct counter){.participant = *id};
    return at;
}

enum fc_err fc_change_stream_subscribe(struct fc_change_stream *stream, const char *prefix,
                                       bool active)
{
    struct fc_hash id;
    /* Only prefixes that match one participant's heartbeats matter: a whole id, followed by any
     * beginning of "/heartbeat", as in "ID", "ID/" or "ID/heartbeat". */
    if (!fc_span_unhex(fc_span_head(fc_span_str(prefix), ID_CHARS), id.b, sizeof id.b))
        return FC_OK;
    const size_t suffix_len = strlen(prefix + ID_CHARS);
    if (strncmp(prefix + ID_CHARS, "/heartbeat", suffix_len) != 0)
        return FC_OK;
    struct counter *counter = find_or_add_counter(stream, &id);
    if (!counter)
        return FC_E_NOMEM;

    /* Take the counter out of `watched`, update its bit, and count it again if any bit is left. */
    if (counter->prefixes != 0)
        stream->watched--;
    const bool refused = active && stream->watched >= FC_STREAM_WATCHED_MAX;
    if (active && !refused)
        counter->prefixes |= 1u << suffix_len;
    else
        counter->prefixes &= ~(1u << suffix_len);
    if (counter->prefixes != 0) {
        stream->watched++;
    } else if (counter->sequence == 0) { /* unused: remove it */
        const struct counter *last = &stream->counters[--stream->counter_count];
        memmove(counter, counter + 1, (size_t)(last - counter) * sizeof *counter);
    }
    return refused ? FC_E_BOUND : FC_OK;
}

void fc_change_stream_unsubscribe_all(struct fc_change_stream *stream)
{
    size_t kept = 0;
    for (size_t i = 0; i < stream->counter_count; i++) {
        stream->counters[i].prefixes = 0;
        if (stream->counters[i].sequence > 0)
            stream->counters[kept++] = stream->counters[i];
    }
    stream->counter_count = kept;
    stream->watched = 0;
}

/* -- reading ----------------------------------------------------------------------------------- */

static enum fc_err add_change(void *ctx, const struct fc_activity *activity)
{
    struct fc_change_stream *stream = ctx;
    if (stream->batch_count == BATCH)
        return FC_E_AGAIN; /* stops the listing; the next batch continues here */
    struct change *change = &stream->batch[stream->batch_count++];
    *change = (struct change){*activity, stream->keys.len, activity->key.len, nullptr};
    change->activity.key = (struct fc_span){};
    fc_buf_append(&stream->keys, activity->key.data, activity->key.len);
    return fc_buf_check(&stream->keys);
}

/* Returns the `reason` field for an entry that the changelog reports as deleted. The changelog does
 * not record a reason, so it is derived from the entry's present state. */
static const char *deletion_reason(struct fc_replica *replica, const struct fc_activity *activity)
{
    struct fc_buf entry_buf = {};
    struct fc_entry entry;
    const enum fc_err err =
        fc_replica_entry(replica, &activity->participant, &activity->key_hash, &entry_buf, &entry);
    fc_buf_finish(&entry_buf);
    if (err != FC_OK)
        return "deleted";
    if (entry.state == FC_CONTENT_REFUSED)
        return "takedown";
    if (entry.status != FC_STATUS_ACTIVE && entry.status != FC_STATUS_DEPRECATED)
        return fc_status_name(entry.status);
    return fc_replica_hidden(replica, &activity->participant, entry.version) ? "revoked"
                                                                             : "deleted";
}

enum fc_err fc_change_stream_read(struct fc_change_stream *stream, struct fc_replica *replica,
                                  bool *more)
{
    struct fc_activity_end end;
    stream->batch_count = 0;
    memcpy(stream->next_cursor, stream->cursor, sizeof stream->cursor);
    fc_buf_finish(&stream->keys);
    enum fc_err err = fc_activity_end(replica, &end);
    if (err == FC_OK && end.arrival.epoch != stream->epoch)
        err = FC_E_STALE;
    /* A new tag means that the memory may have been rolled back, and the sequence numbers with it.
     * A new id makes subscribers catch up over HTTP, where their cursors are checked. */
    if (err == FC_OK && fc_arrival_tag_current(replica) != stream->tag)
        err = draw_id(stream, replica);
    if (err == FC_OK && end.time_us > stream->sent_us)
        err = fc_activity_tail(replica, stream->sent_us, add_change, stream);
    *more = err == FC_E_AGAIN;
    /* The cursor advances only if this batch completes the changes up to that arrival. While
     * `scanning`, the changelog's writer has not logged them all yet. */
    if (err == FC_OK && !end.scanning)
        err = fc_arrival_cursor_write(replica, end.arrival.index, stream->next_cursor);
    if (err != FC_OK && !*more) {
        stream->batch_count = 0;
        memcpy(stream->next_cursor, stream->cursor, sizeof stream->cursor);
        return err;
    }
    for (size_t i = 0; i < stream->batch_count; i++)
        if (stream->batch[i].activity.kind == FC_ACTIVITY_DELETE)
            stream->batch[i].reason = deletion_reason(replica, &stream->batch[i].activity);
    return FC_OK;
}

/* -- messages ---------------------------------------------------------------------------------- */

/* Starts a message with the fields that all have. `counter` may be NULL. */
static struct fc_json *begin_message(const struct fc_change_stream *stream, const char *event,
                                     const struct counter *counter)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "event", event);
    fc_json_hex(json, "stream", stream->id, sizeof stream->id);
    fc_json_uint(json, "sequence", stream->sequence);
    fc_json_text(json, "cursor", stream->cursor);
    if (counter) {
        fc_json_hash(json, "participant", &counter->participant);
        fc_json_uint(json, "participant_sequence", counter->sequence);
    }
    return json;
}

static void send_message(struct fc_json *json, const char *event, const struct counter *counter,
                         struct fc_change_sink sink)
{
    char id[ID_CHARS + 1] = "", topic[ID_CHARS + 16];
    struct fc_buf body = {};
    if (counter)
        fc_hex(counter->participant.b, sizeof counter->participant.b, id);
    snprintf(topic, sizeof topic, "%s%s%s", id, counter ? "/" : "", event);
    fc_json_end(json);
    if (fc_json_write(json, &body) == FC_OK) /* otherwise subscribers see a gap */
        sink.send(sink.ctx, topic, fc_buf_span(&body));
    fc_buf_finish(&body);
    fc_json_destroy(json);
}

static void send_change(const struct fc_change_stream *stream, const struct change *change,
                        const struct counter *counter, struct fc_change_sink sink)
{
    static const char *const events[] = {[FC_ACTIVITY_CREATE] = "added",
                                         [FC_ACTIVITY_UPDATE] = "changed",
                                         [FC_ACTIVITY_DELETE] = "deleted"};
    const struct fc_activity *activity = &change->activity;
    const char *event = activity->kind ? events[activity->kind] : "changed";
    char version[FC_VERSION_TEXT_BYTES];
    struct fc_json *json = begin_message(stream, event, counter);
    fc_json_span(json, "key", fc_span(stream->keys.data + change->key_at, change->key_len));
    fc_json_hash(json, "key_hash", &activity->key_hash);
    if (change->reason)
        fc_json_text(json, "reason", change->reason);
    else
        fc_json_text(json, "version", fc_version_text(activity->version, version));
    fc_json_time(json, "time", activity->time_us / 1000);
    send_message(json, event, counter, sink);
}

void fc_change_stream_send(struct fc_change_stream *stream, struct fc_change_sink sink)
{
    for (size_t i = 0; i < stream->batch_count; i++) {
        const struct change *change = &stream->batch[i];
        struct counter *counter = find_or_add_counter(stream, &change->activity.participant);
        if (!counter)
            return; /* the next read continues here */
        counter->sequence++;
        stream->sequence++;
        stream->sent_us = change->activity.time_us;
        /* Only the batch's last message may carry the new cursor. */
        if (i + 1 == stream->batch_count)
            memcpy(stream->cursor, stream->next_cursor, sizeof stream->cursor);
        send_change(stream, change, counter, sink);
    }
    memcpy(stream->cursor, stream->next_cursor, sizeof stream->cursor);
    stream->batch_count = 0;
}

void fc_change_stream_heartbeat(struct fc_change_stream *stream, struct fc_change_sink sink)
{
    send_message(begin_message(stream, "heartbeat", nullptr), "heartbeat", nullptr, sink);
    for (size_t i = 0; i < stream->counter_count; i++) {
        const struct counter *counter = &stream->counters[i];
        if (counter->prefixes != 0)
            send_message(begin_message(stream, "heartbeat", counter), "heartbeat", counter, sink);
    }
}
