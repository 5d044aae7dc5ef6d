/* Looks up the offers that a register lists in their holders' feeds. */
#ifndef FC_NODE_INGEST_REGISTER_OFFER_LOOKUP_H
#define FC_NODE_INGEST_REGISTER_OFFER_LOOKUP_H

#include "node/ingest/register/holders.h"
#include "store/derived/offers/issuers/register_row.h"
#include "store/util/hash_map.h"

/* A register may name an offer by its key, or by its subject: the IRI of what the document
 * describes. Finding a subject reads the whole feed, so a feed with more entries than this is not
 * searched. */
enum { FC_REGISTER_SEARCHED_ENTRIES_MAX = 10000 };

struct fc_offer_lookup { /* set `client`; the rest starts as zero */
    struct fc_client *client;
    /* The holders whose feeds have been read, and their offers by a hash of holder and subject. */
    struct fc_hash_map searched, subjects;
    struct fc_arena arena;
};

void fc_offer_lookup_finish(struct fc_offer_lookup *lookup);

/* Sets the digests that the offer with this key has now. They stay zero if its document is
 * withheld. Returns FC_E_MISSING if the holder has no such entry, or the errors of the node. */
enum fc_err fc_offer_read_digests(struct fc_client *client, const struct fc_hash *holder,
                                  struct fc_register_offer *offer);

/* Looks up `offer->key` in the holder's feed, and sets the offer's digests.
 * If no entry has that key, but exactly one has it as its subject, `offer->key` is replaced by that
 * entry's key, which `lookup` owns. The digests stay zero if no public document is found. Returns
 * the errors of the node, or FC_E_NOMEM. */
enum fc_err fc_offer_lookup_resolve(struct fc_offer_lookup *lookup, const struct fc_holder *holder,
                                    struct fc_register_offer *offer);

#endif
