#include "node/http/html/entry/offer_cards.h"

#include "node/control/render/citation.h"
#include "node/http/dsp/negotiation_details.h"
#include "node/http/html/entry/area_map.h"
#include "node/http/html/entry/file_list.h"
#include "node/http/html/page_facts.h"
#include "store/model/description/buyer_filters.h"
#include "store/util/text.h"

/* -- the description --------------------------------------------------------------------------- */

/* A long description is folded, so that the files stay in view. Returns the class for that, which
 * may be "". */
static const char *folding_of(const struct fc_shown_entry *shown, const char *text)
{
    enum { LONG_ON_PHONE = 500, LONG = 1000, MANY_LINES = 16 };
    const size_t length = fc_utf8_length(fc_span_str(text));
    size_t lines = 1;
    for (const char *at = text; *at; at++)
        lines += *at == '\n';
    if (!fc_shown_entry_is(shown, "dataset") && shown->document.about.distribution_count == 0)
        return "";
    if (length > LONG || lines > MANY_LINES)
        return "folded";
    return length > LONG_ON_PHONE ? "folded-on-phone" : "";
}

static void put_description(const struct fc_shown_entry *shown)
{
    struct fc_html_page *page = shown->page;
    const struct fc_desc_text description =
        fc_shown_entry_text(shown, shown->document.about.descriptions);
    if (!description.text || strcmp(description.text, fc_shown_entry_title(shown).text) == 0)
        return;
    const char *folding = folding_of(shown, description.text);
    fc_page_put(
        page,
        "<div class=\"description %s\"><section class=\"prose\" aria-label=\"{field.description}\"",
        folding);
    fc_markup_language(&page->main, description.language);
    fc_page_put(page, ">");
    for (const char *text = description.text; *text;) {
        const char *end = strstr(text, "\n\n");
        const size_t len = end ? (size_t)(end - text) : strlen(text);
        fc_page_put(page, "<p>%.*s</p>", (int)len, text);
        text += len + strspn(text + len, "\n");
    }
    fc_page_put(page, "</section>");
    if (folding[0])
        fc_page_put(page, "<details class=\"unfolding\"><summary class=\"button quiet unfold\">"
                          "{participant.more}</summary></details>");
    fc_page_put(page, "</div>\n");
}

/* -- the facts --------------------------------------------------------------------------------- */

static void put_section(const struct fc_shown_entry *shown, enum fc_row_section section)
{
    const struct fc_page_block list = fc_page_block_begin(shown->page, "<dl class=\"facts\">\n");
    fc_page_section_facts(shown->page, &shown->rows, section);
    (void)fc_page_block_end(shown->page, list, "</dl>\n");
}

static void put_key_facts(const struct fc_shown_entry *shown)
{
    struct fc_html_page *page = shown->page;
    const struct fc_page_block list = fc_page_block_begin(page, "<dl class=\"key-facts\">\n");
    for (uint32_t i = 0; i < shown->rows.count; i++) {
        const struct fc_fact_row *row = &shown->rows.list[i];
        const struct fc_page_block item = fc_page_block_begin(page, "<div>");
        if (row->section == FC_ROW_KEY && strcmp(row->name, "flavours") != 0)
            fc_page_fact(page, row);
        (void)fc_page_block_end(page, item, "</div>");
    }
    (void)fc_page_block_end(page, list, "</dl>\n");
}

static const char *column_class(unsigned attribute)
{
    return fc_attributes[attribute].type == FC_ATTRIBUTE_QUANTITY ? "number" : "";
}

static void put_flavour(const struct fc_shown_entry *shown, uint32_t index, const bool *is_column)
{
    struct fc_html_page *page = shown->page;
    const struct fc_desc_flavour *flavour = &shown->document.about.flavours[index];
    fc_page_put(page, "<tr><th scope=\"row\"><span>%s</span></th>",
                flavour->name ? flavour->name : fc_page_number(page, index + 1));
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        struct fc_buf text = {};
        if (!is_column[i])
            continue;
        if (flavour->values.of[i].is_known)
            fc_row_append_attribute(&shown->reader, (enum fc_attribute)i, &flavour->values.of[i],
                                    &text);
        fc_page_put(page, "<td class=\"%s\" data-label=\"%s\"><span>%s</span></td>",
                    column_class(i), fc_page_word(page, "field", fc_attributes[i].name),
                    fc_page_take(page, &text));
    }
    fc_page_put(page, "</tr>\n");
}

