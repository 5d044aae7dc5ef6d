#include "node/http/html/entry/shown_entry.h"

#include <stdlib.h>

#include "node/control/i18n/stated_by.h"
#include "node/control/i18n/title.h"
#include "node/control/rpc/entry_warnings.h"
#include "node/control/rpc/signature.h"
#include "node/http/html/search/page_search.h"
#include "store/core/record/restricted.h"

/* -- loading ----------------------------------------------------------------------------------- */

static bool read_content(struct fc_shown_entry *shown)
{
    const struct fc_hash *participant = &shown->member.message.id,
                         *key_hash = &shown->entry.key_hash;
    if (shown->is_hidden || fc_restricted_is(shown->entry.key) ||
        fc_replica_content(shown->replica, participant, key_hash, &shown->content) != FC_OK ||
        fc_offer_extras_get(shown->replica, participant, key_hash, &shown->extras) != FC_OK ||
        fc_offer_provenance_get(shown->replica, participant, fc_buf_span(&shown->content),
                                &shown->extras) != FC_OK)
        return false;
    shown->feed = (struct fc_files_feed){shown->replica, participant};
    shown->files = (struct fc_files){.key = shown->entry.key,
                                     .content = fc_buf_span(&shown->content),
                                     .status = shown->entry.status,
                                     .extras = fc_offer_extras_view(&shown->extras),
                                     .read = fc_files_read_stored,
                                     .ctx = &shown->feed,
                                     .now_ms = fc_http_now_ms(shown->page->call)};
    return true;
}

static void name_provider(struct fc_shown_entry *shown, const char *name)
{
    const struct fc_document *document = &shown->document;
    struct fc_shown_provider *provider = &shown->provider;
    const char *translated =
        fc_clear_name(fc_shown_entry_text(shown, document->about.provider.names).text);
    provider->id = document->provider ? document->provider : name;
    provider->name = fc_clear_name(name);
    provider->name_in_language = translated ? translated : provider->name;
    provider->is_publisher =
        provider->name &&
        fc_shown_member_is(&shown->member, shown->readable.replica, document->provider, name);
}

static void describe(struct fc_shown_entry *shown)
{
    struct fc_html_page *page = shown->page;
    shown->reader = fc_page_row_reader(page);
    if (!fc_show_describe(&shown->files, &shown->document))
        return;
    shown->files.about = &shown->document.about;
    fc_request_convert(page->call, shown->readable.replica,
                       page->currency ? fc_currency_rank(page->currency) : FC_EURO_RANK,
                       &shown->rates, &shown->reader);
    page->main.failed |= fc_fact_rows_in_feed(&shown->document.about,
                                              shown->replica ? &shown->member.message.id : nullptr,
                                              &shown->reader, &shown->rows) != FC_OK;
    name_provider(shown, shown->document.provider_name);
    shown->provider.country = shown->document.country;
}

static void check(struct fc_shown_entry *shown)
{
    struct fc_http_call *call = shown->page->call;
    struct fc_replica *replica = shown->readable.replica;
    const struct fc_entry *entry = &shown->entry;
    const struct fc_signature_setup setup = {
        .now_ms = fc_http_now_ms(call), .roots = fc_http_roots(call), .with_issuers = true};
    shown->has_credential =
        shown->files.content.len > 0 &&
        fc_signature_check_held(replica, shown->files.content, &setup, &shown->credential) == FC_OK;
    shown->warnings = fc_warnings_of_entry(replica, &shown->member.message.id, &entry->key_hash,
                                           entry->status, entry->state, shown->is_hidden) |
                      fc_warnings_of_description(&shown->document.about, setup.now_ms);
    if (shown->has_credential)
        shown->warnings |= fc_warnings_of_credential(&shown->credential);
}

/* Returns NULL if there is no such participant. */
static struct fc_shown_entry *create(struct fc_html_page *page, const struct fc_readable *readable,
                                     const struct fc_hash *participant)
{
    struct fc_shown_entry *shown = calloc(1, sizeof *shown);
    page->main.failed |= !shown;
    if (!shown || !fc_shown_member_read(page, readable->replica, participant, &shown->member)) {
        free(shown);
        return nullptr;
    }
    shown->page = page;
    shown->readable = *readable;
    return shown;
}

struct fc_shown_entry *fc_shown_entry_load(struct fc_html_page *page,
                                           const struct fc_readable *readable,
                                           const struct fc_hash *participant,
                                           const struct fc_hash *key_hash)
{
    struct fc_shown_entry *shown = create(page, readable, participant);
    if (!shown || fc_readable_entry(readable, participant, key_hash, &shown->entry_bytes,
                                    &shown->entry, &shown->replica) != FC_OK) {
        fc_shown_entry_destroy(shown);
        return nullptr;
    }
    shown->is_hidden = fc_replica_hidden(readable->replica, participant, shown->entry.version);
    shown->is_decrypted = shown->replica != readable->replica;
    if (read_content(shown))
        describe(shown);
    check(shown);
    return shown;
}

