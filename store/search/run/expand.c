/* Concept search: finds the documents that mention a concept in any language. A word counts only in
 * texts of its own language: English "gift" must not match German "Gift" (poison). */
#include <string.h>

#include "store/description/document.h"
#include "store/document/country.h"
#include "store/index/analyser/word_terms.h"
#include "store/search/read/places.h"
#include "store/search/run/priv.h"
#include "store/text/theme.h"
#include "store/text/value_name.h"

static enum fc_err tier_docs(struct fc_run *run, uint8_t tier, struct fc_span term,
                             const struct fc_word_places *places, struct fc_docs *docs)
{
    enum fc_err err = FC_OK;
    if (places->tiers & 1u << tier) /* most words of a concept occur in no document */
        fc_run_prefetch_item(run, tier, term, places->chunks);
    for (uint32_t chunk = 0; chunk < run->chunks && err == FC_OK; chunk++)
        if (places->chunks & fc_word_chunk(chunk))
            err = fc_run_item_chunk(run, tier, chunk, term, docs);
    fc_run_pending(run, tier, term, false, docs);
    return err;
}

/* Adds one stem's postings to `tiers`, allocating them as needed. */
static enum fc_err stem_docs(struct fc_run *run, struct fc_span stem,
                             struct fc_docs *tiers[FC_TIERS])
{
    struct fc_word_places places;
    enum fc_err err = fc_run_word_places(run, stem, &places);
    if (err != FC_OK || (places.rows == 0 && run->pending_count == 0))
        return err;
    for (uint8_t tier = 0; tier < FC_TIERS && err == FC_OK; tier++) {
        if (!(places.tiers & 1u << tier) && run->pending_count == 0)
            continue;
        if (!tiers[tier] && !(tiers[tier] = fc_docs_create()))
            return FC_E_NOMEM;
        err = tier_docs(run, tier, stem, &places, tiers[tier]);
    }
    return err;
}

static void destroy(struct fc_docs *tiers[FC_TIERS])
{
    for (unsigned tier = 0; tier < FC_TIERS; tier++) {
        fc_docs_destroy(tiers[tier]);
        tiers[tier] = NULL;
    }
}

/* Moves the contents of `from` into `to`. */
static void unite(struct fc_docs *to[FC_TIERS], struct fc_docs *from[FC_TIERS])
{
    for (unsigned tier = 0; tier < FC_TIERS; tier++) {
        if (to[tier] && from[tier])
            fc_docs_or(to[tier], from[tier]);
        if (to[tier])
            continue;
        to[tier] = from[tier];
        from[tier] = NULL;
    }
    destroy(from);
}

/* A single word may also be a part of a compound. */
static enum fc_err word_docs(struct fc_run *run, int language, struct fc_span term,
                             struct fc_span stem, struct fc_docs *tiers[FC_TIERS])
{
    char part[FC_WORD_BYTES_MAX + 1];
    enum fc_err err = stem_docs(run, term, tiers);
    if (err != FC_OK || stem.len >= sizeof part || !fc_language_compounds(language))
        return err;
    memcpy(part, stem.data, stem.len);
    part[stem.len] = FC_TERM_PART;
    return stem_docs(run, fc_span(part, stem.len + 1), tiers);
}

/* Splits off the first of some space-separated words. */
static struct fc_span take_word(struct fc_span *words)
{
    const uint8_t *blank = memchr(words->data, ' ', words->len);
    struct fc_span word = fc_span(words->data, blank ? (size_t)(blank - words->data) : words->len);
    size_t len = word.len + (blank != NULL);
    *words = fc_span(words->data + len, words->len - len);
    return word;
}

