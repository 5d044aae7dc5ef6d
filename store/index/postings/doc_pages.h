/* Writer for DOCS, ENTRY and WRITTEN_NAME rows. Documents mostly arrive in number order, so their
 * shared page stays open and is written once. */
#ifndef FC_STORE_INDEX_POSTINGS_DOC_PAGES_H
#define FC_STORE_INDEX_POSTINGS_DOC_PAGES_H

#include "store/index/postings/priv.h"

struct fc_doc_pages { /* all zero: none is open */
    bool open, held;  /* held: the row exists in the store */
    uint32_t number;
    uint8_t page[FC_DOC_PAGE_BYTES];
};

/* [w] Adds a document with these terms. */
FC_MUST_USE enum fc_err fc_doc_pages_add(struct fc_doc_pages *pages, struct fc_index *index,
                                         uint32_t generation, uint32_t doc,
                                         const struct fc_hash *key_hash, struct fc_span terms);
/* [w] The caller handles the ENTRY row. */
FC_MUST_USE enum fc_err fc_doc_pages_remove(struct fc_doc_pages *pages, struct fc_index *index,
                                            uint32_t doc);
/* [w] Call within the transaction, before anything else reads or writes documents. */
FC_MUST_USE enum fc_err fc_doc_pages_close(struct fc_doc_pages *pages, struct fc_index *index);

#endif
