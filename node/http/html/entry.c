/* The web page of one entry: its title, description, files and facts.
 *
 * A restricted offer has two URLs, because it is published encrypted under a key that differs from
 * its real key. The URL of the encrypted entry shows only a generic title; a caller who may read
 * the offer is redirected from there to the URL of the real key. That URL is served from a "private
 * view", a separate replica that holds decrypted offers.
 *
 * An entry is `hidden` if the governors have frozen its feed. It is then shown without its
 * document. */
#include <string.h>

#include "node/control/i18n/locale.h"
#include "node/control/i18n/title.h"
#include "node/control/render/citation.h"
#include "node/control/render/dataset_files.h"
#include "node/control/rows/sources.h"
#include "node/control/rpc/entry_warnings.h"
#include "node/control/rpc/signature.h"
#include "node/http/dsp/negotiation_details.h"
#include "node/http/html/entry_times.h"
#include "node/http/html/file_list.h"
#include "node/http/html/internal.h"
#include "node/http/html/page_facts.h"
#include "node/http/html/page_layout.h"
#include "node/http/html/pages.h"
#include "node/http/html/schema_org.h"
#include "node/http/server/request_options.h"
#include "node/http/server/views.h"
#include "store/core/record/restricted.h"
#include "store/derived/offers/lookup.h"

struct entry_page {
    struct fc_html_page page;
    struct fc_offer_extras extras;    /* linked statements and attestations from other entries */
    struct fc_readable readable;      /* the public replica, and the caller's private views */
    struct fc_replica *entry_replica; /* the replica or view in `readable` that has the entry */
    struct fc_hash participant, key_hash;
    struct fc_span member, country; /* the participant's name and country, from its certificate */
    struct fc_buf entry_buf;        /* the memory that `entry` points into */
    struct fc_entry entry;
    struct fc_buf content;       /* the document's bytes */
    struct fc_document document; /* zeroed if the content is missing or unreadable */
    /* the memory that the result of search_provider_name points into */
    struct fc_query_result *result;
};

static void finish_entry_page(struct entry_page *self)
{
    fc_buf_finish(&self->entry_buf);
    fc_buf_finish(&self->content);
    fc_offer_extras_finish(&self->extras);
    fc_document_finish(&self->document);
    fc_query_result_destroy(self->result);
}

/* -- loading ----------------------------------------------------------------------------------- */

static bool read_hash(struct fc_http_call *call, const char *name, struct fc_hash *hash)
{
    return fc_span_unhex(fc_http_param(call, name), hash->b, 32);
}

/* Looks up the participant and the entry. Returns false if either does not exist. */
static bool find_entry(struct entry_page *self)
{
    struct fc_participant participant;
    if (fc_ledger_participant(fc_replica_ledger(self->readable.replica), &self->participant,
                              &participant) != FC_OK) {
        return false;
    }
    self->member = participant.certificate->certificate.name;
    self->country = participant.certificate->certificate.country;
    return fc_readable_entry(&self->readable, &self->participant, &self->key_hash, &self->entry_buf,
                             &self->entry, &self->entry_replica) == FC_OK;
}

/* Redirects from an encrypted entry to its offer, if the caller may read that. Returns true if the
 * call has been answered. */
static bool redirect_to_offer(struct fc_http_call *call, struct entry_page *self)
{
    struct fc_hash key_hash;
    char path[FC_API_PAGE_PATH_BYTES];
    if (fc_restricted_kind(self->entry.key) != FC_RESTRICTED_OFFER)
        return false;
    if (!fc_http_readable(call, &self->readable))
        return true;
    if (!fc_readable_decrypted(&self->readable, &self->participant, &self->key_hash, &key_hash))
        return false;
    fc_http_set(call, "Location", fc_api_page_path(&self->participant, &key_hash, path));
    fc_http_reply_empty(call, 303);
    return true;
}

