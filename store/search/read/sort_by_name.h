/* Sorting and paging by name, in the collation of the reader's language. Small results are sorted
 * directly; large ones use a cached order of all documents (store/search/read/name_order.h). A
 * catalogue too large for that is sorted in index order: by first letters, without accents. */
#ifndef FC_STORE_SEARCH_READ_SORT_BY_NAME_H
#define FC_STORE_SEARCH_READ_SORT_BY_NAME_H

#include "store/search/read/search_run.h"

enum {
    FC_NAMES_READ_MAX = 2048, /* results up to this size are sorted directly */
    FC_NAMES_WALKED = 65536, /* name rows walked before a search reads its matches' names instead */
    FC_CURSOR_NAME_BYTES = 54,
};

struct fc_name_cursor { /* a page starts after this position */
    bool given;         /* false for the first page */
    uint32_t doc;
    /* The document's name as written, possibly truncated. It is used if the document has been
     * deleted. */
    size_t len;
    uint8_t name[FC_CURSOR_NAME_BYTES];
    bool has_full_name;   /* already looked up; `doc` then only breaks ties */
    struct fc_span whole; /* that full name, borrowed */
};

struct fc_name_walks;                                    /* the cached index order */
void fc_name_walks_destroy(struct fc_name_walks *walks); /* NULL is fine */

/* Whether the search is sorted in index order; the same for all its parts. */
bool fc_run_sorts_folded(const struct fc_search_run *run);

/* Gets the name of the cursor's document `doc`, borrowed, or the cursor's copy if it was
 * deleted. */
FC_MUST_USE enum fc_err fc_run_cursor_name(struct fc_search_run *run, uint32_t doc,
                                           const struct fc_name_cursor *cursor,
                                           struct fc_span *name);

/* Lists up to `wanted` matches that follow the paging cursor. */
FC_MUST_USE enum fc_err fc_run_by_name(struct fc_search_run *run,
                                       const struct fc_name_cursor *cursor, uint32_t wanted,
                                       struct fc_ranked *list, uint32_t *count);

/* Like fc_run_by_name, in index order. */
FC_MUST_USE enum fc_err fc_run_by_folded_name(struct fc_search_run *run,
                                              const struct fc_name_cursor *cursor, uint32_t wanted,
                                              struct fc_ranked *list, uint32_t *count);

/* Makes the cursor for the page that starts after a document. */
FC_MUST_USE enum fc_err fc_run_name_cursor(struct fc_search_run *run, uint32_t doc,
                                           struct fc_name_cursor *cursor);

#endif
