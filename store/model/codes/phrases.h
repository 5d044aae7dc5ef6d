/* The phrase lookups of codes.c that license_mentions.c builds on. All results are static. */
#ifndef FC_STORE_MODEL_CODES_PHRASES_H
#define FC_STORE_MODEL_CODES_PHRASES_H

#include "store/model/codes/codes.h"
#include "store/model/codes/table.h"

/* Returns the code that has the whole text as one of its phrases, or NULL. */
const struct fc_code *fc_code_find_exact(enum fc_code_list list, struct fc_span text);

/* Returns the row of the longest phrase that starts at `*pos` in the key, and moves `*pos` past it.
 * Returns NULL if there is none. */
const struct fc_code_row *fc_code_next_phrase(enum fc_code_list list, const struct fc_code_key *key,
                                              size_t *pos);

/* Reads phrases from the start of the key for as long as they agree, and returns the licence that
 * they name, or NULL. Sets `*end` to the end of the last phrase that is not a filler. */
const struct fc_code *fc_code_read_license_name(const struct fc_code_key *key, size_t *end);

#endif