/* The sizes that one offer lists. */
static void put_flavours(const struct fc_shown_entry *shown)
{
    struct fc_html_page *page = shown->page;
    const struct fc_description *about = &shown->document.about;
    bool is_column[FC_ATTRIBUTES] = {};
    if (about->flavour_count == 0)
        return;
    fc_page_table_begin(page, fc_word(page->words, "field.flavours"));
    fc_page_put(page, "<th scope=\"col\">{field.flavours}</th>");
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        for (uint32_t k = 0; k < about->flavour_count; k++)
            is_column[i] |= about->flavours[k].values.of[i].is_known;
        if (is_column[i])
            fc_page_put(page, "<th scope=\"col\" class=\"%s\">%s</th>", column_class(i),
                        fc_page_word(page, "field", fc_attributes[i].name));
    }
    fc_page_put(page, "</tr></thead><tbody>\n");
    for (uint32_t i = 0; i < about->flavour_count; i++)
        put_flavour(shown, i, is_column);
    fc_page_put(page, "</tbody></table></div>\n");
}

static void put_facts(const struct fc_shown_entry *shown)
{
    struct fc_html_page *page = shown->page;
    const struct fc_page_block card =
        fc_page_card_begin(page, "said-facts", fc_word(page->words, "entry.says"));
    if (fc_shown_entry_is(shown, "dataset")) {
        fc_page_area_map(shown, true);
        put_section(shown, FC_ROW_KEY);
    } else {
        put_key_facts(shown);
        put_flavours(shown);
        put_section(shown, FC_ROW_DETAILS);
        fc_page_area_map(shown, false);
    }
    (void)fc_page_block_end(page, card, "</section>\n");
}

/* -- how to get it ----------------------------------------------------------------------------- */

/* Returns what a connector needs to negotiate a contract for the offer, or NULL. */
static struct fc_json_value *read_negotiation(const struct fc_shown_entry *shown)
{
    struct fc_buf text = {};
    struct fc_json_value *negotiation = nullptr;
    if (shown->replica &&
        fc_dsp_negotiation(fc_http_interop(shown->page->call), &shown->readable, shown->replica,
                           &shown->member.message.id, &shown->entry, &text) == FC_OK &&
        text.len > 0 && fc_json_parse(fc_buf_span(&text), &negotiation, nullptr) != FC_OK)
        negotiation = nullptr;
    fc_buf_finish(&text);
    return negotiation;
}

static void put_identifier(struct fc_html_page *page, const char *name, const char *text,
                           const char *note)
{
    if (!text)
        return;
    fc_page_fact_begin(page, name);
    fc_page_copied(page, text, false);
    if (note)
        fc_page_put(page, "<div class=\"small muted\">%s</div>", note);
    fc_page_put(page, "</dd>\n");
}

/* The values come in the order in which a buyer's connector asks for them. */
static void put_negotiation(struct fc_html_page *page, const struct fc_json_value *negotiation)
{
    const struct fc_json_value *offers = fc_json_get(negotiation, "offer_ids");
    put_identifier(page, "connector", fc_json_get_text(negotiation, "connector"),
                   fc_word(page->words, "offer.negotiate"));
    put_identifier(page, "participant_id", fc_json_get_text(negotiation, "participant_id"),
                   nullptr);
    put_identifier(page, "dataset_id", fc_json_get_text(negotiation, "asset_id"), nullptr);
    if (fc_json_count(offers) == 0)
        return;
    fc_page_fact_begin(page, "offer_id");
    for (size_t i = 0; i < fc_json_count(offers); i++) {
        fc_page_put(page, "<div>");
        fc_page_copied(page, fc_json_as_text(fc_json_at(offers, i)), false);
        fc_page_put(page, "</div>");
    }
    fc_page_put(page, "</dd>\n");
}

static void put_access_rows(const struct fc_shown_entry *shown, bool is_further_reading)
{
    static const char *const further_reading[] = {"documentation", "homepage", nullptr};
    for (uint32_t i = 0; i < shown->rows.count; i++) {
        const struct fc_fact_row *row = &shown->rows.list[i];
        if (row->section == FC_ROW_ACCESS &&
            fc_span_is_one_of(fc_span_str(row->name), further_reading) == is_further_reading)
            fc_page_fact(shown->page, row);
    }
}

