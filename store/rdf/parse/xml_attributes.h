/* RDF/XML name resolution and attribute classification. */
#ifndef FC_STORE_RDF_PARSE_XML_ATTRIBUTES_H
#define FC_STORE_RDF_PARSE_XML_ATTRIBUTES_H

#include "store/rdf/parse/take.h"
#include "store/rdf/parse/xml_names.h"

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

#endif
