/* Looks a word up only among the documents that have texts in given languages. This lets a synonym
 * match only in its own language. The functions are declared in search_run.h, where "spoken" means
 * "having texts in a language".
 *
 * The index files words by "tier", the field in which they occur. It records each language of a
 * document as a special word in the text tier: the byte FC_TERM_LANGUAGE, followed by the
 * language's number plus 1. Sets of languages are bit masks.
 *
 * A new document is "pending" until it is "merged" into the index's bitmaps. Those are stored by
 * chunk, a range of 65,536 document numbers. */
#include <stdlib.h>

#include "store/search/read/rows.h"

/* The cache of the documents that have texts in each language. A pointer is NULL until its language
 * has been read. */
struct fc_spoken {
    uint64_t commit; /* the number of the commit that the sets were read from */
    struct fc_docs *docs[FC_STEM_LANGUAGES];
    struct fc_docs *multilingual;
    /* The same sets without the pending documents, as plain bitmaps: one for each element of
     * `run->merged_chunks`. */
    struct fc_docs_bits *merged[FC_STEM_LANGUAGES];
};

void fc_spoken_destroy(struct fc_spoken *spoken)
{
    for (unsigned i = 0; spoken && i < FC_STEM_LANGUAGES; i++) {
        fc_docs_destroy(spoken->docs[i]);
        free(spoken->merged[i]);
    }
    if (spoken)
        fc_docs_destroy(spoken->multilingual);
    free(spoken);
}

/* Returns the cache, or NULL if out of memory. A cache from another commit is replaced with an
 * empty one. `run->number` is the commit being searched, or 0 if the data may still change. In that
 * case the cache is valid only for the search that opened it, which `run->has_spoken` records. */
static struct fc_spoken *open_language_cache(struct fc_search_run *run)
{
    struct fc_spoken **cache = &run->memory->spoken;
    const bool is_same_commit = *cache && run->number != 0 && (*cache)->commit == run->number;
    const bool is_same_search = *cache && run->has_spoken;
    if (!is_same_commit && !is_same_search) {
        fc_spoken_destroy(*cache);
        *cache = calloc(1, sizeof **cache);
        if (*cache)
            (*cache)->commit = run->number;
    }
    run->has_spoken = true;
    return *cache;
}

/* Loads the documents with FC_TERM_LANGUAGE and this byte into `*docs`, unless they are there. */
static enum fc_err load_marked(struct fc_search_run *run, uint8_t mark, struct fc_docs **docs)
{
    const uint8_t term[2] = {FC_TERM_LANGUAGE, mark};
    if (*docs)
        return FC_OK;
    struct fc_docs *loaded = fc_docs_create();
    if (!loaded)
        return FC_E_NOMEM;
    enum fc_err err = fc_run_item(run, FC_TIER_TEXT, fc_span(term, sizeof term), loaded);
    if (err == FC_OK)
        *docs = loaded;
    else
        fc_docs_destroy(loaded);
    return err;
}

/* Gets the set of all documents that have texts in `language`. It is borrowed from the cache. */
enum fc_err fc_run_spoken(struct fc_search_run *run, int language, const struct fc_docs **docs)
{
    struct fc_spoken *spoken = open_language_cache(run);
    *docs = nullptr;
    if (!spoken)
        return FC_E_NOMEM;
    const enum fc_err err = load_marked(run, (uint8_t)(1 + language), &spoken->docs[language]);
    *docs = spoken->docs[language];
    return err;
}

static enum fc_err add_tagged(struct fc_search_run *run, uint8_t tier,
                              const struct fc_spoken_term *term, struct fc_docs *docs)
{
    char tagged[FC_WORD_BYTES_MAX];
    enum fc_err err = term->languages == 0 ? fc_run_item(run, tier, term->text, docs) : FC_OK;
    for (uint32_t left = term->languages; left && err == FC_OK; left &= left - 1) {
        const size_t len = fc_tagged_term(__builtin_ctz(left), term->text, tagged);
        err = fc_run_item(run, tier, fc_span(tagged, len), docs);
    }
    return err;
}

