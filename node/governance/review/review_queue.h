/* The list of items that `fedcat review` offers a governor for signing: applications, records that
 * lack signatures, and renewals of expiring certificates.
 *
 * A review has three stages. First it collects items from HOME/applications/, where records
 * received over HTTP wait, from files named on the command line, and from the ledger. Copies of one
 * record become one item with all their signatures. Next the items are shown with any warnings, and
 * the governor chooses which to sign. Finally the complete records are submitted, and those that
 * still lack signatures are saved in the review's "output file" (review_outcome.h). */
#ifndef FC_NODE_GOVERNANCE_REVIEW_REVIEW_QUEUE_H
#define FC_NODE_GOVERNANCE_REVIEW_REVIEW_QUEUE_H

#include "node/control/cli/cli.h"
#include "node/governance/admission.h"
#include "node/governance/signature_tally.h"

/* One decision for the governor to make. The item owns its buffers. */
struct fc_review_item {
    bool is_certificate; /* it is a certificate for `participant` */
    struct fc_hash participant;
    /* The hash of the application or record that the item was made from. For a renewal, it is the
     * participant's id. Once an application or renewal has been signed, later reviews read it as a
     * certificate, so its `id` changes. */
    struct fc_hash id;
    /* The id that is shown to the governor, which normally stays the same after signing. The option
     * --only accepts either id. */
    struct fc_hash stable_id;

    /* Where the item comes from:
     * - "application": a certificate drafted here for an applicant;
     * - "signature": an existing record, to be co-signed;
     * - "renewal": a certificate drafted here to replace one that expires soon;
     * - "lapsed": a repeat of a decision that lost its force when the charter changed. */
    const char *kind;

    /* For a charter, the record that lists the decisions that stay in force under it. Otherwise
     * empty. */
    struct fc_buf carry_list;
    struct fc_buf record;            /* the record to sign */
    struct fc_record parsed;         /* `record`, parsed */
    struct fc_signature_tally tally; /* how many signatures it has and needs */

    bool signed_here;        /* all the governor keys in use have signed it */
    bool received_over_http; /* received over HTTP and stored only in applications/ */
    bool saved; /* it was read from the output file, and stays there even without a signature */
    bool declined_here; /* one of the governor keys in use has declined it */
    bool declined;      /* some governor has */
    bool chosen;        /* the governor chose to sign it */

    /* Warnings from duplicates.h. `duplicates` has a line for each other participant with the same
     * name, URL or key. `shared_site` has a line if the URL is on another participant's site.
     * `conflicts` has both as a JSON array. */
    struct fc_buf duplicates;
    struct fc_buf shared_site;
    struct fc_buf conflicts;
    bool adopts_copies; /* it gives a member the name of a provider whose offers it copies */

    /* These three flags decide whether a readmission is held back; see fc_review_is_on_hold.
     * `named` says that the item came from a file named on the command line. */
    bool named;
    bool came_complete; /* one copy had enough signatures before any merging */
    bool readmits;      /* the item is a certificate that lifts a revocation */

    /* For the kind "lapsed", the original record. Otherwise empty. */
    struct fc_buf lapsed;
    bool unverified; /* no current governor signed `lapsed` */

    /* If `record` is the redraft of a proposal that another has overtaken, that proposal. Otherwise
     * empty. */
    struct fc_buf overtaken;

    /* If the item is the certificate of a member who moves here, the records that must be submitted
     * with it (node/state/pending/pairs.h). Otherwise empty. */
    struct fc_buf continuation;
    bool has_other_recovery;  /* a copy of the certificate came with another continuation */
    struct fc_buf difference; /* why that member needs a check of its own; or empty */
    bool is_continuing;       /* it matches the old federation's records */

    /* A large dataset is split into several entries, its "parts", each of which needs its own
     * takedown. Only the dataset's takedown is shown. In a part's item, this is the `id` of the
     * dataset's item; otherwise it is zero. */
    struct fc_hash shown_with;
    uint32_t part_count; /* in a dataset's item, the number of items for its parts */
};

struct fc_review {
    struct fc_review_item *items;
    size_t count;
    size_t part_count;         /* this many items at the end are for parts, and are not listed */
    struct fc_admission terms; /* of the certificates that are added from now on */
    bool skipped;              /* signing "all" left some items out */
    bool reading_named_files;  /* the files being read are from the command line */
    bool named_has_no_effect;  /* a record in one of those files cannot take effect */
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

/* Adds the charter drafts received over HTTP, merging their copies. */
enum fc_exit fc_review_add_drafts(struct fc_cli *cli, const struct fc_ledger *ledger,
                                  struct fc_review *review);

/* Sets each stable_id. Items that would share one, such as certificates with different terms for
 * one applicant, keep their `id` instead. */
void fc_review_assign_ids(struct fc_review *review);

/* Whether one of the item's ids starts with these four or more digits. */
bool fc_review_has_id(const struct fc_review_item *item, const char *prefix);

/* Returns whether the item is a readmission that must not be submitted yet. Old signatures, made
 * before the participant was revoked, could otherwise be merged into a complete certificate that
 * lifts the revocation. The hold ends if the governor chooses to sign the item, or names a file
 * with a fully signed copy. */
bool fc_review_is_on_hold(const struct fc_review_item *item);

/* Recounts the signatures and marks the items that these keys have signed. */
void fc_review_count_signatures(struct fc_review *review, const struct fc_ledger *ledger,
                                const struct fc_key *keys, uint32_t key_count);

/* Governors who were out of touch may each have signed a certificate that differs only in when it
 * starts. Keeps the one with the most signatures, then the lowest hash, so that all governors
 * continue with the same. Call after fc_review_count_signatures. */
void fc_review_keep_one_certificate(struct fc_review *review);

#endif
