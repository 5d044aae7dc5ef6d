/* Maps properties and classes to their meanings, with one table for each vocabulary. A name without
 * an IRI, or in a namespace without a table, is looked up in the fallback table. */
#ifndef FC_STORE_MODEL_VOCABULARY_VOCABULARY_H
#define FC_STORE_MODEL_VOCABULARY_VOCABULARY_H

#include "store/model/document/statements.h"
#include "store/model/vocabulary/terms.h"

struct fc_vocabulary_row {
    int meaning;       /* enum fc_property or enum fc_term_class */
    const char *names; /* space-separated local names, the preferred first; NULL ends the table */
};

struct fc_vocabulary {
    const char *title;
    /* Space-separated, and without "http:" or "https:". A final "*" matches every version. Empty
     * for a dialect, whose names count only in documents that are recognised as its own. */
    const char *namespaces;
    const struct fc_vocabulary_row *properties, *classes; /* either may be NULL */
    bool complete; /* the table has all of its properties: any other name is a misspelling */
    bool plain;    /* it is also written as plain JSON, so its names extend the fallback table */
};

/* Returns the vocabularies in order of preference, the fallback table last, and then NULL. */
const struct fc_vocabulary *fc_vocabulary_at(size_t number);

struct fc_property_meaning {
    enum fc_property property;
    uint16_t rank; /* among properties of the same meaning, the lowest is preferred */
    bool misspelt; /* its vocabulary does not define it, but the intention is clear */
};

/* Returns FC_PROP_OTHER for an unknown name. All three lookups are thread-safe and take constant
 * time. */
struct fc_property_meaning fc_vocabulary_property(const struct fc_stmt_name *name);

/* Signed rules validate an entry by the kind of its class, and all releases must agree on that. So
 * no class may be added to the tables: store/model/description/subject.c has the later ones. */
enum fc_term_class fc_vocabulary_class(const struct fc_stmt_name *name);

/* As fc_vocabulary_property, in a document of a dialect (store/model/vocabulary/dialects.c). */
struct fc_property_meaning fc_vocabulary_dialect_property(const struct fc_vocabulary *dialect,
                                                          const struct fc_stmt_name *name);

#endif
