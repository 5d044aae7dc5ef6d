/* Finds the documents that contain one synonym. It counts only in texts of its own language
 * (English "gift" must not match German "Gift"), and several words count only as a phrase.
 *
 * Results are arrays with a set of documents for each tier, the field that has the word: name,
 * keyword, provider, text and detail, in this order. A set may be NULL. Besides words and stems,
 * the index has stems with a marker byte appended: FC_TERM_PART for a part of a compound,
 * FC_TERM_END for a part from a less certain split, and FC_TERM_IN_URL for a word in a URL. */
#include <string.h>

#include "store/index/analyser/word_terms.h"
#include "store/search/run/priv.h"
#include "store/util/ascii.h"

/* Adds the documents with an index term in the first `tier_count` tiers to `tiers`, allocating the
 * sets as needed. */
static enum fc_err add_term_docs(struct fc_search_run *run, struct fc_span term,
                                 unsigned tier_count, struct fc_docs *tiers[FC_TIERS])
{
    /* The index has a row for each term, tier and chunk (a range of document numbers). `places` has
     * bit masks of the tiers and chunks that may have rows for this term. Pending documents are not
     * merged into those rows yet, and are always checked. */
    struct fc_word_places places;
    enum fc_err err = fc_run_word_places(run, term, &places);
    for (uint8_t tier = 0; tier < tier_count && err == FC_OK; tier++) {
        bool merged = places.tiers & 1u << tier;
        if (!merged && run->pending_count == 0)
            continue;
        if (!tiers[tier])
            tiers[tier] = fc_docs_create();
        if (!tiers[tier])
            return FC_E_NOMEM;

        if (merged)
            fc_run_prefetch_item(run, tier, term, places.chunks);
        for (size_t at = 0; merged && at < run->merged_count && err == FC_OK; at++)
            if (places.chunks & fc_word_chunk(run->merged_chunks[at]))
                err = fc_run_item_chunk(run, tier, run->merged_chunks[at], term, tiers[tier]);
        fc_run_pending(run, tier, term, false, tiers[tier]); /* false: not a prefix */
    }
    return err;
}

/* Keeps the documents that also have a term with this prefix in the same tier. */
static enum fc_err keep_prefix(struct fc_search_run *run, struct fc_span prefix,
                               struct fc_docs *tiers[FC_TIERS])
{
    enum fc_err err = FC_OK;
    for (uint8_t tier = 0; tier < FC_TIERS && err == FC_OK; tier++) {
        if (fc_docs_count(tiers[tier]) == 0)
            continue;
        struct fc_docs *with_term = fc_docs_create();
        err = with_term ? FC_OK : FC_E_NOMEM;
        /* Visit only the chunks in which the set has documents. */
        for (uint32_t chunk = fc_docs_chunk(tiers[tier], 0); chunk < run->chunks && err == FC_OK;
             chunk = fc_docs_chunk(tiers[tier], chunk + 1)) {
            err =
                fc_run_prefix_chunk(run, chunk, fc_index_key_item(tier, chunk, prefix), with_term);
        }
        if (err == FC_OK) {
            fc_run_pending(run, tier, prefix, true, with_term); /* true: match by prefix */
            fc_docs_and(tiers[tier], with_term);
        }
        fc_docs_destroy(with_term);
    }
    return err;
}

/* Like add_term_docs, for a stem followed by one more byte, usually a marker from word_terms.h. */
static enum fc_err add_marked_term_docs(struct fc_search_run *run, struct fc_span stem, char marker,
                                        unsigned tier_count, struct fc_docs *tiers[FC_TIERS])
{
    char term[FC_WORD_BYTES_MAX + 1];
    if (stem.len >= sizeof term)
        return FC_OK;
    memcpy(term, stem.data, stem.len);
    term[stem.len] = marker;
    return add_term_docs(run, fc_span(term, stem.len + 1), tier_count, tiers);
}

static enum fc_err keep_language(struct fc_search_run *run, struct fc_span stem, int language,
                                 struct fc_docs *tiers[FC_TIERS])
{
    return fc_run_keep_spoken(run, &(struct fc_spoken_term){stem, 1U << language}, 1, tiers);
}

/* Adds the documents with a compound that has this stem as a part. They rank below whole words.
 * `language` is that of the compound, or -1 for any. */
