/* The second pass of a harvest, which publishes to the source's group every record that is not
 * public. The source's folder keeps only hashes of these records, in three files:
 * - `restricted_keys` lists the entries that this pass has published (source_keys.c).
 * - `restricted_ledger` holds what it remembers between harvests (state.h).
 * - `restricted_offers` holds a connector's offer ids (node/ingest/harvesters/offer_ids.h).
 *
 * A message that may quote a record goes only to the reporter, which shows the harvest's progress.
 * It never reaches the stored report. */
#ifndef FC_NODE_INGEST_HARVEST_RESTRICTED_PASS_H
#define FC_NODE_INGEST_HARVEST_RESTRICTED_PASS_H

#include "node/ingest/harvest/deletion_rule.h"
#include "node/ingest/harvest/private_entries.h"

struct fc_restricted_pass { /* all zero is empty */
    const struct fc_source *source;
    const char *folder;                      /* of the source */
    struct fc_harvest_keys own_keys;         /* its restricted entries; the run updates them */
    struct fc_harvest_keys no_longer_public; /* its public entries that must not stay public */
    /* The download with the source's token or password. The caller runs it, and sets `crawled`. */
    struct fc_private_crawl crawl;
    bool crawled;        /* `crawl` has records to publish */
    bool group_unusable; /* the node refused the group, so no record is published */
    /* Results. */
    struct fc_harvest_counts counts;
    struct fc_deletion_result deletion;
    uint64_t bad_values; /* the number of values that were skipped or repaired */
};

/* Reads the state of earlier harvests. The arguments are borrowed. Returns file errors. */
enum fc_err fc_restricted_pass_init(struct fc_restricted_pass *pass, const struct fc_home *home,
                                    const struct fc_source *source, const char *folder);
void fc_restricted_pass_finish(struct fc_restricted_pass *pass);

/* Prepares for the first pass, which publishes the public records. Call it before anything is
 * published. It checks that the group can be used. It sets up `publisher` so that public entries
 * may replace this source's restricted offers. It adds all other restricted offers of the feed to
 * `others`, the sorted keys that the first pass must not write. Returns the errors of the node. */
enum fc_err fc_restricted_pass_prepare(struct fc_restricted_pass *pass,
                                       struct fc_publisher *publisher,
                                       struct fc_harvest_keys *others);

/* Publishes the records to the group, and deletes the entries that are gone or have the wrong
 * audience. Call it after the public pass, even for a source that no longer has a group. `plan`
 * gives the publisher and the limit on deletions, and `plan->others` the keys to leave alone.
 * Returns the errors of the node and of files. */
enum fc_err fc_restricted_pass_run(struct fc_restricted_pass *pass, const struct fc_harvest *plan);

/* Call this when the crawl has failed with `err`. If the message in `error` may quote a private
 * record, it is sent to `reporter`, and replaced with a general one that is safe to store. */
void fc_restricted_pass_redact_error(const struct fc_restricted_pass *pass,
                                     const struct fc_reporter *reporter, enum fc_err err,
                                     struct fc_error *error);

/* Writes what the operator may need to fix, without naming a record. Returns false if there is
 * nothing. */
bool fc_restricted_pass_describe_problem(const struct fc_restricted_pass *pass,
                                         struct fc_error *out);

#endif
