/* The web page of one entry: what it says, who says so, and whether that is so.
 *
 * A restricted offer has two URLs, because it is published encrypted under a key that differs from
 * its real key. The URL of the encrypted entry shows only a generic title; a caller who may read
 * the offer is redirected from there to the URL of the real key. That URL is served from a "private
 * view", a separate replica that holds decrypted offers. */
#include "node/control/rpc/entry_warnings.h"
#include "node/control/rpc/withheld.h"
#include "node/http/html/entry/file_list.h"
#include "node/http/html/entry/offer_cards.h"
#include "node/http/html/entry/provenance.h"
#include "node/http/html/entry/schema_org.h"
#include "node/http/html/entry_times.h"
#include "node/http/html/pages.h"
#include "node/http/html/search/hit.h"
#include "node/http/html/search/listing.h"
#include "node/http/html/verdicts.h"
#include "node/http/server/views.h"
#include "store/core/record/restricted.h"
#include "store/util/ascii.h"
#include "store/util/json/members.h"

struct entry_page {
    struct fc_shown_entry *shown;
    struct fc_entry signed_entry; /* the encrypted one of a restricted offer */
    enum fc_rule_kind block;      /* of that entry's key, as fc_withheld_block_of says */
    bool is_lifted;               /* it has no document only because of a block that has ended */
    bool is_decided;              /* someone has taken it down, or blocked it */
    struct fc_json_value *verdict;
};

/* -- the heading and the notices --------------------------------------------------------------- */

/* Only an entry without warnings is called active. A lifted block has a notice of its own. */
static void put_state_badges(const struct entry_page *self)
{
    struct fc_html_page *page = self->shown->page;
    const char *valid_until = self->shown->document.about.valid_until;
    uint32_t warnings = self->shown->warnings;
    if (warnings == 0 && !self->is_decided)
        fc_page_state_badge(page, "active");
    if (self->is_lifted)
        warnings &= ~(1U << FC_WARNING_LIFTED | 1U << FC_WARNING_MISSING);
    if (valid_until && (warnings >> FC_WARNING_EXPIRED & 1)) {
        warnings &= ~(1U << FC_WARNING_EXPIRED);
        fc_page_put(page, "<span class=\"badge warn\">%s</span> ",
                    fc_page_message(page, "signature.expired", "date",
                                    fc_page_day(page, valid_until), nullptr));
    }
    fc_page_warning_badges(page, warnings);
}

static void put_heading(const struct entry_page *self, struct fc_desc_text title)
{
    const struct fc_shown_entry *shown = self->shown;
    struct fc_html_page *page = shown->page;
    const struct fc_placeholder publisher =
        fc_page_placeholder(page, "participant", "<a href=\"%s\"><bdi>%s</bdi></a>",
                            shown->member.href, shown->member.name);
    fc_page_put(page, "<header class=\"stack\"><div class=\"row\">");
    fc_page_kind_badge(page, shown->document.kind);
    if (shown->is_decrypted)
        fc_page_restricted_badge(page);
    put_state_badges(self);
    if (self->verdict)
        fc_page_verdict_badge(page, fc_verdict_find(fc_json_span_of(self->verdict, "conforms")));
    if (fc_shown_entry_is_offer(shown))
        fc_page_compare_box(page, &shown->member.message.id, &shown->entry.key_hash, title.text,
                            shown->is_decrypted);
    fc_page_put(page, "</div>\n<h1");
    fc_markup_language(&page->main, title.language);
    fc_page_put(page, "><bdi>%s</bdi></h1>\n<p class=\"lead\">", title.text);
    if (shown->provider.name && !shown->provider.is_publisher)
        fc_page_put_rich(page, "entry.offered", fc_shown_entry_provider_link(shown), publisher);
    else
        fc_page_put_rich(
            page, "entry.published", publisher,
            fc_page_placeholder(page, "country", "%s",
                                fc_page_country(page, shown->member.certificate.country)));
    fc_page_put(page, "</p>\n");
    if (fc_shown_entry_is(shown, "dataset"))
        fc_page_main_action(shown);
    fc_page_put(page, "</header>\n");
}

