/* Entry page: title, description, files and facts. */
#include <string.h>

#include "node/control/render/citation.h"
#include "node/control/render/dataset_files.h"
#include "node/control/render/show.h"
#include "node/control/rpc/entry_warnings.h"
#include "node/control/rpc/signature.h"
#include "node/http/dsp/negotiation_details.h"
#include "node/http/html/facts.h"
#include "node/http/html/internal.h"
#include "node/http/html/layout.h"
#include "node/http/html/pages.h"
#include "node/http/html/schema_org.h"
#include "node/http/html/title.h"
#include "node/http/html/values.h"
#include "node/http/i18n/locale.h"
#include "node/http/server/views.h"
#include "store/core/record/restricted.h"
#include "store/derived/offers/lookup.h"
#include "store/search/run/query.h"

struct shown {
    struct fc_html_page page;
    struct fc_offer_extras extras;
    struct fc_readable readable;
    struct fc_replica *from; /* one of `readable`, which has the entry */
    struct fc_hash participant, key_hash;
    struct fc_span member, country; /* from its certificate */
    struct fc_buf hold;
    struct fc_entry entry;
    struct fc_buf content;
    struct fc_document document;    /* all zero: it is not here, or unreadable */
    struct fc_query_result *result; /* a single hit, for the provider's name */
};

static void finish(struct shown *shown)
{
    fc_buf_finish(&shown->hold);
    fc_buf_finish(&shown->content);
    fc_offer_extras_finish(&shown->extras);
    fc_document_finish(&shown->document);
    fc_query_result_destroy(shown->result);
}

/* -- loading ----------------------------------------------------------------------------------- */

static bool read_hash(struct fc_http_call *call, const char *name, struct fc_hash *hash)
{
    return fc_span_unhex(fc_http_param(call, name), hash->b, 32);
}

/* False: there is no such entry. */
static bool find(struct shown *shown)
{
    struct fc_participant participant;
    if (fc_ledger_participant(fc_replica_ledger(shown->readable.replica), &shown->participant,
                              &participant) != FC_OK) {
        return false;
    }
    shown->member = participant.certificate->certificate.name;
    shown->country = participant.certificate->certificate.country;
    return fc_readable_entry(&shown->readable, &shown->participant, &shown->key_hash, &shown->hold,
                             &shown->entry, &shown->from) == FC_OK;
}

/* Sends a reader from an encrypted entry to its offer. True: the call has been answered. */
static bool redirect_to_offer(struct fc_http_call *call, struct shown *shown)
{
    struct fc_hash key_hash;
    char path[FC_API_PAGE_PATH_BYTES];
    if (fc_restricted_kind(shown->entry.key) != FC_RESTRICTED_OFFER)
        return false;
    if (!fc_http_readable(call, &shown->readable))
        return true;
    if (!fc_readable_decrypted(&shown->readable, &shown->participant, &shown->key_hash, &key_hash))
        return false;
    fc_http_set(call, "Location", fc_api_page_path(&shown->participant, &key_hash, path));
    fc_http_reply_empty(call, 303);
    return true;
}

static void read_about(struct shown *shown)
{
    if (fc_replica_content(shown->from, &shown->participant, &shown->key_hash, &shown->content) !=
            FC_OK ||
        fc_offer_extras_get(shown->from, &shown->participant, &shown->key_hash, &shown->extras) !=
            FC_OK)
        return;
    const struct fc_document_extras extras = fc_offer_extras_view(&shown->extras);
    if (fc_document_describe_with(fc_buf_span(&shown->content), &extras, &shown->document) != FC_OK)
        shown->document = (struct fc_document){0};
}

/* A provider's name may be in a separate entry, which the search resolves. Empty: none is named. */
static struct fc_span provider_of(struct shown *shown)
{
    struct fc_query query;
    fc_query_init(&query);
    const char *digits = fc_hex_of(&shown->key_hash);
    enum fc_err err = fc_query_clause(&query, false);
    if (err == FC_OK)
        err = fc_query_term(&query, FC_QUERY_KEY, FC_QUERY_EQUAL, fc_span_str(digits));
    if (err == FC_OK)
        err = fc_readable_search(&shown->readable, &query, &shown->result);
    for (uint32_t i = 0; err == FC_OK && i < shown->result->hit_count; i++) {
        const struct fc_query_hit *hit = &shown->result->hits[i];
        if (fc_hash_eq(&hit->participant, &shown->participant))
            return hit->provider.len ? fc_title_provider(hit->provider, shown->member)
                                     : hit->provider;
    }
    return fc_span(NULL, 0);
}

/* -- rendering --------------------------------------------------------------------------------- */