/* All words of a phrase, in texts of the same kind. */
static enum fc_err phrase_docs(struct fc_run *run, int language, struct fc_span terms,
                               struct fc_span stems, struct fc_docs *tiers[FC_TIERS])
{
    enum fc_err err = FC_OK;
    bool first = true;
    while (terms.len > 0 && err == FC_OK) {
        struct fc_docs *having[FC_TIERS] = {0};
        struct fc_span term = take_word(&terms), stem = take_word(&stems);
        err = word_docs(run, language, term, stem, first ? tiers : having);
        for (unsigned tier = 0; tier < FC_TIERS && !first; tier++) {
            if (tiers[tier] && having[tier]) {
                fc_docs_and(tiers[tier], having[tier]);
            } else {
                fc_docs_destroy(tiers[tier]);
                tiers[tier] = NULL;
            }
        }
        destroy(having);
        first = false;
    }
    return err;
}

static bool is_empty(struct fc_docs *const tiers[FC_TIERS])
{
    for (unsigned tier = 0; tier < FC_TIERS; tier++)
        if (tiers[tier] && fc_docs_count(tiers[tier]) > 0)
            return false;
    return true;
}

static bool is_declined(const struct fc_run *run, struct fc_span word)
{
    const struct fc_query *query = run->query;
    char folded[UINT8_MAX], other[UINT8_MAX];
    struct fc_span wanted = fc_span(folded, fc_fold(word, folded, sizeof folded));
    for (uint16_t i = 0; i < query->declined_count; i++) {
        struct fc_span text = fc_span(query->text + query->declined[i].at, query->declined[i].len);
        if (fc_span_eq(wanted, fc_span(other, fc_fold(text, other, sizeof other))))
            return true;
    }
    return false;
}

/* In texts of its language. */
static enum fc_err concept_word(struct fc_run *run, const struct fc_concept_word *word,
                                struct fc_phrase_stems *terms, struct fc_docs *tiers[FC_TIERS])
{
    struct fc_phrase_stems stems;
    const struct fc_docs *docs = NULL;
    enum fc_err err = fc_run_spoken(run, word->language, &docs);
    if (err != FC_OK || fc_docs_count(docs) == 0)
        return err;
    fc_concept_stems(run->index->analyser->stemmer, word->language, word->text, &stems);
    fc_concept_terms(run->index->analyser->stemmer, word->language, word->text, terms);
    err = phrase_docs(run, word->language, fc_span(terms->text, terms->len),
                      fc_span(stems.text, stems.len), tiers);
    for (unsigned tier = 0; tier < FC_TIERS && err == FC_OK; tier++)
        if (tiers[tier])
            fc_docs_and(tiers[tier], docs);
    return err;
}

static enum fc_err add_placed(struct fc_run *run, enum fc_query_field field, const char *value,
                              struct fc_unit *unit)
{
    struct fc_docs *docs = fc_docs_create();
    enum fc_err err = docs ? fc_run_facet(run, field, fc_span_str(value), docs) : FC_E_NOMEM;
    struct fc_docs *placed[FC_TIERS] = {[FC_TIER_KEYWORD] = docs};
    unite(unit->tiers + FC_TIERS, placed);
    return err;
}

struct names {
    const char *country, *theme, *language, *kind; /* NULL: it is not such a name */
};

static void find_names(struct fc_span text, struct names *names)
{
    if (!fc_may_be_named(text))
        return;
    names->country = fc_country_named(text);
    names->theme = fc_theme_find(text);
    names->kind = fc_kind_named(text);
    if (!names->country) /* "Suomi" is both */
        names->language = fc_language_named(text);
}

/* "Frankreich" also matches the country facet, "Gesundheit" a theme, "Deutsch" a language and
 * "Datensatz" a kind. An inflected name ("w Polsce") is recognised by its concept. */
enum fc_err fc_run_named(struct fc_run *run, struct fc_span typed, uint16_t concept,
                         struct fc_unit *unit)
{
    struct names names = {0}, meant = {0};
    find_names(typed, &names);
    if (concept != FC_CONCEPT_NONE && !names.country && !names.language && !names.kind) {
        find_names(fc_concept(concept).name, &meant);
        meant.theme = names.theme;
        names = meant;
    }
    if (names.kind && !fc_document_is_offer(fc_span_str(names.kind)))
        names.kind = NULL;
    const struct {
        enum fc_query_field field;
        const char *value;
    } found[] = {{FC_QUERY_COUNTRY, names.country},
                 {FC_QUERY_THEME, names.theme},
                 {FC_QUERY_LANGUAGE, names.language},
                 {FC_QUERY_KIND, names.kind}};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < sizeof found / sizeof found[0] && err == FC_OK; i++)
        if (found[i].value)
            err = add_placed(run, found[i].field, found[i].value, unit);
    return err;
}