static enum fc_err add_compound_docs(struct fc_search_run *run, struct fc_span stem, int language,
                                     struct fc_docs *tiers[FC_TIERS])
{
    struct fc_docs *parts[FC_TIERS] = {};
    enum fc_err err = add_marked_term_docs(run, stem, FC_TERM_PART, FC_TIERS, parts);
    /* The less certain parts count only in the first two tiers: names and keywords. */
    if (err == FC_OK)
        err = add_marked_term_docs(run, stem, FC_TERM_END, FC_TIER_KEYWORD + 1, parts);
    if (err == FC_OK && language >= 0)
        err = keep_language(run, stem, language, parts);
    fc_tiers_demote(parts);
    fc_tiers_merge(tiers, parts);
    return err;
}

/* Guards against stems that are shared by words of different meanings, such as "invent" for
 * "invention" and "invented". In a language whose inflections are short, a suffix of three bytes or
 * more probably changes the meaning. A document must then also have a word that begins with the
 * stem and the first two bytes of that suffix: "inventio".
 *
 * Returns the length of that prefix of `word`, or 0 if the stem is enough. */
static size_t required_prefix_length(int language, struct fc_span word, struct fc_span stem)
{
    enum { SUFFIX_MIN = 3, SUFFIX_KEPT = 2 };
    bool derived = word.len >= stem.len + SUFFIX_MIN && fc_span_begins(word, stem);
    return derived && fc_expansion_has_short_endings(language) ? stem.len + SUFFIX_KEPT : 0;
}

/* Written in capitals, like "TARI". */
static bool is_abbreviation(struct fc_span text)
{
    return text.len > 1 && fc_span_is_made_of(text, FC_ASCII_UPPER);
}

/* An abbreviation has no stem, but may have a plural: "APIs". */
static enum fc_err add_abbreviation_docs(struct fc_search_run *run, struct fc_span word,
                                         struct fc_docs *tiers[FC_TIERS])
{
    enum fc_err err = add_term_docs(run, word, FC_TIERS, tiers);
    if (err != FC_OK)
        return err;
    return add_marked_term_docs(run, word, 's', FC_TIERS, tiers);
}

/* Removes from the detail tier the documents that have the term in a URL. */
static enum fc_err drop_urls(struct fc_search_run *run, struct fc_span term,
                             struct fc_docs *tiers[FC_TIERS])
{
    struct fc_docs *urls[FC_TIERS] = {};
    if (fc_docs_count(tiers[FC_TIER_DETAIL]) == 0)
        return FC_OK;
    enum fc_err err = add_marked_term_docs(run, term, FC_TERM_IN_URL, FC_TIERS, urls);
    if (urls[FC_TIER_DETAIL])
        fc_docs_minus(tiers[FC_TIER_DETAIL], urls[FC_TIER_DETAIL]);
    fc_tiers_finish(urls);
    return err;
}

/* Finds the documents with a synonym of one word, whose index term is `term`. */
static enum fc_err find_word_docs(struct fc_search_run *run, const struct fc_concept_word *synonym,
                                  struct fc_span term, struct fc_docs *tiers[FC_TIERS])
{
    struct fc_word_reader reader = fc_word_reader(synonym->text);
    struct fc_word word;
    if (!fc_word_next(&reader, &word))
        return FC_OK;
    struct fc_span folded = fc_span(word.text, word.len);
    struct fc_stemmer *stemmer = run->index->analyser->stemmer;
    /* If stemming has changed an abbreviation, search for it as it is written. */
    if (is_abbreviation(synonym->text) && !fc_span_eq(folded, term)) {
        enum fc_err err = add_abbreviation_docs(run, folded, tiers);
        if (err == FC_OK)
            err = keep_language(run, fc_stem(stemmer, synonym->language, folded), synonym->language,
                                tiers);
        return err == FC_OK ? drop_urls(run, folded, tiers) : err;
    }

    const size_t prefix = required_prefix_length(synonym->language, folded, term);
    enum fc_err err = add_term_docs(run, term, FC_TIERS, tiers);
    if (err == FC_OK && !fc_tiers_empty(tiers)) /* `term` may be unstemmed, but tags are not */
        err = keep_language(run, fc_stem(stemmer, synonym->language, folded), synonym->language,
                            tiers);
    if (err == FC_OK)
        err = drop_urls(run, term, tiers);
    if (err == FC_OK && prefix > 0)
        err = keep_prefix(run, fc_span(word.text, prefix), tiers);
    if (err == FC_OK && fc_language_forms_compounds(synonym->language)) {
        err = add_compound_docs(run, fc_stem(stemmer, synonym->language, folded), synonym->language,
                                tiers);
    }
    return err;
}

