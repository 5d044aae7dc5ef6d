/* Decides which of the keys that a source lists it may write. Whoever edits a portal chooses those
 * keys, so a source never gets an entry that somebody published in another way.
 *
 * Besides the keys of its earlier harvests, a source owns:
 *
 *   - keys that are not in the feed. It claims them before it publishes, so that they are still its
 *     own after an interruption. It also claims those of other sources, in case they are removed;
 *   - until its first complete harvest, entries that an import or a harvest made of the same
 *     catalogue, as before a restore or a takeover;
 *   - those that the operator tells it to take over.
 *
 * It never owns a row of a register.
 *
 * The keys that it leaves alone are stored too, so that it notices when they become free. */
#ifndef FC_NODE_INGEST_HARVEST_OWNERSHIP_H
#define FC_NODE_INGEST_HARVEST_OWNERSHIP_H

#include "node/ingest/import/harvest_keys.h"
#include "node/ingest/publish/publisher.h"
#include "node/state/sources/source.h"
#include "store/rdf/graph/rdf.h"

struct fc_ownership_request {             /* all borrowed; lists of keys are sorted */
    const struct fc_publisher *publisher; /* its audience must be the public, not a group */
    const struct fc_source *source;
    /* The source's records for everyone, and for its group; NULL if none will be published. */
    const struct fc_rdf *public_records, *group_records;
    const struct fc_harvest_names *hidden; /* the keys that only the source's credential sees */
    const struct fc_harvest_keys *other_sources;
    bool has_documents; /* the graphs hold signed documents, not DCAT */
    /* Whether the source has had no complete harvest yet, and whether the operator told it to take
     * over entries. */
    bool is_first, takes_over;
    /* The source's key lists. The entries that it adopts are added to them. */
    struct fc_harvest_keys *own_public, *own_restricted;
};

struct fc_ownership { /* all zero is empty; lists of keys are sorted */
    /* The keys that the source must leave alone, and those that it claims. */
    struct fc_harvest_keys foreign, claimed;
    struct fc_harvest_keys absent; /* it would publish them, and the feed lacks them */
    /* The foreign entries that were published by hand, which the operator could tell the source to
     * take over. They are divided by whether the source's record with that key is public. */
    struct fc_harvest_names by_hand_public, by_hand_private;
    /* For a source restored from a backup: the entries that are restricted now, and that it would
     * make public or move to its own group. */
    struct fc_harvest_names disclosed, regrouped;
};

void fc_ownership_finish(struct fc_ownership *ownership);

/* Fills in the empty `out`, which the caller finishes. Changes nothing on disk. Returns file
 * errors, and those of calls to the node. */
FC_MUST_USE enum fc_err fc_ownership_decide(const struct fc_ownership_request *request,
                                            struct fc_ownership *out);

/* Adds to `names` the keys of the source's records whose hashes are in `keys`, which is sorted. May
 * fail with FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_ownership_name_records(const struct fc_ownership_request *request,
                                                  const struct fc_harvest_keys *keys,
                                                  struct fc_harvest_names *names);

/* Stores the claimed and foreign keys. Call it before anything is published. Returns file
 * errors. */
FC_MUST_USE enum fc_err fc_ownership_save(const struct fc_home *home, const char *source,
                                          const struct fc_ownership *ownership);

/* A digest of the public entries that the source owns or leaves alone. While it stays the same, a
 * harvest of unchanged records has nothing to do. Never 0. Errors are as for
 * fc_ownership_decide. */
FC_MUST_USE enum fc_err fc_ownership_digest(const struct fc_publisher *publisher,
                                            const char *source, const struct fc_harvest_keys *own,
                                            const struct fc_harvest_keys *other_sources,
                                            uint64_t *digest);

#endif
