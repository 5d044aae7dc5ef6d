/* Entries that are missing from a source but were kept: in its report, and as text. Their keys are
 * stored only in the report's lists, which erasure empties. */
#ifndef FC_NODE_STATE_SOURCES_MISSING_ENTRIES_H
#define FC_NODE_STATE_SOURCES_MISSING_ENTRIES_H

#include <stdio.h>

#include "node/state/sources/source.h"

/* Adds the members about them to a harvest's report. */
void fc_source_missing_json(struct fc_json *json, char *const *keys, size_t count,
                            const char *reason);
/* Prints their number, the reason and the first keys from the last report, each line with `prefix`;
 * nothing if there are none. */
void fc_source_missing_print(const struct fc_home *home, const struct fc_source *source,
                             const char *prefix, FILE *out);

#endif
