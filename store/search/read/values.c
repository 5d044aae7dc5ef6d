#include "store/search/read/values.h"

#include <stdlib.h>
#include <string.h>

#include "store/search/read/facet_cache.h"

struct kept {
    uint8_t *text; /* NULL: not kept */
    uint32_t len;
};
struct fc_values {
    uint64_t number; /* of the commit */
    struct kept *lists[FC_FACETS];
    uint32_t caps[FC_FACETS];
    struct fc_cache_claim claim;   /* of the texts */
    struct fc_facet_cache *by_doc; /* outlasts the commit */
};

static void forget_texts(struct fc_values *values)
{
    for (unsigned facet = 0; facet < FC_FACETS; facet++) {
        for (uint32_t i = 0; i < values->caps[facet]; i++)
            free(values->lists[facet][i].text);
        free(values->lists[facet]);
    }
    fc_cache_claim_set(&values->claim, 0);
    *values = (struct fc_values){.by_doc = values->by_doc};
}

void fc_values_destroy(struct fc_values *values)
{
    if (!values)
        return;
    forget_texts(values);
    fc_facet_cache_destroy(values->by_doc);
    free(values);
}

bool fc_run_value_text(const struct fc_search_run *run, unsigned facet, uint32_t number,
                       struct fc_span *text)
{
    const struct fc_values *values = run->memory->values;
    if (!values || run->number == 0 || values->number != run->number ||
        number >= values->caps[facet] || !values->lists[facet][number].text)
        return false;
    *text = fc_span(values->lists[facet][number].text, values->lists[facet][number].len);
    return true;
}

static struct fc_values *of_commit(struct fc_search_run *run)
{
    struct fc_query_memory *memory = run->memory;
    if (memory->values && memory->values->number == run->number)
        return memory->values;
    if (memory->values)
        forget_texts(memory->values);
    else
        memory->values = calloc(1, sizeof *memory->values);
    if (memory->values)
        memory->values->number = run->number;
    return memory->values;
}

struct fc_facet_cache *fc_run_facet_cache(struct fc_search_run *run)
{
    struct fc_values *values = run->memory->values ? run->memory->values : of_commit(run);
    if (values && !values->by_doc)
        values->by_doc = fc_facet_cache_create(run->replica->budget);
    return values ? values->by_doc : NULL;
}

static bool reach(struct fc_values *values, unsigned facet, uint32_t number)
{
    uint32_t cap = values->caps[facet] ? values->caps[facet] : 64;
    while (cap <= number)
        cap *= 2;
    if (cap == values->caps[facet])
        return true;
    struct kept *list = realloc(values->lists[facet], cap * sizeof *list);
    if (!list)
        return false;
    memset(list + values->caps[facet], 0, (cap - values->caps[facet]) * sizeof *list);
    values->lists[facet] = list;
    values->caps[facet] = cap;
    return true;
}

void fc_run_keep_value(struct fc_search_run *run, unsigned facet, uint32_t number,
                       struct fc_span text)
{
    struct fc_values *values =
        run->number > 0 && number < FC_VALUES_NUMBERS_MAX ? of_commit(run) : NULL;
    if (!values || !reach(values, facet, number))
        return;
    struct kept *kept = &values->lists[facet][number];
    uint8_t *copy = kept->text ? NULL : malloc(text.len + 1);
    if (!copy)
        return;
    if (text.len > 0)
        memcpy(copy, text.data, text.len);
    *kept = (struct kept){copy, (uint32_t)text.len};
    values->claim.budget = run->replica->budget;
    fc_cache_claim_set(&values->claim, values->claim.bytes + sizeof *kept + text.len);
}
