/* A provider's page: its machines, its other offers, its self-description and its certificate.
 *
 * A provider is an organisation that offers name, and need not be a member. Its self-description is
 * an entry about the provider itself, which another participant may have published. The parameter
 * "id" is the provider's IRI or name. */
#include "node/http/html/entry/provenance.h"
#include "node/http/html/pages.h"
#include "node/http/html/search/listing.h"
#include "node/http/html/search/results.h"
#include "node/http/server/views.h"
#include "store/util/json/members.h"

struct provider_page {
    struct fc_html_page page;
    struct fc_readable readable;
    const char *id;
    struct fc_page_search machines, others;
    const char *name_in_offers;         /* may be NULL */
    struct fc_shown_entry *description; /* may be NULL */
    /* The provider, or the publisher of its description. */
    struct fc_shown_member member;
    bool has_member, is_member;
};

/* -- the offers -------------------------------------------------------------------------------- */

/* Returns those of the request's parameters that have these names, each after "&". */
static const char *passed_on(struct fc_html_page *page, const char *const *names)
{
    struct fc_buf parameters = {};
    struct fc_span value;
    for (; *names; names++)
        if (fc_http_query(page->call, *names, &value) && value.len > 0)
            fc_buf_format(&parameters, "&%s=%s", *names, fc_page_encoded(page, value));
    return fc_page_take(page, &parameters);
}

/* The request's order and paging are for the list that `is_paged`. The other list continues on the
 * search page. */
static enum fc_err find_offers(struct provider_page *self, struct fc_page_search *search,
                               const char *filters, bool is_paged)
{
    static const char *const paging[] = {"sort", "limit", "cursor", nullptr};
    struct fc_html_page *page = &self->page;
    const char *id = fc_page_encoded(page, fc_span_str(self->id));
    const char *currency = "";
    if (strcmp(page->currency, "EUR") != 0)
        currency = fc_page_format(page, "&currency=%s", page->currency);
    const char *query_string = fc_page_format(page, "provider=%s%s%s&%s", id, currency,
                                              is_paged ? passed_on(page, paging) : "", filters);
    enum fc_err err = fc_page_search_read(search, page, &self->readable, fc_span_str(query_string),
                                          FC_PAGE_SEARCH_TYPED);
    search->query.collapse = FC_COLLAPSE_NONE;
    if (err == FC_OK)
        err = fc_page_search_run(search);
    if (is_paged) {
        struct fc_buf address = {};
        fc_buf_format(&address, "%s/provider?id=%s%s", page->root, id, currency);
        fc_table_view_to_query_string(&search->view, &address);
        search->own_address = fc_page_take(page, &address);
    }
    return err;
}

static enum fc_err find_all_offers(struct provider_page *self)
{
    const enum fc_err err = find_offers(self, &self->machines, "vcpu=stated", true);
    if (err != FC_OK)
        return err;
    if (self->machines.result->total == 0)
        return find_offers(self, &self->others, FC_PAGE_OFFERS "&sort=name", true);
    return find_offers(self, &self->others, FC_PAGE_OFFERS "&sort=name&q=-vcpu:stated", false);
}

static const struct fc_query_hit *hit_at(const struct provider_page *self, uint32_t index)
{
    if (index < self->machines.listed_count)
        return self->machines.listed[index]->hit;
    index -= self->machines.listed_count;
    return index < self->others.listed_count ? self->others.listed[index]->hit : nullptr;
}

/* -- who it is --------------------------------------------------------------------------------- */

/* The parameter "own" is not trusted: the entry counts only if it is about this provider. */
static void load_named_description(struct provider_page *self)
{
    struct fc_hash participant, key_hash;
    struct fc_span own;
    if (!fc_http_query(self->page.call, "own", &own) ||
        !fc_entry_id_read(own, &participant, &key_hash))
        return;
    struct fc_shown_entry *shown =
        fc_shown_entry_load(&self->page, &self->readable, &participant, &key_hash);
    bool is_about_provider = shown && fc_span_eq(shown->entry.key, fc_span_str(self->id));
    for (uint32_t i = 0; shown && i < shown->document.subject_count; i++)
        is_about_provider |= strcmp(shown->document.subjects[i], self->id) == 0;
    if (is_about_provider)
        self->description = shown;
    else
        fc_shown_entry_destroy(shown);
}

/* A member matches by the URL in its certificate, and by its name only if it has published a hit.
 */
static bool find_member(const struct provider_page *self, struct fc_hash *out)
{
    const struct fc_ledger *ledger = fc_replica_ledger(self->readable.replica);
    struct fc_participant member;
    struct fc_origin_marks marks;
    for (uint32_t i = 0; hit_at(self, i); i++) {
        *out = hit_at(self, i)->participant;
        if (hit_at(self, i)->origin == FC_OFFER_OWN)
            return true;
    }
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        fc_ledger_participant_at(ledger, i, &member);
        fc_origin_marks_of_signer(&member.id, fc_span(nullptr, 0),
                                  member.certificate->certificate.url, &marks);
        *out = member.id;
        if (fc_origin_is_signer(&marks, fc_span_str(self->id), fc_span(nullptr, 0)))
            return true;
    }
    return false;
}

