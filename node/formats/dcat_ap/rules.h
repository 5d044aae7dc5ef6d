/* The constraints of DCAT-AP 3.0.1 as a table. */
#ifndef FC_NODE_FORMATS_DCAT_AP_RULES_H
#define FC_NODE_FORMATS_DCAT_AP_RULES_H

#include <stddef.h>

enum fc_dcat_value {
    FC_DCAT_ANY,
    FC_DCAT_NODE, /* an IRI or a blank node */
    FC_DCAT_IRI,
    FC_DCAT_LITERAL,
    FC_DCAT_NAME,     /* a text; an IRI is as good */
    FC_DCAT_MEDIA,    /* a media type of IANA's, by its IRI */
    FC_DCAT_FORMAT,   /* a file type of the EU's vocabulary, or a media type */
    FC_DCAT_LANGUAGE, /* a language of the EU's vocabulary */
    FC_DCAT_DATE,     /* xsd:date, dateTime, gYear or gYearMonth */
    FC_DCAT_DECIMAL,
    FC_DCAT_DURATION,
    FC_DCAT_COUNT, /* xsd:nonNegativeInteger */
    FC_DCAT_HEX,
    FC_DCAT_RESOURCE, /* a catalogue, dataset, data service or series */
};
struct fc_dcat_name { /* with a prefix of store/rdf/graph/names.h: "dct:title" */
    const char *text;
    size_t len;
};
struct fc_dcat_rule {
    struct fc_dcat_name type, property;
    unsigned min, max; /* max 0: any number */
    enum fc_dcat_value value;
};
const struct fc_dcat_rule *fc_dcat_rule_at(size_t index); /* all of them; NULL at the end */

#endif