static void load_document(struct entry_page *self)
{
    if (fc_replica_content(self->entry_replica, &self->participant, &self->key_hash,
                           &self->content) != FC_OK ||
        fc_offer_extras_get(self->entry_replica, &self->participant, &self->key_hash,
                            &self->extras) != FC_OK ||
        fc_offer_provenance_get(self->entry_replica, &self->participant,
                                fc_buf_span(&self->content), &self->extras) != FC_OK)
        return;
    const struct fc_document_extras extras = fc_offer_extras_view(&self->extras);
    if (fc_document_describe_with(fc_buf_span(&self->content), &extras, &self->document) != FC_OK)
        self->document = (struct fc_document){};
}

/* Returns the provider's name, or an empty span if the entry names none. The name may be in a
 * separate entry, and the search index has already resolved that link. So this function searches
 * for the entry's own key, and takes the name from this participant's hit. */
static struct fc_span search_provider_name(struct entry_page *self)
{
    struct fc_query query;
    fc_query_init(&query);
    const char *key_hex = fc_hex_of(&self->key_hash);
    enum fc_err err = fc_query_clause(&query, false);
    if (err == FC_OK)
        err = fc_query_term(&query, FC_QUERY_KEY, FC_QUERY_EQUAL, fc_span_str(key_hex));
    if (err == FC_OK)
        err = fc_readable_search(&self->readable, &query, &self->result);
    for (uint32_t i = 0; err == FC_OK && i < self->result->hit_count; i++) {
        const struct fc_query_hit *hit = &self->result->hits[i];
        if (fc_hash_eq(&hit->participant, &self->participant))
            return hit->provider.len ? fc_title_provider(hit->provider, self->member)
                                     : hit->provider;
    }
    return fc_span(nullptr, 0);
}

/* -- rendering --------------------------------------------------------------------------------- */

static void put_paragraphs(struct fc_buf *out, const char *text, const char *language)
{
    fc_markup(out, nullptr, "<section class=\"prose\"");
    fc_markup_language(out, language);
    fc_markup(out, nullptr, ">");
    while (*text) {
        const char *end = strstr(text, "\n\n");
        size_t len = end ? (size_t)(end - text) : strlen(text);
        fc_markup(out, nullptr, "<p>%.*s</p>", (int)len, text);
        text += len + strspn(text + len, "\n");
    }
    fc_markup(out, nullptr, "</section>\n");
}

/* Chooses among the translations in `texts`. The reader's language is preferred, and then the
 * document's own. The members of the result are NULL if there is no text. */
static struct fc_desc_text best_text(const struct entry_page *self, struct fc_desc_texts texts)
{
    const char *document_language = self->document.about.language;
    const struct fc_desc_text *text =
        fc_desc_text_for(texts, self->page.languages, document_language);
    if (!text)
        return (struct fc_desc_text){};
    return (struct fc_desc_text){text->text, text->language ? text->language : document_language};
}

/* Appends the warnings about the entry's status, its description and its signature. Also keeps
 * search engines from indexing an entry that is hidden, inactive or without content. */
static void put_warnings(struct entry_page *self, bool hidden)
{
    struct fc_replica *replica = self->readable.replica;
    const struct fc_signature_setup setup = {.now_ms = fc_http_now_ms(self->page.call),
                                             .with_issuers = true};
    const struct fc_entry *entry = &self->entry;
    struct fc_credential credential;
    uint32_t warnings = fc_warnings_of_entry(replica, &self->participant, &entry->key_hash,
                                             entry->status, entry->state, hidden) |
                        fc_warnings_of_description(&self->document.about, setup.now_ms);
    if (self->content.len > 0 &&
        fc_signature_check_held(replica, fc_buf_span(&self->content), &setup, &credential) == FC_OK)
        warnings |= fc_warnings_of_credential(&credential);
    fc_page_warnings(&self->page, warnings, &self->member);
    if (hidden || entry->state != FC_CONTENT_PRESENT || entry->status != FC_STATUS_ACTIVE)
        self->page.noindex = true;
}