static void put_flag(const struct fc_shown_entry *shown, enum fc_tone tone, const char *key)
{
    struct fc_html_page *page = shown->page;
    fc_page_notice(page, tone, nullptr,
                   fc_page_message(page, key, "name", shown->member.name, "ago",
                                   fc_page_age(page, shown->member.message.feed.time_ms), nullptr));
}

static void put_takedown(const struct entry_page *self)
{
    const struct fc_shown_entry *shown = self->shown;
    struct fc_html_page *page = shown->page;
    struct fc_withheld withheld;
    if (self->is_lifted) {
        fc_page_notice(page, FC_TONE_INFO, fc_word(page->words, "state.lifted"),
                       fc_word(page->words, "withheld.lifted_text"));
    } else if (shown->entry.state == FC_CONTENT_REFUSED) {
        fc_withheld_read(shown->readable.replica, &shown->member.message.id, &shown->entry,
                         &withheld);
        fc_page_notice_begin(page, FC_TONE_WARN, fc_word(page->words, "withheld.title"),
                             fc_word(page->words, "withheld.text"));
        if (withheld.known)
            fc_page_reason(page, fc_hash_is_zero(&withheld.record) ? "node" : "governors",
                           withheld.reason);
        fc_page_notice_end(page);
    }
}

static void put_notices(const struct entry_page *self)
{
    const uint32_t off_the_market = 1U << FC_WARNING_RETIRED | 1U << FC_WARNING_WITHDRAWN |
                                    1U << FC_WARNING_OBSOLETE | 1U << FC_WARNING_DISCONTINUED;
    const struct fc_shown_entry *shown = self->shown;
    struct fc_html_page *page = shown->page;
    const struct fc_page_block block = fc_page_block_begin(page, "<div class=\"stack\">\n");
    if (shown->is_decrypted || fc_restricted_kind(shown->entry.key) == FC_RESTRICTED_OFFER)
        put_flag(shown, FC_TONE_INFO, "restricted.notice");
    put_takedown(self);
    if (shown->entry.status != FC_STATUS_ACTIVE)
        put_flag(shown, shown->entry.status == FC_STATUS_REVOKED ? FC_TONE_BAD : FC_TONE_WARN,
                 fc_page_format(page, "flag.%s", fc_status_name(shown->entry.status)));
    if (shown->document.about.lifecycle &&
        (shown->warnings & (off_the_market | 1U << FC_WARNING_DEPRECATED)))
        put_flag(shown, FC_TONE_WARN, "flag.lifecycle");
    if (shown->warnings >> FC_WARNING_INVALID_SIGNATURE & 1)
        put_flag(shown, FC_TONE_BAD, "flag.invalid_signature");
    fc_page_member_notices(page, &shown->member);
    if (strstr(shown->member.state, "expired"))
        put_flag(shown, FC_TONE_WARN, "flag.expired");
    if (strstr(shown->member.state, "silent"))
        put_flag(shown, FC_TONE_WARN, "flag.silent");
    if (shown->is_hidden)
        put_flag(shown, FC_TONE_WARN, "flag.hidden");
    (void)fc_page_block_end(page, block, "</div>\n");
}

/* -- other offers of the provider -------------------------------------------------------------- */

static void put_other(struct fc_html_page *page, const struct fc_page_hit *other)
{
    const struct fc_query_hit *hit = other->hit;
    fc_page_put(page, "<li class=\"stack\"><div class=\"row\">");
    fc_page_hit_link(page, hit);
    fc_page_hit_badges(page, other);
    fc_page_compare_box(page, &hit->participant, &hit->key_hash, fc_page_hit_title(page, hit),
                        hit->view != 0);
    fc_page_put(page, "</div>");
    fc_page_hit_cost(page, other);
    fc_page_hit_facts(page, other);
    fc_page_put(page, "</li>\n");
}

