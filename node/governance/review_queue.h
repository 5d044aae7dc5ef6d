/* Review queue of a governor: applications, records that lack signatures, expiring certificates. */
#ifndef FC_NODE_GOVERNANCE_REVIEW_QUEUE_H
#define FC_NODE_GOVERNANCE_REVIEW_QUEUE_H

#include "node/control/cli/cli.h"
#include "node/governance/admission.h"
#include "node/governance/signature_tally.h"

/* One decision for the governor to make. The item owns its buffers. */
struct fc_review_item {
    bool is_certificate; /* it is a certificate for `participant` */
    struct fc_hash participant;
    /* The hash of the application or record that it was made from, or for a renewal the
     * participant's id. It changes with the first signature. */
    struct fc_hash id;
    struct fc_hash stable_id; /* the id that is shown; --only accepts both */
    const char *kind;         /* "application", "signature", "renewal", "takedown" or "lapsed" */
    struct fc_buf carry_list; /* a charter's carry list, as a record; otherwise empty */
    struct fc_buf record;     /* the record to sign */
    struct fc_record parsed;  /* `record`, parsed */
    struct fc_signature_tally tally;
    bool signed_here;        /* by the selected keys */
    bool received_over_http; /* received over HTTP and stored only in applications/ */
    bool saved; /* it was read from the output file, and stays there even without a signature */
    bool declined_here;        /* by one of the selected keys */
    bool chosen;               /* the governor chose to sign it */
    struct fc_buf duplicates;  /* lines that name others with its name, URL or key */
    struct fc_buf shared_site; /* a line if its URL is on another participant's site */
    struct fc_buf conflicts;   /* the two above as a JSON array */
    bool named;                /* from a file on the command line */
    bool came_complete;        /* one copy had all its signatures */
    bool readmits;             /* it lifts a revocation */
    struct fc_buf lapsed; /* the record under an earlier charter that this one repeats; or empty */
    bool unverified;      /* no current governor signed `lapsed` */
    /* For the takedown of a part, the `id` of its dataset's takedown; otherwise zero. */
    struct fc_hash shown_with;
    uint32_t part_count; /* items that are shown with this one */
};

struct fc_review {
    struct fc_review_item *items;
    size_t count;
    size_t part_count;         /* the last items, which are shown with others */
    struct fc_admission terms; /* of the certificates that are added from now on */
    bool skipped;              /* signing "all" left some items out */
    bool reading_named_files;  /* the files being read are from the command line */
    bool named_has_no_effect;  /* one of their records cannot take effect */
};

void fc_review_finish(struct fc_review *review);

/* Frees one item; the later ones move up. */
void fc_review_remove(struct fc_review *review, size_t index);

/* The next functions add to `review`. They report and skip invalid items. */

/* Adds the items received over HTTP: applications without a certificate, and partly signed
 * records. */
enum fc_exit fc_review_add_applications(struct fc_cli *cli, const struct fc_ledger *ledger,
                                        struct fc_review *review);

/* Adds only the partly signed records received over HTTP. */
enum fc_exit fc_review_add_signed_records(struct fc_cli *cli, const struct fc_ledger *ledger,
                                          struct fc_review *review);

/* Adds the applications and records of a file. Skips records that the ledger has, and merges
 * copies. Returns FC_EXIT_MISSING silently if the file does not exist. */
enum fc_exit fc_review_add_file(struct fc_cli *cli, const char *path,
                                const struct fc_ledger *ledger, struct fc_review *review);

/* Adds a renewal for each certificate that expires soon (fc_expiry_soon), unless the review has one
 * already. */
enum fc_exit fc_review_add_renewals(struct fc_cli *cli, const struct fc_ledger *ledger,
                                    struct fc_review *review);

/* Adds ordinary takedowns of new versions of blocked keys, for nodes that ignore blocks. */
enum fc_exit fc_review_add_blocked(struct fc_cli *cli, const struct fc_ledger *ledger,
                                   struct fc_review *review);

/* Adds the charter drafts received over HTTP, merging their copies. */
enum fc_exit fc_review_add_drafts(struct fc_cli *cli, const struct fc_ledger *ledger,
                                  struct fc_review *review);

/* Sets each stable_id. Items that would share one, such as certificates with different terms for
 * one applicant, keep their `id` instead. */
void fc_review_assign_ids(struct fc_review *review);

/* Whether one of the item's ids starts with these four or more digits. */
bool fc_review_has_id(const struct fc_review_item *item, const char *prefix);

/* A readmission that nobody chose here is not submitted, even if its copies add up to enough
 * signatures: they may date from before the revocation. */
bool fc_review_is_on_hold(const struct fc_review_item *item);

/* Recounts the signatures and marks the items that these keys have signed. */
void fc_review_count_signatures(struct fc_review *review, const struct fc_ledger *ledger,
                                const struct fc_key *keys, uint32_t key_count);

/* Governors who were out of touch may each have signed a certificate that differs only in when it
 * starts. Keeps the one with the most signatures, then the lowest hash, so that all governors
 * continue with the same. Call after fc_review_count_signatures. */
void fc_review_keep_one_certificate(struct fc_review *review);

#endif
