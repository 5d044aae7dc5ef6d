/* Dates, times and durations of XML Schema 1.1 Part 2: lexical forms and their partial order. */
#ifndef FC_STORE_RDF_SHACL_LITERAL_XSD_TIME_H
#define FC_STORE_RDF_SHACL_LITERAL_XSD_TIME_H

#include <stdint.h>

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
    int64_t months; /* of a duration */
    /* For a duration, these hold its days and time. For an instant, they count from 1 March of the
     * year 0, in UTC if the instant has a time zone. An attosecond is 10^-18 seconds. */
    int64_t seconds, attoseconds;
    bool has_zone;
    bool huge; /* valid, but a number has over 11 digits: it is not ordered */
};

/* These return false if the text is not a lexical form of a datatype with these parts. */
bool fc_xsd_instant_parse(const char *text, unsigned parts, struct fc_xsd_time *out);
bool fc_xsd_duration_parse(const char *text, unsigned parts, struct fc_xsd_time *out);

enum fc_xsd_order fc_xsd_instant_compare(const struct fc_xsd_time *a, const struct fc_xsd_time *b);
enum fc_xsd_order fc_xsd_duration_compare(const struct fc_xsd_time *a, const struct fc_xsd_time *b);

#endif
