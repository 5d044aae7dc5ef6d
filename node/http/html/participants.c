/* Participant pages: the list, and the offers of each participant. */
#include <string.h>

#include "node/control/i18n/locale.h"
#include "node/control/i18n/title.h"
#include "node/control/render/show.h"
#include "node/control/rows/sources.h"
#include "node/control/rpc/entry_warnings.h"
#include "node/http/html/internal.h"
#include "node/http/html/page_facts.h"
#include "node/http/html/pages.h"
#include "node/http/server/paging.h"
#include "store/derived/strays/listing.h"
#include "store/model/description/document.h"

enum { PAGE_PARTICIPANTS = 500, PAGE_ENTRIES = 100 };

/* Reads the cursor "?after=<64 hex digits>". Returns false if there is no valid one. */
static bool read_cursor(struct fc_http_call *call, struct fc_hash *after)
{
    struct fc_span text;
    const char *position = fc_paging_parameter(call);
    return fc_http_query(call, position, &text) && fc_span_unhex(text, after->b, 32);
}

static void put_next_link(struct fc_html_page *page, const struct fc_hash *last)
{
    fc_markup(&page->main, page->words,
              "<p><a class=\"button\" rel=\"next\" href=\"%s%.*s?after=%s\">{plain.next}</a></p>\n",
              page->root, FC_SPAN_ARGS(page->path), fc_hex_of(last));
}

/* Appends a warning if the governors have set the member's keys. */
static void put_key_warning(struct fc_html_page *page, struct fc_replica *replica,
                            const struct fc_participant *member)
{
    fc_page_warnings(page, fc_warnings_of_keys(replica, member),
                     &member->certificate->certificate.name);
}

void fc_page_participants(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_html_page page;
    struct fc_hash after;
    struct fc_participant member;
    size_t remaining = PAGE_PARTICIPANTS;
    if (!replica)
        return;

    fc_page_begin(call, &page);
    bool has_cursor = read_cursor(call, &after);
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    fc_page_put_heading(&page, "/participants", "participants.title", "participants.lead");
    page.is_translated = !has_cursor;
    page.noindex = has_cursor;

    /* The ledger lists the participants in order of id. `after` starts as the request's cursor and
     * then follows the last participant shown, so that it ends as the next page's cursor. */
    fc_markup(&page.main, nullptr, "<ul class=\"lines\">\n");
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        fc_ledger_participant_at(ledger, i, &member);
        if (has_cursor && fc_hash_cmp(&member.id, &after) <= 0)
            continue;
        if (remaining == 0) {
            fc_markup(&page.main, nullptr, "</ul>\n");
            put_next_link(&page, &after);
            fc_page_reply(&page, 200);
            return;
        }
        remaining--;
        after = member.id;
        fc_markup(&page.main, nullptr,
                  "<li><a href=\"%s/participants/%s\"><bdi>%.*s</bdi></a>, %.*s", page.root,
                  fc_hex_of(&member.id), FC_SPAN_ARGS(member.certificate->certificate.name),
                  FC_SPAN_ARGS(
                      fc_locale_country_name(page.words, member.certificate->certificate.country)));
        put_key_warning(&page, replica, &member);
        fc_markup(&page.main, nullptr, "</li>\n");
    }
    fc_markup(&page.main, nullptr, "</ul>\n");
    fc_page_reply(&page, 200);
}

/* -- one participant --------------------------------------------------------------------------- */

struct entry_list {
    struct fc_html_page *page;
    struct fc_replica *replica;
    const struct fc_hash *participant;
    struct fc_hash last; /* the cursor for the next page */
    size_t remaining;    /* how many more entries fit on this page */
};

