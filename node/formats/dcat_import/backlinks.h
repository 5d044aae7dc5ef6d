/* Back links in a catalogue that is being split into one document per entry.
 *
 * A node is "shared" if several statements lead to it, as with the publisher of many datasets. A
 * back link is a statement with which a shared node points back at an entry or a distribution:
 *
 * <dataset1> dct:publisher <city> .
 * <city> foaf:made <dataset1>, <dataset2>, ... .
 *
 * A shared node's statements are copied into every entry that refers to it. Copying all its back
 * links too would take quadratic space, and one new dataset would change all others. Each entry
 * therefore gets only the back links that point to itself or to its distributions. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_BACKLINKS_H
#define FC_NODE_FORMATS_DCAT_IMPORT_BACKLINKS_H

#include "store/rdf/graph/rdf.h"

/* A run of back links: adjacent statements of the graph with the same subject and property. */
struct fc_dcat_backlink_run {
    const struct fc_rdf_triple *first;
    size_t count;
};

/* All back links of a graph. A zeroed struct is empty. It is valid until the graph changes. */
struct fc_dcat_backlinks {
    struct fc_dcat_backlink_run *runs; /* in the order of the graph's statements */
    size_t count, cap;
    uint8_t *flags; /* indexed by term id; backlinks.c defines the bits */
};

/* Finds the back links in a sorted graph, by examining each property of each shared node. If the
 * property has few values, each entry or distribution among them that refers to the node gives a
 * run of one statement. If it has many values, and any is an entry or a distribution, they all form
 * one run without further checks.
 *
 * `kinds` is the classification of the graph's terms by fc_dcat_kinds. May return FC_E_NOMEM. */
enum fc_err fc_dcat_backlinks_find(const struct fc_rdf *rdf, const uint8_t *kinds,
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
