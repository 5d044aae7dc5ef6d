/* Typed literals: the lexical spaces of the XML Schema 1.1 datatypes that RDF uses, and the order
 * of SPARQL's "<" operator, extended to dates, times and durations. */
#ifndef FC_STORE_RDF_SHACL_LITERAL_XSD_H
#define FC_STORE_RDF_SHACL_LITERAL_XSD_H

#include "store/rdf/graph/rdf.h"
#include "store/rdf/shacl/literal/xsd_time.h"
#include "store/util/bytes.h"

enum fc_xsd_kind {
    FC_XSD_OTHER, /* not ordered: IRIs, ill-formed literals, unknown datatypes */
    FC_XSD_STRING,
    FC_XSD_BOOLEAN,
    FC_XSD_INSTANT,
    FC_XSD_DURATION,
    FC_XSD_INTEGER, /* the numeric kinds come last, in the order of type promotion */
    FC_XSD_DECIMAL,
    FC_XSD_FLOAT,
    FC_XSD_DOUBLE,
};

struct fc_xsd_value {
    enum fc_xsd_kind kind;
    struct fc_span text; /* borrowed */
    unsigned parts;      /* which parts an instant has: FC_XSD_YEAR and so on */
    struct fc_xsd_time time;
};

/* Prepares a term for comparison. Returns false only for a literal that is not valid for its
 * datatype. The term's text must end with a NUL, as the terms of a graph do. */
bool fc_xsd_parse(const struct fc_rdf_term *term, struct fc_xsd_value *value);
enum fc_xsd_order fc_xsd_compare(const struct fc_xsd_value *a, const struct fc_xsd_value *b);

#endif