struct fc_shown_entry *fc_shown_entry_draft(struct fc_html_page *page, struct fc_replica *replica,
                                            const struct fc_hash *participant,
                                            const struct fc_files *files)
{
    struct fc_shown_entry *shown =
        create(page, &(struct fc_readable){.replica = replica}, participant);
    if (shown) {
        shown->files = *files;
        describe(shown);
    }
    return shown;
}

static void destroy_one(struct fc_shown_entry *shown)
{
    if (!shown)
        return;
    fc_fact_rows_finish(&shown->rows);
    fc_document_finish(&shown->document);
    fc_offer_extras_finish(&shown->extras);
    fc_buf_finish(&shown->content);
    fc_buf_finish(&shown->entry_bytes);
    free(shown);
}

void fc_shown_entry_destroy(struct fc_shown_entry *shown)
{
    if (shown)
        destroy_one(shown->provider_entry);
    destroy_one(shown);
}

/* -- the provider ------------------------------------------------------------------------------ */

static struct fc_query_result *search_own_hit(const struct fc_shown_entry *shown)
{
    const enum fc_query_field fields[] = {FC_QUERY_KEY, FC_QUERY_PARTICIPANT};
    const struct fc_hash *const values[] = {&shown->entry.key_hash, &shown->member.message.id};
    struct fc_query query;
    struct fc_query_result *result = nullptr;
    enum fc_err err = FC_OK;
    fc_query_init(&query);
    query.now_ms = fc_http_now_ms(shown->page->call);
    for (size_t i = 0; i < sizeof fields / sizeof fields[0] && err == FC_OK; i++) {
        err = fc_query_clause(&query, false);
        if (err == FC_OK)
            err =
                fc_query_term(&query, fields[i], FC_QUERY_EQUAL, fc_span_str(fc_hex_of(values[i])));
    }
    if (err != FC_OK || fc_readable_search(&shown->readable, &query, &result) != FC_OK)
        return nullptr;
    return result;
}

/* Any member can publish an entry about a provider, but a certificate is always its holder's. */
static const char *copier_of(const struct fc_shown_entry *shown, const struct fc_query_hit *hit,
                             const struct fc_shown_member *describer)
{
    if (!describer || fc_hash_eq(&describer->message.id, &hit->participant))
        return hit->origin == FC_OFFER_COPY ? shown->member.name : nullptr;
    if (fc_hash_is_zero(&hit->provider_key_hash) ||
        fc_shown_member_is(describer, shown->readable.replica, shown->document.provider,
                           shown->provider.name))
        return nullptr;
    return describer->name;
}

/* The document's own country needs no note, unless it is a copy of a service. */
static void find_country(struct fc_shown_entry *shown, const struct fc_query_hit *hit)
{
    struct fc_html_page *page = shown->page;
    struct fc_shown_provider *provider = &shown->provider;
    const bool is_stated = shown->document.country;
    if ((!is_stated || hit->country_from == FC_SAID_PROVIDER) &&
        fc_hit_provider_country(hit).len > 0)
        provider->country = fc_page_copy(page, hit->country);
    if (hit->country_from == FC_SAID_PROVIDER)
        provider->country_note = fc_page_stated_by(page, provider->copier);
    else if (!is_stated && hit->country_from == FC_SAID_MEMBER)
        provider->country_note = fc_word(page->words, "country.by_certificate");
    else if (fc_shown_entry_is(shown, "service") && hit->origin == FC_OFFER_COPY)
        provider->country_note = fc_page_stated_by(page, shown->member.name);
}

/* Takes the contact from the provider's entry, and adds its home page unless that has a link. */
static void find_contact(struct fc_shown_entry *shown, const struct fc_query_hit *hit,
                         const struct fc_shown_member *describer)
{
    struct fc_html_page *page = shown->page;
    const struct fc_fact_row *contact = nullptr, *homepage = nullptr;
    const char *url = nullptr;
    if (fc_hash_is_zero(&hit->provider_key_hash))
        url = fc_page_copy(page, describer->certificate.url);
    else
        shown->provider_entry = fc_shown_entry_load(page, &shown->readable, &describer->message.id,
                                                    &hit->provider_key_hash);
    if (shown->provider_entry) {
        contact = fc_fact_row_named(&shown->provider_entry->rows, "contact");
        homepage = fc_fact_row_named(&shown->provider_entry->rows, "homepage");
        url = homepage ? homepage->items[0].text : nullptr;
    }
    uint32_t count = contact ? contact->count : 0;
    struct fc_row_item *items = fc_arena_alloc(&page->texts, (count + 1) * sizeof *items);
    page->main.failed |= !items;
    if (!items)
        return;
    for (uint32_t i = 0; i < count; i++) {
        items[i] = contact->items[i];
        url = fc_files_is_link(items[i].href) ? nullptr : url;
    }
    if (url && url[0])
        items[count++] =
            (struct fc_row_item){.text = url, .href = fc_files_is_link(url) ? url : nullptr};
    shown->provider.contact =
        (struct fc_fact_row){.name = "contact",
                             .compared = true,
                             .basis = fc_page_stated_by(page, shown->provider.copier),
                             .items = items,
                             .count = count};
}