static void find_self_description(struct provider_page *self)
{
    struct fc_html_page *page = &self->page;
    struct fc_hash id = {};
    for (uint32_t i = 0; hit_at(self, i); i++) {
        const struct fc_query_hit *hit = hit_at(self, i);
        if (!self->name_in_offers)
            self->name_in_offers = fc_clear_name(fc_page_copy(page, hit->provider));
        if (fc_hash_is_zero(&id))
            id = hit->provider_participant;
        if (!self->description && !fc_hash_is_zero(&hit->provider_key_hash))
            self->description = fc_shown_entry_load(
                page, &self->readable, &hit->provider_participant, &hit->provider_key_hash);
    }
    if (!self->description && fc_hash_is_zero(&id))
        load_named_description(self);
    if (self->description)
        id = self->description->member.message.id;
    self->has_member = (!fc_hash_is_zero(&id) || find_member(self, &id)) &&
                       fc_shown_member_read(page, self->readable.replica, &id, &self->member);
    self->is_member =
        self->has_member &&
        (!self->description || fc_shown_member_is(&self->member, self->readable.replica, self->id,
                                                  self->description->document.name));
}

/* `text` is NULL if the provider has no name. */
static struct fc_desc_text name_of(const struct provider_page *self)
{
    if (self->description && self->description->document.about.titles.count > 0)
        return fc_shown_entry_title(self->description);
    if (self->is_member)
        return (struct fc_desc_text){.text = self->member.name};
    return (struct fc_desc_text){.text = self->name_in_offers ? self->name_in_offers
                                                              : fc_clear_name(self->id)};
}

/* -- the page ---------------------------------------------------------------------------------- */

static void put_certificate(struct provider_page *self)
{
    struct fc_html_page *page = &self->page;
    const struct fc_shown_member *member = &self->member;
    const struct fc_certificate *certificate = &member->certificate;
    fc_page_put(
        page,
        "<section class=\"card stack\" aria-labelledby=\"certificate\"><div class=\"row\"><h2 "
        "id=\"certificate\">%s</h2>",
        fc_word(page->words, self->is_member ? "provider.certificate" : "provider.published_by"));
    fc_page_member_badges(page, member);
    fc_page_put(page, "</div>");
    if (self->is_member || !member->message.revoked)
        fc_page_put(page, "<p class=\"small muted\">%s</p>",
                    fc_page_message(page,
                                    self->is_member ? "provider.certificate_text"
                                                    : "provider.published_text",
                                    "name", member->name, nullptr));
    fc_page_put(
        page,
        "<dl class=\"facts tight\"><dt>{participant.name}</dt><dd><a href=\"%s\">%s</a></dd>\n"
        "<dt>{participant.country}</dt><dd>%s</dd>\n<dt>{participant.url}</dt><dd>%.*s</dd>\n"
        "<dt>{participant.valid}</dt><dd>%s</dd></dl></section>\n",
        member->href, member->name, fc_page_country(page, certificate->country),
        FC_SPAN_ARGS(certificate->url),
        fc_page_message(page, "provider.period", "from",
                        fc_page_date(page, certificate->not_before_ms), "to",
                        fc_page_date(page, certificate->not_after_ms), nullptr));
}

static void put_signature(const struct fc_shown_entry *shown)
{
    struct fc_html_page *page = shown->page;
    struct fc_json_value *checked = fc_shown_entry_signature(shown);
    const struct fc_json_value *signature = fc_json_get(checked, "signature");
    const char *message =
        fc_word_of(page->words, "provider.signature", fc_json_span_of(signature, "state"));
    if (message)
        fc_page_put(page, "<p class=\"small muted\">%s</p>",
                    fc_page_filled(page, message, "issuer", fc_json_get_text(signature, "issuer"),
                                   nullptr));
    fc_json_free(checked);
}

static void put_self_description(struct provider_page *self)
{
    struct fc_html_page *page = &self->page;
    const struct fc_shown_entry *shown = self->description;
    const struct fc_document *document = &shown->document;
    (void)fc_page_card_begin(page, "own",
                             self->is_member ? fc_word(page->words, "provider.own")
                                             : fc_page_stated_by(page, shown->member.name));
    if (shown->is_decrypted)
        page->restricted = true;
    const struct fc_page_block list = fc_page_block_begin(page, "<dl class=\"facts\">\n");
    fc_page_section_facts(page, &shown->rows, FC_ROW_PARTY);
    if (document->country && !fc_fact_row_named(&shown->rows, "jurisdiction"))
        fc_page_put(page, "<dt>{field.country}</dt><dd data-row=\"country\">%s</dd>\n",
                    fc_page_country(page, fc_span_str(document->country)));
    fc_page_section_facts(page, &shown->rows, FC_ROW_KEY);
    fc_page_section_facts(page, &shown->rows, FC_ROW_ACCESS);
    if (document->issuer)
        fc_page_put(
            page,
            "<dt>{field.issuer}</dt><dd data-row=\"issuer\"><span class=\"hash\">%s</span></dd>\n",
            document->issuer);
    fc_page_fact(page, fc_fact_row_named(&shown->rows, "valid_until"));
    (void)fc_page_block_end(page, list, "</dl>\n");
    put_signature(shown);
    fc_page_put(page, "<p><a href=\"%s\">%s</a></p></section>\n",
                fc_page_entry_href(page, &shown->member.message.id, &shown->entry.key_hash),
                fc_word(page->words, self->is_member ? "provider.own_entry" : "provenance.more"));
}