/* Marks the page as showing a restricted offer, and appends a badge and a notice that say so. */
static void put_restricted_notice(struct entry_page *self)
{
    struct fc_html_page *page = &self->page;
    const char *text = fc_word(page->words, "restricted.notice");
    const char *placeholder = text ? strstr(text, "{name}") : nullptr;
    page->restricted = true;
    fc_markup(&page->main, page->words,
              "<p><span class=\"badge restricted\">{state.restricted}</span>");
    if (placeholder) {
        fc_markup(&page->main, nullptr, " %.*s<bdi>%.*s</bdi>%s", (int)(placeholder - text), text,
                  FC_SPAN_ARGS(self->member), placeholder + strlen("{name}"));
    }
    fc_markup(&page->main, nullptr, "</p>\n");
}

/* Appends the identifiers that a Dataspace Protocol connector needs to negotiate a contract for
 * this offer. */
static void put_negotiation(struct entry_page *self)
{
    struct fc_buf text = {};
    struct fc_json_value *negotiation = nullptr;
    struct fc_interop *interop = fc_http_interop(self->page.call);
    if (fc_dsp_negotiation(interop, &self->readable, self->entry_replica, &self->participant,
                           &self->entry, &text) == FC_OK &&
        text.len > 0 && fc_json_parse(fc_buf_span(&text), &negotiation, nullptr) != FC_OK) {
        negotiation = nullptr;
    }
    fc_page_negotiation(&self->page, &self->document.about, negotiation);
    fc_json_free(negotiation);
    fc_buf_finish(&text);
}

static void put_citation(struct entry_page *self)
{
    struct fc_buf text = {};
    fc_citation_write(&self->document.about, self->page.languages, self->entry.key, &text);
    if (text.len > 0) {
        fc_markup(&self->page.main, self->page.words,
                  "<section class=\"card stack\" aria-labelledby=\"cite\"><h2 "
                  "id=\"cite\">{cite.title}</h2><p class=\"citation\">%.*s</p></section>\n",
                  FC_SPAN_ARGS(text));
    }
    fc_buf_finish(&text);
}

/* Appends three blocks: the description, a side column, and the files with the remaining facts. On
 * a phone, the side column appears between the other two. The most important facts go into the side
 * column for a dataset, and below the description for any other entry. */
static void put_body(struct entry_page *self, struct fc_desc_text abstract, struct fc_span provider)
{
    struct fc_html_page *page = &self->page;
    const struct fc_description *description = &self->document.about;
    struct fc_files_feed feed = {self->entry_replica, &self->participant};
    bool is_dataset = description->kind && strcmp(description->kind, "dataset") == 0;
    struct fc_row_reader reader = fc_page_row_reader(page);
    struct fc_request_rates rates;
    struct fc_fact_rows rows;
    fc_request_convert(page->call, self->readable.replica,
                       fc_request_currency(page->call, FC_EURO_RANK), &rates, &reader);
    if (fc_fact_rows_in_feed(description, &self->participant, &reader, &rows) != FC_OK)
        page->main.failed = true;

    fc_markup(&page->main, nullptr, "<div class=\"split\"><div class=\"stack loose\">\n");
    if (abstract.text)
        put_paragraphs(&page->main, abstract.text, abstract.language);
    if (!is_dataset)
        fc_page_key_facts(page, &rows);

    fc_markup(&page->main, nullptr, "</div><div class=\"beside stack loose\">\n");
    if (is_dataset)
        fc_page_key_facts(page, &rows);
    put_negotiation(self);

    fc_markup(&page->main, nullptr, "</div><div class=\"stack loose\">\n");
    fc_page_file_list(page, (struct fc_files){.key = self->entry.key,
                                              .content = fc_buf_span(&self->content),
                                              .extras = fc_offer_extras_view(&self->extras),
                                              .about = description,
                                              .read = fc_files_read_stored,
                                              .ctx = &feed});
    fc_page_facts(page, description, &rows, provider, self->member);
    fc_fact_rows_finish(&rows);
    put_citation(self);
    fc_markup(&page->main, nullptr, "</div></div>\n");
}

/* Fills in the page: its title, heading and warnings and, if the document was loaded, its body and
 * the schema.org metadata for search engines. */
