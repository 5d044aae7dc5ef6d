/* Detects a JSON-LD page that has keys which only a missing context could define. Any such key may
 * be a licence or a restriction, so entries that are made without it must not be published. A
 * missing context is harmless if the page can be read without it. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_LOST_KEYS_H
#define FC_NODE_FORMATS_DCAT_IMPORT_LOST_KEYS_H

#include "node/formats/dcat_import/catalogue.h"

/* What a catalogue held before a page was parsed into it. */
struct fc_lost_keys_mark {
    /* The counts of the diagnostics for unknown contexts and undefined keys, by slot. The last
     * count is that of the diagnostics which got no slot. */
    uint64_t contexts[FC_RDF_DIAGNOSTIC_KEPT + 1], keys[FC_RDF_DIAGNOSTIC_KEPT + 1];
    size_t statements, named_statements;
};

/* The catalogue must have a graph. */
struct fc_lost_keys_mark fc_lost_keys_mark(const struct fc_catalogue *catalogue);

/* Returns FC_E_FORMAT, with a message, if keys were lost since `before`. If the catalogue allows
 * that, sets its `has_lost_keys` instead. */
enum fc_err fc_lost_keys_check(struct fc_catalogue *catalogue,
                               const struct fc_lost_keys_mark *before, struct fc_error *error);

#endif
