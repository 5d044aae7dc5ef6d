/* Internals of the RDF/XML parser, grouped by the file that implements them. xml.c runs expat and
 * passes its events to the "grammar", a state machine that turns them into statements. The `reader`
 * (term_builder.h) holds the target graph and collects problems. These are warnings in lenient
 * mode, and errors in strict mode. */
#ifndef FC_STORE_RDF_PARSE_XML_INTERNAL_H
#define FC_STORE_RDF_PARSE_XML_INTERNAL_H

#include "store/rdf/parse/term_builder.h"
#include "store/util/bytes.h"

/* -- xml_names.c ------------------------------------------------------------------------------- */

struct fc_xml_binding {
    char *prefix, *iri; /* owned */
    unsigned depth;     /* of the element that declares it */
};

/* The stack of namespace declarations in scope. A zeroed struct is an empty stack. */
struct fc_xml_names {
    struct fc_xml_binding *bindings;
    size_t count, cap;
};

void fc_xml_names_finish(struct fc_xml_names *names);

/* Adds a declaration, copying its strings. Returns FC_E_BOUND if 4,096 are in scope already, or
 * FC_E_NOMEM. */
enum fc_err fc_xml_names_declare(struct fc_xml_names *names, struct fc_span prefix, const char *iri,
                                 unsigned depth);

/* Removes the declarations of the element at `depth` and of the elements nested in it. */
void fc_xml_names_leave(struct fc_xml_names *names, unsigned depth);

/* Returns the namespace of a prefix, or NULL if it is not declared. The result is valid while its
 * declaration is in scope. */
const char *fc_xml_names_find(const struct fc_xml_names *names, struct fc_span prefix);

/* Returns the local part of a name such as "dct:title". `*prefix` is empty if there is none. */
struct fc_span fc_xml_split_name(const char *name, struct fc_span *prefix);

/* -- xml_attributes.c -------------------------------------------------------------------------- */

/* An attribute that states an RDF property, such as dct:title="x". Its strings are borrowed from
 * the input and the namespace stack. */
struct fc_xml_attribute {
    const char *ns, *value;
    struct fc_span local;
};

/* The attributes of one element. */
struct fc_xml_attributes {
    /* The values of rdf:ID, rdf:about, rdf:nodeID, rdf:resource, rdf:datatype and rdf:parseType.
     * Each is NULL if absent. */
    const char *id, *about, *node_id, *resource, *datatype, *parse_type;
    struct fc_xml_attribute *properties; /* the property attributes; the caller frees the array */
    size_t count;
};

/* Sorts an element's attributes into `*attributes`, which must be zeroed, and reports invalid ones.
 * `pairs` has alternating names and values, and ends with NULL. Free the array of properties even
 * after a failure. Returns FC_E_FORMAT with details in the reader, or FC_E_NOMEM. */
enum fc_err fc_xml_attributes_classify(struct fc_rdf_reader *reader,
                                       const struct fc_xml_names *names, const char **pairs,
                                       struct fc_xml_attributes *attributes);

/* Resolves a name such as "dct:title" to a namespace and a local name. The default namespace
 * applies only to elements. If there is no namespace, sets `*ns` to NULL and reports that, which in
 * strict mode returns FC_E_FORMAT. */
enum fc_err fc_xml_resolve_name(struct fc_rdf_reader *reader, const struct fc_xml_names *names,
                                const char *name, bool is_element, const char **ns,
                                struct fc_span *local);

/* Whether a name is rdf:`word`. */
bool fc_xml_is_rdf(const char *ns, struct fc_span local, const char *word);

/* Whether a name is a syntax term such as rdf:about, which can be neither a class nor a
 * property. */
bool fc_xml_is_syntax_term(const char *ns, struct fc_span local);

/* Reports skipped input; in strict mode that is an error. */
enum fc_err fc_xml_warn(struct fc_rdf_reader *reader, const char *name, const char *message);

/* -- xml_grammar.c ----------------------------------------------------------------------------- */

struct fc_xml_grammar;

/* The grammar borrows `reader`. Returns FC_E_NOMEM on failure; destroy the grammar even then. */
enum fc_err fc_xml_grammar_create(struct fc_rdf_reader *reader, struct fc_xml_grammar **out);
void fc_xml_grammar_destroy(struct fc_xml_grammar *grammar); /* NULL is fine */

/* The handlers of XML events. Their errors are fatal: FC_E_FORMAT or FC_E_BOUND with details in the
 * reader, or FC_E_NOMEM. `attributes` has alternating names and values, and ends with NULL. */
enum fc_err fc_xml_grammar_start(struct fc_xml_grammar *grammar, unsigned line, const char *name,
                                 const char **attributes);
enum fc_err fc_xml_grammar_end(struct fc_xml_grammar *grammar, const char *name);
enum fc_err fc_xml_grammar_text(struct fc_xml_grammar *grammar, unsigned line, struct fc_span text);
void fc_xml_grammar_comment(struct fc_xml_grammar *grammar, const char *text);
void fc_xml_grammar_instruction(struct fc_xml_grammar *grammar, const char *target,
                                const char *data);

/* Whether no element is open. */
bool fc_xml_grammar_is_outside(const struct fc_xml_grammar *grammar);

/* Returns the line of the element or text being processed. */
unsigned fc_xml_grammar_line(const struct fc_xml_grammar *grammar);

/* -- xml_literal.c ----------------------------------------------------------------------------- */

/* An XML literal being serialised. Start with a zeroed struct. */
struct fc_xml_literal {
    /* The output. It is cut off one byte past FC_RDF_TERM_BYTES_MAX, so that an overlong literal is
     * still recognised as too long. */
    struct fc_buf text;
    struct fc_xml_names declared; /* the namespaces in scope in `text` */
};

void fc_xml_literal_finish(struct fc_xml_literal *literal);

/* These append one XML event each, and take the arguments of expat's handlers. `depth` is that of
 * the element in the document. */
enum fc_err fc_xml_literal_start(struct fc_xml_literal *literal, const struct fc_xml_names *names,
                                 const char *name, const char **attributes, unsigned depth);
void fc_xml_literal_end(struct fc_xml_literal *literal, const char *name, unsigned depth);
void fc_xml_literal_text(struct fc_xml_literal *literal, struct fc_span text);
void fc_xml_literal_comment(struct fc_xml_literal *literal, const char *text);
void fc_xml_literal_instruction(struct fc_xml_literal *literal, const char *target,
                                const char *data);

#endif