static void intersect(struct fc_docs *tiers[FC_TIERS], struct fc_docs *const other[FC_TIERS])
{
    for (unsigned tier = 0; tier < FC_TIERS; tier++) {
        if (tiers[tier] && other[tier]) {
            fc_docs_and(tiers[tier], other[tier]);
        } else {
            fc_docs_destroy(tiers[tier]);
            tiers[tier] = nullptr;
        }
    }
}

/* Keeps the documents in which each word of the phrase follows the one before. The index has no
 * word positions. Instead, it has a term for each pair of neighbouring words that the built-in
 * thesaurus may need. That term is computed from one number per word, in `phrase->halves`. Most
 * phrases of the operator's thesauri have no such terms, so their words may be apart. */
static enum fc_err keep_adjacent(struct fc_search_run *run, int language,
                                 const struct fc_phrase_stems *phrase,
                                 struct fc_docs *tiers[FC_TIERS])
{
    enum fc_err err = FC_OK;
    for (size_t i = 1; i < phrase->words && i < FC_PHRASE_HALVES && err == FC_OK; i++) {
        uint64_t pair = fc_pair(language, phrase->halves[i - 1], phrase->halves[i]);
        uint8_t term[FC_PAIR_TERM_BYTES];
        fc_index_pair_term(pair, term);
        if (fc_pair_is_indexed(pair))
            err = keep_prefix(run, fc_span(term, sizeof term), tiers);
    }
    return err;
}

/* A phrase's term is a stem, or a word whose stem would be too short. */
static enum fc_err keep_phrase_word_language(struct fc_search_run *run, struct fc_span term,
                                             int language, struct fc_docs *tiers[FC_TIERS])
{
    const struct fc_spoken_term terms[] = {
        {term, 1U << language},
        {fc_stem(run->index->analyser->stemmer, language, term), 1U << language}};
    return fc_run_keep_spoken(run, terms, fc_span_eq(term, terms[1].text) ? 1 : 2, tiers);
}

/* Finds the documents with a synonym of several words. A document that has all the words in one
 * tier, but not next to each other, counts as a match in the detail tier. That does not apply if
 * one of them is a stop word (fc_small_word) or very short, as in "A&E". */
static enum fc_err find_phrase_docs(struct fc_search_run *run, int language,
                                    const struct fc_phrase_stems *phrase,
                                    struct fc_docs *tiers[FC_TIERS])
{
    struct fc_span terms = fc_span(phrase->text, phrase->len);
    struct fc_docs *apart = fc_docs_create();
    enum fc_err err = apart ? FC_OK : FC_E_NOMEM;
    bool meaningful_apart = true;
    for (size_t i = 0; terms.len > 0 && err == FC_OK && (i == 0 || !fc_tiers_empty(tiers)); i++) {
        struct fc_docs *with_term[FC_TIERS] = {};
        struct fc_span term = fc_span_take(&terms, ' ');
        if (meaningful_apart)
            meaningful_apart = term.len > 2 && !(fc_small_word(term) & 1u << language);

        /* The first word fills `tiers`, and the others narrow them. Only the tiers before
         * FC_TIER_DETAIL are searched. */
        struct fc_docs **target = i == 0 ? tiers : with_term;
        err = add_term_docs(run, term, FC_TIER_DETAIL, target);
        if (err == FC_OK && fc_language_forms_compounds(language))
            err = add_marked_term_docs(run, term, FC_TERM_PART, FC_TIER_DETAIL, target);
        if (err == FC_OK && !fc_tiers_empty(target))
            err = keep_phrase_word_language(run, term, language, target);
        if (i > 0)
            intersect(tiers, with_term);
        fc_tiers_finish(with_term);
    }

