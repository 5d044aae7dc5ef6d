#include "store/derived/offers/tables/watch_filters.h"

#include <stdlib.h>

#include "store/util/splitmix.h"

/* A name sets four bits of one 64-bit word. With five names to a word, about one lookup in a
 * hundred is a false positive. */
enum { BITS_PER_NAME = 4, NAMES_PER_WORD = 5 };

struct filter {
    uint64_t *words; /* NULL if the section has no filter */
    size_t word_count;
};

static struct filter *filter_of(const struct fc_watch_filters *filters, uint32_t section)
{
    if (section >= filters->sections.len / sizeof(struct filter))
        return nullptr;
    return (struct filter *)(void *)filters->sections.data + section;
}

static uint64_t *word_of(const struct filter *filter, uint32_t name)
{
    /* A name is a hash already. This scales it from 32 bits to the number of words. */
    return &filter->words[((uint64_t)name * filter->word_count) >> 32];
}

static uint64_t bits_of(uint32_t name)
{
    uint64_t random = fc_splitmix_scramble(name), bits = 0;
    for (unsigned i = 0; i < BITS_PER_NAME; i++, random /= 64)
        bits |= (uint64_t)1 << (random % 64);
    return bits;
}

void fc_watch_filters_finish(struct fc_watch_filters *filters)
{
    for (uint32_t section = 0; filter_of(filters, section); section++)
        free(filter_of(filters, section)->words);
    fc_buf_finish(&filters->sections);
}

void fc_watch_filters_validate(struct fc_watch_filters *filters, uint64_t epoch, uint32_t batches)
{
    if (filters->epoch != epoch || filters->batches != batches)
        fc_watch_filters_finish(filters);
    filters->epoch = epoch;
    filters->batches = batches;
}

void fc_watch_filters_drop(struct fc_watch_filters *filters, uint32_t doc)
{
    struct filter *filter = filter_of(filters, doc >> FC_WATCH_SECTION_BITS);
    if (filter) {
        free(filter->words);
        *filter = (struct filter){};
    }
}

bool fc_watch_filters_has(const struct fc_watch_filters *filters, uint32_t section)
{
    const struct filter *filter = filter_of(filters, section);
    return filter && filter->words;
}

void fc_watch_filters_set(struct fc_watch_filters *filters, uint32_t section, struct fc_span names)
{
    while (!filter_of(filters, section) && !filters->sections.failed)
        fc_buf_append(&filters->sections, &(struct filter){}, sizeof(struct filter));
    struct filter *filter = filter_of(filters, section);
    if (!filter)
        return;

    const size_t count = names.len / sizeof(uint32_t);
    free(filter->words);
    filter->word_count = (count / NAMES_PER_WORD) + 1;
    filter->words = calloc(filter->word_count, sizeof *filter->words);
    for (size_t i = 0; i < count && filter->words; i++) {
        uint32_t name;
        memcpy(&name, names.data + (i * sizeof name), sizeof name);
        *word_of(filter, name) |= bits_of(name);
    }
}

bool fc_watch_filters_may_match(const struct fc_watch_filters *filters, uint32_t section,
                                const uint32_t *names, size_t count)
{
    if (!fc_watch_filters_has(filters, section))
        return true;
    const struct filter *filter = filter_of(filters, section);
    for (size_t i = 0; i < count; i++) {
        const uint64_t bits = bits_of(names[i]);
        if ((*word_of(filter, names[i]) & bits) == bits)
            return true;
    }
    return false;
}
