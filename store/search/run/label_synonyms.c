#include "store/search/run/label_synonyms.h"

#include <string.h>

#include "store/index/thesaurus/concepts.h"
#include "store/search/run/priv.h"

/* Joins the words that a label covers, as they were typed. `match` points into an array with one
 * element per query word, at the label's first word. The parts of a compound all point to the same
 * typed word, which is copied once. */
static struct fc_span join_label_text(const struct fc_label_match *match, char out[UINT8_MAX])
{
    size_t len = 0;
    for (size_t i = 0; i < match->words; i++) {
        struct fc_span word = match[i].typed;
        if ((i > 0 && word.data == match[i - 1].typed.data) || len + word.len + 1 > UINT8_MAX)
            continue;
        if (len > 0)
            out[len++] = ' ';
        memcpy(out + len, word.data, word.len);
        len += word.len;
    }
    return fc_span(out, len);
}

/* Adds the documents with any of a concept's labels, except acronyms. `run->languages` has a bit
 * for each language of the catalogue. A label is searched for in its own language or, if it has no
 * language tag, in each of them. */
static enum fc_err add_concept(struct fc_search_run *run, uint32_t concept, struct fc_span typed,
                               struct fc_unit *unit)
{
    enum fc_err err = FC_OK;
    struct fc_thesaurus_label label;
    for (uint32_t i = 0; err == FC_OK && fc_thesaurus_label(run->thesaurus, concept, i, &label);
         i++) {
        uint32_t languages = run->languages;
        if (label.language != FC_LABEL_UNTAGGED)
            languages &= 1u << label.language;
        for (; languages && !label.acronym && err == FC_OK; languages &= languages - 1) {
            const struct fc_concept_word word = {.text = label.text,
                                                 .concept = FC_CONCEPT_NONE,
                                                 .language = (uint8_t)__builtin_ctz(languages)};
            err = fc_run_synonym(run, &word, typed, unit);
        }
    }
    return err;
}

enum fc_err fc_label_synonyms_add(struct fc_search_run *run, struct fc_run_labels *labels,
                                  size_t word, struct fc_unit *unit)
{
    const struct fc_label_match *match = &labels->matches[word];
    enum fc_err err = FC_OK;
    /* If a label starts at this word, look up its synonyms once. `labels->found` keeps their
     * documents for all of the label's words, which end before number `labels->end`. */
    if (match->words > 0) {
        char text[UINT8_MAX];
        struct fc_span typed = join_label_text(match, text);
        fc_unit_finish(&labels->found);
        labels->end = word + match->words;
        for (size_t i = 0; i < match->concept_count && err == FC_OK; i++)
            err = add_concept(run, match->concepts[i], typed, &labels->found);
    }

    /* If the current label covers this word, add each of its sets of documents to the word's. */
    for (unsigned place = 0; place < FC_PLACES && word < labels->end && err == FC_OK; place++) {
        const struct fc_docs *docs = labels->found.tiers[place];
        if (!docs)
            continue;
        if (unit->tiers[place])
            fc_docs_or(unit->tiers[place], docs);
        else
            unit->tiers[place] = fc_docs_copy(docs);
        if (!unit->tiers[place])
            err = FC_E_NOMEM;
    }
    return err;
}
