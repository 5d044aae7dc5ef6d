#include "store/index/analyser/facets.h"

#include "store/model/description/description.h"

#define CODES(list)  .has_codes = true, .codes = FC_CODES_##list
#define FROM(member) .source = offsetof(struct fc_description, member)
#define DEFINITION(id, name, alias, description, syntax, ...) [FC_FACET_##id] = {__VA_ARGS__},
const struct fc_facet_definition fc_facets[FC_FACETS] = {FC_FACET_TABLE(DEFINITION)};
