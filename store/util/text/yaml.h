/* Recognises YAML, so that a refusal can name it. */
#ifndef FC_STORE_UTIL_TEXT_YAML_H
#define FC_STORE_UTIL_TEXT_YAML_H

#include "store/util/bytes.h"

#define FC_YAML_REFUSAL                                                                            \
    "it is YAML, which is not supported, and neither are OpenAPI and publiccode.yml: describe "    \
    "the offer in JSON-LD, or in a spreadsheet (fedcat import --template)"

/* Whether a text starts with YAML's document marker, or with two lines of a mapping. */
bool fc_yaml_detect(struct fc_span text);

#endif
