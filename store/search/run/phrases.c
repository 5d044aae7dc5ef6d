/* Phrase matching. The index has no word positions, so candidate texts are read. */
#include <string.h>

#include "store/model/description/document.h"
#include "store/search/read/members.h"
#include "store/search/read/places.h"
#include "store/search/run/priv.h"

struct looking {
    struct fc_span phrase;
    enum fc_query_field field;
    bool found;
};

static bool field_has(enum fc_query_field field, enum fc_document_tier tier)
{
    static const enum fc_query_field fields[FC_TIERS] = {FC_QUERY_NAME, FC_QUERY_KEYWORD,
                                                         FC_QUERY_PROVIDER, FC_QUERY_DESCRIPTION,
                                                         FC_QUERY_DESCRIPTION};
    return field == FC_QUERY_ANY || field == fields[tier];
}

/* Whether the words follow one another from the current position of `text`. */
static bool follows(struct fc_word_reader text, struct fc_span phrase)
{
    struct fc_word_reader wanted = fc_word_reader(phrase);
    struct fc_word word, other;
    while (fc_word_next(&wanted, &word))
        if (!fc_word_next(&text, &other) || other.len != word.len ||
            memcmp(other.text, word.text, word.len) != 0)
            return false;
    return true;
}

static void look_for(void *ctx, const struct fc_document_text *text)
{
    struct looking *looking = ctx;
    struct fc_word_reader reader = fc_word_reader(text->text);
    struct fc_word word;
    if (looking->found || !field_has(looking->field, text->tier))
        return;
    do
        looking->found = follows(reader, looking->phrase);
    while (!looking->found && fc_word_next(&reader, &word));
}

/* A name from the provider's own entry or a certificate is searched as if it were in the document.
 */
static enum fc_err look_in_provider(struct fc_search_run *run, uint32_t doc,
                                    const struct fc_document *document, struct looking *looking)
{
    struct fc_document_text text = {.tier = FC_TIER_PROVIDER};
    const struct fc_provider_place *place = NULL;
    struct fc_index_doc row;
    bool nobody = !document->provider && !document->provider_name &&
                  fc_document_is_offer(fc_span_str(document->kind));
    if (looking->found || (!document->provider && !nobody) ||
        !field_has(looking->field, FC_TIER_PROVIDER))
        return FC_OK;
    enum fc_err err = fc_run_doc(run, doc, &row);
    if (err == FC_OK && nobody)
        err = fc_run_member_name(run, row.generation, &text.text);
    else if (err == FC_OK)
        err = fc_run_place(run, fc_span_str(document->provider), row.generation, &place);
    if (err == FC_OK && place)
        err = fc_run_place_name(run, place, &text.text);
    if (err == FC_OK)
        look_for(looking, &text);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

static enum fc_err check_phrases(struct fc_search_run *run, uint32_t doc, struct fc_buf *plain,
                                 bool *stays)
{
    struct fc_document document;
    struct fc_search_run *part = fc_run_locate(run, &doc);
    enum fc_err err = fc_run_content(part, doc, plain);
    *stays = true;
    for (uint32_t i = 0; i < run->phrase_count && err == FC_OK && *stays; i++) {
        const struct fc_query_term *term = &run->query->terms[run->phrases[i].term];
        struct looking looking = {.phrase = fc_run_value(run, term), .field = term->field};
        if (plain->len > 0) {
            err = fc_document_index(fc_buf_span(plain), &document, look_for, &looking);
            if (err == FC_OK) {
                err = look_in_provider(part, doc, &document, &looking);
                fc_document_finish(&document);
            }
            if (err != FC_E_NOMEM)
                err = FC_OK;
        }
        *stays = looking.found != run->phrases[i].negated;
    }
    return err;
}

static enum fc_err keep_phrases(struct fc_search_run *run, struct fc_docs *docs, bool *all)
{
    struct fc_buf plain = {0};
    uint32_t list[FC_PHRASE_DOCS_MAX];
    enum fc_err err = FC_OK;
    *all = fc_docs_count(docs) <= FC_PHRASE_DOCS_MAX;
    if (!*all)
        return FC_OK;
    size_t read = fc_docs_up(docs, 0, list, FC_PHRASE_DOCS_MAX);
    fc_run_prefetch_docs(run, list, read, true);
    for (size_t i = 0; i < read && err == FC_OK; i++) {
        bool stays = true;
        err = check_phrases(run, list[i], &plain, &stays);
        if (err == FC_OK && !stays)
            fc_docs_remove(docs, list[i]);
    }
    fc_buf_finish(&plain);
    return err;
}

enum fc_err fc_run_phrases(struct fc_search_run *run)
{
    bool all = false;
    enum fc_err err = run->open ? keep_phrases(run, run->open, &all) : FC_OK;
    if (err == FC_OK && all) {
        fc_docs_and(run->found, run->open);
        return FC_OK;
    }
    if (err == FC_OK)
        err = keep_phrases(run, run->found, &all);
    run->result->at_most = run->result->at_most || (err == FC_OK && !all);
    return err;
}
