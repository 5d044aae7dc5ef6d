/* Purging deleted documents in short steps, for fc_index_tidy.
 *
 * A few hundred documents already contain most of a chunk's common words, so purging fewer at once
 * would rewrite the same rows more often and hardly shorten a step. Instead, a batch of documents
 * is gathered once, and each step removes it from the next range of terms. The last step does what
 * must not be repeated, and deletes the PURGED rows. The progress is kept only in memory: after an
 * abort or a restart the batch starts again. */
#ifndef FC_STORE_INDEX_POSTINGS_PURGE_STEPS_H
#define FC_STORE_INDEX_POSTINGS_PURGE_STEPS_H

enum { FC_PURGE_STEP_BYTES = 4 * 1024 * 1024 }; /* about what a step writes */

#endif