static void put_paragraphs(struct fc_buf *out, const char *text, const char *language)
{
    fc_markup(out, NULL, "<section class=\"prose\"");
    fc_markup_language(out, language);
    fc_markup(out, NULL, ">");
    while (*text) {
        const char *end = strstr(text, "\n\n");
        size_t len = end ? (size_t)(end - text) : strlen(text);
        fc_markup(out, NULL, "<p>%.*s</p>", (int)len, text);
        text += len + strspn(text + len, "\n");
    }
    fc_markup(out, NULL, "</section>\n");
}

/* The text in the reader's language, else in the document's own; its members are NULL if there is
 * none. */
static struct fc_desc_text text_for(const struct shown *shown, struct fc_desc_texts texts)
{
    const char *own = shown->document.about.language;
    const struct fc_desc_text *text = fc_desc_text_for(texts, shown->page.languages, own);
    return text ? (struct fc_desc_text){text->text, text->language ? text->language : own}
                : (struct fc_desc_text){0};
}

static struct fc_row_reader reader_of(const struct fc_html_page *page)
{
    return (struct fc_row_reader){page->words, page->languages, fc_http_now_ms(page->call)};
}

static void put_warnings(struct shown *shown, bool hidden)
{
    struct fc_replica *replica = shown->readable.replica;
    const struct fc_signature_setup setup = {.now_ms = fc_http_now_ms(shown->page.call),
                                             .with_issuers = true};
    const struct fc_entry *entry = &shown->entry;
    struct fc_credential credential;
    uint32_t warnings =
        fc_warnings_of_entry(replica, &shown->participant, entry->status, entry->state, hidden) |
        fc_warnings_of_description(&shown->document.about, setup.now_ms);
    if (shown->content.len > 0 && fc_signature_check_held(replica, fc_buf_span(&shown->content),
                                                          &setup, &credential) == FC_OK)
        warnings |= fc_warnings_of_credential(&credential);
    fc_page_warnings(&shown->page, warnings, &shown->member);
    shown->page.unlisted |=
        hidden || entry->state != FC_CONTENT_PRESENT || entry->status != FC_STATUS_ACTIVE;
}

/* The list of files on an entry's page. */

enum { FILES_PER_PAGE = 100, ABSTRACT_BYTES = 300 };

/* The last segment of the URL's path, else its host. */
static struct fc_span file_name(const char *url)
{
    const char *end = url + strcspn(url, "?#");
    while (end[-1] == '/')
        end--;
    const char *start = end;
    while (start > url && start[-1] != '/')
        start--;
    return fc_span(start, (size_t)(end - start));
}

struct file_list {
    const struct fc_html_page *page;
    struct fc_value_writer to;
};

static void put_details(const struct file_list *list, const struct fc_desc_distribution *file)
{
    const struct fc_value_writer *to = &list->to;
    const struct fc_row_reader reader = reader_of(list->page);
    struct fc_fact_rows rows;
    to->out->failed |= fc_fact_rows_of_file(file, to->language, &reader, &rows) != FC_OK;
    fc_markup(to->out, to->words, "<p class=\"file-facts\">");
    fc_page_file_rows(list->page, &rows, to->out);
    fc_fact_rows_finish(&rows);
    if (file->service)
        fc_markup(to->out, to->words, "<span>{kind.data_service}</span> ");
    if (file->bytes > 0) {
        fc_markup(to->out, NULL, "<span>");
        fc_html_size(to, file->bytes);
        fc_markup(to->out, NULL, "</span> ");
    }
    fc_markup(to->out, NULL, "</p>");
}

static void put_file(void *ctx, const struct fc_desc_distribution *file)
{
    const struct file_list *list = ctx;
    const struct fc_value_writer *to = &list->to;
    const struct fc_desc_text *title = fc_desc_text_for(file->titles, to->reader, to->language);
    const struct fc_desc_text *text =
        fc_desc_text_for(file->descriptions, to->reader, to->language);
    bool download, cut;
    const char *url = fc_files_url(file, &download);
    struct fc_span name = title ? fc_span_str(title->text)
                          : url ? file_name(url)
                                : fc_span_str(fc_word(to->words, "files.file"));
    fc_markup(to->out, NULL, "<li><div><h3");
    fc_markup_language(to->out, title ? title->language : NULL);
    fc_markup(to->out, NULL, "><bdi>%.*s</bdi></h3>", TEXT(name));
    if (text && !fc_span_eq(name, fc_span_str(text->text))) {
        struct fc_span begin = fc_text_begin(fc_span_str(text->text), ABSTRACT_BYTES, &cut);
        fc_markup(to->out, NULL, "<p class=\"small muted\"");
        fc_markup_language(to->out, text->language);
        fc_markup(to->out, NULL, ">%.*s%s</p>", TEXT(begin), cut ? "…" : "");
    }
    put_details(list, file);
    fc_markup(to->out, NULL, "</div>");
    if (url)
        fc_markup(to->out, NULL,
                  "<a class=\"button%s\" rel=\"nofollow ugc noreferrer noopener\" href=\"%s\">%s"
                  "<span class=\"unseen\">: %.*s</span></a>",
                  download ? " main" : "", url,
                  fc_word(to->words, download ? "document.download" : "files.open"), TEXT(name));
    fc_markup(to->out, NULL, "</li>\n");
}