enum fc_err fc_run_keep_spoken(struct fc_search_run *run, const struct fc_spoken_term *terms,
                               size_t count, struct fc_docs *tiers[FC_TIERS])
{
    struct fc_spoken *spoken = open_language_cache(run);
    if (!spoken)
        return FC_E_NOMEM;
    enum fc_err err = load_marked(run, FC_TERM_MULTILINGUAL, &spoken->multilingual);
    for (unsigned tier = 0; tier < FC_TIER_DETAIL && err == FC_OK; tier++) {
        if (fc_docs_count_and(tiers[tier], spoken->multilingual) == 0)
            continue;
        struct fc_docs *wrong = fc_docs_and_of(tiers[tier], spoken->multilingual);
        struct fc_docs *right = fc_docs_create();
        err = wrong && right ? FC_OK : FC_E_NOMEM;
        for (size_t i = 0; i < count && err == FC_OK; i++)
            err = add_tagged(run, (uint8_t)tier, &terms[i], right);
        if (err == FC_OK) {
            fc_docs_minus(wrong, right);
            fc_docs_minus(tiers[tier], wrong);
        }
        fc_docs_destroy(wrong);
        fc_docs_destroy(right);
    }
    return err;
}

/* The merged documents of a language as plain bits, which are much faster to filter by. There is a
 * set for each of the run's merged chunks. */
static enum fc_err language_bits(struct fc_search_run *run, int language,
                                 const struct fc_docs_bits **bits)
{
    const uint8_t term[2] = {FC_TERM_LANGUAGE, (uint8_t)(1 + language)};
    struct fc_spoken *spoken = open_language_cache(run);
    *bits = spoken ? spoken->merged[language] : nullptr;
    if (*bits)
        return FC_OK;

    struct fc_docs_bits *loaded = spoken ? calloc(run->merged_count + 1, sizeof *loaded) : nullptr;
    enum fc_err err = loaded ? FC_OK : FC_E_NOMEM;
    /* The mask UINT64_MAX prefetches the term's rows in all chunks. */
    fc_run_prefetch_item(run, FC_TIER_TEXT, fc_span(term, sizeof term), UINT64_MAX);
    for (size_t at = 0; at < run->merged_count && err == FC_OK; at++) {
        struct fc_index_key key =
            fc_index_key_item(FC_TIER_TEXT, run->merged_chunks[at], fc_span(term, sizeof term));
        struct fc_span row;
        err = fc_run_get(run, &key, &row);
        if (err == FC_OK)
            err = fc_docs_bits_add(&loaded[at], row);
        else if (err == FC_E_MISSING)
            err = FC_OK;
    }
    if (err == FC_OK)
        *bits = spoken->merged[language] = loaded;
    else
        free(loaded);
    return err;
}

/* Adds the chunk's merged documents that have the term in this tier, and texts in any of the
 * languages. */
enum fc_err fc_run_spoken_chunk(struct fc_search_run *run, uint8_t tier, uint32_t chunk,
                                struct fc_span term, uint32_t languages, struct fc_docs *docs)
{
    const struct fc_docs_bits *sets[FC_STEM_LANGUAGES];
    struct fc_span rows[2];
    size_t count = 0, row_count;
    for (; languages; languages &= languages - 1) {
        const struct fc_docs_bits *by_chunk;
        enum fc_err err = language_bits(run, __builtin_ctz(languages), &by_chunk);
        if (err != FC_OK)
            return err;
        sets[count++] = &by_chunk[fc_run_chunk_position(run, chunk)];
    }

    /* Add the documents of the term's rows, of which there are at most two, that are also in one of
     * `sets`. */
    enum fc_err err = fc_rows_of_item(run, tier, chunk, term, rows, &row_count);
    for (size_t i = 0; i < row_count && err == FC_OK; i++)
        err = fc_docs_unpack_within(docs, chunk, rows[i], sets, count);
    return err;
}

/* Like fc_run_spoken_chunk, for the pending documents. */
enum fc_err fc_run_spoken_pending(struct fc_search_run *run, uint8_t tier, struct fc_span term,
                                  uint32_t languages, struct fc_docs *docs)
{
    struct fc_docs *with_term = fc_docs_create();
    if (!with_term)
        return FC_E_NOMEM;
    fc_run_pending(run, tier, term, false, with_term); /* false: not a prefix */

    /* Start with all documents that have the term, and remove those of each wanted language. What
     * remains has none of the languages, and is left out. */
    struct fc_docs *in_other_languages = fc_docs_copy(with_term);
    enum fc_err err = in_other_languages ? FC_OK : FC_E_NOMEM;
    for (; languages && err == FC_OK && fc_docs_count(in_other_languages) > 0;
         languages &= languages - 1) {
        const struct fc_docs *spoken = nullptr;
        err = fc_run_spoken(run, __builtin_ctz(languages), &spoken);
        fc_docs_minus(in_other_languages, spoken);
    }
    if (err == FC_OK) {
        fc_docs_minus(with_term, in_other_languages);
        fc_docs_or(docs, with_term);
    }
    fc_docs_destroy(in_other_languages);
    fc_docs_destroy(with_term);
    return err;
}
