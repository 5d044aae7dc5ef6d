/* The results of eclipse attacks on newcomers. A newcomer joins knowing only the peers in its
 * bootstrap list. It is "eclipsed" if it does not get a head of any honest participant's feed in
 * time. */
#ifndef FC_SIM_RESULTS_ECLIPSE_H
#define FC_SIM_RESULTS_ECLIPSE_H

#include "sim/results/results.h"

static constexpr uint64_t FC_ECLIPSE_NEVER = UINT64_MAX;
#define FC_ECLIPSE_COLUMNS                                                                         \
    "node,joined_us,peers,peer_count,dishonest_peers,first_head_us,all_heads_us,eclipsed"

/* Whether a newcomer was eclipsed. It is unknown if the newcomer was not observed for long
 * enough. */
enum fc_eclipse_verdict { FC_ECLIPSE_UNKNOWN, FC_ECLIPSE_NO, FC_ECLIPSE_YES };

struct fc_eclipse_row {
    uint32_t node;
    uint32_t *peers;                      /* its bootstrap list */
    uint32_t peer_count, dishonest_peers; /* the list's length, and how many in it are dishonest */
    uint64_t joined_us;
    /* When it got its first head of an honest feed, and when it had all such heads that existed
     * when it joined. Each is FC_ECLIPSE_NEVER if that did not happen. */
    uint64_t first_head_us, all_heads_us;
    enum fc_eclipse_verdict verdict;
    bool had_honest_peer; /* one on its list was running and within reach; set with the verdict */
};

/* Records the rows of bootstrap.csv, which are borrowed until the results are written, and adds
 * their measures to the summary. */
void fc_results_eclipse(struct fc_results *results, const struct fc_eclipse_row *rows,
                        uint32_t count, struct fc_summary *summary);

/* Appends the row at `*next`, if there is one, and advances. */
void fc_eclipse_write_row(const struct fc_results *results, uint32_t *next, struct fc_buf *out);

#endif
