/* NAME rows of a chunk, held back during a rebuild. Entries are indexed in hash order, so a batch
 * of names would dirty a page for each name; sorted, a chunk's names dirty each page once. */
#ifndef FC_STORE_INDEX_POSTINGS_HELD_NAMES_H
#define FC_STORE_INDEX_POSTINGS_HELD_NAMES_H

#include "store/index/postings/priv.h"

struct fc_held_names { /* all zero is empty */
    struct fc_buf keys;
    size_t written; /* keys */
};
void fc_held_names_finish(struct fc_held_names *names);

/* Holds the name among a document's encoded terms. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_held_names_add(struct fc_held_names *names, uint32_t doc,
                                          struct fc_span terms);
void fc_held_names_sort(struct fc_held_names *names);
/* [w] Writes the next rows. `*more`: some are left; otherwise it is empty again. */
FC_MUST_USE enum fc_err fc_held_names_write(struct fc_held_names *names, struct fc_index *index,
                                            uint32_t rows_max, bool *more);

#endif
