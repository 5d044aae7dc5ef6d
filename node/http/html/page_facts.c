/* Lays out an entry's rows and warnings as HTML. An "item" is one value of a row. A "certificate"
 * here is a certification such as ISO 27001, and its "standing" says how far it can be relied on:
 * attested, merely claimed, ended and so on. Other items have FC_ROW_NO_STANDING. */
#include "node/http/html/page_facts.h"

#include <stdio.h>
#include <string.h>

#include "node/control/i18n/locale.h"
#include "node/control/i18n/stated_by.h"
#include "node/control/i18n/title.h"
#include "node/control/rpc/entry_warnings.h"
#include "node/http/html/page_layout.h"
#include "store/util/append.h"
#include "store/util/url.h"

/* -- items ------------------------------------------------------------------------------------- */

static void put_text(const struct fc_html_page *page, const struct fc_row_item *item,
                     struct fc_buf *out)
{
    if (item->is_heading)
        fc_markup(out, nullptr, "<em>%s</em>", item->text);
    else if (item->href && item->href[0] == '/')
        fc_markup(out, nullptr, "<a rel=\"nofollow\" href=\"%s%s\">%s</a>", page->root, item->href,
                  item->text);
    else if (item->href)
        fc_markup(out, nullptr, "<a rel=\"nofollow ugc noreferrer noopener\" href=\"%s\">%s</a>",
                  item->href, item->text);
    else if (item->text)
        fc_markup(out, nullptr, "%s", item->text);
}

static void put_warning(const struct fc_row_item *item, struct fc_buf *out)
{
    if (item->warning)
        fc_markup(out, nullptr, " <span class=\"badge warn\">%s</span>", item->warning);
}

/* Appends who attested a certificate and until when, and the link to the evidence. */
static void put_source(const struct fc_html_page *page, const struct fc_row_item *item,
                       struct fc_buf *out)
{
    if (!item->note && !item->evidence.href)
        return;
    fc_markup(out, nullptr, "<div class=\"source small muted\">%s", item->note ? item->note : "");
    if (item->evidence.href)
        fc_markup(out, nullptr, " <a rel=\"nofollow\" href=\"%s%s\">%s</a>", page->root,
                  item->evidence.href, item->evidence.text);
    fc_markup(out, nullptr, "</div>");
}

static void put_certificate(const struct fc_html_page *page, const struct fc_row_item *item,
                            struct fc_buf *out)
{
    fc_markup(
        out, nullptr,
        "<div class=\"certificate\" data-standing=\"%s\"><span class=\"standing\">%s</span> <bdi>",
        fc_row_standing_name(item->standing), item->standing_text);
    put_text(page, item, out);
    fc_markup(out, nullptr, "</bdi>");
    put_warning(item, out);
    put_source(page, item, out);
    fc_markup(out, nullptr, "</div>");
}

static void put_items(const struct fc_html_page *page, const struct fc_fact_row *row,
                      const char *separator, struct fc_buf *out)
{
    const size_t start = out->len;
    for (uint32_t i = 0; i < row->count; i++) {
        const struct fc_row_item *item = &row->items[i];
        if (!fc_row_item_is_visible(item))
            continue;
        if (item->standing != FC_ROW_NO_STANDING) {
            put_certificate(page, item, out);
            continue;
        }
        fc_buf_text(out, out->len > start ? separator : "");
        put_text(page, item, out);
        put_warning(item, out);
        if (item->note)
            fc_markup(out, nullptr, " <span class=\"small muted\">%s</span>", item->note);
    }
}

void fc_page_file_rows(const struct fc_html_page *page, const struct fc_fact_rows *rows,
                       struct fc_buf *out)
{
    for (uint32_t i = 0; i < rows->count; i++) {
        if (!fc_row_is_visible(&rows->list[i]))
            continue;
        fc_buf_text(out,
                    rows->list[i].layout == FC_ROW_TAGS ? "<span class=\"format\">" : "<span>");
        put_items(page, &rows->list[i], ", ", out);
        fc_buf_text(out, "</span> ");
    }
}

void fc_page_certificate(struct fc_html_page *page, const struct fc_row_item *item)
{
    struct fc_buf *out = &page->main;
    fc_markup(out, nullptr, "<li data-standing=\"%s\">", fc_row_standing_name(item->standing));
    if (item->evidence.href)
        fc_markup(out, nullptr, "<details><summary>");
    if (item->brief)
        fc_markup(
            out, nullptr,
            "<span class=\"standing\" title=\"%s\"><span class=\"unseen\">%s: </span>%s</span>",
            item->text, item->standing_text, item->brief);
    else
        fc_markup(out, nullptr, "<span class=\"standing\">%s</span>", item->text);
    put_warning(item, out);
    if (item->evidence.href) {
        fc_markup(out, nullptr, "</summary>");
        put_source(page, item, out);
        fc_markup(out, nullptr, "</details>");
    }
    fc_markup(out, nullptr, "</li>");
}

