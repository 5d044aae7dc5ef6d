/* Names and attributes of RDF/XML's elements, sorted by what they say. */
#ifndef FC_STORE_RDF_PARSE_XML_ATTRIBUTES_H
#define FC_STORE_RDF_PARSE_XML_ATTRIBUTES_H

#include "store/rdf/parse/take.h"
#include "store/rdf/parse/xml_names.h"

struct fc_xml_attribute { /* that is a statement; borrowed from what was given and from `names` */
    const char *ns, *value;
    struct fc_span local;
};
struct fc_xml_attributes { /* of one element; NULL where absent */
    const char *id, *about, *node_id, *resource, *datatype, *parse_type;
    struct fc_xml_attribute *said; /* owned */
    size_t count;
};
/* From name, value and so on to a NULL into one that is all zero; free `said` in any case. What has
 * no place is told. FC_E_FORMAT with the fault, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_xml_attributes_sort(struct fc_rdf_reader *reader,
                                               const struct fc_xml_names *names, const char **given,
                                               struct fc_xml_attributes *attributes);
/* The namespace of "dct:title" and what is behind the colon; *ns is NULL, and that is told, when
 * there is none. `element`: one without a prefix may have one. FC_E_FORMAT. */
FC_MUST_USE enum fc_err fc_xml_namespace(struct fc_rdf_reader *reader,
                                         const struct fc_xml_names *names, const char *name,
                                         bool element, const char **ns, struct fc_span *local);
/* Whether a name is rdf:`word`; whether it is a word of the grammar, neither class nor property. */
bool fc_xml_is_rdf(const char *ns, struct fc_span local, const char *word);
bool fc_xml_is_grammar(const char *ns, struct fc_span local);
/* Tells what is left out: in strict reading it is a fault. */
FC_MUST_USE enum fc_err fc_xml_odd(struct fc_rdf_reader *reader, const char *name,
                                   const char *what);

#endif
