#include "node/http/v1/overview.h"

#include <stdio.h>

#include "node/control/search/page_defaults.h"
#include "node/control/search/reading.h"

enum { CANDIDATES_MAX = 8 };

static const struct section {
    const char *name;
    const char *title, *title_if_first; /* message keys */
    const char *query;
    /* The message keys of questions, the most telling first. The last ones ask for little, so that
     * a small catalogue has examples too. */
    const char *candidates[CANDIDATES_MAX + 1];
} sections[FC_OVERVIEW_SECTIONS_MAX] = {
    {"machines",
     "home.machines",
     "home.machines",
     "vcpu:stated",
     {"home.ask.place", "home.ask.budget", "home.ask.gpu", "home.ask.size", "home.ask.small"}},
    {"services",
     "home.other_services",
     "home.services",
     "kind:service -vcpu:stated -category:virtual-machine,bare-metal",
     {"category.object-storage", "category.database", "category.kubernetes", "category.backup",
      "category.ai", "category.load-balancer", "category.storage", "category.software"}},
    {"data",
     "home.data",
     "home.data",
     "kind:dataset,data-service",
     {"home.ask.air", "home.ask.hospitals", "home.ask.population"}},
};

/* Counts what the page finds for `text` among the entries that pass `filters`. */
static enum fc_err count(const struct fc_search_request *request, struct fc_span text,
                         const char *filters, uint64_t *total)
{
    struct fc_query query;
    struct fc_query_result *result = nullptr;
    fc_query_init(&query);
    query.limit = 0;
    query.now_ms = request->now_ms;
    query.together = true;
    query.hide_supporting = true;
    (void)snprintf(query.language, sizeof query.language, "%s", request->language);
    enum fc_err err = fc_query_parse(&query, text, nullptr);
    if (err == FC_OK)
        err = fc_query_parse(&query, fc_span_str(filters), nullptr);
    if (err != FC_OK)
        return err;
    if (query.currency == 0)
        query.currency = fc_search_currency_default(&query);
    err = fc_readable_search(request->readable, &query, &result);
    if (err == FC_OK)
        *total = result->total;
    fc_query_result_destroy(result);
    return err;
}

/* Adds the question if all of it is applied, and it finds an entry of the section. */
static enum fc_err try_question(struct fc_search_request request, const char *question,
                                struct fc_overview_section *section)
{
    struct fc_search_reading *reading = nullptr;
    uint64_t total = 0;
    request.text = fc_span_str(question);
    enum fc_err err = fc_search_reading_create(&request, &reading);
    if (err == FC_OK && !fc_search_parts_find(&reading->parts, FC_SEARCH_NOT_APPLIED))
        err = count(&request, reading->query, section->query, &total);
    if (total > 0)
        section->questions[section->question_count++] = question;
    fc_search_reading_destroy(reading);
    return err;
}

static enum fc_err add_section(const struct fc_search_request *request,
                               const struct fc_words *words, const struct section *section,
                               struct fc_overview *overview)
{
    struct fc_overview_section found = {
        .name = section->name, .title = fc_word(words, section->title), .query = section->query};
    enum fc_err err = count(request, fc_span_str(""), section->query, &found.total);
    if (err != FC_OK || found.total == 0)
        return err;
    if (overview->section_count == 0)
        found.title = fc_word(words, section->title_if_first);
    for (const char *const *key = section->candidates; *key && err == FC_OK; key++)
        if (found.question_count < FC_OVERVIEW_QUESTIONS_MAX)
            err = try_question(*request, fc_word(words, *key), &found);
    overview->sections[overview->section_count++] = found;
    return err;
}

enum fc_err fc_overview_read(const struct fc_readable *readable, const struct fc_words *words,
                             uint64_t now_ms, struct fc_overview *out)
{
    const struct fc_search_request request = {.readable = readable,
                                              .language = fc_words_language(words),
                                              .now_ms = now_ms,
                                              .interprets = true};
    enum fc_err err = FC_OK;
    *out = (struct fc_overview){};
    for (size_t i = 0; i < FC_OVERVIEW_SECTIONS_MAX && err == FC_OK; i++)
        err = add_section(&request, words, &sections[i], out);
    return err;
}

void fc_overview_json(struct fc_json *json, const struct fc_overview *overview)
{
    fc_json_array(json, "sections");
    for (size_t i = 0; i < overview->section_count; i++) {
        const struct fc_overview_section *section = &overview->sections[i];
        fc_json_object(json, nullptr);
        fc_json_text(json, "name", section->name);
        fc_json_text(json, "title", section->title);
        fc_json_text(json, "query", section->query);
        fc_json_uint(json, "total", section->total);
        fc_json_array(json, "questions");
        for (size_t k = 0; k < section->question_count; k++)
            fc_json_text(json, nullptr, section->questions[k]);
        fc_json_end(json);
        fc_json_end(json);
    }
    fc_json_end(json);
}

const char *fc_overview_title_of(const struct fc_words *words, struct fc_span text)
{
    for (size_t i = 0; i < FC_OVERVIEW_SECTIONS_MAX; i++)
        if (fc_span_eq(text, fc_span_str(sections[i].query)))
            return fc_word(words, sections[i].title);
    return nullptr;
}
