/* What waits for a governor: applications, records that lack signatures, certificates that end. */
#ifndef FC_NODE_CMD_QUORUM_REVIEW_H
#define FC_NODE_CMD_QUORUM_REVIEW_H

#include "node/cmd/quorum/tally.h"
#include "node/control/cli/cli.h"

struct fc_review_item {
    bool certifies; /* it is a certificate for `participant` */
    struct fc_hash participant;
    struct fc_hash id;            /* by which it is chosen */
    const char *what;             /* "application", "signature" or "renewal" */
    struct fc_buf before, record; /* what goes with it; what is to be signed */
    struct fc_record parsed;      /* that, in `record` */
    struct fc_tally tally;
    bool signed_here; /* by the keys at hand */
    bool handed_in;   /* came over HTTP, and lies in applications/ alone */
    bool chosen;
};
struct fc_review {
    struct fc_review_item *items;
    size_t count;
};
void fc_review_finish(struct fc_review *review);

/* All three fill `review`, and print what is wrong with one of many and leave it out. */

/* What came over HTTP: applications that no certificate answers yet, records that others signed. */
enum fc_exit fc_review_applications(struct fc_cli *cli, const struct fc_ledger *ledger,
                                    struct fc_review *review);
/* Applications and records of a file; what is held already is left out, and copies are put
 * together. FC_EXIT_MISSING without a word when there is no such file. */
enum fc_exit fc_review_file(struct fc_cli *cli, const char *path, const struct fc_ledger *ledger,
                            struct fc_review *review);
/* Renewals of certificates that end soon (fc_expiry_soon), of which nothing is there yet. */
enum fc_exit fc_review_ending(struct fc_cli *cli, const struct fc_ledger *ledger,
                              struct fc_review *review);

/* Counts signatures anew, also those by these keys. */
void fc_review_count(struct fc_review *review, const struct fc_ledger *ledger,
                     const struct fc_key *keys, uint32_t key_count);

#endif
