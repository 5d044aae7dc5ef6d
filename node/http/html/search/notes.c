#include "node/http/html/search/notes.h"

#include "node/control/search/answer.h"
#include "node/http/html/search/chips.h"
#include "node/http/html/search/value_label.h"

static const struct fc_search_change without_unstated = {.removed_kinds = 1U << FC_SEARCH_UNSTATED};

/* Appends the attributes of a link to the search with a further parameter. */
static void put_link_with(const struct fc_page_search *search, const char *name,
                          struct fc_span value)
{
    struct fc_buf query_string = {};
    fc_buf_text(&query_string, fc_page_search_changed(search, without_unstated));
    fc_search_query_string_add(&query_string, name, value);
    fc_page_search_link(search->page, fc_page_take(search->page, &query_string));
}

static void put_note(const struct fc_page_search *search)
{
    struct fc_html_page *page = search->page;
    const struct fc_query_fault *note = fc_query_note_to_show(&search->note, &search->result->note);
    const struct fc_span text = fc_span_str(search->query_text);
    if (!note->text[0])
        return;
    const char *code = fc_search_note_is_strict(note) ? "invalid" : fc_query_note_name(note->note);
    const char *key = fc_page_format(page, "note.%s", code), *typed = "";
    if ((size_t)note->at + note->len <= text.len)
        typed = fc_page_copy(page, fc_span(text.data + note->at, note->len));
    fc_page_put(page, "<p class=\"small note\" data-said>");
    if (!fc_word(page->words, key))
        fc_page_put(page, "<span lang=\"en\">%s</span>", note->text);
    else if (note->note == FC_QUERY_NOTE_RATES)
        fc_page_put_rich(page, key,
                         fc_page_placeholder(page, "meant", "<code>%s</code>", note->meant),
                         (struct fc_placeholder){});
    else
        fc_page_put(page, "%s",
                    fc_page_message(page, key, "typed", typed, "meant", note->meant, nullptr));
    fc_page_put(page, "</p>\n");
}

/* -- offers that state nothing ----------------------------------------------------------------- */

/* English has the label within a sentence, and the other languages after a colon. An abbreviation
 * keeps its capitals. */
static const char *in_sentence(struct fc_html_page *page, enum fc_query_field field)
{
    const char *label = fc_search_label_fact(page->words, field);
    if (strcmp(fc_words_language(page->words), "en") != 0 || label[0] < 'A' || label[0] > 'Z' ||
        label[1] < 'a')
        return label;
    return fc_page_format(page, "%c%s", label[0] - 'A' + 'a', label + 1);
}

static void put_unstated(const struct fc_page_search *search,
                         const struct fc_query_unstated *unstated)
{
    struct fc_html_page *page = search->page;
    const enum fc_query_field field = unstated->field;
    const char *name = fc_query_field_name(field);
    fc_page_put(page, "<p class=\"small\" data-said><a class=\"unstated\"");
    put_link_with(search, "unstated", fc_span_str(name));
    fc_page_put(page, ">%s</a>",
                fc_page_counted(page,
                                unstated->is_included ? "unstated.included" : "unstated.left_out",
                                unstated->count, "what", in_sentence(page, field), nullptr));
    if (unstated->is_included && (field == FC_QUERY_HOSTING || field == FC_QUERY_JURISDICTION))
        fc_page_put(page, " · {unstated.stricter} %s (<code>%s-only:</code>)",
                    fc_page_word(page, "facet.name", fc_page_format(page, "%s-only", name)), name);
    fc_page_put(page, "</p>\n");
}

/* -- words that were added --------------------------------------------------------------------- */

static void put_corrections(struct fc_html_page *page, const struct fc_query_result *result)
{
    for (const struct fc_query_also *also = result->also; also != result->also + result->also_count;
         also++) {
        if (also->language[0])
            continue;
        fc_page_put(page, "<p class=\"small\" data-said>");
        fc_page_put_rich(
            page, "search.instead",
            fc_page_placeholder(page, "typed", "%.*s", FC_SPAN_ARGS(also->typed)),
            fc_page_placeholder(page, "word", "<strong>%.*s</strong>", FC_SPAN_ARGS(also->word)));
        fc_page_put(page, "</p>\n");
    }
}

/* Lists the translations, those in the reader's languages first. Returns their number. */
static uint32_t sort_translations(const struct fc_html_page *page,
                                  const struct fc_query_result *result,
                                  const struct fc_query_also *sorted[FC_QUERY_ALSO_MAX])
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < result->also_count && count < FC_QUERY_ALSO_MAX; i++) {
        const struct fc_query_also *also = &result->also[i];
        if (!also->language[0])
            continue;
        const unsigned rank = fc_desc_language_rank(also->language, page->languages, nullptr);
        uint32_t at = count++;
        for (; at > 0 &&
               fc_desc_language_rank(sorted[at - 1]->language, page->languages, nullptr) > rank;
             at--)
            sorted[at] = sorted[at - 1];
        sorted[at] = also;
    }
    return count;
}

