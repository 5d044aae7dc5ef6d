/* Prefix index: maps the first bytes of words to the documents of a chunk that have such a word.
 * Search-as-you-type mostly asks for prefixes, which would otherwise need the rows of hundreds of
 * words.
 *
 * PREFIXES rows: chunk -> whether they are current; chunk, tier, prefix -> documents. They are
 * written for a whole chunk once many of its documents are merged; until the next rewrite, a chunk
 * with newer documents is searched word by word. Deleted documents may still be listed: visibility
 * is checked elsewhere. Once they are half of all, the chunk's rows are dropped and written anew.
 */
#ifndef FC_STORE_INDEX_POSTINGS_WORD_PREFIXES_H
#define FC_STORE_INDEX_POSTINGS_WORD_PREFIXES_H

#include "store/index/postings/priv.h"

enum {
    FC_WORD_PREFIX_BYTES = 3,           /* of a word, or the whole word if shorter */
    FC_WORD_PREFIXES_AFTER = 16 * 1024, /* rewrite after this many documents were merged */
};

struct fc_index_key fc_word_prefixes_key(uint32_t chunk); /* of what follows */
/* Whether the prefixes cover all merged documents of the chunk. */
bool fc_word_prefixes_whole(struct fc_span row);
/* The rows of prefixes that start with these bytes. */
struct fc_index_key fc_word_prefixes_key_from(uint32_t chunk, uint8_t tier, struct fc_span prefix);

/* [w] Records that documents were merged into a chunk, or purged from it. */
FC_MUST_USE enum fc_err fc_word_prefixes_note(struct fc_index *index, uint32_t chunk,
                                              uint32_t merged, uint32_t purged);
/* [w] Writes a chunk's prefixes if that is now worthwhile. */
FC_MUST_USE enum fc_err fc_word_prefixes_settle(struct fc_index *index, uint32_t chunk);
/* The same over several transactions, during which no word of the chunk may be purged. */
struct fc_word_prefixes_writer {
    uint32_t chunk;
    uint32_t covered;         /* documents that were merged when it began */
    uint8_t tier;             /* FC_TIERS: finished, or not worthwhile */
    struct fc_index_key next; /* the tier's next postings row; empty: its first */
};
FC_MUST_USE enum fc_err fc_word_prefixes_begin(struct fc_index *index, uint32_t chunk,
                                               struct fc_word_prefixes_writer *writer);
/* [w] Reads about `rows_max` postings rows. `*more`: some are left. */
FC_MUST_USE enum fc_err fc_word_prefixes_write_some(struct fc_index *index,
                                                    struct fc_word_prefixes_writer *writer,
                                                    uint32_t rows_max, bool *more);
/* [w] Writes them again, if the chunk has any, without the documents and words that were purged.
 * Not while the index is filling. */
FC_MUST_USE enum fc_err fc_word_prefixes_refresh(struct fc_index *index, uint32_t chunk);

/* Verifies all prefixes against the words. FC_E_CORRUPT: they differ for documents that are not
 * `gone`. */
FC_MUST_USE enum fc_err fc_word_prefixes_check(struct fc_txn *txn,
                                               bool (*gone)(const void *ctx, uint32_t doc),
                                               const void *ctx);

#endif
