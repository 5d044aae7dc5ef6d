/* Bloom filters of the stored watch lists, one for each section of 1,024 document numbers. After a
 * small change, only the sections that may watch a changed name are read, instead of every list in
 * the catalogue.
 *
 * The filters are a cache in memory, of about 12 bytes for each offer that has links. A section
 * without one is simply read. */
#ifndef FC_STORE_DERIVED_OFFERS_TABLES_WATCH_FILTERS_H
#define FC_STORE_DERIVED_OFFERS_TABLES_WATCH_FILTERS_H

#include "store/util/bytes.h"

enum { FC_WATCH_SECTION_BITS = 10 };

struct fc_watch_filters { /* all zero is empty */
    /* The filters describe the lists of this build of the index, after this many stored batches. */
    uint64_t epoch;
    uint32_t batches;
    struct fc_buf sections; /* private */
};

void fc_watch_filters_finish(struct fc_watch_filters *filters);

/* Drops all filters unless they describe this state of the index. */
void fc_watch_filters_validate(struct fc_watch_filters *filters, uint64_t epoch, uint32_t batches);

/* Drops the filter of a document's section. Call it when the document's watch list is written. */
void fc_watch_filters_drop(struct fc_watch_filters *filters, uint32_t doc);

bool fc_watch_filters_has(const struct fc_watch_filters *filters, uint32_t section);

/* Makes a section's filter from all names on its lists, as an array of uint32_t. If memory runs
 * out, the section stays without one. */
void fc_watch_filters_set(struct fc_watch_filters *filters, uint32_t section, struct fc_span names);

/* Returns false only if no list in the section has any of these names. */
bool fc_watch_filters_may_match(const struct fc_watch_filters *filters, uint32_t section,
                                const uint32_t *names, size_t count);

#endif
