/* Allocates generations and tracks their state. A generation is one copy of a feed's rows, and its
 * number is the first four bytes of their keys.
 *
 * A "drop:" mark in table META says that a generation's rows may be purged. A new generation starts
 * with this mark, so that its rows are cleaned up if it is never completed. Keeping the generation
 * removes the mark, and dropping it sets the mark again. Once its rows are purged, the generation
 * is forgotten, which deletes the mark.
 *
 * Numbers are normally sequential. A simulated replica (`shared`) derives them from the
 * participant's id, and sets the top bit, FC_GENERATION_NAMED. Derived numbers can collide, so
 * those in use have a "kept:" mark.
 *
 * FC_OBSERVE reports each change to the replica's observer, the search index. */
#include <string.h>

#include "store/core/replica/priv.h"

static const char mark_drop[] = "drop:", mark_kept[] = "kept:";

enum { DERIVE_ATTEMPTS = 4 };

/* The five characters of the mark, and the generation as four big-endian bytes. */
struct mark_key {
    uint8_t b[9];
};

static struct mark_key mark_key(const char mark[5], uint32_t generation)
{
    struct mark_key key;
    memcpy(key.b, mark, 5);
    fc_put_be32(key.b + 5, generation);
    return key;
}

static enum fc_err mark_put(struct fc_replica *replica, const char mark[5], uint32_t generation)
{
    struct mark_key key = mark_key(mark, generation);
    return fc_kv_put(replica->txn, FC_TABLE_META, fc_span(key.b, sizeof key.b), fc_span("", 1));
}

static enum fc_err mark_del(struct fc_replica *replica, const char mark[5], uint32_t generation)
{
    struct mark_key key = mark_key(mark, generation);
    enum fc_err err = fc_kv_del(replica->txn, FC_TABLE_META, fc_span(key.b, sizeof key.b));
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err is_marked(struct fc_replica *replica, const char mark[5], uint32_t generation,
                             bool *marked)
{
    struct mark_key key = mark_key(mark, generation);
    struct fc_span value;
    enum fc_err err = fc_kv_get(replica->txn, FC_TABLE_META, fc_span(key.b, sizeof key.b), &value);
    *marked = err == FC_OK;
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Sets the drop mark, so that the generation's rows will be purged. */
enum fc_err fc_replica_generation_drop(struct fc_replica *replica, uint32_t generation)
{
    replica->removals.count++;
    enum fc_err err = mark_put(replica, mark_drop, generation);
    if (err == FC_OK && generation >= FC_GENERATION_NAMED)
        err = mark_del(replica, mark_kept, generation);
    if (err != FC_OK)
        return err;
    return FC_OBSERVE(replica, dropped, generation);
}

/* Removes the drop mark, so that the generation's rows stay. */
enum fc_err fc_replica_generation_keep(struct fc_replica *replica, uint32_t generation)
{
    enum fc_err err = mark_del(replica, mark_drop, generation);
    if (err == FC_OK && generation >= FC_GENERATION_NAMED)
        err = mark_put(replica, mark_kept, generation);
    if (err != FC_OK)
        return err;
    return FC_OBSERVE(replica, kept, generation);
}

/* Derives an unused generation number from the feed's id, so that simulated stores have identical
 * rows. Sets it to 0 if all attempts collide. */
static enum fc_err derive_generation(struct fc_replica *replica, const struct fc_hash *participant,
                                     uint32_t *generation)
{
    for (uint8_t attempt = 0; attempt < DERIVE_ATTEMPTS; attempt++) {
        struct fc_hash hash = *participant;
        bool kept = false, dropped = false;
        if (attempt > 0)
            hash = fc_hash2("fedcat.turn.1", fc_span(participant->b, sizeof participant->b),
                            fc_span(&attempt, 1));
        *generation = FC_GENERATION_NAMED | fc_get_be32(hash.b);
        enum fc_err err = is_marked(replica, mark_kept, *generation, &kept);
        if (err == FC_OK)
            err = is_marked(replica, mark_drop, *generation, &dropped);
        if (err != FC_OK || (!kept && !dropped))
            return err;
    }
    *generation = 0;
    return FC_OK;
}

/* Allocates a number for a new copy of the participant's feed. The generation counts as dropped
 * until fc_replica_generation_keep is called. */
enum fc_err fc_replica_generation_new(struct fc_replica *replica, const struct fc_hash *participant,
                                      uint32_t *generation)
{
    enum fc_err err = FC_OK;
    *generation = 0;
    if (replica->shared)
        err = derive_generation(replica, participant, generation);
    if (err == FC_OK && *generation == 0) {
        if (replica->state.generation == FC_GENERATION_NAMED - 1)
            return FC_E_BOUND;
        *generation = ++replica->state.generation;
        replica->state_changed = true;
    }
    if (err == FC_OK)
        err = fc_replica_generation_drop(replica, *generation);
    if (err != FC_OK)
        return err;
    return FC_OBSERVE(replica, created, *generation, participant);
}

/* Finds the first dropped generation above `after`, or returns FC_E_MISSING. */
enum fc_err fc_replica_generation_dropped(struct fc_replica *replica, uint32_t after,
                                          uint32_t *generation)
{
    struct mark_key key = mark_key(mark_drop, after + 1);
    /* The scan stays within the keys that share the first five bytes, "drop:". */
    struct fc_kv_scan scan =
        fc_kv_scan_from(replica->txn, FC_TABLE_META, fc_span(key.b, sizeof key.b), 5);
    if (fc_kv_scan_next(&scan))
        *generation = fc_get_be32(scan.key.data + 5);
    else if (scan.err == FC_OK)
        scan.err = FC_E_MISSING;
    return fc_kv_scan_end(&scan);
}

enum fc_err fc_replica_generation_forget(struct fc_replica *replica, uint32_t generation)
{
    return mark_del(replica, mark_drop, generation);
}

/* Stores `annotation` as the value of the generation's drop mark; an empty one restores the plain
 * mark. Unfinished full syncs save their progress there (load_saved.h). */
enum fc_err fc_replica_generation_annotate(struct fc_replica *replica, uint32_t generation,
                                           struct fc_span annotation)
{
    struct mark_key key = mark_key(mark_drop, generation);
    if (annotation.len == 0)
        return mark_put(replica, mark_drop, generation);
    return fc_kv_put(replica->txn, FC_TABLE_META, fc_span(key.b, sizeof key.b), annotation);
}

/* Calls `each` for every dropped generation whose mark has an annotation. */
enum fc_err fc_replica_generations_annotated(struct fc_replica *replica,
                                             enum fc_err (*each)(struct fc_replica *replica,
                                                                 uint32_t generation,
                                                                 struct fc_span annotation))
{
    uint32_t generation = 0;
    enum fc_err err = FC_OK;
    while (err == FC_OK && generation < UINT32_MAX) {
        struct fc_span value;
        uint32_t after = generation;
        err = fc_replica_generation_dropped(replica, after, &generation);
        if (err != FC_OK || generation <= after)
            break;
        struct mark_key key = mark_key(mark_drop, generation);
        err = fc_kv_get(replica->txn, FC_TABLE_META, fc_span(key.b, sizeof key.b), &value);
        if (err == FC_OK && value.len > 1) /* a plain mark is one zero byte */
            err = each(replica, generation, value);
    }
    return err == FC_E_MISSING ? FC_OK : err;
}