/* Appends a link to one entry. Stops the listing with FC_E_AGAIN when the page is full. */
static enum fc_err put_entry(void *ctx, const struct fc_entry *entry)
{
    struct entry_list *list = ctx;
    struct fc_document document = {};
    struct fc_buf content = {};
    char path[FC_API_PAGE_PATH_BYTES];
    if (fc_replica_hidden(list->replica, list->participant, entry->version))
        return FC_OK;
    if (list->remaining == 0)
        return FC_E_AGAIN;
    list->remaining--;
    /* An encrypted offer, a group or a reading key gets a generic label. Any other entry is shown
     * by its document's name, or else by its key. */
    const char *label = fc_title_restricted(list->page->words, entry->key);
    bool has_document =
        !label &&
        fc_replica_content(list->replica, list->participant, &entry->key_hash, &content) == FC_OK &&
        fc_document_read(fc_buf_span(&content), &document, nullptr) == FC_OK;
    const char *title = has_document ? document.name : label;
    struct fc_span name = title ? fc_span_str(title) : entry->key;
    fc_markup(&list->page->main, nullptr, "<li><a href=\"%s%s\"><bdi>%.*s</bdi></a></li>\n",
              list->page->root, fc_api_page_path(list->participant, &entry->key_hash, path),
              FC_SPAN_ARGS(name));
    fc_document_finish(&document);
    fc_buf_finish(&content);
    return FC_OK;
}

/* Appends what registers attest about the participant itself, rather than about its offers. */
static void put_attestations(struct fc_html_page *page, struct fc_replica *replica,
                             const struct fc_hash *participant)
{
    const struct fc_row_reader reader = fc_page_row_reader(page);
    struct fc_holder_rows holder;
    if (fc_holder_rows_read(replica, participant, &reader, &holder) != FC_OK)
        page->main.failed = true;
    /* The attestations form a single row in the section FC_ROW_KEY, which this call renders. */
    fc_page_key_facts(page, &holder.rows);
    fc_holder_rows_finish(&holder);
}

static bool find_participant(const struct fc_http_call *call, const struct fc_ledger *ledger,
                             struct fc_participant *out)
{
    struct fc_span id = fc_http_param(call, "participant");
    struct fc_hash hash;
    return fc_span_unhex(id, hash.b, 32) && fc_ledger_participant(ledger, &hash, out) == FC_OK;
}

void fc_page_participant(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_participant member;
    struct fc_html_page page;
    struct fc_hash after;
    if (!replica)
        return;
    if (!find_participant(call, fc_replica_ledger(replica), &member)) {
        fc_page_not_found(call);
        return;
    }

    const struct fc_certificate *certificate = &member.certificate->certificate;
    struct entry_list list = {&page, replica, &member.id, {{0}}, PAGE_ENTRIES};
    fc_page_begin(call, &page);
    bool has_cursor = read_cursor(call, &after);
    const char *id = fc_hex_of(&member.id);
    fc_markup(&page.path, nullptr, "/participants/%s", id);
    fc_buf_append(&page.title, certificate->name.data, certificate->name.len);
    fc_markup(&page.main, page.words,
              "<h1><bdi>%.*s</bdi></h1>\n<p class=\"lead\">%.*s · %.*s</p>\n",
              FC_SPAN_ARGS(certificate->name),
              FC_SPAN_ARGS(fc_locale_country_name(page.words, certificate->country)),
              FC_SPAN_ARGS(certificate->url));
    put_key_warning(&page, replica, &member);
    if (!has_cursor) {
        put_attestations(&page, replica, &member.id);
        fc_page_participant_violations(&page, replica, &member.id);
    }

    fc_markup(&page.main, page.words, "<h2>{participant.entries}</h2>\n<ul class=\"lines\">\n");
    fc_markup(&page.feed_query, nullptr, "participant=%s", id);
    page.has_feed = true;
    page.noindex = has_cursor;
    size_t list_start = page.main.len;
    enum fc_err err = fc_listing_entries(replica, &member.id, has_cursor ? &after : nullptr,
                                         &list.last, put_entry, &list);
    if (page.main.len == list_start && err != FC_E_AGAIN)
        fc_markup(&page.main, page.words, "<li>{participant.no_entries}</li>\n");
    fc_markup(&page.main, nullptr, "</ul>\n");
    if (err == FC_E_AGAIN)
        put_next_link(&page, &list.last);
    fc_page_reply(&page, 200);
}
