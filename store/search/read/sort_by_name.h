/* Sorts a search's matches by name, and pages through them. The name of every match is compared in
 * the collation of the reader's language, and only those for the page are kept. Nothing is cached,
 * so neither a change nor another language makes a search slower.
 *
 * More than FC_NAMES_COLLATED_MAX matches are sorted in "index order" instead. That is the byte
 * order of the index's "folded" names, which are truncated, in lower case and without accents. */
#ifndef FC_STORE_SEARCH_READ_SORT_BY_NAME_H
#define FC_STORE_SEARCH_READ_SORT_BY_NAME_H

#include "store/search/read/search_run.h"

enum {
    FC_NAMES_COLLATED_MAX = 512 * 1024,
    FC_NAMES_READ_MAX = 2048, /* fewer matches are not worth any preparation */
    /* In index order, a search scans at most this many of the index's sorted names for its matches.
     * If the page is still not full, it reads the name of every match instead. */
    FC_NAMES_WALKED = 65536,
    FC_CURSOR_NAME_BYTES = 54,
};

struct fc_name_cursor { /* a page starts after this position */
    bool given;         /* false for the first page */
    uint32_t doc;       /* the last document of the previous page */
    /* The document's name as written, possibly truncated. It is used if the document has been
     * deleted. */
    size_t len;
    uint8_t name[FC_CURSOR_NAME_BYTES];
    /* In a search of several replicas, `doc` may come from another replica. The caller then looks
     * its name up beforehand, stores it in `whole`, and sets this flag. `doc` then only breaks
     * ties. */
    bool has_full_name;
    struct fc_span whole; /* that full name, borrowed */
};

struct fc_name_walks;                                    /* the cached index order */
void fc_name_walks_destroy(struct fc_name_walks *walks); /* NULL is fine */

/* Whether the search must be sorted in index order. The answer is the same for all replicas that it
 * covers. */
bool fc_run_sorts_folded(const struct fc_search_run *run);

/* Gets the name at which the cursor stands, borrowed. That is the cursor's full name if it has one.
 * Otherwise it is the name of document `doc` or, if that was deleted, the truncated copy in the
 * cursor. */
enum fc_err fc_run_cursor_name(struct fc_search_run *run, uint32_t doc,
                               const struct fc_name_cursor *cursor, struct fc_span *name);

/* Lists up to `wanted` matches that follow the paging cursor. */
enum fc_err fc_run_by_name(struct fc_search_run *run, const struct fc_name_cursor *cursor,
                           uint32_t wanted, struct fc_ranked *list, uint32_t *count);

/* Like fc_run_by_name, in index order. */
enum fc_err fc_run_by_folded_name(struct fc_search_run *run, const struct fc_name_cursor *cursor,
                                  uint32_t wanted, struct fc_ranked *list, uint32_t *count);

/* Makes the cursor for the page that starts after a document. */
enum fc_err fc_run_name_cursor(struct fc_search_run *run, uint32_t doc,
                               struct fc_name_cursor *cursor);

#endif
