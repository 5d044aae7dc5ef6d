#include "node/control/rpc/future_heads.h"

struct scan {
    uint64_t now_ms;
    struct fc_held_back *out;
};

uint64_t fc_held_back_until(uint64_t time_ms, uint64_t now_ms)
{
    return time_ms > now_ms + FC_SKEW_MS ? time_ms - FC_SKEW_MS : 0;
}

static enum fc_err check_feed(void *ctx, const struct fc_feed *feed)
{
    const struct scan *scan = ctx;
    uint64_t until_ms = fc_held_back_until(feed->time_ms, scan->now_ms);
    if (until_ms == 0)
        return FC_OK;
    scan->out->feeds++;
    if (until_ms > scan->out->until_ms) {
        scan->out->until_ms = until_ms;
        scan->out->participant = feed->participant;
        scan->out->version = feed->version;
    }
    return FC_OK;
}

enum fc_err fc_held_back(struct fc_replica *replica, uint64_t now_ms, struct fc_held_back *out)
{
    struct scan scan = {now_ms, out};
    *out = (struct fc_held_back){};
    return fc_replica_feeds(replica, check_feed, &scan);
}
