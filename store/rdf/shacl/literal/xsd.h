/* Typed literals: the lexical spaces of the XML Schema 1.1 datatypes that RDF uses, and the order
 * of SPARQL's "<" operator, extended to dates, times and durations. */
#ifndef FC_STORE_RDF_SHACL_LITERAL_XSD_H
#define FC_STORE_RDF_SHACL_LITERAL_XSD_H

#include "store/rdf/graph/rdf.h"
#include "store/util/bytes.h"

enum fc_xsd_order { FC_XSD_LESS, FC_XSD_EQUAL, FC_XSD_GREATER, FC_XSD_UNORDERED };

/* Flags for the parts that a datatype has. For a duration, FC_XSD_MONTH allows years and months,
 * and FC_XSD_DAY allows days and the time. */
enum {
    FC_XSD_YEAR = 1,
    FC_XSD_MONTH = 2,
    FC_XSD_DAY = 4,
    FC_XSD_CLOCK = 8,
    FC_XSD_ZONE = 16, /* the time zone is required */
};

/* An instant (a date, a time or both) or a duration. */
struct fc_xsd_time {
    int64_t months;               /* of a duration */
    int64_t seconds, attoseconds; /* an instant's are in UTC, if it has a zone */
    bool has_zone;
    bool huge; /* valid, but a number has over 11 digits: it is not ordered */
};

/* These return false if the text is not a lexical form of a datatype with these parts. */
bool fc_xsd_instant_parse(const char *text, unsigned parts, struct fc_xsd_time *out);
bool fc_xsd_duration_parse(const char *text, unsigned parts, struct fc_xsd_time *out);

enum fc_xsd_order fc_xsd_instant_compare(const struct fc_xsd_time *a, const struct fc_xsd_time *b);
enum fc_xsd_order fc_xsd_duration_compare(const struct fc_xsd_time *a, const struct fc_xsd_time *b);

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
    unsigned parts;      /* of an instant */
    struct fc_xsd_time time;
};

/* Prepares a term for comparison. Returns false only for a literal that is not valid for its
 * datatype. The term's text must end with a NUL, as the terms of a graph do. */
bool fc_xsd_parse(const struct fc_rdf_term *term, struct fc_xsd_value *value);
enum fc_xsd_order fc_xsd_compare(const struct fc_xsd_value *a, const struct fc_xsd_value *b);

#endif
