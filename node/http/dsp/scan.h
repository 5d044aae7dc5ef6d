/* Going through the replica for the datasets of one page, in the order of (participant, H(key)), in
 * slices short enough that no other client waits for it. */
#ifndef FC_NODE_HTTP_DSP_SCAN_H
#define FC_NODE_HTTP_DSP_SCAN_H

#include "node/control/rpc/withheld.h"
#include "node/http/dsp/candidates.h"
#include "node/http/dsp/filter_cache.h"
#include "node/http/dsp/shared_policy_ids.h"
#include "store/core/replica/replica.h"

struct fc_dsp_scan {
    /* what is looked for: set before the first slice */
    struct fc_dsp_query query;
    struct fc_span default_policy;
    struct fc_dsp_sharing sharing; /* its index, whether it waits, and a reader's views */
    uint64_t limit, skip;
    uint64_t work_max;          /* 0: no limit */
    bool fills;                 /* the limit applies only once the page is full */
    bool hands_over;            /* unless the rest of the page is left to a fork */
    bool every_entry;           /* without asking the index: the same answers, later */
    struct fc_interop_place at; /* how far it came */
    /* Of a fork: it only locates the page's datasets, and passes over what is counted here. */
    struct fc_dsp_tallies *tallies;
    /* A finished fork, whose datasets the next slices add to the page. NULL once they have. */
    const struct fc_dsp_scan *located;

    /* what was found */
    struct fc_buf items;                /* datasets, with commas between */
    struct fc_dsp_services services;    /* of those */
    uint64_t count, passed;             /* in the page; those passed over by `skip` */
    bool more;                          /* there is one after the page */
    bool done;                          /* with the page, or with the catalogue */
    struct fc_interop_place last;       /* the page's last, or how far nothing was found */
    uint64_t left_out[FC_DSP_OUTCOMES]; /* between the page's first and last */
    uint64_t work;                      /* done so far, in about a microsecond each */
    bool spent;        /* it stopped at `work_max`, and `at` is where to continue */
    uint64_t as_of_ms; /* the oldest signed time of the feeds it comes from; 0: none */

    /* while it goes on */
    bool asked;
    struct fc_dsp_candidates candidates;
    struct fc_query_matches matches; /* during a slice, if the candidates are too many to list */
    struct fc_interop_place counts_after; /* in a slice: entries up to here do not count in it */
    uint64_t until_us;
    uint64_t pending[FC_DSP_OUTCOMES];
    struct fc_buf content;
    struct fc_buf places; /* of the page's datasets, as struct fc_interop_place */
    struct fc_dsp_bucket {
        struct fc_dsp_tally *tally; /* NULL: none is being counted */
        uint32_t number, entries;
        bool whole; /* read from its start, and no content is missing */
        uint64_t counts[FC_DSP_OUTCOMES];
    } bucket;
    struct fc_readable readable;
    const struct fc_feed *feed;
    bool has_restricted; /* the feed has a restricted offer that is still to come */
    struct fc_hash next_restricted;
};
/* Where the search index can say which entries may match, looks at those alone. Goes on until the
 * page is full, the catalogue is through, the work is spent, or `until_us` of the monotonic clock
 * has come. Errors of the store. */
enum fc_err fc_dsp_scan_run(struct fc_dsp_scan *scan, struct fc_replica *replica,
                            uint64_t until_us);
/* Makes a scan that continues where this one stands, on any thread, with public entries only. Set
 * its `tallies` before it runs. FC_E_NOMEM. Finish it either way. */
enum fc_err fc_dsp_scan_fork(const struct fc_dsp_scan *scan, struct fc_dsp_scan *fork);
void fc_dsp_scan_finish(struct fc_dsp_scan *scan);

/* The dataset that an entry is by itself, without the operator's policy, and the entry's content.
 * `sharing` has the replicas that are asked, of which `from` has the entry. FC_E_MISSING: it is
 * none; FC_E_AGAIN: it waits; store errors. */
enum fc_err fc_dsp_dataset_of(struct fc_dsp_sharing *sharing, struct fc_replica *from,
                              const struct fc_hash *participant,
                              const struct fc_entry *entry, struct fc_buf *content,
                              struct fc_buf *out);

/* The dataset of one entry, wherever it is held: appends it with its context. `sharing` as above;
 * FC_E_AGAIN. FC_E_MISSING: no feed
 * has an entry of that key that can be a dataset; FC_E_WITHHELD: nor would have, but for a
 * takedown. Then `lack` says why, or is empty and `*outcome` does; of what the protocol's form
 * cannot hold, both do; FC_DSP_DATASET: several connectors call one so, and `lack` has the ids by
 * which each is found. */
enum fc_err fc_dsp_find(struct fc_dsp_sharing *sharing, struct fc_span key,
                        struct fc_span default_policy, struct fc_buf *out,
                        struct fc_feed *feed, enum fc_dsp_outcome *outcome,
                        char lack[FC_WITHHELD_BYTES]);

#endif