static void list_others(const struct fc_shown_entry *shown, const struct fc_page_search *search,
                        uint32_t count_max)
{
    struct fc_html_page *page = shown->page;
    uint32_t count = 0;
    struct fc_page_block card = fc_page_card_begin(
        page, "others",
        fc_page_message(page, "offer.others", "name", shown->provider.name, nullptr));
    card.content = fc_page_block_begin(page, "<ul class=\"lines\">\n").content;
    for (uint32_t i = 0; i < search->listed_count && count < count_max; i++) {
        if (fc_hash_eq(&search->listed[i]->hit->key_hash, &shown->entry.key_hash))
            continue;
        put_other(page, search->listed[i]);
        count++;
    }
    if (!fc_page_block_end(page, card, "</ul>\n"))
        return;
    if (search->result->total > count + 1)
        fc_page_put(page, "<p><a href=\"%s\">%s</a></p>",
                    fc_page_provider_href(page, shown->provider.id),
                    fc_page_counted(page, "offer.all_of_provider", search->result->total, nullptr));
    fc_page_put(page, "</section>\n");
}

static void put_others(const struct fc_shown_entry *shown)
{
    enum { LISTED = 3 };
    struct fc_html_page *page = shown->page;
    const bool is_restricted = page->restricted;
    struct fc_page_search search;
    if (!shown->provider.name || !fc_shown_entry_is_offer(shown))
        return;
    const char *query_string =
        fc_page_format(page, "provider=%s&" FC_PAGE_OFFERS "&state=active&sort=newest&currency=%s",
                       fc_page_encoded(page, fc_span_str(shown->provider.id)), page->currency);
    if (fc_page_search_read(&search, page, &shown->readable, fc_span_str(query_string),
                            FC_PAGE_SEARCH_LITERAL) == FC_OK) {
        search.query.limit = LISTED + 1; /* one may be this entry */
        search.query.collapse = FC_COLLAPSE_NONE;
        search.wants_cards = true;
        if (fc_page_search_run(&search) == FC_OK)
            list_others(shown, &search, LISTED);
    }
    fc_page_search_finish(&search);
    page->restricted = is_restricted; /* the head is only about the entry itself */
}

/* -- the proof and the original ---------------------------------------------------------------- */

/* The end of a key, as the name of a file. */
static const char *file_name(struct fc_html_page *page, struct fc_span key)
{
    char name[61];
    size_t len = 0;
    while (key.len > 0 && strchr("/#:", key.data[key.len - 1]))
        key.len--;
    size_t start = key.len;
    while (start > 0 && !strchr("/#:", key.data[start - 1]))
        start--;
    for (size_t i = start; i < key.len && len < sizeof name - 1; i++) {
        const char c = (char)key.data[i];
        name[len++] =
            (char)(fc_ascii_letter(c) || fc_ascii_digit(c) || c == '.' || c == '-' ? c : '_');
    }
    return len > 0 ? fc_page_copy(page, fc_span(name, len)) : "entry";
}

static const char *api_path(const struct fc_shown_entry *shown)
{
    char path[FC_API_ENTRY_PATH_BYTES];
    fc_api_entry_path("", &shown->member.message.id, &shown->entry.key_hash, path);
    return fc_page_copy(shown->page, fc_span_str(path));
}

