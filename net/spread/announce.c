/* Plumtree's lazy push. An update is sent in full only along its broadcast tree. Over all other
 * links it is merely announced, in batches.
 *
 * A struct fc_recent (recent.h) describes the latest update of one feed or record, and has one
 * FC_RECENT_ANNOUNCE bit per link. A link's queue of announcements is not a list: it is the set of
 * entries in which its bit is set. The link's `queued` counts them. fc_recents_before iterates over
 * the entries, starting from NULL.
 *
 * The host, which is the core, must know how each peer will learn of an update:
 * - defer() tells it that an announcement will follow.
 * - settle(true) tells it that none will, because the peer already has all the updates.
 * - settle(false) tells it that none will, so that the peer has to fetch them by a sync. */
#include "net/spread/internal.h"

/* Queues an announcement of the update for this link. */
void fc_tree_queue(struct fc_spread *spread, struct fc_recent *recent, uint16_t link)
{
    struct fc_tree_link *peer = &spread->links[link];
    spread->host.defer(spread->host.ctx, &peer->key);
    if (fc_recent_has(recent, FC_RECENT_ANNOUNCE, link))
        return;
    fc_recent_add(recent, FC_RECENT_ANNOUNCE, link);

    /* The first announcement starts the batch's timer. Links beyond the first few share one. */
    uint64_t *at_us = link < FC_TREE_FEW_LINKS ? &peer->flush_at_us : &spread->flush_many_at_us;
    if (peer->queued++ == 0 && *at_us == FC_TREE_NEVER)
        *at_us = spread->now_us + FC_TREE_BATCH_US +
                 spread->host.random(spread->host.ctx, FC_TREE_BATCH_US);
}

/* Cancels a queued announcement that the peer no longer needs. */
void fc_tree_unqueue(struct fc_spread *spread, struct fc_recent *recent, uint16_t link)
{
    if (!fc_recent_has(recent, FC_RECENT_ANNOUNCE, link))
        return;
    struct fc_tree_link *peer = &spread->links[link];
    fc_recent_remove(recent, FC_RECENT_ANNOUNCE, link);
    if (--peer->queued != 0)
        return;
    peer->flush_at_us = FC_TREE_NEVER;
    spread->host.settle(spread->host.ctx, &peer->key, true);
}

/* Drops all of a link's queued announcements. The peer will get those updates by a sync
 * (net/exchange/sync.h). */
static void abandon_queue(struct fc_spread *spread, uint16_t link)
{
    for (struct fc_recent *recent = fc_recents_before(&spread->recents, nullptr); recent;
         recent = fc_recents_before(&spread->recents, recent))
        fc_recent_remove(recent, FC_RECENT_ANNOUNCE, link);
    spread->links[link].queued = 0;
    spread->links[link].flush_at_us = FC_TREE_NEVER;
    spread->host.settle(spread->host.ctx, &spread->links[link].key, false);
}

/* Stops waiting for an update that a peer has announced. */
void fc_tree_forget_wanted(struct fc_spread *spread, struct fc_recent *recent)
{
    if (recent->is_wanted)
        spread->wanted--;
    recent->is_wanted = false;
}

/* Finds or adds the entry for an id. If the table is full, an old entry is evicted. Each link that
 * had yet to announce that entry then loses its whole queue. */
struct fc_recent *fc_tree_recent(struct fc_spread *spread, uint64_t id)
{
    struct fc_recent *recent = fc_recents_find(&spread->recents, id);
    if (recent) {
        fc_recents_touch(&spread->recents, recent);
        return recent;
    }

    struct fc_recent *victim = fc_recents_victim(&spread->recents, spread->now_us);
    if (victim) {
        if (fc_recent_is_pending(&spread->recents, victim))
            fc_tree_limit(spread, "plumtree-backlog-limit", FC_RECENTS_MAX);
        fc_tree_forget_wanted(spread, victim);
        for (uint32_t i = 0; i < spread->link_cap; i++)
            if (fc_recent_has(victim, FC_RECENT_ANNOUNCE, i))
                abandon_queue(spread, (uint16_t)i);
    }

    recent = fc_recents_add(&spread->recents, id, spread->now_us);
    if (recent)
        /* No link has pushed it, announced it or been asked for it yet. */
        recent->from = recent->heard = recent->asked = FC_GROUP_NONE;
    return recent;
}

/* An announcement has the stored version (`held`), and the distance from its source in hops and as
 * a latency (`far`). Zero hops tells the peer that the update was fetched, so no push of it is on
 * its way. */
static struct fc_spread_news announcement_of(const struct fc_recent *recent)
{
    uint32_t hops = recent->hops + 1u;
    if (recent->from == FC_RECENT_FETCHED)
        hops = 0;
    return (struct fc_spread_news){.item = {recent->id, recent->held},
                                   .hops = hops < FC_SPREAD_HOPS ? hops : FC_SPREAD_HOPS,
                                   .far = recent->far};
}

/* Sends and clears `items`. `last` is set for the batch that empties the queue. Returns false if
 * the link did not accept them. */
static bool send_batch(struct fc_spread *spread, uint16_t link, struct fc_buf *items,
                       uint32_t count, bool last)
{
    struct fc_spread_list list = {count, fc_buf_span(items)};
    struct fc_buf bytes = {};
    fc_spread_encode_news(&list, &bytes);
    bool ok = !items->failed && !bytes.failed && fc_tree_is_open(spread, link);
    ok = ok && spread->host.announce(spread->host.ctx, &spread->links[link].key,
                                     fc_buf_span(&bytes), last);
    fc_buf_finish(&bytes);
    fc_buf_clear(items);
    return ok;
}

/* Sends all of a link's queued announcements, at most FC_SPREAD_NEWS_MAX per message. */
static void flush(struct fc_spread *spread, uint16_t link)
{
    struct fc_recent *recent = nullptr;
    struct fc_buf items = {};
    uint32_t count = 0;
    bool ok = true;
    struct fc_tree_link *peer = &spread->links[link];

    peer->flush_at_us = FC_TREE_NEVER;
    while (ok && peer->queued != 0) {
        recent = fc_recents_before(&spread->recents, recent);
        if (!recent)
            break;
        if (!fc_recent_has(recent, FC_RECENT_ANNOUNCE, link))
            continue;
        struct fc_spread_news news = announcement_of(recent);
        fc_recent_remove(recent, FC_RECENT_ANNOUNCE, link);
        peer->queued--;
        if (count == FC_SPREAD_NEWS_MAX) {
            ok = send_batch(spread, link, &items, count, false);
            count = 0;
        }
        fc_spread_put_news(&items, &news);
        count++;
    }

    ok = ok && send_batch(spread, link, &items, count, true);
    if (!ok && fc_tree_is_open(spread, link))
        abandon_queue(spread, link);
    fc_buf_finish(&items);
}

/* Sends the batches that are due. Each of the first FC_TREE_FEW_LINKS links has its own timer. All
 * further links share one, so that an update costs a hub only one pass over its many links. */
void fc_tree_flush_due(struct fc_spread *spread)
{
    for (uint32_t i = 0; i < fc_tree_few_links(spread); i++)
        if (spread->links[i].open && spread->links[i].flush_at_us <= spread->now_us)
            flush(spread, (uint16_t)i);

    if (spread->flush_many_at_us > spread->now_us)
        return;
    spread->flush_many_at_us = FC_TREE_NEVER;
    for (uint32_t i = FC_TREE_FEW_LINKS; i < spread->link_cap; i++)
        if (spread->links[i].open && spread->links[i].queued != 0)
            flush(spread, (uint16_t)i);
}
