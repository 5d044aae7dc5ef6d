/* "How to search": example questions that find something here, the filters, and a glossary. */
#include <stdio.h>

#include "node/http/html/home_sections.h"
#include "node/http/html/pages.h"
#include "node/http/server/views.h"
#include "store/search/parse/filter_syntax.h"

enum { KEY_BYTES = 64, QUERY_BYTES = 160 };

/* The names of the filters that are listed first, in this order. */
static const char *const buyer_filters[] = {
    "vcpu", "ram",          "disk",     "gpu",       "arch",     "monthly",           "min-term",
    "near", "hosting-only", "category", "certified", "attested", "jurisdiction-only", nullptr};

/* The message "help.example.N" explains the query at position N. */
static const char *const syntax_examples[] = {
    "storage",
    "gpu lyon",
    "\"machine learning\"",
    "climat*",
    "kubernets~",
    "-participant storage",
    "kind:service country:FR,DE",
    "keyword:energy OR keyword:energie",
    "theme:TECH",
    "state:revoked,contested",
    "valid-until:>=2027-01-01",
    "participant:nimbus",
    "sort:newest",
    "license:open format:csv modified:>=2024 sort:modified",
    nullptr};

static const char *const terms[] = {"participant", "signed",   "contested", "frozen",
                                    "revoked",     "withheld", "missing",   "digest",
                                    "lag",         "proof",    nullptr};

/* Returns the message "PREFIX.NAME", or NULL. */
static const char *message(const struct fc_html_page *page, const char *prefix, const char *name)
{
    char key[KEY_BYTES];
    (void)snprintf(key, sizeof key, "%s.%s", prefix, name);
    return fc_word(page->words, key);
}

static void begin_section(struct fc_html_page *page, const char *title_key, const char *text_key)
{
    fc_markup(&page->main, nullptr, "<section class=\"stack\"><h2>%s</h2>\n",
              fc_word(page->words, title_key));
    if (text_key)
        fc_markup(&page->main, nullptr, "<p>%s</p>\n", fc_word(page->words, text_key));
    fc_markup(&page->main, nullptr, "<dl class=\"facts examples\">\n");
}

static void end_section(struct fc_html_page *page)
{
    fc_markup(&page->main, nullptr, "</dl></section>\n");
}

static void put_query_link(struct fc_html_page *page, const char *query)
{
    fc_markup(&page->main, nullptr, "<a");
    fc_page_search_href(page, query);
    fc_markup(&page->main, nullptr, "><code>%s</code></a>", query);
}

static void put_questions_of(struct fc_html_page *page, const struct fc_overview_section *section)
{
    if (section->question_count == 0)
        return;
    fc_markup(&page->main, nullptr, "<dt>%s</dt><dd>", section->title);
    fc_page_questions(page, section);
    fc_markup(&page->main, nullptr, "</dd>\n");
}

/* The rest of the page is useful without an index too, so a failed search only leaves out the
 * examples. */
static void put_questions(struct fc_html_page *page, const struct fc_readable *readable)
{
    struct fc_overview overview;
    if (fc_overview_read(readable, page->words, fc_http_now_ms(page->call), &overview) != FC_OK)
        overview.section_count = 0;
    begin_section(page, "help.ask", "help.ask.text");
    for (size_t i = 0; i < overview.section_count; i++)
        put_questions_of(page, &overview.sections[i]);
    end_section(page);
}

static void put_filter(struct fc_html_page *page, enum fc_query_field field)
{
    char query[QUERY_BYTES];
    const char *name = fc_query_field_name(field);
    const char *note = message(page, "facet.note", name);
    (void)snprintf(query, sizeof query, "%s:%s", name, fc_filter_syntaxes[field].example);
    fc_markup(&page->main, nullptr, "<dt>%s</dt><dd>",
              fc_word(page->words, fc_query_field_message(field)));
    put_query_link(page, query);
    if (note)
        fc_markup(&page->main, nullptr, "<p class=\"small muted\">%s</p>", note);
    fc_markup(&page->main, nullptr, "</dd>\n");
}

static struct fc_span name_of(unsigned field)
{
    return fc_span_str(fc_query_field_name((enum fc_query_field)field));
}

static void put_buyer_filters(struct fc_html_page *page)
{
    begin_section(page, "help.buying", nullptr);
    for (const char *const *name = buyer_filters; *name; name++)
        for (unsigned i = FC_QUERY_NAME; i < FC_QUERY_FIELDS; i++)
            if (fc_span_eq(name_of(i), fc_span_str(*name)))
                put_filter(page, (enum fc_query_field)i);
    end_section(page);
}

static void put_other_filters(struct fc_html_page *page)
{
    begin_section(page, "filter.more", nullptr);
    for (unsigned i = FC_QUERY_NAME; i < FC_QUERY_FIELDS; i++)
        if (!fc_span_is_one_of(name_of(i), buyer_filters))
            put_filter(page, (enum fc_query_field)i);
    end_section(page);
}

static void put_syntax(struct fc_html_page *page)
{
    begin_section(page, "help.query", "help.simply");
    for (unsigned i = 0; syntax_examples[i]; i++) {
        char position[12];
        (void)snprintf(position, sizeof position, "%u", i);
        fc_markup(&page->main, nullptr, "<dt>");
        put_query_link(page, syntax_examples[i]);
        fc_markup(&page->main, nullptr, "</dt><dd>%s</dd>\n",
                  message(page, "help.example", position));
    }
    end_section(page);
}

static void put_glossary(struct fc_html_page *page)
{
    begin_section(page, "help.words", nullptr);
    for (const char *const *term = terms; *term; term++)
        fc_markup(&page->main, nullptr, "<dt>%s</dt><dd>%s</dd>\n",
                  message(page, "help.word", *term), message(page, "help.meaning", *term));
    end_section(page);
}

static void put_keys(struct fc_html_page *page)
{
    begin_section(page, "help.keys", nullptr);
    fc_markup(&page->main, page->words,
              "<dt><kbd>/</kbd></dt><dd>{help.key.slash}</dd>\n"
              "<dt><kbd>↓ ↑</kbd></dt><dd>{help.key.arrows}</dd>\n"
              "<dt><kbd>Enter</kbd></dt><dd>{help.key.enter}</dd>\n"
              "<dt><kbd>Tab</kbd></dt><dd>{help.key.tab}</dd>\n");
    end_section(page);
}

void fc_page_help(struct fc_http_call *call)
{
    struct fc_html_page page;
    struct fc_readable readable;
    if (!fc_http_readable(call, &readable))
        return;
    fc_page_begin(call, &page);
    fc_markup(&page.main, nullptr,
              "<div class=\"stack loose narrow-page\"><header class=\"stack\">");
    fc_page_put_heading(&page, "/help", "help.title", "help.lead");
    fc_markup(&page.main, nullptr, "</header>\n");
    put_questions(&page, &readable);
    put_buyer_filters(&page);
    put_syntax(&page);
    put_other_filters(&page);
    put_glossary(&page);
    put_keys(&page);
    fc_markup(&page.main, nullptr, "</div>\n");
    fc_page_reply(&page, 200);
}
