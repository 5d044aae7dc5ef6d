/* Looks up the offers that a register lists in their holders' feeds. */
#ifndef FC_NODE_INGEST_REGISTER_OFFER_LOOKUP_H
#define FC_NODE_INGEST_REGISTER_OFFER_LOOKUP_H

#include "node/ingest/register/holders.h"
#include "store/derived/offers/register_row.h"
#include "store/util/hash_map.h"

/* Finding an offer by its subject reads the whole feed, so a larger one is not searched. */
enum { FC_REGISTER_SEARCHED_ENTRIES_MAX = 10000 };

struct fc_offer_lookup { /* set `client`; the rest starts as zero */
    struct fc_client *client;
    /* The holders whose feeds have been read, and their offers by a hash of holder and subject. */
    struct fc_hash_map searched, subjects;
    struct fc_arena arena;
};

void fc_offer_lookup_finish(struct fc_offer_lookup *lookup);

/* Sets the offer's hash, or leaves it zero if the feed has no such public document. A key that is
 * the subject of exactly one entry is replaced by that entry's key, which lives in the lookup.
 * Returns the errors of the node, or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_offer_lookup_resolve(struct fc_offer_lookup *lookup,
                                                const struct fc_holder *holder,
                                                struct fc_register_offer *offer);

#endif
