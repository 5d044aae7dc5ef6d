/* Back links: statements with which a shared node, such as a publisher, lists the datasets or
 * distributions that refer to it. Copied into every entry, they would take quadratic space, and one
 * new dataset would change all others. Each entry therefore gets only those that point to itself.
 */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_BACKLINKS_H
#define FC_NODE_FORMATS_DCAT_IMPORT_BACKLINKS_H

#include "store/rdf/graph/rdf.h"

struct fc_dcat_backlink_run { /* adjacent statements with one subject and one property */
    const struct fc_rdf_triple *first;
    size_t count;
};

struct fc_dcat_backlinks { /* all zero is empty; valid until the graph changes */
    struct fc_dcat_backlink_run *runs;
    size_t count, cap;
    uint8_t *flags; /* per term */
};

/* Finds the back links in a sorted graph. A list is all values of one property of a shared node. In
 * a short list, each entry or distribution that refers back to the node is a run of one. A long
 * list that has any entry or distribution is a single run, without that check. `kinds` comes from
 * fc_dcat_kinds. May return FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_backlinks_find(const struct fc_rdf *rdf, const uint8_t *kinds,
                                               struct fc_dcat_backlinks *links);
void fc_dcat_backlinks_finish(struct fc_dcat_backlinks *links);

/* Returns the length of the run that starts at this statement of the graph, or 0 if none does. */
size_t fc_dcat_backlinks_at(const struct fc_dcat_backlinks *links,
                            const struct fc_rdf_triple *triple);

/* Returns the statement of a run that points to this entry or distribution, or NULL. */
const struct fc_rdf_triple *fc_dcat_backlink_to(const struct fc_dcat_backlinks *links,
                                                const struct fc_rdf *rdf,
                                                struct fc_dcat_backlink_run run, fc_rdf_id node);

#endif