void fc_shown_entry_find_provider(struct fc_shown_entry *shown)
{
    struct fc_query_result *result = shown->document.kind ? search_own_hit(shown) : nullptr;
    struct fc_shown_provider *provider = &shown->provider;
    struct fc_shown_member describer;
    if (result && result->hit_count > 0) {
        const struct fc_query_hit *hit = &result->hits[0];
        if (!shown->document.provider_name && shown->document.provider &&
            hit->provider_from == FC_SAID_PROVIDER)
            name_provider(shown, fc_page_copy(shown->page, hit->provider));
        provider->is_described = fc_shown_member_read(shown->page, shown->readable.replica,
                                                      &hit->provider_participant, &describer);
        provider->copier = copier_of(shown, hit, provider->is_described ? &describer : nullptr);
        find_country(shown, hit);
        if (provider->is_described && fc_shown_entry_is_offer(shown) &&
            !fc_fact_row_named(&shown->rows, "contact"))
            find_contact(shown, hit, &describer);
    }
    fc_query_result_destroy(result);
}

struct fc_placeholder fc_shown_entry_provider_link(const struct fc_shown_entry *shown)
{
    const struct fc_shown_provider *provider = &shown->provider;
    const char *href =
        provider->name ? fc_page_provider_href(shown->page, provider->id) : shown->member.href;
    return fc_page_placeholder(shown->page, "provider", "<a href=\"%s\"><bdi>%s</bdi></a>", href,
                               provider->name ? provider->name_in_language : shown->member.name);
}

void fc_page_provider_country(const struct fc_shown_entry *shown)
{
    fc_page_put(shown->page, "%s",
                fc_page_country(shown->page, fc_span_str(shown->provider.country)));
    if (shown->provider.country_note)
        fc_page_put(shown->page, "<div class=\"small muted\">%s</div>",
                    shown->provider.country_note);
}

const char *fc_page_stated_by(struct fc_html_page *page, const char *copier)
{
    struct fc_buf text = {};
    fc_stated_by_append(page->words, copier ? FC_OFFER_COPY : FC_OFFER_OWN,
                        fc_span_str(copier ? copier : ""), &text);
    return fc_page_take(page, &text);
}

/* -- texts ------------------------------------------------------------------------------------- */

bool fc_shown_entry_is(const struct fc_shown_entry *shown, const char *kind)
{
    return shown->document.kind && strcmp(shown->document.kind, kind) == 0;
}

bool fc_shown_entry_is_offer(const struct fc_shown_entry *shown)
{
    return shown->document.kind && fc_document_is_offer(fc_span_str(shown->document.kind));
}

struct fc_desc_text fc_shown_entry_text(const struct fc_shown_entry *shown,
                                        struct fc_desc_texts texts)
{
    const char *own = shown->document.about.language;
    const struct fc_desc_text *text = fc_desc_text_for(texts, shown->page->languages, own);
    if (!text)
        return (struct fc_desc_text){};
    return (struct fc_desc_text){text->text, text->language ? text->language : own};
}

struct fc_desc_text fc_shown_entry_title(const struct fc_shown_entry *shown)
{
    const struct fc_desc_text name = fc_shown_entry_text(shown, shown->document.about.titles);
    struct fc_title title = {.key = shown->entry.key};
    struct fc_buf text = {};
    if (name.text)
        return name;
    if (shown->document.kind)
        title.kind = fc_span_str(shown->document.kind);
    if (shown->provider.name)
        title.provider = fc_span_str(shown->provider.name);
    else if (shown->document.provider || fc_shown_entry_is_offer(shown))
        title.provider = fc_span_str(shown->member.name);
    fc_title_put(&text, shown->page->words, &title);
    return (struct fc_desc_text){.text = fc_page_take(shown->page, &text)};
}

const char *fc_clear_name(const char *text)
{
    return text && fc_title_provider(fc_span_str(text), fc_span(nullptr, 0)).len > 0 ? text
                                                                                     : nullptr;
}

bool fc_entry_id_read(struct fc_span text, struct fc_hash *participant, struct fc_hash *key_hash)
{
    return fc_span_unhex(fc_span_take(&text, '.'), participant->b, sizeof participant->b) &&
           fc_span_unhex(text, key_hash->b, sizeof key_hash->b);
}
