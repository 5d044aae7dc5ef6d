/* Document names: reading and lookup. */
#ifndef FC_STORE_SEARCH_READ_NAMES_H
#define FC_STORE_SEARCH_READ_NAMES_H

#include "store/model/document/collation.h"
#include "store/search/read/search_run.h"

/* Gets a document's name for sorting, borrowed from the store and empty if it has none. Returns
 * FC_E_MISSING if the document was deleted. */
enum fc_err fc_run_written_name(struct fc_search_run *run, uint32_t doc, struct fc_span *name);

/* Reads the same names for many documents, fastest in ascending order. Set the first two members,
 * and zero the rest. */
struct fc_name_reader {
    struct fc_search_run *part;
    bool is_dense; /* much of each row will be read */
    struct fc_span row;
    uint32_t row_number, written_doc;
    struct fc_kv_cursor *written;
};

enum fc_err fc_name_reader_get(struct fc_name_reader *reader, uint32_t doc, struct fc_span *name);
void fc_name_reader_finish(struct fc_name_reader *reader);

/* Looks up documents by name, and adds them to `docs`. `name` must be in the index's form: folded
 * (in lower case and without accents), and cut to FC_INDEX_NAME_BYTES. From each replica of the
 * search, at most `max` documents are added. New documents that are not yet merged into the index's
 * main rows do not count towards that limit. */
enum fc_err fc_run_begin_so(struct fc_search_run *run, struct fc_span name, uint32_t max,
                            struct fc_docs *docs);

#endif
