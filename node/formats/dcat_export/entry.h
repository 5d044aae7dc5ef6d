/* One entry of the catalogue as statements of DCAT. */
#ifndef FC_NODE_FORMATS_DCAT_EXPORT_ENTRY_H
#define FC_NODE_FORMATS_DCAT_EXPORT_ENTRY_H

#include "node/formats/dcat_export/export.h"
#include "node/formats/dcat_export/statements.h"

enum { FC_DCAT_WHOLE_BYTES_MAX = 128 * 1024 * 1024 }; /* of an entry with all its parts */

/* Fills an empty graph with the entry's own statements if it is DCAT, else with those that its
 * description maps to. `contexts`: NULL: those in the program. The graph is not sorted.
 * FC_E_NOMEM. */
enum fc_err fc_dcat_entry_describe(struct fc_rdf *rdf,
                                   const struct fc_dcat_entry *entry,
                                   const struct fc_contexts *contexts);

/* Removes the statements that mention a part (store/core/record/part.h), and sorts the graph. */
void fc_dcat_entry_drop_part_references(struct fc_rdf *rdf);

/* The catalogue's property that lists a node of the graph: "dcat:dataset" and so on, in full; NULL
 * for one that no property lists. *record: whether the node may have a dcat:CatalogRecord. */
const char *fc_dcat_entry_listed(const struct fc_rdf *rdf, fc_rdf_id node, bool *record);

#endif
