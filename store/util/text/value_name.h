/* Localised names of languages and entry kinds, in the European languages: "Deutsch", "allemand"
 * and "tedesco" are "de", and "Datensatz" is a dataset. */
#ifndef FC_STORE_UTIL_TEXT_VALUE_NAME_H
#define FC_STORE_UTIL_TEXT_VALUE_NAME_H

#include "store/util/bytes.h"

/* The ISO 639-1 code, and the kind's facet value. NULL: unknown name. */
const char *fc_language_named(struct fc_span text);
const char *fc_kind_named(struct fc_span text);
/* All names of both, as in store/util/text/name_list.h; `number` counts from 0, NULL after the
 * last. */
const char *fc_value_names(size_t number);

#endif
