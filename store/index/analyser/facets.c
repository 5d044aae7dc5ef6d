#include "store/index/analyser/facets.h"

#include "store/model/description/description.h"

#define CODES(list)  .has_codes = true, .codes = FC_CODES_##list
#define FROM(member) .source = offsetof(struct fc_description, member)
#define DEFINITION(id, name, alias, description, syntax, ...) [FC_FACET_##id] = {__VA_ARGS__},
const struct fc_facet_definition fc_facets[FC_FACETS] = {FC_FACET_TABLE(DEFINITION)};

enum fc_facet fc_facet_numbered(uint64_t number)
{
    unsigned facet = 0;
    while (facet < FC_FACETS && fc_facets[facet].number != number)
        facet++;
    return (enum fc_facet)facet;
}

uint32_t fc_facets_to_numbers(uint32_t facets)
{
    uint32_t numbers = 0;
    for (unsigned facet = 0; facet < FC_FACETS; facet++)
        numbers |= (facets >> facet & 1) << fc_facets[facet].number;
    return numbers;
}

uint32_t fc_facets_from_numbers(uint32_t numbers)
{
    uint32_t facets = 0;
    for (unsigned facet = 0; facet < FC_FACETS; facet++)
        facets |= (numbers >> fc_facets[facet].number & 1) << facet;
    return facets;
}
