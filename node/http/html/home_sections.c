#include "node/http/html/home_sections.h"

void fc_page_search_href(struct fc_html_page *page, const char *text)
{
    fc_page_put(page, " href=\"%s/search?q=%s\"", page->root,
                fc_page_encoded(page, fc_span_str(text)));
}

void fc_page_questions(struct fc_html_page *page, const struct fc_overview_section *section)
{
    fc_page_put(page, "<ul class=\"questions\">");
    for (size_t i = 0; i < section->question_count; i++) {
        fc_page_put(page, "<li><a");
        fc_page_search_href(page, section->questions[i]);
        fc_page_put(page, ">%s</a></li>", section->questions[i]);
    }
    fc_page_put(page, "</ul>");
}

static void put_card(struct fc_html_page *page, const struct fc_overview_section *section)
{
    fc_page_put(page, "<div class=\"card\"><h2><a");
    fc_page_search_href(page, section->query);
    fc_page_put(page, ">%s</a> <span class=\"number muted\">%s</span></h2>", section->title,
                fc_page_number(page, section->total));
    fc_page_questions(page, section);
    fc_page_put(page, "</div>\n");
}

static bool is_data_largest(const struct fc_overview *overview)
{
    const struct fc_overview_section *largest = nullptr;
    for (size_t i = 0; i < overview->section_count; i++)
        if (!largest || overview->sections[i].total >= largest->total)
            largest = &overview->sections[i];
    return largest && strcmp(largest->name, "data") == 0;
}

bool fc_page_home_sections(struct fc_html_page *page, const struct fc_readable *readable)
{
    struct fc_overview overview;
    if (fc_overview_read(readable, page->words, fc_http_now_ms(page->call), &overview) != FC_OK) {
        page->main.failed = true;
        return false;
    }
    fc_page_put(page, "<div class=\"home-sections\">\n");
    for (size_t i = 0; i < overview.section_count; i++)
        put_card(page, &overview.sections[i]);
    fc_page_put(page, "</div>\n");
    return is_data_largest(&overview);
}
