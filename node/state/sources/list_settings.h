/* The settings of a source that is a price list, in the file mapping.json in its folder. */
#ifndef FC_NODE_STATE_SOURCES_LIST_SETTINGS_H
#define FC_NODE_STATE_SOURCES_LIST_SETTINGS_H

#include "node/formats/lists/price_list.h"
#include "node/state/sources/source.h"

/* The kinds of such sources: one with a mapping, one whose items are documents, and a file of
 * exchange rates. */
#define FC_SOURCE_KIND_MAPPED "mapped"
#define FC_SOURCE_KIND_OFFERS "offers"
#define FC_SOURCE_KIND_RATES  "rates"

bool fc_source_is_list(const struct fc_source *source);

struct fc_stored_list_settings {      /* all zero is empty */
    struct fc_list_settings settings; /* without `url`; it borrows from `file` */
    struct fc_json_value *file;
};

/* Returns FC_E_MISSING, FC_E_FORMAT if the file is damaged, FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_list_settings_read(const struct fc_home *home, const char *source,
                                  struct fc_stored_list_settings *out);
void fc_list_settings_finish(struct fc_stored_list_settings *stored);

/* Adds a source together with its settings. Errors are those of fc_source_write for a new source.
 */
enum fc_err fc_list_source_create(const struct fc_home *home, const struct fc_source *source,
                                  const struct fc_list_settings *settings);

/* Copies the settings between a home and a backup, if there are any. `*has_program` says whether
 * they have a mapping of their own. */
enum fc_err fc_list_settings_copy(const struct fc_home *from, const struct fc_home *to,
                                  const char *source, bool *has_program);

/* The source's folder must exist. Returns the errors of fc_file_write. */
enum fc_err fc_list_settings_write(const struct fc_home *home, const char *source,
                                   const struct fc_list_settings *settings);

#endif
