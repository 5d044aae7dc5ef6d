/* The lookups that the other files of this folder build on. A phrase is a known sequence of
 * words in a code list, such as "Creative Commons" or "4.0". A key is a text that has been
 * normalised for lookup (table.h). All results are static. */
#ifndef FC_STORE_MODEL_CODES_PHRASES_H
#define FC_STORE_MODEL_CODES_PHRASES_H

#include "store/model/codes/codes.h"
#include "store/model/codes/table.h"

/* Returns the code that has the whole text as one of its phrases, or NULL. */
const struct fc_code *fc_code_find_exact(enum fc_code_list list, struct fc_span text);

const struct fc_code *fc_code_find_key(enum fc_code_list list, const struct fc_code_key *key);

/* Returns the row of the longest phrase that starts at `*pos` in the key, and moves `*pos` past it.
 * Returns NULL if there is none. */
const struct fc_code_row *fc_code_next_phrase(enum fc_code_list list, const struct fc_code_key *key,
                                              size_t *pos);

/* Returns the rows of all lists by their position, and then NULL. */
const struct fc_code *fc_code_row_at(size_t position);
uint64_t fc_code_lists_hash(void);

/* codes.c: Reads phrases from the start of the key until one is unknown or contradicts the earlier
 * ones. Returns the licence that they name together, or NULL. Sets `*end` to the offset in the key
 * after the last phrase, not counting filler words such as "licence". */
const struct fc_code *fc_code_read_license_name(const struct fc_code_key *key, size_t *end);

#endif
