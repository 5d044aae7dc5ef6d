/* The prefix index maps the first bytes of words to the documents that have such a word.
 * Search-as-you-type mostly asks for prefixes, which would otherwise need the postings rows (the
 * lists of documents) of hundreds of words.
 *
 * The index is kept separately for each chunk, a range of 65,536 document numbers, and each tier,
 * the field that a word occurs in. There are two kinds of PREFIXES row:
 *
 * chunk -> status, which says whether the chunk's prefixes are current
 * chunk, tier, prefix -> documents
 *
 * The rows are not updated document by document. They are written for a whole chunk once many
 * documents have been merged into its postings. Until the next rewrite, a chunk with newer
 * documents is searched word by word. Deleted documents may still be listed, as visibility is
 * checked elsewhere. Once they make up half, the chunk's rows are rewritten.
 *
 * Functions that take a `struct fc_index` need the write transaction. */
#ifndef FC_STORE_INDEX_POSTINGS_WORD_PREFIXES_H
#define FC_STORE_INDEX_POSTINGS_WORD_PREFIXES_H

#include "store/index/postings/priv.h"

enum {
    FC_WORD_PREFIX_BYTES = 3,           /* a shorter word is its own prefix */
    FC_WORD_PREFIXES_AFTER = 16 * 1024, /* rewrite after this many documents were merged */
};

/* Returns the key of a chunk's status row. */
struct fc_index_key fc_word_prefixes_key(uint32_t chunk);

/* Returns whether a chunk's prefixes are up to date, that is, cover all documents in its postings.
 * `row` is the value of the chunk's status row. */
bool fc_word_prefixes_whole(struct fc_span row);

/* Returns the common start of the keys of all prefixes that begin with `prefix`. */
struct fc_index_key fc_word_prefixes_key_from(uint32_t chunk, uint8_t tier, struct fc_span prefix);

/* Records how many documents were merged into a chunk, and how many were purged from it. */
enum fc_err fc_word_prefixes_note(struct fc_index *index, uint32_t chunk, uint32_t merged,
                                  uint32_t purged);

/* Rewrites a chunk's prefixes if enough documents have been added or removed since the last
 * time. */
enum fc_err fc_word_prefixes_settle(struct fc_index *index, uint32_t chunk);

/* Does the work of fc_word_prefixes_settle over several transactions, during which no word of the
 * chunk may be purged. */
struct fc_word_prefixes_writer {
    uint32_t chunk;
    uint32_t covered; /* documents that were merged when it began */
    /* The tier that is being written. It is FC_TIERS when the writer has finished, or if no rewrite
     * was due. */
    uint8_t tier;
    struct fc_index_key next; /* the tier's next postings row; empty at its start */
};

enum fc_err fc_word_prefixes_begin(struct fc_index *index, uint32_t chunk,
                                   struct fc_word_prefixes_writer *writer);

/* Writes the prefixes of about `rows_max` postings rows, and sets `*more` if rows remain. */
enum fc_err fc_word_prefixes_write_some(struct fc_index *index,
                                        struct fc_word_prefixes_writer *writer, uint32_t rows_max,
                                        bool *more);

/* Rewrites the chunk's prefixes, if it has any, without the documents and words that were purged.
 * It is not for use during a rebuild. */
enum fc_err fc_word_prefixes_refresh(struct fc_index *index, uint32_t chunk);

/* Verifies all prefixes against the words, and returns FC_E_CORRUPT if they differ. Deleted
 * documents, for which `gone` returns true, are ignored. */
enum fc_err fc_word_prefixes_check(struct fc_txn *txn, bool (*gone)(const void *ctx, uint32_t doc),
                                   const void *ctx);

#endif
