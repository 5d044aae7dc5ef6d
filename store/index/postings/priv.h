/* What the index's sources share. */
#ifndef FC_STORE_INDEX_POSTINGS_PRIV_H
#define FC_STORE_INDEX_POSTINGS_PRIV_H

#include "store/core/record/part.h"
#include "store/core/record/restricted.h"
#include "store/index/analyser/analyser.h"
#include "store/index/postings/docs.h"
#include "store/index/postings/index.h"
#include "store/index/postings/rows.h"
#include "store/index/postings/state.h"
#include "store/kv/core/prefix_view.h"
#include "store/kv/core/scan.h"
/* Entries that are loaded are indexed by the thousands, behind what has come. */
static inline bool fc_index_waits(const struct fc_index_generation *generation,
                                  const struct fc_hash *key_hash)
{
    return (generation->state == FC_GENERATION_STAGED || generation->filling) &&
           fc_hash_cmp(key_hash, &generation->upto) > 0;
}
enum fc_err fc_index_generation_put(struct fc_index *index, uint32_t generation,
                                    const struct fc_index_generation *row);
/* Makes a full page of a row. FC_E_CORRUPT. */
enum fc_err fc_index_doc_page_expand(struct fc_span row, uint8_t page[FC_DOC_PAGE_BYTES]);
/* The row for a full page: the page itself, or a sparse row in `scratch`. Empty without documents. */
struct fc_span fc_index_doc_page_row(const uint8_t page[FC_DOC_PAGE_BYTES],
                                     uint8_t scratch[FC_DOC_PAGE_BYTES]);
/* A name has FC_INDEX_NAME_BYTES at most. NULL: there is no such document. */
void fc_index_doc_write(uint8_t page[FC_DOC_PAGE_BYTES], uint32_t doc,
                        const struct fc_index_doc *entry);
/* A merge is to take a document that said this out of the bitmaps. */
enum fc_err fc_index_purge_later(struct fc_index *index, uint32_t doc,
                                 struct fc_span terms);
/* Writes a chunk of documents, or deletes the row when there are none. */
enum fc_err fc_index_docs_put(struct fc_index *index, const struct fc_index_key *key,
                              uint32_t chunk, const struct fc_docs *docs);
/* Such documents are not found any more, whatever postings say. */
enum fc_err fc_index_docs_hide(struct fc_index *index, uint32_t generation,
                               const uint32_t *docs, size_t count);
enum fc_err fc_word_places_put(struct fc_index *index, struct fc_span word,
                               const struct fc_word_places *places);
/* The same of words in order, before there are postings. */
enum fc_err fc_word_places_append(struct fc_index *index, struct fc_span word,
                                  const struct fc_word_places *places);

/* Whether an entry with this key has a document in the index. Parts, restricted offers, groups and
 * reading keys have none. */
static inline bool fc_index_takes(struct fc_span key)
{
    return !fc_part_is(key) && !fc_restricted_is(key);
}

/* [w] Indexes the postponed entries. */
enum fc_err fc_index_add_postponed(struct fc_index *index);

static inline void fc_index_drop_filler(struct fc_index *index)
{
    if (index->filler)
        index->filler_destroy(index->filler);
    index->filler = NULL;
    index->filler_ahead = false;
}
/* Forgets `purging`, when its rows may no longer be as it left them. */
void fc_purge_forget(struct fc_index *index);

#endif
