/* Localised names of languages and entry kinds, in the European languages: "Deutsch", "allemand"
 * and "tedesco" are "de", and "Datensatz" is a dataset. */
#ifndef FC_STORE_UTIL_TEXT_VALUE_NAME_H
#define FC_STORE_UTIL_TEXT_VALUE_NAME_H

#include "store/util/bytes.h"

/* Returns the ISO 639-1 code of the language with this name, or NULL. */
const char *fc_language_named(struct fc_span text);

/* Returns the facet value of the entry kind with this name, or NULL. */
const char *fc_kind_named(struct fc_span text);

/* Returns the name list (name_list.h) of one value, counting from 0 through the languages and then
 * the kinds. Returns NULL after the last. */
const char *fc_value_names(size_t number);

#endif
