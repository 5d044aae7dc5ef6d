/* Decides which entries of the feed a source may write, or "owns". The keys of harvested entries
 * are chosen by whoever edits the portal. So a source must never overwrite an entry that somebody
 * published in another way.
 *
 * A source owns the keys of its earlier harvests, and gains more in three ways:
 *
 * 1. It claims the keys that are not in the feed. The claims are saved before it publishes, so that
 * the entries are still its own after an interruption. It also claims the keys that it shares with
 * other sources, but those claims take effect only if the other source is removed.
 *
 * 2. Until its first complete harvest, it adopts entries that an earlier import or harvest made
 * from the same catalogue. Such entries exist after a restore or a takeover of the feed.
 *
 * 3. It adopts the entries that the operator tells it to take over.
 *
 * A source never owns a row of a register. The keys that it lists but must leave alone are called
 * "foreign". They are stored too, so that it notices when they become free. */
#ifndef FC_NODE_INGEST_HARVEST_OWNERSHIP_H
#define FC_NODE_INGEST_HARVEST_OWNERSHIP_H

#include "node/ingest/harvest/manual_deletions.h"
#include "node/ingest/import/harvest_keys.h"
#include "node/ingest/publish/publisher.h"
#include "node/state/sources/source.h"
#include "store/rdf/graph/rdf.h"

struct fc_ownership_request {             /* all borrowed; lists of keys are sorted */
    const struct fc_publisher *publisher; /* must have no group set as its audience */
    const struct fc_source *source;
    /* The downloaded records that will be published to everyone, and those that will be restricted
     * to the source's group. Either is NULL if there are none. */
    const struct fc_rdf *public_records, *group_records;
    /* The keys of the records that the portal shows only with the source's token or password. */
    const struct fc_harvest_names *hidden;
    const struct fc_harvest_keys *other_sources; /* the keys of the feed's other sources */
    bool has_signed_documents;                   /* the graphs hold signed documents, not DCAT */
    /* Whether the source has had no complete harvest yet, and whether the operator told it to take
     * over entries. */
    bool is_first_harvest, takes_over;
    bool restores_deleted; /* the operator wants back the entries that were deleted by hand */
    /* The source's key lists. The entries that it adopts are added to them. */
    struct fc_harvest_keys *own_public, *own_restricted;
};

struct fc_ownership { /* all zero is empty; lists of keys are sorted */
    /* The keys that the source must leave alone, and those that it claims. */
    struct fc_harvest_keys foreign, claimed;
    /* The keys that the source would publish, and that neither the feed nor its key lists have. */
    struct fc_harvest_keys absent;
    struct fc_manual_deletions manual; /* it must not publish the deleted keys */
    uint64_t excluded_public;          /* how many of those have a public record in this harvest */
    /* The foreign entries that were published by hand, which the operator could tell the source to
     * take over. They are divided by whether the source's record with that key is public. */
    struct fc_harvest_names by_hand_public, by_hand_private;
    /* These are set only for a source that was restored from a backup. Both list offers that are
     * now restricted. The source would make those in `disclosed` public, and move those in
     * `regrouped` to its own group. */
    struct fc_harvest_names disclosed, regrouped;
};

void fc_ownership_finish(struct fc_ownership *ownership);

/* Fills in the empty `out`, which the caller finishes. Changes nothing on disk. Returns file
 * errors, and those of calls to the node. */
enum fc_err fc_ownership_decide(const struct fc_ownership_request *request,
                                struct fc_ownership *out);

/* Turns key hashes back into text. For each of the request's records whose key hash is in the
 * sorted `keys`, adds the key to `names`. May fail with FC_E_NOMEM. */
enum fc_err fc_ownership_name_records(const struct fc_ownership_request *request,
                                      const struct fc_harvest_keys *keys,
                                      struct fc_harvest_names *names);

/* Stores the claimed and foreign keys. Call it before anything is published. Returns file
 * errors. */
enum fc_err fc_ownership_save(const struct fc_home *home, const char *source,
                              const struct fc_ownership *ownership);

/* Computes a hash of the current state of the public entries that are in `own` or are foreign to
 * the source. While that hash stays the same, a harvest of unchanged records has nothing to do. The
 * hash is never 0. Errors are as for fc_ownership_decide. */
enum fc_err fc_ownership_digest(const struct fc_publisher *publisher, const char *source,
                                const struct fc_harvest_keys *own,
                                const struct fc_harvest_keys *other_sources, uint64_t *digest);

#endif