static void put_machines(struct provider_page *self)
{
    static const char *const kept[] = {"id", "sort", "limit", nullptr};
    struct fc_html_page *page = &self->page;
    fc_page_put(page,
                "<section id=\"results\" tabindex=\"-1\" aria-labelledby=\"machines\"><div "
                "class=\"row above\">"
                "<h2 id=\"machines\">{home.machines} <span class=\"muted\">%s</span></h2>",
                fc_page_number(page, self->machines.result->total));
    fc_page_view_form_begin(page, "/provider", passed_on(page, kept) + strlen("&"));
    fc_page_result_controls(&self->machines, "view");
    fc_page_view_form_end(page);
    fc_page_put(page, "</div>\n");
    fc_page_results(&self->machines, false);
    fc_page_more_results(&self->machines);
    fc_page_result_downloads(&self->machines);
    fc_page_put(page, "</section>\n");
    page->has_results = true;
}

static void put_others(struct provider_page *self)
{
    struct fc_html_page *page = &self->page;
    const uint64_t total = self->others.result->total;
    if (total == 0 && self->machines.listed_count > 0)
        return;
    fc_page_put(
        page, "<section class=\"stack\" aria-labelledby=\"offers\"><h2 id=\"offers\">%s</h2>\n",
        self->machines.listed_count > 0 ? fc_word(page->words, "provider.other_offers")
                                        : fc_page_counted(page, "provider.offers", total, nullptr));
    fc_page_results(&self->others, false);
    fc_page_more_results(&self->others);
    if (total == 0) {
        fc_page_empty_begin(page, "search", "provider.no_offers", nullptr);
        fc_page_put(page, "</div>");
    }
    fc_page_put(page, "</section>\n");
}

static void put_page(struct provider_page *self)
{
    enum { NAMES_IN_SUMMARY = 5 };
    struct fc_html_page *page = &self->page;
    const struct fc_desc_text name = name_of(self);
    const char *title = name.text ? name.text : fc_word(page->words, "provider.title");
    fc_buf_text(&page->title, title);
    fc_buf_format(&page->path, "/provider?id=%s", fc_page_encoded(page, fc_span_str(self->id)));
    fc_search_query_string_add(&page->feed_query, "provider", fc_span_str(self->id));
    for (uint32_t i = 0; i < NAMES_IN_SUMMARY && hit_at(self, i); i++)
        fc_buf_format(&page->summary, "%s%.*s", i > 0 ? " · " : "",
                      FC_SPAN_ARGS(hit_at(self, i)->name.text));
    page->has_feed = true;
    page->classes = "stack loose";
    fc_page_put(page, "<header class=\"stack\"><h1");
    fc_markup_language(&page->main, name.language);
    fc_page_put(page, "><bdi>%s</bdi></h1>", title);
    if (!fc_clear_name(self->id))
        fc_page_put(page, "<p class=\"hash muted\">%s</p>", self->id);
    fc_page_put(page, "</header>\n");
    if (!self->description && !self->is_member)
        fc_page_notice(page, FC_TONE_WARN, nullptr,
                       fc_page_message(page, "provider.unknown", "name",
                                       name.text ? name.text : self->id, nullptr));
    if (self->is_member)
        fc_page_member_notices(page, &self->member);
    if (self->machines.listed_count > 0)
        put_machines(self);
    fc_page_put(page, "<div class=\"split\">");
    put_others(self);
    fc_page_put(page, "<div class=\"beside stack loose\">");
    if (self->has_member)
        put_certificate(self);
    if (self->description)
        put_self_description(self);
    fc_page_put(page, "</div></div>\n");
}

void fc_page_provider(struct fc_http_call *call)
{
    struct provider_page self = {};
    struct fc_span id;
    enum fc_err err = FC_E_ARG;
    if (!fc_http_readable(call, &self.readable))
        return;
    fc_page_begin(call, &self.page);
    self.page.currency = fc_currency_of_rank(fc_request_currency(call, FC_EURO_RANK));
    if (fc_http_query(call, "id", &id) && id.len > 0) {
        self.id = fc_page_copy(&self.page, id);
        err = find_all_offers(&self);
    }
    if (err == FC_OK) {
        find_self_description(&self);
        put_page(&self);
        self.page.noindex = !hit_at(&self, 0);
        fc_page_reply(&self.page, hit_at(&self, 0) || self.has_member ? 200 : 404);
    } else if (err == FC_E_MISSING) {
        fc_page_unavailable(call, self.readable.replica);
    } else {
        fc_page_not_found(call);
    }
    fc_shown_entry_destroy(self.description);
    fc_page_search_finish(&self.others);
    fc_page_search_finish(&self.machines);
    fc_page_finish(&self.page);
}
