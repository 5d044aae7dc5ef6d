/* XML namespace scopes (Namespaces in XML 1.0), for a parser that tolerates undeclared prefixes. */
#ifndef FC_STORE_RDF_PARSE_XML_NAMES_H
#define FC_STORE_RDF_PARSE_XML_NAMES_H

#include "store/util/bytes.h"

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

#endif
