#include "node/http/html/search_notes.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static bool has_hits_without(const struct fc_readable *readable, const struct fc_query *query,
                             uint16_t clause)
{
    struct fc_query wider = *query;
    struct fc_query_result *result = NULL;
    wider.clause_count--;
    memmove(wider.clauses + clause, wider.clauses + clause + 1,
            (size_t)(wider.clause_count - clause) * sizeof *wider.clauses);
    wider.limit = 0;
    wider.facets = 0;
    wider.cursor = fc_span(NULL, 0);
    bool has = fc_readable_search(readable, &wider, &result) == FC_OK && result->total > 0;
    fc_query_result_destroy(result);
    return has;
}

static void put_blocking(struct fc_page *page, const struct fc_readable *readable,
                         const struct fc_query *query)
{
    enum { TRIED = 8 }; /* each costs a search */
    unsigned tried = 0, named = 0;
    for (uint16_t i = 0; i < query->clause_count && tried < TRIED; i++) {
        const struct fc_query_clause *clause = &query->clauses[i];
        if (clause->typed || clause->instead || clause->count == 0)
            continue;
        tried++;
        if (!has_hits_without(readable, query, i))
            continue;
        const struct fc_query_term *term = &query->terms[clause->first];
        const char *field = fc_query_field_name(term->field);
        fc_markup(&page->main, page->words, named++ ? ", " : "<p>{search.blocking} ");
        fc_markup(&page->main, NULL, "<code>%s%s%s%.*s</code>", clause->negated ? "-" : "",
                  field ? field : "", field && term->len ? ":" : "", (int)term->len,
                  query->text + term->at);
    }
    if (named > 0)
        fc_markup(&page->main, NULL, "</p>\n");
}

void fc_page_search_notes(struct fc_page *page, const struct fc_readable *readable,
                          const struct fc_query *query, const struct fc_query_result *result)
{
    const char *text = fc_word(page->words, "search.truncated");
    const char *gap = text ? strstr(text, "{count}") : NULL;
    if (result->hit_count == 0)
        put_blocking(page, readable, query);
    if (result->loose > 0) {
        char count[24];
        (void)snprintf(count, sizeof count, "%" PRIu64, result->loose);
        fc_markup(&page->main, page->words,
                  "<p class=\"small muted\">{search.loose} (%s): <code>match:all</code></p>\n",
                  count);
    }
    if (result->truncated > 0 && gap) {
        char count[24];
        (void)snprintf(count, sizeof count, "%" PRIu64, (uint64_t)result->truncated);
        fc_markup(&page->main, NULL, "<p class=\"small muted\">%.*s%s%s</p>\n", (int)(gap - text),
                  text, count, gap + strlen("{count}"));
    }
}
