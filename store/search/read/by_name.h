/* Sorting and paging by name, in the collation of the reader's language. Small results are sorted
 * directly; large ones use a cached order of all documents (store/search/read/name_order.h). A
 * catalogue too large for that is sorted in index order: by first letters, without accents. */
#ifndef FC_STORE_SEARCH_READ_BY_NAME_H
#define FC_STORE_SEARCH_READ_BY_NAME_H

#include "store/search/read/run.h"

enum {
    FC_NAMES_READ_MAX = 2048, /* results up to this size are sorted directly */
    FC_CURSOR_NAME_BYTES = 54,
};

struct fc_name_cursor { /* a page starts after this position */
    bool given;
    uint32_t doc;
    size_t len; /* its name as written, possibly truncated: the document may be deleted */
    uint8_t name[FC_CURSOR_NAME_BYTES];
};

/* Up to `wanted` documents after the paging cursor. */
FC_MUST_USE enum fc_err fc_run_by_name(struct fc_run *run, const struct fc_name_cursor *cursor,
                                       uint32_t wanted, struct fc_ranked *list, uint32_t *count);
FC_MUST_USE enum fc_err fc_run_by_folded_name(struct fc_run *run,
                                              const struct fc_name_cursor *cursor, uint32_t wanted,
                                              struct fc_ranked *list, uint32_t *count);
/* The cursor after a document. */
FC_MUST_USE enum fc_err fc_run_name_cursor(struct fc_run *run, uint32_t doc,
                                           struct fc_name_cursor *cursor);

#endif
