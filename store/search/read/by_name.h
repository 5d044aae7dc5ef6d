/* The page of a search by name, in the order that the reader's language has. Of few documents the
 * names are read; of many those of all are kept in order (store/search/read/name_order.h). A
 * catalogue too large for that goes by the first letters of names, without accents, as the index
 * has them. */
#ifndef FC_STORE_SEARCH_READ_BY_NAME_H
#define FC_STORE_SEARCH_READ_BY_NAME_H

#include "store/search/read/run.h"

enum {
    FC_NAMES_READ_MAX = 2048, /* of a result, to put them in order for it alone */
    FC_CURSOR_NAME_BYTES = 54,
};

struct fc_name_cursor { /* behind which a page begins */
    bool given;
    uint32_t doc;
    size_t len; /* of its name as written, or as much as there is room for: it may be gone */
    uint8_t name[FC_CURSOR_NAME_BYTES];
};

/* Up to `wanted` documents behind the cursor. */
FC_MUST_USE enum fc_err fc_run_by_name(struct fc_run *run, const struct fc_name_cursor *cursor,
                                       uint32_t wanted, struct fc_ranked *list, uint32_t *count);
FC_MUST_USE enum fc_err fc_run_by_folded_name(struct fc_run *run,
                                              const struct fc_name_cursor *cursor, uint32_t wanted,
                                              struct fc_ranked *list, uint32_t *count);
/* The cursor behind a document. */
FC_MUST_USE enum fc_err fc_run_name_cursor(struct fc_run *run, uint32_t doc,
                                           struct fc_name_cursor *cursor);

#endif