    /* `tiers` now has the documents with all the words. Save them in `apart` as weak matches, and
     * then narrow `tiers` to the documents in which the words are adjacent. */
    for (unsigned tier = 0; tier < FC_TIER_DETAIL && meaningful_apart && err == FC_OK; tier++)
        fc_docs_or(apart, tiers[tier]);
    if (err == FC_OK)
        err = keep_adjacent(run, language, phrase, tiers);
    tiers[FC_TIER_DETAIL] = apart;
    return err;
}

/* Finds a synonym's documents in one replica. Only documents with text in the synonym's language
 * count; fc_run_spoken returns those. */
static enum fc_err find_synonym_in_replica(struct fc_search_run *run,
                                           const struct fc_concept_word *word,
                                           struct fc_phrase_stems *terms,
                                           struct fc_docs *tiers[FC_TIERS])
{
    const struct fc_docs *in_language = nullptr;
    enum fc_err err = fc_run_spoken(run, word->language, &in_language);
    if (err != FC_OK || fc_docs_count(in_language) == 0)
        return err;
    fc_concept_terms(run->index->analyser->stemmer, word->language, word->text, terms);
    if (terms->words == 1)
        err = find_word_docs(run, word, fc_span(terms->text, terms->len), tiers);
    else if (terms->words > 1)
        err = find_phrase_docs(run, word->language, terms, tiers);
    for (unsigned tier = 0; tier < FC_TIERS && err == FC_OK; tier++)
        if (tiers[tier])
            fc_docs_and(tiers[tier], in_language);
    return err;
}

/* Finds a synonym's documents, and its index terms. `run->parts` has a search for each replica: the
 * public one, then any private views, whose documents fc_part_lift_all renumbers and adds. */
enum fc_err fc_run_synonym_docs(struct fc_search_run *run, const struct fc_concept_word *word,
                                struct fc_phrase_stems *terms, struct fc_docs *tiers[FC_TIERS])
{
    terms->len = 0;
    enum fc_err err = find_synonym_in_replica(run->parts[0], word, terms, tiers);
    for (uint32_t i = 1; i < run->part_count && err == FC_OK; i++) {
        struct fc_docs *view_tiers[FC_TIERS] = {};
        err = find_synonym_in_replica(run->parts[i], word, terms, view_tiers);
        if (err == FC_OK)
            err = fc_part_lift_all(run->parts[i], view_tiers, tiers, FC_TIERS);
        fc_tiers_finish(view_tiers);
    }
    return err;
}

/* Calls add_compound_docs for each replica of the search. */
static enum fc_err add_compound_docs_of_all_replicas(struct fc_search_run *run, struct fc_span stem,
                                                     struct fc_docs *tiers[FC_TIERS])
{
    enum fc_err err = add_compound_docs(run->parts[0], stem, -1, tiers);
    for (uint32_t i = 1; i < run->part_count && err == FC_OK; i++) {
        struct fc_docs *view_tiers[FC_TIERS] = {};
        err = add_compound_docs(run->parts[i], stem, -1, view_tiers);
        if (err == FC_OK)
            err = fc_part_lift_all(run->parts[i], view_tiers, tiers, FC_TIERS);
        fc_tiers_finish(view_tiers);
    }
    return err;
}

/* Adds the documents with a compound that contains the folded word to the unit's synonyms, which
 * start at `tiers[FC_TIERS]`. It tries the catalogue's languages that form compounds; for a word of
 * the thesaurus, only those that have it. */
enum fc_err fc_run_compounds(struct fc_search_run *run, struct fc_span word, struct fc_unit *unit)
{
    enum { WORD_BYTES_MIN = 4 };
    uint32_t known = fc_known_word(word).languages;
    uint32_t languages = run->languages & (known ? known : UINT32_MAX);
    enum fc_err err = FC_OK;
    struct fc_form last = {}; /* the last stem looked up; most languages give the same one */
    for (; languages && word.len >= WORD_BYTES_MIN && err == FC_OK; languages &= languages - 1) {
        int language = __builtin_ctz(languages);
        if (!fc_language_forms_compounds(language))
            continue;
        struct fc_span stem = fc_stem(run->index->analyser->stemmer, language, word);
        if (stem.len <= sizeof last.text && !fc_span_eq(stem, fc_span(last.text, last.len))) {
            last.len = (uint8_t)stem.len;
            memcpy(last.text, stem.data, stem.len);
            err = add_compound_docs_of_all_replicas(run, stem, unit->tiers + FC_TIERS);
        }
    }
    return err;
}
