/* Tells the provider which of the buyers' filters each offer passes, and what was not understood.
 */
#ifndef FC_NODE_INGEST_PUBLISH_FILTER_NOTES_H
#define FC_NODE_INGEST_PUBLISH_FILTER_NOTES_H

#include "node/ingest/publish/reporter.h"
#include "store/model/description/description.h"

/* Unless it is a dry run, only so many offers are listed, and as many that have unclear parts. */
enum { FC_FILTER_NOTES_MAX = 20 };

struct fc_filter_notes { /* start with a zeroed struct */
    bool lists_all;
    uint64_t offers, unclear_offers, unlisted_offers;
};

void fc_filter_notes_add(struct fc_filter_notes *notes, const struct fc_reporter *reporter,
                         const char *key, const struct fc_description *about);

/* The same for a document that has not been parsed. */
void fc_filter_notes_add_document(struct fc_filter_notes *notes, const struct fc_reporter *reporter,
                                  struct fc_span bytes);

/* Says how many offers were left out. */
void fc_filter_notes_close(const struct fc_filter_notes *notes, const struct fc_reporter *reporter);

#endif
