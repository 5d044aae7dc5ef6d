#include "node/control/rpc/feed_times.h"

void fc_feed_times_add(struct fc_feed_times *times, fc_version version, uint64_t time_ms)
{
    if (times->count == FC_HEADS_KEPT)
        return;
    times->versions[times->count] = version;
    times->times_ms[times->count++] = time_ms;
}

uint64_t fc_feed_times_of(const struct fc_feed_times *times, fc_version version)
{
    uint64_t time_ms = 0;
    for (uint32_t i = 0; i < times->count && times->versions[i] >= version; i++)
        time_ms = times->times_ms[i];
    return time_ms;
}

static enum fc_err note_head(void *ctx, struct fc_span bytes, struct fc_span ops)
{
    struct fc_record record;
    struct fc_head head;
    (void)ops;
    enum fc_err err = fc_record_parse(bytes, &record);
    if (err == FC_OK)
        err = fc_head_parse(&record, &head);
    if (err == FC_OK)
        fc_feed_times_add(ctx, head.version, head.time_ms);
    return err;
}

enum fc_err fc_feed_times_read(struct fc_feed_times *times, struct fc_replica *replica,
                               const struct fc_hash *participant)
{
    return fc_replica_history(replica, participant, 0, note_head, times);
}
