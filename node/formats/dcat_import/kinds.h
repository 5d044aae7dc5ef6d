/* Classification of a catalogue's nodes. To classify many nodes, look up the term ids of the
 * relevant vocabulary once and reuse them. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_KINDS_H
#define FC_NODE_FORMATS_DCAT_IMPORT_KINDS_H

#include "store/rdf/graph/rdf.h"

/* What a node is, as bit flags. */
enum fc_dcat_kind_flags {
    FC_DCAT_IS_DESCRIBED = 1, /* it is the subject of a statement */
    FC_DCAT_IS_ENTRY = 2,     /* a dataset, service or the like that becomes an entry */
    FC_DCAT_IS_CATALOGUE = 4,
    FC_DCAT_IS_LISTING_CATALOGUE = 8, /* a catalogue that lists resources or records */
    FC_DCAT_IS_RECORD = 16,           /* a catalogue record */
    FC_DCAT_IS_CONCEPT = 32,          /* a SKOS concept or concept scheme */
};

/* The term ids of the classes and properties that decide a node's kind. An id is FC_RDF_NONE if the
 * graph does not have the term. */
struct fc_dcat_names {
    /* In order: rdf:type, dcat:inCatalog, dcat:Catalog, dcat:CatalogRecord, the classes of entries,
     * the two SKOS classes, and the properties with which a catalogue lists things. */
    fc_rdf_id type, in_catalogue, catalogue, record, entries[4], concepts[2], lists[5];
};

void fc_dcat_names_find(const struct fc_rdf *rdf, struct fc_dcat_names *names);

/* Returns a node's fc_dcat_kind_flags. `triples` are all the statements that have it as their
 * subject. */
uint8_t fc_dcat_kind_of(const struct fc_rdf *rdf, const struct fc_dcat_names *names,
                        const struct fc_rdf_triple *triples, size_t count);

/* Classifies every term of a sorted graph, one byte each. Free the result with fc_spill_free.
 * Returns NULL if out of memory. */
uint8_t *fc_dcat_kinds(const struct fc_rdf *rdf);

#endif
