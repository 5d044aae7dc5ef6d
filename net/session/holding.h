/* What a node holds, as the items two nodes compare: one of 16 bytes for each head and each other
 * record, under a key of that comparison alone (docs/reference/protocol.md).
 *
 * A record's item is SipHash-128 of its hash. A head's is 6 bytes of SipHash-128 of its
 * participant, the tag; then its version, big-endian; then two bytes of the same SipHash added
 * (xor) to the first two of its hash. So whoever is shown an item of a feed it holds can tell which
 * head is newer. Of a contested feed version and hash count as zero: nodes hold different heads of
 * it for good. */
#ifndef FC_NET_HOLDING_H
#define FC_NET_HOLDING_H

#include "net/wire/riblt.h"
#include "store/core/replica/bulk_reads.h"

enum { FC_HOLDING_TAG_BYTES = 6 }; /* items that begin alike are heads of one feed */
struct fc_riblt_item fc_holding_head(const struct fc_sip_key *key,
                                     const struct fc_hash *participant, fc_version version,
                                     const struct fc_hash *hash);
struct fc_riblt_item fc_holding_record(const struct fc_sip_key *key, const struct fc_hash *hash);
/* `newer` is `item`, or of the same feed and not older. */
bool fc_holding_covers(const struct fc_riblt_item *newer, const struct fc_riblt_item *item);

/* Calls back for all that digests are over: heads of feeds that are not damaged, in order of
 * participant, then all other records. A non-zero return stops and is returned. */
struct fc_held_item {
    struct fc_riblt_item item;
    const struct fc_held_head *feed; /* of a head, else NULL */
    const struct fc_held *record; /* of any other, else NULL */
};
enum fc_err fc_holding_each(struct fc_replica *replica, const struct fc_sip_key *key,
                            enum fc_err (*each)(void *ctx,
                                                const struct fc_held_item *held),
                            void *ctx);

struct fc_holding {
    struct fc_riblt_item *items; /* the heads' first */
    uint32_t count, cap, heads;
    struct fc_holding_frozen
        *frozen; /* of feeds that are, by place; for them older may be better */
    uint32_t frozen_count;
    struct fc_riblt_item *removed; /* one for each feed that was: no head of it is lacking */
    uint32_t removed_count;
};
/* FC_E_NOMEM. Finish it either way. */
enum fc_err fc_holding_make(struct fc_replica *replica, const struct fc_sip_key *key,
                            struct fc_holding *out);
void fc_holding_finish(struct fc_holding *holding);
/* Sorts items and keeps those that are not held here, nor something better of the same feed: a
 * newer head, or what store/core/ledger/frozen.h prefers; nor heads of feeds that were removed.
 * Returns how many; `*here` is how many were held. FC_E_NOMEM comes back in `*err`. */
uint32_t fc_holding_lacking(const struct fc_holding *holding, struct fc_riblt_item *items,
                            uint32_t count, uint32_t *here, enum fc_err *err);
/* Moves the items that look like heads behind the others, because a head can be accepted only after
 * its certificate. A head shows by the small numbers in its version. */
void fc_holding_put_heads_last(struct fc_riblt_item *items, uint32_t count);
/* What a comparison has told about a peer. */
struct fc_shown {
    const struct fc_sip_key *key;
    struct fc_riblt_item *items; /* are sorted here */
    uint32_t count;
    bool listed; /* the items are the peer's; otherwise those that only one side holds */
    uint64_t accepted_ms, now_ms;
};
/* Whether the peer holds each head that was accepted here up to `accepted_ms`, or a newer one. */
bool fc_holding_is_shown(struct fc_replica *replica, const struct fc_shown *shown);
int fc_holding_compare(const void *a, const void *b); /* items, for qsort */

#endif