void fc_page_card_certificates(struct fc_html_page *page, const struct fc_fact_rows *rows)
{
    const size_t start = page->main.len;
    for (uint32_t i = 0; i < rows->count; i++) {
        for (uint32_t k = 0; k < rows->list[i].card_item_count; k++) {
            if (page->main.len == start)
                fc_markup(&page->main, nullptr, "<ul class=\"certificates\">");
            fc_page_certificate(page, &rows->list[i].card_items[k]);
        }
    }
    if (page->main.len > start)
        fc_markup(&page->main, nullptr, "</ul>");
}

/* -- lists ------------------------------------------------------------------------------------- */

/* An HTML <dl> being built. */
struct definition_list {
    struct fc_html_page *page;
    struct fc_buf rows, value; /* the markup of the finished rows, and of the current <dd> */
};

static void end_list(struct definition_list *list)
{
    struct fc_buf *out = &list->page->main;
    if (list->rows.len > 0) {
        fc_markup(out, nullptr, "<dl class=\"facts card\">\n");
        fc_buf_append(out, list->rows.data, list->rows.len);
        fc_markup(out, nullptr, "</dl>\n");
    }
    out->failed |= list->rows.failed;
    fc_buf_finish(&list->rows);
    fc_buf_finish(&list->value);
}

/* Makes a row of the value that was written, unless that is empty. */
static void end_row(struct definition_list *list, const char *label)
{
    if (list->value.len > 0) {
        fc_markup(&list->rows, nullptr, "<dt>%s</dt><dd>", label);
        fc_buf_append(&list->rows, list->value.data, list->value.len);
        fc_markup(&list->rows, nullptr, "</dd>\n");
    }
    list->rows.failed |= list->value.failed;
    fc_buf_clear(&list->value);
}

/* The basis is a sentence that says what the row rests on, so that a claim is not mistaken for a
 * checked fact. */
static void put_basis(const struct fc_html_page *page, const struct fc_fact_row *row,
                      struct fc_buf *out)
{
    if (!row->basis)
        return;
    fc_markup(out, nullptr, "<div class=\"small muted basis\">%s", row->basis);
    for (uint32_t i = 0; i < row->source_count; i++) {
        if (i == 0)
            fc_markup(out, page->words, " {field.origin}: ");
        else
            fc_buf_text(out, " · ");
        put_text(page, &row->sources[i], out);
    }
    fc_markup(out, nullptr, "</div>");
}

/* As in the row "origin", only a service is marked as a copy. */
static void put_copier(const struct fc_html_page *page, const struct fc_description *description,
                       struct fc_buf *out)
{
    const struct fc_provenance *provenance = description->provenance;
    struct fc_buf text = {};
    if (!provenance || provenance->origin != FC_OFFER_COPY ||
        strcmp(description->kind, "service") != 0)
        return;
    fc_stated_by_append(page->words, provenance->origin,
                        fc_span_str(provenance->signer ? provenance->signer : ""), &text);
    fc_markup(out, nullptr, "<div class=\"small muted\">%.*s</div>", FC_SPAN_ARGS(text));
    out->failed |= text.failed;
    fc_buf_finish(&text);
}

static void put_section(struct definition_list *list, const struct fc_fact_rows *rows,
                        enum fc_row_section section)
{
    for (uint32_t i = 0; i < rows->count; i++) {
        const struct fc_fact_row *row = &rows->list[i];
        if (row->section != section)
            continue;
        put_items(list->page, row,
                  row->layout == FC_ROW_LIST || row->layout == FC_ROW_TAGS ? ", " : "<br>",
                  &list->value);
        put_basis(list->page, row, &list->value);
        end_row(list, row->label);
    }
}

/* Adds a row for the provider, with a link to all its offers, and a row for its country. The link
 * identifies the provider by its IRI or, as many documents give none, by its name in the document's
 * own language. `name` is shown if the document does not name the provider. */
