/* Cache of a filter's results, by which a scan passes over entries without reading them.
 *
 * Whether an entry is a matching dataset shows only when it is converted, so no index can say what
 * lies at an offset. A tally divides each feed into buckets of a few entries, by the first bits of
 * their key hashes, and counts the outcomes in each. A change to an entry resets its bucket, and
 * those of entries that may refer to it. It takes one or two bytes per entry. For one thread. */
#ifndef FC_NODE_HTTP_DSP_FILTER_CACHE_H
#define FC_NODE_HTTP_DSP_FILTER_CACHE_H

#include "node/formats/dsp/dataset.h"
#include "store/core/replica/replica.h"

enum { FC_DSP_TALLIES_KEPT = 32 }; /* filters; the least recently used is dropped */

struct fc_dsp_tallies;
struct fc_dsp_tally;                                         /* of one filter in one feed */
struct fc_dsp_tallies *fc_dsp_tallies_create(void);          /* NULL: no memory */
void fc_dsp_tallies_destroy(struct fc_dsp_tallies *tallies); /* NULL is fine */

/* Selects a filter. Call it again for each commit. Store errors, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dsp_tallies_use(struct fc_dsp_tallies *tallies,
                                           struct fc_replica *replica,
                                           const struct fc_hash *filter);
/* The selected filter's tally, without what has changed since it was last used. It is valid until
 * the next call. Store errors, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dsp_tallies_open(struct fc_dsp_tallies *tallies,
                                            struct fc_replica *replica, const struct fc_feed *feed,
                                            struct fc_dsp_tally **tally);

uint32_t fc_dsp_tally_size(const struct fc_dsp_tally *tally); /* in buckets */
uint32_t fc_dsp_tally_bucket(const struct fc_dsp_tally *tally, const struct fc_hash *key_hash);
struct fc_hash fc_dsp_tally_last_key(const struct fc_dsp_tally *tally, uint32_t bucket);

/* Passes over counted buckets from `bucket` on, as long as they have fewer than `datasets`
 * together, and adds their outcomes to `counts`. Returns the bucket at which it stopped. */
uint32_t fc_dsp_tally_pass(const struct fc_dsp_tally *tally, uint32_t bucket, uint64_t datasets,
                           uint64_t counts[FC_DSP_OUTCOMES]);
bool fc_dsp_tally_has(const struct fc_dsp_tally *tally, uint32_t bucket); /* it is counted */
/* Records the outcomes of all entries in a bucket, unless they are too many. */
void fc_dsp_tally_set(struct fc_dsp_tally *tally, uint32_t bucket,
                      const uint64_t counts[FC_DSP_OUTCOMES]);
/* Records that the outcome of one entry depends on another, which need not exist. */
void fc_dsp_tally_refer(struct fc_dsp_tally *tally, const struct fc_hash *from,
                        const struct fc_hash *to);

#endif