/* Returns the address for writing to an entry's own contact, or NULL. Datasets get no such button.
 */
static const char *mail_link(const struct fc_shown_entry *shown)
{
    const struct fc_fact_row *contact = fc_fact_row_named(&shown->rows, "contact");
    for (uint32_t i = 0; contact && !fc_shown_entry_is(shown, "dataset") && i < contact->count; i++)
        if (contact->items[i].href &&
            strncmp(contact->items[i].href, "mailto:", strlen("mailto:")) == 0)
            return contact->items[i].href;
    return nullptr;
}

static void put_getting(const struct fc_shown_entry *shown)
{
    struct fc_html_page *page = shown->page;
    struct fc_json_value *negotiation = read_negotiation(shown);
    const bool has_own_files = fc_shown_entry_is(shown, "dataset") && !negotiation &&
                               shown->document.about.distribution_count > 0;
    struct fc_page_block card = fc_page_block_begin(
        page,
        "<section class=\"card stack\" aria-labelledby=\"getting\"><div class=\"row\"><h2 "
        "id=\"getting\">%s</h2>",
        fc_word(page->words,
                fc_shown_entry_is_offer(shown) && !has_own_files ? "offer.get" : "entry.reach"));
    if (mail_link(shown))
        fc_page_put(
            page,
            "<span class=\"end\"><a class=\"button main\" href=\"%s\">{offer.write}</a></span>",
            mail_link(shown));
    card.content = fc_page_block_begin(page, "</div><dl class=\"facts\">\n").content;
    fc_page_fact(page, &shown->provider.contact);
    put_access_rows(shown, false);
    if (negotiation)
        put_negotiation(page, negotiation);
    else
        put_identifier(page, "connector", shown->document.about.connector, nullptr);
    put_access_rows(shown, true);
    (void)fc_page_block_end(page, card, "</dl></section>\n");
    fc_json_free(negotiation);
}

/* -- who --------------------------------------------------------------------------------------- */

/* Says whether the provider speaks for itself here. An entry that another member wrote about it is
 * not its own. Returns NULL if there is nothing to add. */
static const char *own_word(const struct fc_shown_entry *shown)
{
    const struct fc_shown_provider *provider = &shown->provider;
    if (!provider->name || provider->is_publisher)
        return nullptr;
    if (provider->is_described && provider->copier)
        return provider->country && provider->country_note
                   ? nullptr
                   : fc_page_stated_by(shown->page, provider->copier);
    return fc_page_message(shown->page,
                           provider->is_described ? "offer.own_word" : "offer.no_own_word", "name",
                           provider->name, "participant", shown->member.name, nullptr);
}

static void put_who(const struct fc_shown_entry *shown)
{
    struct fc_html_page *page = shown->page;
    const bool is_party = fc_shown_entry_is(shown, "participant");
    struct fc_page_block card = fc_page_card_begin(
        page, "answering", fc_word(page->words, is_party ? "entry.who" : "offer.who"));
    card.content = fc_page_block_begin(page, "<dl class=\"facts\">\n").content;
    if (shown->provider.name || fc_shown_entry_is_offer(shown)) {
        fc_page_fact_begin(page, "provider");
        fc_buf_text(&page->main, fc_shown_entry_provider_link(shown).markup);
        fc_page_put(page, "</dd>\n");
    }
    if (shown->provider.country) {
        fc_page_fact_begin(page, "country");
        fc_page_provider_country(shown);
        fc_page_put(page, "</dd>\n");
    }
    fc_page_section_facts(page, &shown->rows, FC_ROW_PARTY);
    if (!fc_page_block_end(page, card, "</dl>\n"))
        return;
    if (is_party && shown->document.subject)
        fc_page_put(page, "<p><a href=\"%s&amp;own=%s.%s\">{provider.see_offers}</a></p>",
                    fc_page_provider_href(page, shown->document.subject),
                    fc_hex_of(&shown->member.message.id), fc_hex_of(&shown->entry.key_hash));
    const char *word = own_word(shown);
    if (word)
        fc_page_put(page, "<p class=\"small muted\">%s</p>", word);
    fc_page_put(page, "</section>\n");
}

/* -- the blocks -------------------------------------------------------------------------------- */

