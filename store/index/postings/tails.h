/* Tail rows hold a word's newest documents apart from its postings row. A postings row lists the
 * documents that contain a word, within one chunk of 65,536 document numbers.
 *
 * A few hundred documents contain most common words, so adding them would rewrite nearly all of the
 * chunk's postings, tens of megabytes. Instead, a small addition to a large row goes to that row's
 * tail. The tails are small and lie close together in the store. A tail is merged into its postings
 * row when it is full, or when a document is removed from the word.
 *
 * A word's documents are the union of both rows. A tail exists only beside a large postings row, so
 * code that merely lists words can ignore tails. */
#ifndef FC_STORE_INDEX_POSTINGS_TAILS_H
#define FC_STORE_INDEX_POSTINGS_TAILS_H

#include "store/index/postings/priv.h"

enum {
    FC_TAIL_AFTER_BYTES = 128, /* the size from which a postings row may have a tail */
    FC_TAIL_BYTES = 384,       /* the size of a full tail */
};

/* Whether this row may have a tail: it must be a word's postings row, and large. In its key, the
 * term follows 4 bytes of kind, chunk and tier. */
static inline bool fc_tail_is_possible(struct fc_span key, struct fc_span row)
{
    return row.len >= FC_TAIL_AFTER_BYTES && key.data[0] == FC_INDEX_POSTINGS && key.len > 4 &&
           fc_term_is_word(fc_span(key.data + 4, 1));
}

/* These convert between the key of a postings row, or a prefix of it, and that of its tail. */
struct fc_index_key fc_tail_key(struct fc_span postings_key);
struct fc_index_key fc_tail_postings_key(struct fc_span tail_key);

/* Reads the tail of the row with this key and value. `*tail` is borrowed from the store, and is
 * empty if there is none. */
enum fc_err fc_tail_get(struct fc_txn *txn, struct fc_span key, struct fc_span row,
                        struct fc_span *tail);

/* Finds the first chunk that has tails, or UINT32_MAX if none has. */
enum fc_err fc_tails_first_chunk(struct fc_txn *txn, uint32_t *chunk);

/* A change to a set of documents, within one chunk. */
struct fc_docs_change {
    uint32_t chunk;
    const uint32_t *out, *in; /* `out` is removed first, then `in` is added */
    size_t out_count, in_count;
};

/* Applies a change to a row of documents, or to its tail. `row` is the stored value, or empty if
 * there is none. Sets `*remains` if the row exists afterwards. Needs the write transaction. */
enum fc_err fc_tail_patch(struct fc_index *index, struct fc_span key, struct fc_span row,
                          const struct fc_docs_change *change, bool *remains);

/* Merges a batch of the tails in full chunks, so that searches need not look for any there. Sets
 * `*more` if some may be left. Needs the write transaction. */
enum fc_err fc_tails_merge_old(struct fc_index *index, bool *more);

#endif
