/* Source pages: the third-party catalogues that this node harvests. Each page is meant to be sent
 * to the source's publisher, and shows when it was harvested, the result, and any problems. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "node/http/html/pages.h"
#include "node/http/html/verdicts.h"
#include "node/http/v1/sources.h"
#include "store/util/append.h"
#include "store/util/date.h"

/* The message key for each outcome of a harvest, indexed by the outcome. */
static const char *const result_keys[] = {
#define RESULT(id, name) "source." name,
    FC_SOURCE_OUTCOME_TABLE(RESULT)
#undef RESULT
};

static const char *state_message_key(const struct fc_source *source)
{
    return source->is_harvesting ? "source.reading" : result_keys[source->outcome];
}

static void put_time(struct fc_html_page *page, const char *label_key, uint64_t time_ms)
{
    enum { DATE_LEN = 10, CLOCK_AT = 11, CLOCK_LEN = 5 }; /* in "2026-11-03T10:00:00Z" */
    char buffer[FC_DATE_TEXT_BYTES];
    const char *text = fc_date_text(time_ms, buffer);
    if (time_ms > 0)
        fc_markup(&page->main, page->words,
                  "<div><dt>%s</dt><dd><time datetime=\"%s\">%.*s %.*s UTC</time></dd></div>\n",
                  fc_word(page->words, label_key), text, DATE_LEN, text, CLOCK_LEN,
                  text + CLOCK_AT);
}

void fc_page_sources(struct fc_http_call *call)
{
    struct fc_source *list = nullptr;
    size_t count = 0;
    struct fc_html_page page;
    enum fc_err err = fc_api_source_list(call, &list, &count);
    if (err != FC_OK) {
        fc_http_fail_err(call, err, "sources");
        return;
    }

    fc_page_begin(call, &page);
    fc_page_put_heading(&page, "/sources", "sources.title", "sources.lead");
    page.noindex = true;
    fc_markup(&page.main, page.words, count ? "<ul class=\"lines\">\n" : "<p>{sources.none}</p>\n");
    for (size_t i = 0; i < count; i++)
        fc_markup(&page.main, page.words,
                  "<li><a href=\"%s/sources/%s\"><bdi>%s</bdi></a>, %s</li>\n", page.root,
                  list[i].name, list[i].name, fc_word(page.words, state_message_key(&list[i])));
    if (count > 0)
        fc_markup(&page.main, nullptr, "</ul>\n");
    free(list);
    fc_page_reply(&page, 200);
}

/* -- one source -------------------------------------------------------------------------------- */

static void put_count(struct fc_html_page *page, const char *label_key, uint64_t count)
{
    char digits[24];
    snprintf(digits, sizeof digits, "%" PRIu64, count);
    if (count > 0)
        fc_markup(&page->main, page->words, "<div><dt>%s</dt><dd>%s</dd></div>\n",
                  fc_word(page->words, label_key), digits);
}

/* Appends the source's times and counts, leaving out those that are 0. */
static void put_facts(struct fc_html_page *page, const struct fc_source *source)
{
    const struct fc_source_counts *counts = &source->counts;
    fc_markup(&page->main, page->words, "<dl class=\"facts\">\n");
    put_time(page, "source.started", source->is_harvesting ? source->started_ms : 0);
    put_time(page, "source.last", source->ended_ms);
    put_time(page, "source.next", source->paused || source->is_harvesting ? 0 : source->next_ms);
    put_count(page, "participant.entries", counts->entries);
    put_count(page, "source.new", counts->fresh);
    put_count(page, "source.changed", counts->changed);
    put_count(page, "source.deleted", counts->deleted);
    /* Show how many entries have vanished from the source but were not deleted here. `missing`
     * counts these whatever the reason. `kept` counts only those that were spared because
     * suspiciously many had vanished. */
    put_count(page, "source.kept", counts->missing > 0 ? counts->missing : counts->kept);
    fc_markup(&page->main, nullptr, "</dl>\n");
}

/* Lists problems from a harvest report. `location_member` names the JSON member that says where
 * each one occurred. */
