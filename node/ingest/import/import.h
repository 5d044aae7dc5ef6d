/* A catalogue of others brought into a feed: what is new or changed is put, what is gone is
 * deleted, what is the same costs nothing. */
#ifndef FC_NODE_INGEST_IMPORT_IMPORT_H
#define FC_NODE_INGEST_IMPORT_IMPORT_H

#include "node/control/cli/faults.h"
#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/import/harvest_keys.h"
#include "node/ingest/publish/batch.h"
#include "store/rdf/graph/rdf.h"


struct fc_harvest {
    struct fc_publisher *publisher;
    const char *prefix; /* only keys that begin so belong to this catalogue; NULL: all */
    /* Sorted, for a feed that several catalogues go into: what this one has brought, of which alone
     * it deletes, and what others have, which it leaves to them. NULL: by the prefix. */
    const struct fc_harvest_keys *mine, *others;
    struct fc_harvest_keys *now; /* gets what this one has brought from now on, sorted; or NULL */
    struct fc_harvest_keys *absent; /* gets the entries that it no longer has, sorted; or NULL */
    /* Get the keys that are deleted, or would be, and those that are kept because they cannot be
     * attributed to this catalogue. Both may be NULL if `keep` is set. */
    struct fc_harvest_names *deleted, *unattributed;
    bool keep;    /* nothing is deleted */
    bool part;    /* the graph is a part of the catalogue: of the rest it says nothing */
    bool dry_run; /* nothing is signed */
    struct fc_deletion_limit limit;
    enum fc_plan_input input;
    const struct fc_hazard_findings *findings; /* of the input's reader; may be NULL */
    bool edits_restricted; /* one of its entries seems to be a restricted offer under another key */
    void *ctx;
    void (*fault)(void *ctx, const char *name, const char *text);
};
struct fc_harvest_counts {
    uint64_t fresh, changed, unchanged, deleted, failed;
    uint64_t earlier;   /* entries of this catalogue in the feed before */
    uint64_t gone;      /* of those, no longer in the catalogue */
    uint64_t elsewhere; /* entries that another catalogue brings */
};
/* Creates a batch whose review suits the import. `config` has the caller's callbacks. */
enum fc_err fc_harvest_begin_batch(const struct fc_harvest *harvest, struct fc_batch_config config,
                                   struct fc_batch **batch);
/* Adds the deletion of the entries that are gone, within the import's limit. */
enum fc_err fc_harvest_plan_deletions(const struct fc_harvest *harvest, struct fc_batch *batch,
                                      const struct fc_harvest_names *gone,
                                      const struct fc_harvest_counts *counts);
/* Ends the batch like fc_batch_end, and adds what it has stored to `counts` and `harvest->deleted`.
 * A held change does not make its key the catalogue's. `batch` may be NULL if `err` is an error. */
enum fc_err fc_harvest_end_batch(const struct fc_harvest *harvest, struct fc_batch *batch,
                                 enum fc_err err, struct fc_harvest_counts *counts);

/* Without a prefix, only this catalogue's entries are deleted
 * (node/ingest/import/attribution.h). Errors are those of the calls to the node. The graph is sorted. Entries that
 * were published in another way than by an import are never deleted, nor are those that the
 * catalogue still lists. */
enum fc_err fc_harvest_run(const struct fc_harvest *harvest, const struct fc_rdf *rdf,
                           struct fc_harvest_counts *counts);

/* What was imported, and what failed. */
struct fc_import_report {
    const struct fc_publisher *publisher;
    const struct fc_catalogue *catalogue;
    const struct fc_price_list *list; /* NULL unless the input is a price list */
    bool harvested;   /* from a source, which explains missing pages itself */
    const char *name; /* display name of the input */
    bool dry_run, keep;
    struct fc_faults faults; /* entries that failed */
    struct fc_harvest_counts counts;
    struct fc_harvest_names deleted, unattributed; /* as in struct fc_harvest */
};
void fc_import_report_finish(struct fc_import_report *report);
/* Writes the report as members of the open JSON object. */
void fc_import_report_json(struct fc_json *json, const struct fc_import_report *report);

#endif
