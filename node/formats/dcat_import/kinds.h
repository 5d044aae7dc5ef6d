/* What the nodes of a catalogue are. Whoever asks about all of them, and not about one, looks up
 * once under which numbers a graph has the words that tell it. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_KINDS_H
#define FC_NODE_FORMATS_DCAT_IMPORT_KINDS_H

#include "store/rdf/graph/rdf.h"

enum fc_dcat_harvester {                           /* a bit each */
                         FC_DCAT_IS_DESCRIBED = 1, /* something is said of it */
                         FC_DCAT_IS_ENTRY =
                             2, /* as fc_dcat_is_entry has it (node/formats/dcat_import/listed.h) */
                         FC_DCAT_IS_CATALOGUE = 4,
                         FC_DCAT_IS_FRAME = 8,    /* a catalogue that lists something */
                         FC_DCAT_IS_RECORD = 16,  /* of a catalogue */
                         FC_DCAT_IS_CONCEPT = 32, /* or a scheme of such */
};

struct fc_dcat_names { /* numbers; FC_RDF_NONE: the graph has no such word */
    fc_rdf_id type, in_catalogue, catalogue, record, entries[4], concepts[2], lists[5];
};
void fc_dcat_names_find(const struct fc_rdf *rdf, struct fc_dcat_names *names);

/* Of a node, by all of its statements. */
uint8_t fc_dcat_kind_of(const struct fc_rdf *rdf, const struct fc_dcat_names *names,
                        const struct fc_rdf_triple *of, size_t count);
/* Of every term of a sorted graph, one byte each; give it back with fc_spill_free. NULL: out of
 * memory. */
uint8_t *fc_dcat_kinds(const struct fc_rdf *rdf);

#endif
