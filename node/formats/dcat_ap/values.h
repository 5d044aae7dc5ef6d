/* Values as DCAT-AP 3.0.1 wants them, out of those that people write: dates, numbers, file types.
 */
#ifndef FC_NODE_FORMATS_DCAT_AP_VALUES_H
#define FC_NODE_FORMATS_DCAT_AP_VALUES_H

#include "node/formats/dcat_ap/rules.h"
#include "store/rdf/graph/rdf.h"

enum fc_dcat_verdict {
    FC_DCAT_FITS,
    FC_DCAT_REPLACED,  /* what takes its place says the same */
    FC_DCAT_SHORTENED, /* it says less: a media type without its parameters */
    FC_DCAT_UNFIT,
};
enum { FC_DCAT_ROOM_BYTES = 2048 };
/* Whether a value fits a rule of this kind; or what takes its place, whose texts lie in `term` or
 * in `room`. FC_DCAT_ANY and FC_DCAT_RESOURCE are for who knows the graph. */
enum fc_dcat_verdict fc_dcat_value_fit(enum fc_dcat_value kind, const struct fc_rdf_term *term,
                                       struct fc_rdf_term *instead, char room[FC_DCAT_ROOM_BYTES]);

#endif