/* -- a concept --------------------------------------------------------------------------------- */

/* One of its words that occurs in documents, with its index terms. */
static void note_word(struct fc_buf *words, uint32_t number, struct fc_span terms)
{
    const uint8_t head[2] = {(uint8_t)number, (uint8_t)terms.len};
    fc_buf_append(words, head, sizeof head);
    fc_buf_append(words, terms.data, terms.len);
}

/* The documents that mention it; with `loose`, those with an ambiguous word for it: "Entwicklung"
 * rarely means a trend. */
static enum fc_err gather(struct fc_run *run, uint16_t concept, bool loose,
                          struct fc_concept_docs *out)
{
    enum fc_err err = FC_OK;
    struct fc_concept_word word;
    for (uint32_t i = 0; err == FC_OK && fc_concept_word(concept, i, &word); i++) {
        struct fc_docs *tiers[FC_TIERS] = {0};
        struct fc_phrase_stems terms;
        terms.len = 0;
        if (word.loose != loose || (run->query->declined_count > 0 && is_declined(run, word.text)))
            continue;
        err = concept_word(run, &word, &terms, tiers);
        if (err != FC_OK || is_empty(tiers)) {
            destroy(tiers);
            continue;
        }
        note_word(&out->words, i, fc_span(terms.text, terms.len));
        unite(out->tiers, tiers);
    }
    return err == FC_OK ? fc_buf_check(&out->words) : err;
}

static enum fc_err enter_cache(struct fc_run *run)
{
    struct fc_query_memory *memory = run->memory;
    if (!memory->concepts)
        memory->concepts = fc_concept_cache_create(fc_concept_count());
    if (memory->concepts && !run->has_concepts)
        fc_concept_cache_enter(memory->concepts, run->number);
    run->has_concepts = memory->concepts != NULL;
    return memory->concepts ? FC_OK : FC_E_NOMEM;
}

/* Borrowed from the cache or, if the query excludes words, collected into `own`, which the caller
 * always frees. */
static enum fc_err docs_of(struct fc_run *run, uint16_t concept, struct fc_concept_docs *own,
                           const struct fc_concept_docs **docs)
{
    bool apart = run->query->declined_count > 0;
    enum fc_err err = apart ? FC_OK : enter_cache(run);
    *docs = apart || err != FC_OK
                ? NULL
                : fc_concept_cache_find(run->memory->concepts, concept, FC_CONCEPT_ITSELF);
    if (err != FC_OK || *docs)
        return err;
    err = gather(run, concept, false, own);
    *docs = own;
    if (err != FC_OK || apart)
        return err;
    err = fc_concept_cache_keep(run->memory->concepts, concept, FC_CONCEPT_ITSELF, own);
    *docs = fc_concept_cache_find(run->memory->concepts, concept, FC_CONCEPT_ITSELF);
    return err;
}

/* Adds the forms to highlight in hits. */
static void mark(struct fc_run *run, struct fc_span terms)
{
    while (terms.len > 0)
        fc_run_mark(run, take_word(&terms), false);
}

static void tell_words(struct fc_run *run, uint16_t concept, struct fc_span typed,
                       struct fc_span words)
{
    struct fc_concept_word word;
    while (words.len > 0 && fc_concept_word(concept, words.data[0], &word)) {
        struct fc_span terms = fc_span(words.data + 2, words.data[1]);
        mark(run, terms);
        fc_run_also(run, typed, word.text, fc_stem_language_code(word.language));
        words = fc_span(terms.data + terms.len, words.len - 2 - terms.len);
    }
}

static enum fc_err add_docs(struct fc_docs **to, const struct fc_docs *docs)
{
    if (*to)
        fc_docs_or(*to, docs);
    else if (docs)
        *to = fc_docs_copy(docs);
    return docs && !*to ? FC_E_NOMEM : FC_OK;
}