/* Appends one page of files to the page's main part, with a link to the next; nothing if there are
 * none. The query parameter "files" selects the page. */
static void page_file_list(struct fc_html_page *page, struct fc_files files)
{
    char cursor[FC_FILES_CURSOR_BYTES];
    struct fc_buf items = {0}, *out = &page->main;
    struct file_list list = {page, {&items, page->words, page->languages, files.about->language}};
    struct fc_span after;
    if (fc_http_query(page->call, "files", &after) && !fc_files_cursor_parse(after, &files.at))
        files.at = (struct fc_files_position){0};
    files.limit = FILES_PER_PAGE;
    bool incomplete = fc_files_list(&files, put_file, &list) != FC_OK || files.missing > 0;
    if (items.len > 0 || files.more || incomplete) {
        fc_markup(out, page->words,
                  "<section class=\"card stack\" aria-labelledby=\"files\"><h2 "
                  "id=\"files\">{files.title}</h2>\n<ul class=\"files\">\n");
        fc_buf_append(out, items.data, items.len);
        fc_markup(out, NULL, "</ul>\n");
        if (incomplete)
            fc_markup(out, page->words, "<p>{files.incomplete}</p>\n");
        if (files.more)
            fc_markup(out, page->words,
                      "<p><a class=\"button\" rel=\"next\" "
                      "href=\"?lang=%s&amp;files=%s#files\">{plain.next}</a></p>\n",
                      fc_words_language(page->words), fc_files_cursor(files.at, cursor));
        fc_markup(out, NULL, "</section>\n");
    }
    out->failed |= items.failed;
    fc_buf_finish(&items);
}

static void put_restricted(struct shown *shown)
{
    struct fc_html_page *page = &shown->page;
    const char *text = fc_word(page->words, "restricted.notice");
    const char *gap = text ? strstr(text, "{name}") : NULL;
    page->restricted = true;
    fc_markup(&page->main, page->words,
              "<p><span class=\"badge restricted\">{state.restricted}</span>");
    if (gap) {
        fc_markup(&page->main, NULL, " %.*s<bdi>%.*s</bdi>%s", (int)(gap - text), text,
                  TEXT(shown->member), gap + strlen("{name}"));
    }
    fc_markup(&page->main, NULL, "</p>\n");
}

static void put_negotiation(struct shown *shown)
{
    struct fc_buf text = {0};
    struct fc_json_value *negotiation = NULL;
    struct fc_interop *interop = fc_http_interop(shown->page.call);
    if (fc_dsp_negotiation(interop, &shown->readable, shown->from, &shown->participant,
                           &shown->entry, &text) == FC_OK &&
        text.len > 0 && fc_json_parse(fc_buf_span(&text), &negotiation, NULL) != FC_OK) {
        negotiation = NULL;
    }
    fc_page_negotiation(&shown->page, &shown->document.about, negotiation);
    fc_json_free(negotiation);
    fc_buf_finish(&text);
}

static void put_citation(struct shown *shown)
{
    struct fc_buf text = {0};
    fc_citation_write(&shown->document.about, shown->page.languages, shown->entry.key, &text);
    if (text.len > 0) {
        fc_markup(&shown->page.main, shown->page.words,
                  "<section class=\"card stack\" aria-labelledby=\"cite\"><h2 "
                  "id=\"cite\">{cite.title}</h2><p class=\"citation\">%.*s</p></section>\n",
                  TEXT(text));
    }
    fc_buf_finish(&text);
}