/* The browser checks the proof itself, so that it need not trust this node. */
static void put_proof(const struct entry_page *self)
{
    const struct fc_shown_entry *shown = self->shown;
    struct fc_html_page *page = shown->page;
    const struct fc_hash federation = fc_replica_federation(shown->readable.replica);
    const char *name = file_name(page, self->signed_entry.key);
    fc_page_put(page, "<details class=\"card folding\" aria-labelledby=\"proof\"><summary><h2 "
                      "id=\"proof\">{proof.title}</h2>"
                      "</summary><div class=\"stack\"><p class=\"muted\">{proof.lead}</p>\n");
    if (shown->is_decrypted)
        fc_page_notice(page, FC_TONE_INFO, nullptr, fc_word(page->words, "restricted.proof"));
    fc_page_put(
        page,
        "<div class=\"stack\" data-mount=\"proof\" data-path=\"%s/proof\" data-name=\"%s.proof\" "
        "data-federation=\"%s\" data-participant=\"%s\" data-key=\"%.*s\"",
        api_path(shown), name, fc_hex_of(&federation), fc_hex_of(&shown->member.message.id),
        FC_SPAN_ARGS(self->signed_entry.key));
    if (shown->document.kind && !shown->is_decrypted)
        fc_page_put(
            page, " data-provider=\"%s\" data-provider-name=\"%s\"", shown->document.provider,
            shown->document.provider_name ? shown->document.provider_name : shown->provider.name);
    fc_page_put(
        page,
        "><p><a class=\"button\" rel=\"nofollow\" download=\"%s.proof\" "
        "href=\"%s%s/proof\">" FC_ICON("down") "{proof.download}</a></p></div></div></details>\n",
        name, page->root, api_path(shown));
}

static void put_original(const struct fc_shown_entry *shown)
{
    struct fc_html_page *page = shown->page;
    const struct fc_entry *entry = &shown->entry;
    if (shown->is_hidden || entry->state != FC_CONTENT_PRESENT) {
        (void)fc_page_card_begin(page, "original", fc_word(page->words, "document.title"));
        fc_page_notice(page, FC_TONE_WARN, nullptr,
                       fc_word(page->words, shown->is_hidden ? "flag.hidden" : "document.missing"));
        fc_page_put(page, "</section>\n");
        return;
    }
    fc_page_put(
        page,
        "<details class=\"card folding\" aria-labelledby=\"original\"><summary><h2 "
        "id=\"original\">{document.title}</h2>"
        "<span class=\"small muted\">%s</span></summary><div class=\"stack\"><div class=\"row\">"
        "<p class=\"small muted\">%.*s · {document.about}</p><a class=\"button end\" "
        "download=\"%s%s\" "
        "href=\"%s%s\">" FC_ICON(
            "down") "{document.download}</a></div>"
                    "<div data-mount=\"document\" data-path=\"%s\"></div></div></details>\n",
        fc_page_bytes(page, entry->size), FC_SPAN_ARGS(entry->media_type),
        file_name(page, entry->key), fc_span_contains(entry->media_type, "json") ? ".json" : "",
        page->root, api_path(shown), api_path(shown));
}

/* -- the page ---------------------------------------------------------------------------------- */

/* Fills in what search engines and link previews read. */
static void describe(const struct fc_shown_entry *shown, const char *title)
{
    struct fc_html_page *page = shown->page;
    const struct fc_description *about = &shown->document.about;
    const char *abstract = fc_shown_entry_text(shown, about->descriptions).text;
    struct fc_entry_times times = {};
    char path[FC_API_PAGE_PATH_BYTES];
    fc_buf_text(&page->title, title);
    fc_buf_text(&page->path,
                fc_api_page_path(&shown->member.message.id, &shown->entry.key_hash, path));
    fc_buf_text(&page->summary, abstract ? abstract : "");
    page->noindex = shown->is_hidden || shown->entry.state != FC_CONTENT_PRESENT ||
                    shown->entry.status != FC_STATUS_ACTIVE || fc_restricted_is(shown->entry.key);
    if (!about->kind)
        return;
    const char *provider = shown->provider.name ? shown->provider.name : shown->member.name;
    const struct fc_schema_org schema = {
        .description = about,
        .provider = fc_span_str(provider),
        .by_member = about->provider.names.count == 0 && strcmp(provider, shown->member.name) == 0,
        .catalogue = page->catalogue,
        .url = fc_page_format(page, "%s%s", page->catalogue, path),
        .key = fc_page_copy(page, shown->entry.key),
        .changed_ms = fc_entry_times_changed_ms(&times, shown->readable.replica,
                                                &shown->member.message.id, shown->entry.version)};
    fc_schema_org_put(&schema, &page->head);
}

