/* What the files of store/rdf/parse share with each other only. */
#ifndef FC_STORE_RDF_PARSE_XML_INTERNAL_H
#define FC_STORE_RDF_PARSE_XML_INTERNAL_H

#include "store/rdf/parse/term_builder.h"
#include "store/util/bytes.h"

/* -- xml_names.c ------------------------------------------------------------------------------- */

struct fc_xml_binding {
    char *prefix, *iri; /* owned */
    unsigned depth;     /* of the element that declares it */
};
struct fc_xml_names { /* all zero is empty */
    struct fc_xml_binding *bindings;
    size_t count, cap;
};
void fc_xml_names_finish(struct fc_xml_names *names);
/* FC_E_BOUND: thousands are in force already; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_xml_names_declare(struct fc_xml_names *names, struct fc_span prefix,
                                             const char *iri, unsigned depth);
/* Forgets what elements at this depth and below declared. */
void fc_xml_names_leave(struct fc_xml_names *names, unsigned depth);
/* NULL: not declared. */
const char *fc_xml_names_find(const struct fc_xml_names *names, struct fc_span prefix);
/* Splits "dct:title"; `prefix` is empty if there is none. */
struct fc_span fc_xml_local(const char *name, struct fc_span *prefix);

/* -- xml_attributes.c -------------------------------------------------------------------------- */

struct fc_xml_attribute { /* a property attribute; borrowed from the input and from `names` */
    const char *ns, *value;
    struct fc_span local;
};
struct fc_xml_attributes { /* of one element; NULL where absent */
    const char *id, *about, *node_id, *resource, *datatype, *parse_type;
    struct fc_xml_attribute *said; /* owned */
    size_t count;
};
/* Classifies a NULL-terminated list of names and values into a zeroed struct; always free `said`.
 * Invalid attributes are reported. FC_E_FORMAT with the fault, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_xml_attributes_sort(struct fc_rdf_reader *reader,
                                               const struct fc_xml_names *names, const char **given,
                                               struct fc_xml_attributes *attributes);
/* Splits "dct:title" into namespace and local name; if there is no namespace, *ns is NULL and that
 * is reported. `element`: the default namespace applies. FC_E_FORMAT. */
FC_MUST_USE enum fc_err fc_xml_namespace(struct fc_rdf_reader *reader,
                                         const struct fc_xml_names *names, const char *name,
                                         bool element, const char **ns, struct fc_span *local);
/* Whether a name is rdf:`word`; whether it is a syntax term, neither class nor property. */
bool fc_xml_is_rdf(const char *ns, struct fc_span local, const char *word);
bool fc_xml_is_grammar(const char *ns, struct fc_span local);
/* Reports skipped input; in strict mode that is an error. */
FC_MUST_USE enum fc_err fc_xml_odd(struct fc_rdf_reader *reader, const char *name,
                                   const char *what);

/* -- xml_grammar.c ----------------------------------------------------------------------------- */

struct fc_xml_grammar;
/* FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_xml_grammar_create(struct fc_rdf_reader *reader,
                                              struct fc_xml_grammar **grammar);
void fc_xml_grammar_destroy(struct fc_xml_grammar *grammar); /* NULL is fine */

/* Each returns FC_OK or a fatal error: FC_E_FORMAT and FC_E_BOUND with the fault, FC_E_NOMEM.
 * `attributes`: alternating names and values, ending with NULL. */
FC_MUST_USE enum fc_err fc_xml_grammar_start(struct fc_xml_grammar *grammar, unsigned line,
                                             const char *name, const char **attributes);
FC_MUST_USE enum fc_err fc_xml_grammar_end(struct fc_xml_grammar *grammar, const char *name);
FC_MUST_USE enum fc_err fc_xml_grammar_text(struct fc_xml_grammar *grammar, unsigned line,
                                            struct fc_span text);
void fc_xml_grammar_comment(struct fc_xml_grammar *grammar, const char *text);
void fc_xml_grammar_instruction(struct fc_xml_grammar *grammar, const char *target,
                                const char *data);
/* Whether no element is open. */
bool fc_xml_grammar_is_outside(const struct fc_xml_grammar *grammar);
/* Of the current position. */
unsigned fc_xml_grammar_line(const struct fc_xml_grammar *grammar);

/* -- xml_literal.c ----------------------------------------------------------------------------- */

struct fc_xml_literal { /* all zero is empty */
    struct fc_buf text; /* at most one byte longer than the limit for a term */
    struct fc_xml_names shown;
};
void fc_xml_literal_finish(struct fc_xml_literal *literal);
/* These take the arguments of expat's handlers; `depth` as in `names`. */
FC_MUST_USE enum fc_err fc_xml_literal_start(struct fc_xml_literal *literal,
                                             const struct fc_xml_names *names, const char *name,
                                             const char **attributes, unsigned depth);
void fc_xml_literal_end(struct fc_xml_literal *literal, const char *name, unsigned depth);
void fc_xml_literal_text(struct fc_xml_literal *literal, struct fc_span text);
void fc_xml_literal_comment(struct fc_xml_literal *literal, const char *text);
void fc_xml_literal_instruction(struct fc_xml_literal *literal, const char *target,
                                const char *data);

#endif
