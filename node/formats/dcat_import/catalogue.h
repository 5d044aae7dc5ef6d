/* Catalogue graph, assembled from pages that were saved to files or fetched from a portal. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_CATALOGUE_H
#define FC_NODE_FORMATS_DCAT_IMPORT_CATALOGUE_H

#include "node/formats/dcat_import/generated_iris.h"
#include "node/formats/dcat_import/inventory.h"
#include "node/formats/dcat_import/pagination.h"
#include "node/formats/hazards/findings.h"
#include "store/rdf/contexts/contexts.h"
#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/parse/read.h"
#include "store/rdf/parse/source_locations.h"
#include "store/util/arena.h"

struct fc_price_list; /* node/formats/lists/price_list.h */

/* A zeroed struct is an empty catalogue. Set the first five members before adding a page. */
struct fc_catalogue {
    struct fc_contexts contexts; /* the known JSON-LD contexts */
    bool strict;                 /* reject a page that needs repairs or omissions */
    bool allows_lost_keys;       /* see lost_keys.h; only for callers that publish nothing */
    /* Whether the user has chosen who may read the entries. If not, spreadsheet rows that are
     * marked as restricted are a hazard. */
    bool audience_stated;
    struct fc_rdf_lines *lines; /* receives each statement's source line; may be NULL */
    struct fc_price_list *list; /* borrowed; only the harvesters of price lists use it */

    struct fc_rdf *rdf;                 /* the statements of all pages so far */
    struct fc_rdf_diagnostics odds;     /* diagnostics: values that were repaired or skipped */
    struct fc_dcat_pages pages;         /* whether pages are missing; set on closing */
    struct fc_inventory inventory;      /* the source's list of records, to detect deletions */
    struct fc_dcat_generated generated; /* the IRIs given to entries without one; set on closing */
    struct fc_arena file_names;         /* of files in archives, for the diagnostics */
    uint64_t unread_files;              /* invalid files in archives, or records of a list */
    /* The data.json of a DKAN portal may give the default "http://dkan/" as its address. Its keys
     * are then made from the portal's real host, and this is their prefix. Otherwise it is "". */
    char dkan_prefix[300];
    /* The input was converted from a format other than DCAT. It may then be just a few records, not
     * a whole catalogue. */
    bool converted;
    bool has_rows; /* it was converted from a sheet or a price list */
    /* The hazards of those rows, if the caller has set `is_reviewed`. Otherwise they are
     * diagnostics. */
    bool is_reviewed;
    struct fc_hazard_findings findings;
    bool has_lost_keys; /* a page was accepted only because of `allows_lost_keys` */
};

/* Parses a page into the graph, like fc_rdf_read. If `syntax` is 0, it is detected from the name or
 * content, and FC_E_ARG means that this failed. `name` and `base`, which may be NULL, are borrowed
 * for the catalogue's lifetime. A page that loses keys (lost_keys.h) gives FC_E_FORMAT. */
enum fc_err fc_catalogue_add(struct fc_catalogue *catalogue, const char *name,
                             enum fc_rdf_syntax syntax, struct fc_span bytes, const char *base,
                             struct fc_error *error);

/* Notes that a converter omits something on purpose, such as "a deleted record". */
void fc_catalogue_report_omission(struct fc_catalogue *catalogue, const char *what);

/* Prepares the graph for importing; call it after the last page. It sorts the graph, supplies the
 * classes and IRIs that entries lack, and turns sub-catalogues into entries. May return FC_E_BOUND
 * or FC_E_NOMEM. */
enum fc_err fc_catalogue_close(struct fc_catalogue *catalogue);

/* Whether a page used a JSON-LD context that was unavailable. Entries may then seem absent only
 * because they were not understood. */
bool fc_catalogue_lacks_context(const struct fc_catalogue *catalogue);

/* Whether entries may seem absent because of a missing context or an invalid file in an archive. */
bool fc_catalogue_has_gaps(const struct fc_catalogue *catalogue);
void fc_catalogue_finish(struct fc_catalogue *catalogue);

#endif
