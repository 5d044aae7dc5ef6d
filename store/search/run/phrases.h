/* Phrases. The index has no word positions. It decides a number and its unit ("8 vCPU"), and for
 * any other phrase only finds the documents that have all of the words. Those are *unchecked*: they
 * count as matches until their texts have been read. No unchecked document becomes a hit.
 *
 * A search may read FC_PHRASE_READ_BYTES_MAX. It checks up to FC_PHRASE_DOCS_MAX matches at once,
 * which makes its counts exact. Of more, it checks only those that reach the page (checked_page.h).
 */
#ifndef FC_STORE_SEARCH_RUN_PHRASES_H
#define FC_STORE_SEARCH_RUN_PHRASES_H

#include "store/search/read/search_run.h"

enum {
    FC_PHRASE_READ_BYTES_MAX = 8 * 1024 * 1024,
    FC_PHRASE_DOC_COST_BYTES = 2048, /* finding and parsing a document counts as this much more */
};

/* Whether the term has several words in quotes. */
bool fc_term_is_phrase(const struct fc_query *query, const struct fc_query_term *term);

/* Takes the documents that have all words of such a term. Narrows them to those that may have the
 * phrase or, if it is `negated`, to those that certainly do. The others in doubt become unchecked.
 */
enum fc_err fc_phrases_add_term(struct fc_search_run *run, const struct fc_query_term *term,
                                bool negated, struct fc_docs *docs);

/* Requires a phrase of the documents in `unchecked`, which the run takes over. `text` must last as
 * long as the run. */
void fc_phrases_require(struct fc_search_run *run, struct fc_span text, struct fc_docs *unchecked);

/* Exempts documents from the phrases so far. */
void fc_phrases_exempt(struct fc_search_run *run, const struct fc_docs *docs);

/* Checks all matches if they are few, or with `run->slice` as many as that allows (subset.h). */
enum fc_err fc_phrases_check_matches(struct fc_search_run *run);

bool fc_phrases_any_unchecked(const struct fc_search_run *run, const struct fc_docs *docs);
bool fc_phrases_is_unchecked(const struct fc_search_run *run, uint32_t doc);

static inline bool fc_phrases_may_read(const struct fc_search_run *run)
{
    return run->phrase_bytes < FC_PHRASE_READ_BYTES_MAX;
}

/* Checks a document if it is unchecked, whatever has been read so far. One that fails is removed
 * from the run's matches. */
enum fc_err fc_phrases_check(struct fc_search_run *run, uint32_t doc, bool *passes);

/* Reads a document and looks for the phrase's text in it. */
enum fc_err fc_phrase_occurs(struct fc_search_run *run, const struct fc_phrase *phrase,
                             uint32_t doc, bool *occurs);

void fc_phrases_finish(struct fc_search_run *run);

#endif