static void put_provider_rows(struct definition_list *list,
                              const struct fc_description *description, struct fc_span name,
                              struct fc_span member)
{
    const struct fc_html_page *page = list->page;
    const struct fc_desc_agent *provider = &description->provider;
    const struct fc_desc_text *original_name =
        fc_desc_text_for(provider->names, nullptr, description->language);
    const char *id = provider->iri;
    if (!id && original_name)
        id = original_name->text;
    const char *country = description->country ? description->country : provider->country;
    /* If the document names the provider, show that name in the reader's language. */
    if (original_name)
        name = fc_title_provider(
            fc_span_str(
                fc_desc_text_for(provider->names, page->languages, description->language)->text),
            member);

    if (id && name.len > 0) {
        struct fc_buf encoded = {};
        fc_percent_encode(fc_span_str(id), &encoded);
        fc_markup(&list->value, nullptr, "<a href=\"%s/provider?id=%.*s\">%.*s</a>", page->root,
                  FC_SPAN_ARGS(encoded), FC_SPAN_ARGS(name));
        fc_buf_finish(&encoded);
        end_row(list, fc_word(page->words, "field.provider"));
    }
    if (country) {
        fc_markup_text(&list->value, fc_locale_country_name(page->words, fc_span_str(country)));
        put_copier(page, description, &list->value);
        end_row(list, fc_word(page->words, "field.country"));
    }
}

void fc_page_key_facts(struct fc_html_page *page, const struct fc_fact_rows *rows)
{
    struct definition_list list = {.page = page};
    put_section(&list, rows, FC_ROW_KEY);
    end_list(&list);
}

void fc_page_facts(struct fc_html_page *page, const struct fc_description *description,
                   const struct fc_fact_rows *rows, struct fc_span provider, struct fc_span member)
{
    struct definition_list list = {.page = page};
    put_provider_rows(&list, description, provider, member);
    put_section(&list, rows, FC_ROW_PARTY);
    put_section(&list, rows, FC_ROW_ACCESS);
    put_section(&list, rows, FC_ROW_DETAILS);
    end_list(&list);
}

static void put_code_row(struct definition_list *list, const char *label_key, const char *text)
{
    if (text)
        fc_markup(&list->value, nullptr, "<code>%s</code>", text);
    end_row(list, fc_word(list->page->words, label_key));
}

void fc_page_negotiation(struct fc_html_page *page, const struct fc_description *description,
                         const struct fc_json_value *negotiation)
{
    const char *connector =
        negotiation ? fc_json_get_text(negotiation, "connector") : description->connector;
    const struct fc_json_value *offers = fc_json_get(negotiation, "offer_ids");
    struct definition_list list = {.page = page};
    if (!connector)
        return;
    if (negotiation)
        fc_markup(&page->main, page->words, "<p>{offer.negotiate}</p>\n");
    put_code_row(&list, "field.connector", connector);
    put_code_row(&list, "field.participant_id", fc_json_get_text(negotiation, "participant_id"));
    put_code_row(&list, "field.dataset_id", fc_json_get_text(negotiation, "asset_id"));
    for (size_t i = 0; i < fc_json_count(offers); i++)
        put_code_row(&list, "field.offer_id", fc_json_as_text(fc_json_at(offers, i)));
    end_list(&list);
}

/* -- warnings ---------------------------------------------------------------------------------- */

/* Appends `text`, with the participant's name in place of each "{name}". */
static void put_explanation(struct fc_html_page *page, const char *text, struct fc_span member)
{
    const char *placeholder = strstr(text, "{name}");
    while (placeholder) {
        fc_markup(&page->main, nullptr, "%.*s<bdi>%.*s</bdi>", (int)(placeholder - text), text,
                  FC_SPAN_ARGS(member));
        text = placeholder + strlen("{name}");
        placeholder = strstr(text, "{name}");
    }
    fc_markup(&page->main, nullptr, "%s", text);
}

void fc_page_warnings(struct fc_html_page *page, uint32_t warnings, const struct fc_span *member)
{
    for (unsigned i = 0; i < FC_WARNINGS; i++) {
        const struct fc_warning_definition *warning = &fc_warnings[i];
        char key[48];
        if (!(warnings & (1U << i)))
            continue;
        (void)snprintf(key, sizeof key, "state.%s", warning->name);
        fc_markup(&page->main, nullptr, "<p><span class=\"badge %s\">%s</span>",
                  warning->grave ? "bad" : "warn", fc_word(page->words, key));
        if (member && warning->explanation) {
            fc_markup(&page->main, nullptr, " ");
            put_explanation(page, fc_word(page->words, warning->explanation), *member);
        }
        fc_markup(&page->main, nullptr, "</p>\n");
    }
}

struct fc_row_reader fc_page_row_reader(const struct fc_html_page *page)
{
    return (struct fc_row_reader){page->words, page->languages, fc_http_now_ms(page->call)};
}