static void put_entry(struct entry_page *self, bool hidden)
{
    struct fc_html_page *page = &self->page;
    char path[FC_API_PAGE_PATH_BYTES], key[FC_KEY_BYTES_MAX + 1], participant_hex[65], address[512];
    struct fc_entry_times times = {.known = false};
    snprintf(key, sizeof key, "%.*s", FC_SPAN_ARGS(self->entry.key));
    fc_api_page_path(&self->participant, &self->key_hash, path);
    fc_hex(self->participant.b, 32, participant_hex);

    const struct fc_description *description = &self->document.about;
    struct fc_desc_text name = best_text(self, description->titles),
                        abstract = best_text(self, description->descriptions);
    struct fc_span provider = description->kind ? search_provider_name(self) : fc_span(nullptr, 0);
    const struct fc_title title = {.name = fc_span_str(name.text ? name.text : ""),
                                   .kind = fc_span_str(description->kind ? description->kind : ""),
                                   .provider = provider,
                                   .key = fc_span_str(key)};
    fc_title_put(&page->title, page->words, &title);

    fc_markup(&page->main, nullptr, "<article class=\"entry stack\">\n<h1");
    fc_markup_language(&page->main, name.language);
    fc_markup(&page->main, page->words,
              "><bdi>%.*s</bdi></h1>\n<p class=\"lead\">{plain.by} "
              "<a href=\"%s/participants/%s\"><bdi>%.*s</bdi></a>, %.*s</p>\n",
              FC_SPAN_ARGS(page->title), page->root, participant_hex, FC_SPAN_ARGS(self->member),
              FC_SPAN_ARGS(fc_locale_country_name(page->words, self->country)));
    put_warnings(self, hidden);
    /* An entry that is not from the public replica is a decrypted restricted offer. */
    if (self->entry_replica == self->readable.replica)
        fc_page_entry_verdict(page, self->entry_replica, &self->participant, &self->key_hash);
    else
        put_restricted_notice(self);

    fc_buf_append(&page->path, path, strlen(path));
    if (abstract.text)
        fc_buf_append(&page->summary, abstract.text, strlen(abstract.text));

    /* There is no kind if the document was not loaded. */
    if (description->kind) {
        snprintf(address, sizeof address, "%s%s", page->catalogue, path);
        const struct fc_schema_org schema = {
            .description = &self->document.about,
            .provider = provider.len ? provider : self->member,
            .by_member =
                description->provider.names.count == 0 && fc_span_eq(provider, self->member),
            .catalogue = page->catalogue,
            .url = address,
            .key = key,
            .changed_ms = fc_entry_times_changed_ms(&times, self->readable.replica,
                                                    &self->participant, self->entry.version),
        };
        put_body(self, abstract, provider);
        fc_schema_org_put(&schema, &page->head);
        fc_markup(&page->main, page->words,
                  "<p><a href=\"%s/v1/participants/%s/entries/%s\">{document.title}</a></p>\n",
                  page->root, participant_hex, fc_hex_of(&self->key_hash));
    }
    fc_markup(&page->main, nullptr, "</article>\n");
}

void fc_page_entry(struct fc_http_call *call)
{
    struct entry_page self = {};
    bool has_valid_path =
        read_hash(call, "participant", &self.participant) && read_hash(call, "key", &self.key_hash);
    if (has_valid_path &&
        !fc_http_readable_for(call, &self.participant, &self.key_hash, &self.readable))
        return;
    if (!has_valid_path || !find_entry(&self)) {
        finish_entry_page(&self);
        fc_page_not_found(call);
        return;
    }
    if (redirect_to_offer(call, &self)) {
        finish_entry_page(&self);
        return;
    }

    bool hidden = fc_replica_hidden(self.readable.replica, &self.participant, self.entry.version);
    fc_page_begin(call, &self.page);
    /* An entry with a restricted key is an encrypted offer, a group or a reading key, and has no
     * document to show. */
    if (fc_restricted_is(self.entry.key))
        self.page.noindex = true;
    else if (!hidden)
        load_document(&self);
    put_entry(&self, hidden);
    fc_page_reply(&self.page, 200);
    finish_entry_page(&self);
}
