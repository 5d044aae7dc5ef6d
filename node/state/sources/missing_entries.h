/* Reports the entries that a harvest no longer found in their source but did not delete, as JSON
 * and as text. Their keys are stored only in the harvest report, from which `fedcat erase` removes
 * them. */
#ifndef FC_NODE_STATE_SOURCES_MISSING_ENTRIES_H
#define FC_NODE_STATE_SOURCES_MISSING_ENTRIES_H

#include <stdio.h>

#include "node/state/sources/source.h"

/* Adds the number of missing entries, the reason and their keys to a harvest's open JSON object. */
void fc_source_missing_json(struct fc_json *json, char *const *keys, size_t count,
                            const char *reason);

/* Prints the number of missing entries, the reason and the first keys from the last report. Each
 * line begins with `prefix`. Prints nothing if no entry is missing. */
void fc_source_missing_print(const struct fc_home *home, const struct fc_source *source,
                             const char *prefix, FILE *out);

#endif