enum fc_err fc_run_concept(struct fc_run *run, uint16_t concept, struct fc_span typed,
                           struct fc_unit *unit)
{
    struct fc_concept_docs own = {0};
    const struct fc_concept_docs *docs;
    enum fc_err err = docs_of(run, concept, &own, &docs);
    for (unsigned tier = 0; tier < FC_TIERS && err == FC_OK; tier++)
        err = add_docs(&unit->tiers[FC_TIERS + tier], docs->tiers[tier]);
    if (err == FC_OK)
        tell_words(run, concept, typed, fc_buf_span(&docs->words));
    fc_concept_docs_finish(&own);
    return err;
}

enum fc_err fc_run_synonym(struct fc_run *run, const struct fc_concept_word *word,
                           struct fc_span typed, struct fc_unit *unit)
{
    struct fc_docs *tiers[FC_TIERS] = {0};
    struct fc_phrase_stems terms;
    terms.len = 0;
    if (run->query->declined_count > 0 && is_declined(run, word->text))
        return FC_OK;
    enum fc_err err = concept_word(run, word, &terms, tiers);
    if (err == FC_OK && !is_empty(tiers)) {
        mark(run, fc_span(terms.text, terms.len));
        fc_run_also(run, typed, word->text, fc_stem_language_code(word->language));
        unite(unit->tiers + FC_TIERS, tiers);
    }
    destroy(tiers);
    return err;
}

/* -- related concepts -------------------------------------------------------------------------- */

static enum fc_err gather_around(struct fc_run *run, uint16_t concept, struct fc_docs *around)
{
    struct fc_concept from = fc_concept(concept);
    struct fc_concept_docs loose = {0};
    enum fc_err err = gather(run, concept, true, &loose);
    for (unsigned tier = 0; tier < FC_TIERS && err == FC_OK; tier++)
        fc_docs_or(around, loose.tiers[tier]);
    fc_concept_docs_finish(&loose);
    for (size_t i = 0; i < FC_CONCEPT_NEAR_MAX && err == FC_OK; i++) {
        struct fc_concept_docs own = {0};
        const struct fc_concept_docs *docs;
        if (from.near[i] == FC_CONCEPT_NONE)
            continue;
        err = docs_of(run, from.near[i], &own, &docs);
        for (unsigned tier = 0; tier < FC_TIERS && err == FC_OK; tier++)
            fc_docs_or(around, docs->tiers[tier]);
        fc_concept_docs_finish(&own);
    }
    return err;
}

static enum fc_err docs_around(struct fc_run *run, uint16_t concept, struct fc_docs **docs)
{
    bool apart = run->query->declined_count > 0;
    enum fc_err err = apart ? FC_OK : enter_cache(run);
    const struct fc_concept_docs *kept =
        apart || err != FC_OK
            ? NULL
            : fc_concept_cache_find(run->memory->concepts, concept, FC_CONCEPT_AROUND);
    *docs = err == FC_OK ? fc_docs_copy(kept ? kept->tiers[0] : NULL) : NULL;
    if (kept || err != FC_OK || !*docs)
        return err == FC_OK && !*docs ? FC_E_NOMEM : err;
    err = gather_around(run, concept, *docs);
    if (err != FC_OK || apart)
        return err;
    struct fc_concept_docs around = {.tiers = {fc_docs_copy(*docs)}};
    err = around.tiers[0]
              ? fc_concept_cache_keep(run->memory->concepts, concept, FC_CONCEPT_AROUND, &around)
              : FC_E_NOMEM;
    fc_concept_docs_finish(&around);
    return err;
}

enum fc_err fc_run_near(struct fc_run *run)
{
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < run->unit_count && err == FC_OK; i++)
        if (run->units[i].concept != FC_CONCEPT_NONE && !run->units[i].tiers[FC_PLACE_NEAR])
            err = docs_around(run, run->units[i].concept, &run->units[i].tiers[FC_PLACE_NEAR]);
    return err;
}
