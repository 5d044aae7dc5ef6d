/* Value normalisation for DCAT-AP 3.0.1: dates, numbers and file types. */
#ifndef FC_NODE_FORMATS_DCAT_AP_VALUES_H
#define FC_NODE_FORMATS_DCAT_AP_VALUES_H

#include "node/formats/dcat_ap/rules.h"
#include "store/rdf/graph/rdf.h"

enum fc_dcat_verdict {
    FC_DCAT_FITS,      /* the value is valid as it is */
    FC_DCAT_REPLACED,  /* it was converted to a valid replacement without loss */
    FC_DCAT_SHORTENED, /* it was converted, but lost a media type's parameters */
    FC_DCAT_UNFIT,     /* it is invalid and cannot be converted */
};

enum { FC_DCAT_ROOM_BYTES = 2048 }; /* the size of the buffer for a replacement's text */

/* Checks a value against the `kind` of value that DCAT-AP requires of its property. Provides a
 * replacement if needed, whose strings point into `term` or `buffer`. FC_DCAT_ANY and
 * FC_DCAT_RESOURCE (a catalogue, dataset, series or data service) always fit here: checking the
 * latter needs the graph, and is left to the caller. */
enum fc_dcat_verdict fc_dcat_value_fit(enum fc_dcat_value kind, const struct fc_rdf_term *term,
                                       struct fc_rdf_term *replacement,
                                       char buffer[FC_DCAT_ROOM_BYTES]);

#endif
