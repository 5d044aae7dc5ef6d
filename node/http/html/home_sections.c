#include "node/http/html/home_sections.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "store/util/url.h"

void fc_page_search_href(struct fc_html_page *page, const char *text)
{
    struct fc_buf encoded = {};
    fc_percent_encode(fc_span_str(text), &encoded);
    fc_markup(&page->main, nullptr, " href=\"%s/search?q=%.*s\"", page->root,
              FC_SPAN_ARGS(encoded));
    page->main.failed |= encoded.failed;
    fc_buf_finish(&encoded);
}

/* Returns the name of one of the EU's data themes, whose codes have four letters, or NULL. */
static const char *theme_name(const struct fc_words *words, struct fc_span code)
{
    char key[sizeof "theme.ENVI"];
    if (code.len != strlen("ENVI"))
        return nullptr;
    (void)snprintf(key, sizeof key, "theme.%.*s", FC_SPAN_ARGS(code));
    for (char *at = key + strlen("theme."); *at; at++)
        *at = (char)toupper((unsigned char)*at);
    return fc_word(words, key);
}

static void put_themes(struct fc_html_page *page, const struct fc_query_facet *themes)
{
    fc_markup(&page->main, nullptr, "<ul class=\"themes\">");
    for (uint32_t i = 0; i < themes->value_count; i++) {
        const struct fc_span code = themes->values[i].value;
        const char *name = theme_name(page->words, code);
        if (!name)
            continue;
        fc_markup(&page->main, nullptr,
                  "<li><a class=\"chip\" href=\"%s/search?theme=%.*s\">%s</a></li>", page->root,
                  FC_SPAN_ARGS(code), name);
    }
    fc_markup(&page->main, nullptr, "</ul>");
}

void fc_page_questions(struct fc_html_page *page, const struct fc_overview_section *section)
{
    fc_markup(&page->main, nullptr, "<ul class=\"questions\">");
    for (size_t i = 0; i < section->question_count; i++) {
        fc_markup(&page->main, nullptr, "<li><a");
        fc_page_search_href(page, section->questions[i]);
        fc_markup(&page->main, nullptr, ">%s</a></li>", section->questions[i]);
    }
    fc_markup(&page->main, nullptr, "</ul>");
}

static void put_card(struct fc_html_page *page, const struct fc_overview_section *section)
{
    char total[24];
    (void)snprintf(total, sizeof total, "%" PRIu64, section->total);
    fc_markup(&page->main, nullptr, "<div class=\"card\"><h2><a");
    fc_page_search_href(page, section->query);
    fc_markup(&page->main, nullptr, ">%s</a> <span class=\"number muted\">%s</span></h2>",
              section->title, total);
    fc_page_questions(page, section);
    fc_markup(&page->main, nullptr, "</div>\n");
}

static bool is_data_largest(const struct fc_overview *overview)
{
    const struct fc_overview_section *largest = nullptr;
    for (size_t i = 0; i < overview->section_count; i++)
        if (!largest || overview->sections[i].total >= largest->total)
            largest = &overview->sections[i];
    return largest && strcmp(largest->name, "data") == 0;
}

void fc_page_home_sections(struct fc_html_page *page, const struct fc_readable *readable,
                           const struct fc_query_facet *themes)
{
    struct fc_overview overview;
    if (fc_overview_read(readable, page->words, fc_http_now_ms(page->call), &overview) != FC_OK) {
        page->main.failed = true;
        return;
    }
    fc_markup(&page->main, nullptr, "<div class=\"home-sections\">\n");
    for (size_t i = 0; i < overview.section_count; i++)
        put_card(page, &overview.sections[i]);
    fc_markup(&page->main, nullptr, "</div>\n");
    if (is_data_largest(&overview))
        put_themes(page, themes);
}
