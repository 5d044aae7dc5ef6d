/* The state of one harvest run, and the steps that source_run.c takes with it. Private to this
 * folder.
 *
 * A source may have a credential (a token or password) with which the portal shows more records. It
 * can then be crawled twice: anonymously, and with the credential. Publishing has two passes too.
 * The public pass publishes the records that anyone may see. The restricted pass publishes the
 * others to the source's group. Without a group, those are "held back". */
#ifndef FC_NODE_INGEST_HARVEST_WORK_H
#define FC_NODE_INGEST_HARVEST_WORK_H

#include "node/ingest/crawl/credential.h"
#include "node/ingest/harvest/deletion_rule.h"
#include "node/ingest/harvest/private_entries.h"
#include "node/ingest/harvest/restricted_pass.h"
#include "node/ingest/harvest/source_run.h"
#include "node/state/sources/list_settings.h"

enum { FC_WORK_ERRORS_REPORTED = 500 };

struct fc_harvest_work {
    const struct fc_home *home;
    struct fc_source *source;
    const struct fc_harvest_options *options;
    struct fc_download download;                  /* the crawl that gives the public records */
    struct fc_crawl_credential *credential;       /* NULL: none */
    struct fc_stored_list_settings list_settings; /* if the source is a price list */
    struct fc_publisher publisher;                /* connected once `report.publisher` is set */
    struct fc_import_report report;
    /* The source's public keys before and after this harvest, the keys that it no longer lists, and
     * the keys of the feed's other sources. */
    struct fc_harvest_keys old_keys, new_keys, absent, other_sources;
    struct fc_harvest_keys public_pass_skips;     /* keys that the public pass leaves alone */
    struct fc_harvest_keys restricted_pass_skips; /* keys that the restricted pass leaves alone */
    struct fc_harvest_state state;                /* what is carried from harvest to harvest */
    struct fc_coverage coverage;                  /* how much of the source `download` has read */
    struct fc_deletion_result deletion;           /* what became of the missing public entries */
    struct fc_private_entries held_back;          /* what only the credential sees */
    struct fc_restricted_pass restricted;
    struct fc_ownership ownership; /* which keys the source may write */
    struct fc_restore_risks risks; /* set if the source was restored from a backup */
    bool was_paused;               /* by this harvest, because of `risks` */
    uint64_t retry_ms;             /* the longest Retry-After of its crawls; 0: none */
    bool had_no_keys;              /* the source owned no entries before this harvest */
    bool nothing_public;           /* only the credential sees entries */
    bool saw_all_public;           /* what the anonymous crawl lacks is certainly not public */
    size_t from_federation;        /* records skipped because they came from this federation */
    uint64_t withdrawn;            /* entries that were published and are now held back */
    uint64_t skipped_private;      /* held-back records that the public pass had to skip */
    /* The number of entries that no source owns, but that this one seems to have published
     * (unowned.c). */
    uint64_t unowned;
    struct fc_error private_crawl_error; /* why the crawl with the credential failed */
    struct fc_error error;
};

/* Whether a page of the public crawl is missing: its download failed, or the other pages show that
 * they are only a part of the catalogue. */
static inline bool fc_work_lacks_public_page(const struct fc_harvest_work *work)
{
    return work->download.crawl.missing[0] || work->download.catalogue.pages.part;
}

/* Whether a page or a record could not be read, with or without the credential. */
static inline bool fc_work_is_incomplete(const struct fc_harvest_work *work)
{
    return fc_work_lacks_public_page(work) || work->private_crawl_error.text[0] ||
           work->restricted.group_unusable ||
           (work->restricted.crawled && work->restricted.crawl.coverage.partial);
}

/* -- work_crawl.c ------------------------------------------------------------------------------ */

/* Downloads the source, with one crawl or both. On failure, the message is in `work->error`. */
enum fc_err fc_work_crawl(struct fc_harvest_work *work);

/* Callback for struct fc_download, when the pages are those of the last complete harvest. Sets
 * `*repeated` to whether the feed still holds what that harvest published. */
enum fc_err fc_work_confirm_repeat(void *ctx, bool *repeated);

/* The `keep_keys` callback of struct fc_download. Gives the records of a DKAN portal the keys under
 * which the feed already has them (node/ingest/import/dkan_keys.h). */
enum fc_err fc_work_keep_keys(void *ctx, struct fc_catalogue *catalogue);

/* -- work_publish.c ---------------------------------------------------------------------------- */

/* Opens another connection as the source's participant. The caller disconnects it. */
enum fc_err fc_work_connect(const struct fc_harvest_work *work, struct fc_publisher *publisher);

/* Connects `work->publisher`, unless it is connected. */
enum fc_err fc_work_open_publisher(struct fc_harvest_work *work);

/* Publishes the public records, and deletes the entries that are gone or no longer public. */
enum fc_err fc_work_publish(struct fc_harvest_work *work);

/* Publishes the other records to the source's group, and adds them to the counts. */
enum fc_err fc_work_publish_restricted(struct fc_harvest_work *work);

/* -- work_exposure.c --------------------------------------------------------------------------- */

/* These two do nothing unless an earlier release has signed the source's API key into its entries.
 * The first deletes the entries that have it in their own keys, and gives the source the keys that
 * replace those. Call it before the passes, with the publisher connected. */
enum fc_err fc_work_delete_exposed(struct fc_harvest_work *work);

/* After both passes: records that the entries are free of the API key. Returns file errors. */
enum fc_err fc_work_end_exposure(struct fc_harvest_work *work);

/* -- work_list.c ------------------------------------------------------------------------------- */

/* These three do nothing unless the source is a price list. On failure, the message is in
 * `work->error`. Call the first before the crawl. */
enum fc_err fc_work_load_list(struct fc_harvest_work *work);

/* Returns FC_E_FORMAT if the list must not be published. Sets `*may_replace` if the feed's entries
 * with its keys are from the same list, as they are after an import. */
enum fc_err fc_work_check_list(struct fc_harvest_work *work, bool *may_replace);

/* After both passes: counts the records that failed, and publishes the list entry. */
enum fc_err fc_work_end_list(struct fc_harvest_work *work);

/* Compares the list with the last harvest, and adds the warnings of drift.h to it. Returns
 * file errors. */
enum fc_err fc_work_check_drift(struct fc_harvest_work *work, struct fc_price_list *list);

/* Adds the records on which the mapping failed to the report. */
void fc_work_count_list_failures(struct fc_harvest_work *work);

/* -- work_mirror.c ----------------------------------------------------------------------------- */

/* Whether either crawl has found the rows of a register, or exchange rates. */
static inline bool fc_work_is_mirror(const struct fc_harvest_work *work)
{
    const struct fc_price_list *public_list = &work->download.list;
    const struct fc_price_list *restricted_list = &work->restricted.crawl.download.list;
    return public_list->is_register || public_list->is_rates || restricted_list->is_register ||
           restricted_list->is_rates;
}

/* Does all that follows the crawl for such a source. On failure, the message is in `work->error`.
 */
enum fc_err fc_work_mirror(struct fc_harvest_work *work);

/* -- work_report.c ----------------------------------------------------------------------------- */

/* Sets the source's counts, its outcome and the time of its next harvest. `before` holds its counts
 * before this harvest, and `err` is the harvest's result. Saves the source and the report, except
 * in a dry run. Returns file errors. */
enum fc_err fc_work_report(struct fc_harvest_work *work, struct fc_source_counts before,
                           enum fc_err err);

#endif