/* A dataset's key facts stand beside its description and files, or on a phone between them. */
static void put_body(struct shown *shown, struct fc_desc_text text, struct fc_span provider)
{
    struct fc_html_page *page = &shown->page;
    const struct fc_description *about = &shown->document.about;
    struct fc_files_feed feed = {shown->from, &shown->participant};
    bool dataset = about->kind && strcmp(about->kind, "dataset") == 0;
    const struct fc_row_reader reader = reader_of(page);
    struct fc_fact_rows rows;
    page->main.failed |= fc_fact_rows_in_feed(about, &shown->participant, &reader, &rows) != FC_OK;
    fc_markup(&page->main, NULL, "<div class=\"split\"><div class=\"stack loose\">\n");
    if (text.text)
        put_paragraphs(&page->main, text.text, text.language);
    if (!dataset)
        fc_page_key_facts(page, &rows);
    fc_markup(&page->main, NULL, "</div><div class=\"beside stack loose\">\n");
    if (dataset)
        fc_page_key_facts(page, &rows);
    put_negotiation(shown);
    fc_markup(&page->main, NULL, "</div><div class=\"stack loose\">\n");
    page_file_list(page, (struct fc_files){.key = shown->entry.key,
                                           .content = fc_buf_span(&shown->content),
                                           .extras = fc_offer_extras_view(&shown->extras),
                                           .about = about,
                                           .read = fc_files_read_stored,
                                           .ctx = &feed});
    fc_page_facts(page, about, &rows, provider, shown->member);
    fc_fact_rows_finish(&rows);
    put_citation(shown);
    fc_markup(&page->main, NULL, "</div></div>\n");
}

static void put_entry(struct shown *shown, bool hidden)
{
    struct fc_html_page *page = &shown->page;
    char path[FC_API_PAGE_PATH_BYTES], key[FC_KEY_BYTES_MAX + 1], id[65], address[512];
    struct fc_entry_times times = {.known = false};
    snprintf(key, sizeof key, "%.*s", TEXT(shown->entry.key));
    fc_api_page_path(&shown->participant, &shown->key_hash, path);
    fc_hex(shown->participant.b, 32, id);
    const struct fc_description *about = &shown->document.about;
    struct fc_desc_text name = text_for(shown, about->titles),
                        text = text_for(shown, about->descriptions);
    struct fc_span provider = about->kind ? provider_of(shown) : fc_span(NULL, 0);
    const struct fc_title title = {.name = fc_span_str(name.text ? name.text : ""),
                                   .kind = fc_span_str(about->kind ? about->kind : ""),
                                   .provider = provider,
                                   .key = fc_span_str(key)};
    fc_title_put(&page->title, page->words, &title);
    fc_markup(&page->main, NULL, "<article class=\"entry stack\">\n<h1");
    fc_markup_language(&page->main, name.language);
    fc_markup(&page->main, page->words,
              "><bdi>%.*s</bdi></h1>\n<p class=\"lead\">{plain.by} "
              "<a href=\"%s/participants/%s\"><bdi>%.*s</bdi></a>, %.*s</p>\n",
              TEXT(page->title), page->root, id, TEXT(shown->member),
              TEXT(fc_name_of_country(page->words, shown->country)));
    put_warnings(shown, hidden);
    if (shown->from == shown->readable.replica)
        fc_page_entry_verdict(page, shown->from, &shown->participant, &shown->key_hash);
    else
        put_restricted(shown);
    fc_buf_append(&page->path, path, strlen(path));
    if (text.text)
        fc_buf_append(&page->about, text.text, strlen(text.text));
    if (about->kind) {
        snprintf(address, sizeof address, "%s%s", page->catalogue, path);
        const struct fc_schema_org linked = {
            .about = &shown->document.about,
            .provider = provider.len ? provider : shown->member,
            .by_member = about->provider.names.count == 0 && fc_span_eq(provider, shown->member),
            .catalogue = page->catalogue,
            .address = address,
            .key = key,
            .changed_ms = fc_entry_changed_ms(&times, shown->readable.replica, &shown->participant,
                                              shown->entry.version),
        };
        put_body(shown, text, provider);
        fc_schema_org_put(&linked, &page->head);
        fc_markup(&page->main, page->words,
                  "<p><a href=\"%s/v1/participants/%s/entries/%s\">{document.title}</a></p>\n",
                  page->root, id, path + strlen(path) - 64);
    }
    fc_markup(&page->main, NULL, "</article>\n");
}

void fc_page_entry(struct fc_http_call *call)
{
    struct shown shown = {0};
    bool named = read_hash(call, "participant", &shown.participant) &&
                 read_hash(call, "key", &shown.key_hash);
    if (named && !fc_http_readable_for(call, &shown.participant, &shown.key_hash, &shown.readable))
        return;
    if (!named || !find(&shown)) {
        finish(&shown);
        fc_page_nowhere(call);
        return;
    }
    if (redirect_to_offer(call, &shown)) {
        finish(&shown);
        return;
    }
    bool hidden =
        fc_replica_hidden(shown.readable.replica, &shown.participant, shown.entry.version);
    fc_page_begin(call, &shown.page);
    if (fc_restricted_is(shown.entry.key))
        shown.page.unlisted = true;
    else if (!hidden)
        read_about(&shown);
    put_entry(&shown, hidden);
    fc_page_reply(&shown.page, 200);
    finish(&shown);
}