static void put_entry(const struct entry_page *self)
{
    const struct fc_shown_entry *shown = self->shown;
    struct fc_html_page *page = shown->page;
    const struct fc_desc_text title = fc_shown_entry_title(shown);
    const char *const actions[] = {self->block == FC_RULE_BLOCK ? "lift" : "takedown", nullptr};
    describe(shown, title.text);
    fc_page_put(page, "<article class=\"entry%s\">\n",
                fc_shown_entry_is(shown, "dataset") ? " dataset" : "");
    put_heading(self, title);
    put_notices(self);
    fc_page_put(page, "<div class=\"split\"><div class=\"stack loose\">");
    fc_page_entry_first(shown);
    fc_page_put(page, "</div><div class=\"beside stack loose\">\n");
    fc_page_entry_beside(shown);
    fc_page_provenance(shown, &self->signed_entry);
    fc_page_governor_card(page, actions,
                          fc_page_format(page, "%s/%s", fc_hex_of(&shown->member.message.id),
                                         fc_hex_of(&self->signed_entry.key_hash)));
    fc_page_put(page, "</div><div class=\"stack loose\">\n");
    fc_page_entry_rest(shown);
    fc_page_entry_verdict(page, self->verdict);
    put_others(shown);
    fc_page_put(page, "<div class=\"stack\">");
    put_proof(self);
    if (!self->is_decided)
        put_original(shown);
    fc_page_put(page, "</div></div></div></article>\n");
}

static void show(struct fc_shown_entry *shown)
{
    struct fc_replica *replica = shown->readable.replica;
    const struct fc_hash *participant = &shown->member.message.id;
    struct entry_page self = {.shown = shown, .signed_entry = shown->entry};
    struct fc_buf signed_bytes = {};
    if (shown->is_decrypted &&
        fc_readable_encrypted(&shown->readable, shown->replica, participant, &shown->entry.key_hash,
                              &signed_bytes, &self.signed_entry) != FC_OK)
        self.signed_entry = shown->entry;
    self.block = fc_withheld_block_of(replica, participant, &self.signed_entry.key_hash);
    self.is_lifted = self.block == FC_RULE_LIFT || (shown->warnings >> FC_WARNING_LIFTED & 1);
    self.is_decided = self.block != 0 || shown->entry.state == FC_CONTENT_REFUSED;
    if (shown->document.kind && !shown->is_decrypted && !self.is_decided)
        self.verdict = fc_verdict_explanation(replica, participant, &shown->entry.key_hash);
    fc_shown_entry_find_provider(shown);
    put_entry(&self);
    fc_json_free(self.verdict);
    fc_buf_finish(&signed_bytes);
}

void fc_page_entry(struct fc_http_call *call)
{
    struct fc_html_page page;
    struct fc_readable readable;
    struct fc_hash participant, key_hash, offer;
    struct fc_shown_entry *shown = nullptr;
    char path[FC_API_PAGE_PATH_BYTES];
    if (!fc_http_readable(call, &readable))
        return;
    fc_page_begin(call, &page);
    page.currency = fc_currency_of_rank(fc_request_currency(call, FC_EURO_RANK));
    if (fc_span_unhex(fc_http_param(call, "participant"), participant.b, sizeof participant.b) &&
        fc_span_unhex(fc_http_param(call, "key"), key_hash.b, sizeof key_hash.b))
        shown = fc_shown_entry_load(&page, &readable, &participant, &key_hash);
    if (!shown) {
        fc_page_not_found(call);
    } else if (fc_restricted_kind(shown->entry.key) == FC_RESTRICTED_OFFER &&
               fc_readable_decrypted(&readable, &participant, &key_hash, &offer)) {
        fc_http_set(call, "Location", fc_api_page_path(&participant, &offer, path));
        fc_http_reply_empty(call, 303);
    } else {
        show(shown);
        fc_page_reply(&page, 200);
    }
    fc_shown_entry_destroy(shown);
    fc_page_finish(&page);
}