static void put_problems(struct fc_html_page *page, const char *title,
                         const struct fc_json_value *list, const char *location_member)
{
    if (fc_json_count(list) == 0)
        return;
    fc_markup(&page->main, page->words, "<h2>%s</h2>\n<ul class=\"lines\">\n",
              fc_word(page->words, title));
    for (size_t i = 0; i < fc_json_count(list); i++) {
        const struct fc_json_value *problem = fc_json_at(list, i);
        const char *location = fc_json_get_text(problem, location_member),
                   *error = fc_json_get_text(problem, "error");
        uint64_t line;
        char number[32] = "";
        if (fc_json_get_uint(problem, "line", &line) == FC_OK)
            snprintf(number, sizeof number, ":%" PRIu64, line);
        fc_markup(&page->main, nullptr,
                  "<li><bdi dir=\"ltr\">%s%s</bdi>%s <span lang=\"en\">%s</span></li>\n",
                  location ? location : "", number, location ? ":" : "", error ? error : "");
    }
    fc_markup(&page->main, nullptr, "</ul>\n");
}

/* Lists the entries that have vanished from the source but were not deleted here, and says why. */
static void put_missing(struct fc_html_page *page, const struct fc_json_value *harvest)
{
    const struct fc_json_value *keys = fc_json_get(harvest, "missing_entries");
    const char *reason = fc_json_get_text(harvest, "missing_reason");
    if (fc_json_count(keys) == 0 || !reason)
        return;
    fc_markup(&page->main, page->words,
              "<h2>{source.kept}</h2>\n<p lang=\"en\">%s</p>\n<ul class=\"lines\">\n", reason);
    for (size_t i = 0; i < fc_json_count(keys); i++) {
        const char *key = fc_json_as_text(fc_json_at(keys, i));
        fc_markup(&page->main, nullptr, "<li><bdi dir=\"ltr\">%s</bdi></li>\n", key ? key : "");
    }
    fc_markup(&page->main, nullptr, "</ul>\n");
}

/* Appends the problems of the latest harvest: the entries that were left out, the problems with
 * single values, and the entries that have vanished. */
static void put_report(struct fc_html_page *page, const struct fc_source *source)
{
    struct fc_json_value *report = nullptr;
    if (fc_source_load_report(fc_http_home(page->call), source->name, &report) == FC_OK) {
        const struct fc_json_value *last = fc_json_at(fc_json_get(report, "harvests"), 0);
        const struct fc_json_value *failed = fc_json_get(last, "failed");
        const struct fc_json_value *values = fc_json_get(last, "values");
        put_problems(page, "source.left_out", failed, "entry");
        put_problems(page, "source.values", values, "file");
        put_missing(page, last);
        /* Say that all is well only if the source has no error (`text`) and the report is
         * complete. */
        if (fc_json_count(failed) + fc_json_count(values) == 0 && !source->text[0] &&
            !fc_json_get(last, "details_erased"))
            fc_markup(&page->main, page->words, "<p>{source.well}</p>\n");
    }
    fc_json_free(report);
}

void fc_page_source(struct fc_http_call *call)
{
    struct fc_source source;
    struct fc_html_page page;
    if (!fc_api_source_find(call, &source)) {
        fc_page_not_found(call);
        return;
    }
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica)
        return;

    fc_page_begin(call, &page);
    fc_markup(&page.path, nullptr, "/sources/%s", source.name);
    fc_buf_text(&page.title, source.name);
    char url_buf[FC_SOURCE_URL_BYTES_MAX + 1];
    const char *url = fc_source_display_url(source.catalogue, url_buf);
    page.noindex = true;
    fc_markup(&page.main, page.words,
              "<p><a href=\"%s/sources\">{sources.title}</a></p>\n<h1><bdi>%s</bdi></h1>\n"
              "<p class=\"lead\">%s · <a href=\"%s\" rel=\"nofollow\"><bdi>%s</bdi></a></p>\n",
              page.root, source.name, fc_word(page.words, state_message_key(&source)), url, url);
    if (source.text[0])
        fc_markup(&page.main, nullptr, "<p lang=\"en\">%s</p>\n", source.text);
    put_facts(&page, &source);
    put_report(&page, &source);
    fc_page_source_violations(&page, replica, &source);
    fc_page_reply(&page, 200);
}