static void put_citation(const struct fc_shown_entry *shown)
{
    struct fc_html_page *page = shown->page;
    struct fc_buf citation = {};
    fc_citation_write(&shown->document.about, page->languages, shown->files.key, &citation);
    const char *text = fc_page_take(page, &citation);
    if (!text[0])
        return;
    fc_page_put(
        page,
        "<section class=\"card stack\" aria-labelledby=\"cite\" data-copying><div class=\"row\">"
        "<h2 id=\"cite\">{cite.title}</h2><button class=\"button end needs-script\" "
        "type=\"button\" "
        "aria-describedby=\"cite\" data-copied=\"{copied}\">" FC_ICON(
            "copy") "<span>{copy}</span></button></div>"
                    "<p class=\"citation\" data-original");
    fc_markup_language(&page->main, fc_shown_entry_title(shown).language);
    fc_page_put(page, ">%s</p></section>\n", text);
}

void fc_page_entry_first(const struct fc_shown_entry *shown)
{
    if (!shown->document.kind)
        return;
    put_description(shown);
    if (!fc_shown_entry_is_offer(shown)) {
        put_who(shown);
        put_getting(shown);
    }
    if (!fc_shown_entry_is(shown, "dataset"))
        put_facts(shown);
    fc_page_file_list(shown);
}

void fc_page_entry_beside(const struct fc_shown_entry *shown)
{
    if (fc_shown_entry_is(shown, "dataset"))
        put_facts(shown);
    if (fc_shown_entry_is_offer(shown)) {
        put_getting(shown);
        put_who(shown);
    }
}

void fc_page_entry_rest(const struct fc_shown_entry *shown)
{
    struct fc_html_page *page = shown->page;
    if (!fc_shown_entry_is(shown, "dataset"))
        return;
    const struct fc_page_block card =
        fc_page_card_begin(page, "details", fc_word(page->words, "provenance.more"));
    put_section(shown, FC_ROW_DETAILS);
    (void)fc_page_block_end(page, card, "</section>\n");
    put_citation(shown);
}

/* -- a draft ----------------------------------------------------------------------------------- */

/* Tells the provider which of the buyers' filters the offer passes. */
static void put_passed_filters(const struct fc_shown_entry *shown)
{
    struct fc_html_page *page = shown->page;
    struct fc_buf filters = {};
    if (!fc_desc_has_buyer_filters(&shown->document.about))
        return;
    fc_desc_buyer_filters(&shown->document.about, shown->files.status, shown->files.now_ms,
                          &filters);
    fc_page_put(page, "<p class=\"small\">{field.passes}: ");
    for (struct fc_span rest = fc_span_str(fc_page_take(page, &filters)); rest.len > 0;) {
        const struct fc_span filter = fc_span_take(&rest, ' ');
        fc_page_put(page, "<code>%.*s</code> ", FC_SPAN_ARGS(filter));
    }
    fc_page_put(page, "</p>\n");
}

static void put_draft(const struct fc_shown_entry *shown)
{
    struct fc_html_page *page = shown->page;
    const struct fc_desc_text title = fc_shown_entry_text(shown, shown->document.about.titles);
    fc_page_put(page, "<div class=\"stack\"><div class=\"row\">");
    fc_page_kind_badge(page, shown->document.kind);
    fc_page_put(page, "</div>");
    if (title.text) {
        fc_page_put(page, "<h2 class=\"title\"");
        fc_markup_language(&page->main, title.language);
        fc_page_put(page, "><bdi>%s</bdi></h2>", title.text);
    }
    put_passed_filters(shown);
    fc_page_entry_first(shown);
    fc_page_entry_beside(shown);
    fc_page_entry_rest(shown);
    fc_page_put(page, "</div>");
}

void fc_entry_preview(struct fc_http_call *call, struct fc_replica *replica,
                      const struct fc_hash *participant, const struct fc_files *files,
                      struct fc_buf *out)
{
    struct fc_html_page page;
    fc_page_begin(call, &page);
    struct fc_shown_entry *shown = fc_shown_entry_draft(&page, replica, participant, files);
    if (shown)
        put_draft(shown);
    fc_buf_put(out, fc_buf_span(&page.main));
    out->failed |= page.main.failed;
    fc_shown_entry_destroy(shown);
    fc_page_finish(&page);
}
