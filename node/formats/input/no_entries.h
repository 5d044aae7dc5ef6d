/* Says what a catalogue holds if it was read, but has no entries. */
#ifndef FC_NODE_FORMATS_INPUT_NO_ENTRIES_H
#define FC_NODE_FORMATS_INPUT_NO_ENTRIES_H

#include "node/formats/dcat_import/catalogue.h"

/* Writes the message, and returns `out`. Call it after fc_catalogue_close. */
char *fc_no_entries_explain(const struct fc_catalogue *catalogue, char *out, size_t size);

#endif
