/* Maps the names of RDF properties and classes to the meanings that fedcat gives them (terms.h).
 * For example, dct:title and schema:name both mean FC_PROP_TITLE.
 *
 * Each vocabulary has a table, which a name's namespace selects. A name without an IRI, or in a
 * namespace without a table, is looked up in the fallback table, which goes by the name alone.
 *
 * A dialect is a format that is recognised by the shape of a document, and not by a namespace. Its
 * table applies only when the caller asks for it. */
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
    /* The namespaces, separated by spaces and without "http:" or "https:". A final "*" matches
     * every version. The string is empty for a dialect and for the fallback table. */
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

/* Returns the meaning of a class, or FC_CLASS_UNKNOWN.
 *
 * Never add a class to the tables. The result decides which of the governors' rules apply to an
 * entry, and all releases must agree on that. New classes belong in
 * store/model/description/subject.c. */
enum fc_term_class fc_vocabulary_class(const struct fc_stmt_name *name);

/* Like fc_vocabulary_property, but looks in the table of `dialect` first. */
struct fc_property_meaning fc_vocabulary_dialect_property(const struct fc_vocabulary *dialect,
                                                          const struct fc_stmt_name *name);

#endif
