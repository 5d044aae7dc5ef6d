/* Prefixed names for messages: "dct:title" instead of its IRI. */
#ifndef FC_STORE_RDF_SHACL_REPORT_SHORT_NAMES_H
#define FC_STORE_RDF_SHACL_REPORT_SHORT_NAMES_H

#include "store/util/bytes.h"

enum { FC_SHORT_NAMES = 128 }; /* further declarations are ignored: their IRIs are shown in full */

/* The prefixes that were learnt from files. A zeroed struct is empty. The well-known prefixes
 * (store/rdf/graph/names.h) can be used without being learnt. */
struct fc_short_names {
    struct {
        char prefix[32], ns[160];
    } declared[FC_SHORT_NAMES];
    size_t count;
};

/* Adds the prefixes that a Turtle, RDF/XML or JSON-LD text declares. A prefix keeps its first
 * meaning, and a namespace that has a well-known prefix keeps that. */
void fc_short_names_learn(struct fc_short_names *names, struct fc_span text);

/* If a known prefix fits `iri`, appends the prefixed name and returns true. Otherwise appends
 * nothing, and returns false. `names` may be NULL. */
bool fc_short_names_put(struct fc_buf *out, const struct fc_short_names *names, struct fc_span iri);

#endif
