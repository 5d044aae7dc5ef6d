/* What the values of simple Dublin Core mean, by the conventions of OpenAIRE, COAR and DataCite. */
#ifndef FC_NODE_FORMATS_CONVERT_DATACITE_VALUES_H
#define FC_NODE_FORMATS_CONVERT_DATACITE_VALUES_H

#include "store/model/codes/codes.h"

/* Of dc:type. */
bool fc_oai_is_dataset_type(const char *type);

/* The property for a dc:date with a qualifier, such as an embargo's end; `*date` moves past the
 * qualifier. NULL for a date without one, and dct:date for any other text. */
const char *fc_oai_date_property(const char **date);

/* Of dc:rights. A text has a licence if it is its name or contains its URL; else NULL. */
bool fc_oai_is_license_url(const char *url);
const struct fc_code *fc_oai_license_in(const char *text);

#endif
