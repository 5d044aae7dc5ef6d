#include "store/search/run/phrase_text.h"

#include <string.h>

#include "store/search/read/joint_search.h"
#include "store/search/read/members.h"
#include "store/search/read/places.h"

struct phrase_search {
    struct fc_word first;
    struct fc_word_reader rest; /* of the phrase, after its first word */
    enum fc_query_field field;
    bool found;
};

bool fc_field_covers_tier(enum fc_query_field field, enum fc_document_tier tier)
{
    static const enum fc_query_field fields[FC_TIERS] = {FC_QUERY_NAME, FC_QUERY_KEYWORD,
                                                         FC_QUERY_PROVIDER, FC_QUERY_DESCRIPTION,
                                                         FC_QUERY_DESCRIPTION};
    return field == FC_QUERY_ANY || field == fields[tier];
}

static bool is_same_word(const struct fc_word *a, const struct fc_word *b)
{
    return a->len == b->len && memcmp(a->text, b->text, a->len) == 0;
}

static bool starts_with(struct fc_word_reader text, struct fc_word_reader wanted)
{
    struct fc_word word, other;
    while (fc_word_next(&wanted, &word))
        if (!fc_word_next(&text, &other) || !is_same_word(&word, &other))
            return false;
    return true;
}

static void search_text(void *ctx, const struct fc_document_text *text)
{
    struct phrase_search *search = ctx;
    struct fc_word_reader reader = fc_word_reader(text->text);
    struct fc_word word;
    if (!fc_field_covers_tier(search->field, text->tier))
        return;
    while (!search->found && fc_word_next(&reader, &word))
        search->found = is_same_word(&word, &search->first) && starts_with(reader, search->rest);
}

/* Searches the provider's name when that is not in the document itself, but comes from the
 * provider's own entry or from a certificate. `document->provider` is the provider's identifier. A
 * document that gives only a name needs no lookup. */
static enum fc_err search_provider_name(struct fc_search_run *run, uint32_t doc,
                                        const struct fc_document *document,
                                        struct phrase_search *search)
{
    struct fc_document_text text = {.tier = FC_TIER_PROVIDER};
    const struct fc_provider_place *place = nullptr;
    struct fc_index_doc row;
    bool names_no_provider = !document->provider && !document->provider_name &&
                             fc_document_is_offer(fc_span_str(document->kind));
    if (search->found || (!document->provider && !names_no_provider) ||
        !fc_field_covers_tier(search->field, FC_TIER_PROVIDER))
        return FC_OK;

    enum fc_err err = fc_run_doc(run, doc, &row);
    /* An offer that names no provider is attributed to the participant that published it. Otherwise
     * the provider's "place" is looked up, which is the entry or certificate that describes it. */
    if (err == FC_OK && names_no_provider)
        err = fc_run_member_name(run, row.generation, &text.text);
    else if (err == FC_OK)
        err = fc_run_place(run, fc_span_str(document->provider), row.generation, &place);
    if (err == FC_OK && place)
        err = fc_run_place_name(run, place, &text.text);
    if (err == FC_OK)
        search_text(search, &text);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

enum fc_err fc_text_has_phrase(struct fc_search_run *run, uint32_t doc,
                               const struct fc_run_text *text, const struct fc_phrase *phrase,
                               bool *has)
{
    struct fc_document document;
    struct phrase_search search = {.rest = fc_word_reader(phrase->text), .field = phrase->field};
    struct fc_search_run *part = fc_run_locate(run, &doc);
    *has = false;
    if (!fc_word_next(&search.rest, &search.first))
        return FC_OK;
    enum fc_err err = fc_run_text_read(part, text, &document, search_text, &search);
    if (err == FC_OK) {
        err = search_provider_name(part, doc, &document, &search);
        fc_document_finish(&document);
    }
    *has = search.found;
    return err == FC_E_NOMEM ? err : FC_OK;
}