static void put_translations(const struct fc_page_search *search)
{
    enum { NAMED = 5 };
    struct fc_html_page *page = search->page;
    const struct fc_query_also *sorted[FC_QUERY_ALSO_MAX];
    const uint32_t count = sort_translations(page, search->result, sorted);
    struct fc_buf first = {};
    if (count == 0)
        return;
    for (uint32_t i = 0; i < count && i < NAMED; i++)
        fc_buf_format(&first, "%s%.*s", i > 0 ? ", " : "", FC_SPAN_ARGS(sorted[i]->word));
    fc_page_put(page,
                "<details class=\"small also\" id=\"also\"><summary data-said>%s%s</summary><ul "
                "class=\"chips\">",
                fc_page_message(page, "search.also", "words", fc_page_take(page, &first), nullptr),
                count > NAMED ? "…" : "");
    for (uint32_t i = 0; i < count; i++) {
        const char *word = fc_page_copy(page, sorted[i]->word);
        fc_page_put(page, "<li><a class=\"chip\" aria-label=\"%s\"",
                    fc_page_message(page, "search.also.drop", "word", word, nullptr));
        put_link_with(search, "without", sorted[i]->word);
        fc_page_put(page, "><bdi lang=\"%s\">%s</bdi>" FC_ICON("cross") "</a></li>",
                    sorted[i]->language, word);
    }
    fc_page_put(page, "</ul></details>\n");
}

static void put_suggested_filters(const struct fc_page_search *search)
{
    struct fc_html_page *page = search->page;
    const struct fc_page_block block = fc_page_block_begin(
        page, "<div class=\"small suggested\"><span>{search.suggested}</span><ul class=\"chips\">");
    for (uint32_t i = 0; i < search->result->filter_count; i++) {
        const struct fc_query_filter *filter = &search->result->filters[i];
        const char *name = fc_query_field_name(filter->field);
        fc_page_put(page, "<li><a class=\"chip\"");
        put_link_with(search, name, filter->value);
        fc_page_put(page, "><bdi>%s: %s (%s)</bdi></a></li>",
                    fc_page_word(page, "facet.name", name),
                    fc_page_value_text(page, filter->field,
                                       &(struct fc_query_value){.value = filter->value}),
                    fc_page_number(page, filter->count));
    }
    (void)fc_page_block_end(page, block, "</ul></div>\n");
}

/* -- what is left out -------------------------------------------------------------------------- */

static void put_pending(struct fc_html_page *page, const struct fc_query_result *result)
{
    enum { PENDING_IGNORED = 5 }; /* a few offers are pending for a moment after any change */
    if (result->by_verdict && !result->has_rules)
        fc_page_put(page, "<p class=\"small\" data-said>{verdict.no_rules}</p>\n");
    if (result->pending_verdicts > 0)
        fc_page_put(page, "<p class=\"small\" data-said>%s</p>\n",
                    fc_page_counted(page, "verdict.incomplete", result->pending_verdicts, nullptr));
    if (result->by_attestation && result->issuers != FC_ISSUERS_READY) {
        fc_page_notice_begin(page, FC_TONE_WARN, nullptr, nullptr);
        fc_page_put(page, result->issuers == FC_ISSUERS_NONE
                              ? "<p data-said>{search.no_issuers}</p>"
                              : "<p data-said>{search.unreadable_issuers}</p>");
        fc_page_notice_end(page);
    }
    if (result->pending_offers > PENDING_IGNORED)
        fc_page_put(page, "<p class=\"small\" data-said>{search.pending_offers}</p>\n");
}

static void put_left_out(const struct fc_page_search *search)
{
    struct fc_html_page *page = search->page;
    const struct fc_query_result *result = search->result;
    if (result->loose > 0) {
        struct fc_search_change change = without_unstated;
        change.added = fc_span_str("match:all");
        fc_page_put(page, "<p data-said><a class=\"chip\"");
        fc_page_search_link(page, fc_page_search_changed(search, change));
        fc_page_put(page, ">{search.loose} (%s)</a></p>\n", fc_page_number(page, result->loose));
    }
    if (result->other_currencies > 0)
        fc_page_put(page, "<p class=\"small muted\" data-said>{search.other_currencies} %s</p>\n",
                    fc_page_number(page, result->other_currencies));
    if (result->caveats & FC_QUERY_INEXACT_COUNTS)
        fc_page_put(page, "<p class=\"small muted\" data-said>{search.inexact}</p>\n");
    if (result->truncated > 0)
        fc_page_put(page, "<p class=\"small muted\" data-said>%s</p>\n",
                    fc_page_counted(page, "search.truncated", result->truncated, nullptr));
}

void fc_page_search_notes(const struct fc_page_search *search)
{
    struct fc_html_page *page = search->page;
    if (!fc_page_search_is_empty(search))
        put_note(search);
    if (search->query.unstated != FC_QUERY_ANY)
        fc_page_put(page, "<p data-said><strong>%s</strong></p>\n",
                    fc_page_message(page, "unstated.shown", "what",
                                    in_sentence(page, search->query.unstated), nullptr));
    for (uint32_t i = 0; i < search->result->unstated_count; i++)
        put_unstated(search, &search->result->unstated[i]);
    put_pending(page, search->result);
    put_corrections(page, search->result);
    put_translations(search);
    put_suggested_filters(search);
    put_left_out(search);
}
