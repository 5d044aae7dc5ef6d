/* Caches how many entries match a filter, so that a scan can skip to an offset without reading
 * them.
 *
 * Only converting an entry shows whether it is a matching dataset, so no index can say what lies at
 * an offset. A "tally" holds the results of one filter in one feed. It divides the feed into
 * buckets of a few entries, by the first bits of their key hashes, and counts the outcomes in each.
 * A change to an entry invalidates its bucket, and those of entries that may refer to it. A tally
 * takes one or two bytes per entry. Not thread-safe. */
#ifndef FC_NODE_HTTP_DSP_FILTER_CACHE_H
#define FC_NODE_HTTP_DSP_FILTER_CACHE_H

#include "node/formats/dsp/dataset.h"
#include "store/core/replica/replica.h"

enum { FC_DSP_TALLIES_KEPT = 32 }; /* filters; the least recently used is dropped */

struct fc_dsp_tallies; /* the cache, which owns all tallies */
struct fc_dsp_tally;

/* Returns NULL if out of memory. */
struct fc_dsp_tallies *fc_dsp_tallies_create(void);
void fc_dsp_tallies_destroy(struct fc_dsp_tallies *tallies); /* NULL is fine */

/* Selects the filter with this hash. Call it again whenever the replica is at a new commit. Returns
 * FC_E_NOMEM or the store's errors. */
FC_MUST_USE enum fc_err fc_dsp_tallies_use(struct fc_dsp_tallies *tallies,
                                           struct fc_replica *replica,
                                           const struct fc_hash *filter);

/* Gets the selected filter's tally for a feed, after invalidating the buckets that changed since
 * its last use. It is valid until the next call. Returns FC_E_NOMEM or the store's errors. */
FC_MUST_USE enum fc_err fc_dsp_tallies_open(struct fc_dsp_tallies *tallies,
                                            struct fc_replica *replica, const struct fc_feed *feed,
                                            struct fc_dsp_tally **tally);

/* Returns the number of buckets. */
uint32_t fc_dsp_tally_size(const struct fc_dsp_tally *tally);

/* Returns the bucket that a key hash falls into. */
uint32_t fc_dsp_tally_bucket(const struct fc_dsp_tally *tally, const struct fc_hash *key_hash);

/* Returns the greatest possible key hash in a bucket. */
struct fc_hash fc_dsp_tally_last_key(const struct fc_dsp_tally *tally, uint32_t bucket);

/* Skips counted buckets from `bucket` on, as long as they hold fewer than `datasets` datasets
 * together, and adds their outcomes to `counts`. Returns the first bucket that it did not skip. */
uint32_t fc_dsp_tally_pass(const struct fc_dsp_tally *tally, uint32_t bucket, uint64_t datasets,
                           uint64_t counts[FC_DSP_OUTCOMES]);

/* Whether the bucket has valid counts. */
bool fc_dsp_tally_has(const struct fc_dsp_tally *tally, uint32_t bucket);

/* Records the outcomes of all entries in a bucket. If a count is too large to store, the bucket
 * stays uncounted. */
void fc_dsp_tally_set(struct fc_dsp_tally *tally, uint32_t bucket,
                      const uint64_t counts[FC_DSP_OUTCOMES]);

/* Records that the outcome of one entry depends on another, which need not exist. */
void fc_dsp_tally_refer(struct fc_dsp_tally *tally, const struct fc_hash *from,
                        const struct fc_hash *to);

#endif
