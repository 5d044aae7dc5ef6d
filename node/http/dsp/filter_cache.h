/* Caches how many entries match a filter of the Dataspace Protocol, so that a request for a page at
 * a large offset need not read all entries before that offset.
 *
 * Only converting an entry shows its "outcome" (enum fc_dsp_outcome): whether it is a matching
 * dataset, or why it is left out. So no index can say what lies at an offset. A "tally" holds the
 * outcomes for one filter in one feed. It divides the feed into buckets of a few entries, by the
 * first bits of their key hashes. A scan that has read a whole bucket stores how many entries had
 * each outcome. The bucket is then "counted", and later scans can skip it.
 *
 * A change to an entry invalidates its bucket, and the buckets of entries that may refer to it. A
 * tally takes one or two bytes per entry. Not thread-safe. */
#ifndef FC_NODE_HTTP_DSP_FILTER_CACHE_H
#define FC_NODE_HTTP_DSP_FILTER_CACHE_H

#include "node/formats/dsp/dataset.h"
#include "store/core/replica/replica.h"

/* The number of filters whose tallies are cached. The least recently used filter is dropped. */
enum { FC_DSP_TALLIES_KEPT = 32 };

struct fc_dsp_tallies; /* the cache, which owns all tallies */
struct fc_dsp_tally;

/* Returns NULL if out of memory. */
struct fc_dsp_tallies *fc_dsp_tallies_create(void);
void fc_dsp_tallies_destroy(struct fc_dsp_tallies *tallies); /* NULL is fine */

/* Selects the filter for the following calls of fc_dsp_tallies_open. `filter` is the hash of its
 * criteria. This function also reads the takedowns in force, so call it again whenever the replica
 * is at a new commit. Returns FC_E_NOMEM or the store's errors. */
enum fc_err fc_dsp_tallies_use(struct fc_dsp_tallies *tallies, struct fc_replica *replica,
                               const struct fc_hash *filter);

/* Gets the selected filter's tally for a feed, after invalidating the buckets that changed since
 * its last use. It is valid until the next call. Returns FC_E_NOMEM or the store's errors. */
enum fc_err fc_dsp_tallies_open(struct fc_dsp_tallies *tallies, struct fc_replica *replica,
                                const struct fc_feed *feed, struct fc_dsp_tally **tally);

/* Returns the number of buckets. */
uint32_t fc_dsp_tally_size(const struct fc_dsp_tally *tally);

/* Returns the bucket that a key hash falls into. */
uint32_t fc_dsp_tally_bucket(const struct fc_dsp_tally *tally, const struct fc_hash *key_hash);

/* Returns the greatest possible key hash in a bucket. */
struct fc_hash fc_dsp_tally_last_key(const struct fc_dsp_tally *tally, uint32_t bucket);

/* Skips buckets from `bucket` on, and adds their cached outcomes to `counts`. It stops at a bucket
 * that is not counted, or that would bring the number of skipped datasets to `dataset_limit` or
 * more. Returns the number of that bucket, or the number of buckets if it skipped them all. */
uint32_t fc_dsp_tally_pass(const struct fc_dsp_tally *tally, uint32_t bucket,
                           uint64_t dataset_limit, uint64_t counts[FC_DSP_OUTCOMES]);

/* Whether the bucket has valid counts. */
bool fc_dsp_tally_has(const struct fc_dsp_tally *tally, uint32_t bucket);

/* Records the outcomes of all entries in a bucket. If a count is too large to store, the bucket
 * stays uncounted. */
void fc_dsp_tally_set(struct fc_dsp_tally *tally, uint32_t bucket,
                      const uint64_t counts[FC_DSP_OUTCOMES]);

/* Records that the outcome of the entry with the key hash `from` depends on the entry `to`, as a
 * dataset's does on a service that it names. The entry `to` need not exist. */
void fc_dsp_tally_refer(struct fc_dsp_tally *tally, const struct fc_hash *from,
                        const struct fc_hash *to);

#endif
