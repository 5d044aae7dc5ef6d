/* The list of a replica's catch-ups (loads) in progress. A load is `staged` if it writes rows under
 * a generation of its own, `touched` if it did so in the open transaction, and `lost` once such a
 * transaction was not committed. */
#include <stdlib.h>

#include "store/core/replica/load_priv.h"

/* Tells the observer that a full sync has stopped for now. The load itself does not change. */
void fc_load_pause(struct fc_load *load)
{
    if (load->staged && load->replica->observer)
        load->replica->observer->sync_paused(load->replica, load->row.feed.generation);
}

void fc_load_abort(struct fc_load *load)
{
    if (!load)
        return;
    struct fc_load **link = &load->replica->loads;
    while (*link != load)
        link = &(*link)->next;
    *link = load->next;
    /* If the load's progress was saved for a restart, the next commit must erase it. */
    if (load->saved.since != 0)
        load->replica->saved_load_ended = true;
    fc_load_pause(load);
    free(load->items);
    fc_buf_finish(&load->bytes);
    fc_buf_finish(&load->queue);
    free(load);
}

void fc_load_transaction_ended(struct fc_replica *replica, bool committed)
{
    if (committed)
        replica->saved_load_ended = false;
    for (struct fc_load *load = replica->loads; load; load = load->next) {
        load->lost = load->lost || (load->touched && !committed);
        load->touched = false;
    }
}

/* Returns the feed of the first load at or after `*cursor` that is staged and not lost, and moves
 * the cursor past that load. Returns NULL at the end of the list. */
const struct fc_feed *fc_load_next_staged(struct fc_load **cursor)
{
    struct fc_load *load = *cursor;
    while (load && (!load->staged || load->lost))
        load = load->next;
    *cursor = load ? load->next : nullptr;
    return load ? &load->row.feed : nullptr;
}

bool fc_load_uses_generation(const struct fc_replica *replica, uint32_t generation)
{
    for (const struct fc_load *load = replica->loads; load; load = load->next)
        if (load->staged && !load->lost && load->row.feed.generation == generation)
            return true;
    return false;
}

/* Applies a new or lifted takedown to the rows that are staged for this feed: to one entry, or to
 * all if `key_hash` is NULL. */
enum fc_err fc_load_settle_takedown(struct fc_replica *replica, const struct fc_hash *participant,
                                    const struct fc_hash *key_hash)
{
    enum fc_err err = FC_OK;
    for (struct fc_load *load = replica->loads; load && err == FC_OK; load = load->next) {
        if (!load->staged || load->lost || !fc_hash_eq(&load->row.feed.participant, participant))
            continue;
        load->touched = true;
        if (key_hash)
            err = fc_replica_content_settle(replica, &load->row, key_hash);
        else
            err = fc_replica_contents_settle(replica, &load->row);
    }
    return err;
}
