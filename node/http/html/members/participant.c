/* A participant's page: its certificate, its entries, and what it has signed. */
#include "node/control/i18n/locale.h"
#include "node/control/i18n/title.h"
#include "node/control/render/record_text.h"
#include "node/control/rows/sources.h"
#include "node/control/rpc/withheld.h"
#include "node/http/html/member.h"
#include "node/http/html/page_facts.h"
#include "node/http/html/pages.h"
#include "node/http/html/verdicts.h"
#include "node/http/server/paging.h"
#include "store/derived/rules/cache.h"
#include "store/derived/strays/listing.h"
#include "store/search/read/entry_counts.h"

enum { ENTRIES_PER_PAGE = 50, HEADS_SHOWN = 20, OPERATIONS_SHOWN = 3 };

struct member_page {
    struct fc_html_page page;
    struct fc_replica *replica;
    struct fc_shown_member member;
    size_t remaining; /* how many more items fit into the list that is being written */
};

/* -- entries ----------------------------------------------------------------------------------- */

static void put_entry_link(struct member_page *self, const struct fc_entry *entry, bool is_hidden)
{
    struct fc_html_page *page = &self->page;
    const struct fc_hash *id = &self->member.message.id;
    const char *label = fc_title_restricted(page->words, entry->key);
    struct fc_document document = {};
    struct fc_buf content = {};
    const struct fc_desc_text *title = nullptr;
    if (!label && !is_hidden &&
        fc_replica_content(self->replica, id, &entry->key_hash, &content) == FC_OK &&
        fc_show_describe(&(struct fc_files){.key = entry->key, .content = fc_buf_span(&content)},
                         &document))
        title = fc_desc_text_for(document.about.titles, page->languages, document.about.language);
    fc_page_put(page, "<a href=\"%s\"", fc_page_entry_href(page, id, &entry->key_hash));
    if (title) {
        label = title->text;
        fc_markup_language(&page->main,
                           title->language ? title->language : document.about.language);
    }
    fc_page_put(page, "><bdi>%s</bdi></a> ", label ? label : fc_page_copy(page, entry->key));
    fc_document_finish(&document);
    fc_buf_finish(&content);
}

/* Stops the listing with FC_E_AGAIN when the page is full. */
static enum fc_err put_entry(void *ctx, const struct fc_entry *entry)
{
    struct member_page *self = ctx;
    struct fc_html_page *page = &self->page;
    const struct fc_hash *id = &self->member.message.id;
    const bool is_hidden = fc_replica_hidden(self->replica, id, entry->version);
    enum fc_verdict verdict;
    if (self->remaining == 0)
        return FC_E_AGAIN;
    self->remaining--;
    fc_page_put(page, "<li>");
    put_entry_link(self, entry, is_hidden);
    if (entry->status != FC_STATUS_ACTIVE)
        fc_page_state_badge(page, fc_status_name(entry->status));
    if (is_hidden)
        fc_page_state_badge(page, "hidden");
    else if (entry->state != FC_CONTENT_PRESENT)
        fc_page_state_badge(page, fc_withheld_block_of(self->replica, id, &entry->key_hash) ==
                                          FC_RULE_LIFT
                                      ? "lifted"
                                      : fc_content_state_name(entry->state));
    else if (fc_verdict_of(self->replica, id, &entry->key_hash, &verdict) == FC_OK &&
             verdict == FC_VERDICT_NO)
        fc_page_verdict_badge(page, verdict);
    fc_page_put(page, "</li>\n");
    return FC_OK;
}

/* `after` is NULL for the first page. */
static void put_entries(struct member_page *self, const struct fc_hash *after)
{
    struct fc_html_page *page = &self->page;
    struct fc_hash last = {};
    (void)fc_page_card_begin(page, "entries", fc_word(page->words, "participant.entries"));
    const struct fc_page_block list = fc_page_block_begin(page, "<ul class=\"lines\">\n");
    self->remaining = ENTRIES_PER_PAGE;
    const enum fc_err err =
        fc_listing_entries(self->replica, &self->member.message.id, after, &last, put_entry, self);
    if (!fc_page_block_end(page, list, "</ul>\n") && err != FC_E_AGAIN)
        fc_page_put(page, "<p class=\"muted\">{participant.no_entries}</p>\n");
    if (err == FC_E_AGAIN)
        fc_page_put(
            page, "<p><a class=\"button\" rel=\"next\" href=\"%s?after=%s\">{plain.next}</a></p>\n",
            self->member.href, fc_hex_of(&last));
    fc_page_put(page, "</section>\n");
}

/* -- what it has signed ------------------------------------------------------------------------ */

static void put_operation(struct member_page *self, const struct fc_op *op)
{
    static const char *const signs[] = {
        [FC_OP_PUT] = "+", [FC_OP_STATUS] = "~", [FC_OP_DELETE] = "−"};
    struct fc_html_page *page = &self->page;
    const char *kind = fc_show_op(op->kind), *label = fc_title_restricted(page->words, op->key);
    const struct fc_hash key_hash = fc_key_hash(op->key);
    fc_page_put(
        page,
        "<li><span class=\"op %s\" aria-hidden=\"true\">%s</span><span class=\"unseen\">%s</span>",
        kind, signs[op->kind], fc_page_word(page, "op", kind));
    if (op->kind == FC_OP_DELETE)
        fc_page_put(page, "<s class=\"hash muted\">%.*s</s>", FC_SPAN_ARGS(op->key));
    else
        fc_page_put(page, "<a class=\"hash\" rel=\"nofollow\" href=\"%s\">%.*s</a>",
                    fc_page_entry_href(page, &self->member.message.id, &key_hash),
                    FC_SPAN_ARGS(op->key));
    if (label)
        fc_page_put(page, "<span class=\"badge\">%s</span>", label);
    if (op->kind == FC_OP_STATUS)
        fc_page_state_badge(page, fc_status_name(op->status));
    fc_page_put(page, "</li>");
}

/* Appends "3 put and 1 deleted", and returns the sum. */
static uint64_t put_summary(struct fc_html_page *page, struct fc_ops ops)
{
    static const enum fc_op_kind kinds[] = {FC_OP_PUT, FC_OP_STATUS, FC_OP_DELETE};
    uint64_t counts[sizeof kinds / sizeof kinds[0]] = {}, total = 0, named = 0;
    for (struct fc_op op; fc_ops_next(&ops, &op); total++)
        for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
            counts[i] += op.kind == kinds[i];
    fc_page_put(page, total == 0 ? "<p>{change.heartbeat}" : "<p>");
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        if (counts[i] == 0)
            continue;
        if (named > 0)
            fc_page_put(page, "%s",
                        named + counts[i] == total ? fc_locale_conjunction(page->words) : ", ");
        fc_page_put(page, "%s",
                    fc_page_counted(page, fc_page_format(page, "change.%s", fc_show_op(kinds[i])),
                                    counts[i], nullptr));
        named += counts[i];
    }
    fc_page_put(page, "</p>");
    return total;
}

/* A change may have thousands of operations, so the script fetches the others on request. */
static void put_operations(struct member_page *self, struct fc_ops ops, const char *version)
{
    struct fc_html_page *page = &self->page;
    struct fc_op op;
    fc_page_put(page, "<div class=\"small stack\">");
    const uint64_t total = put_summary(page, ops);
    const struct fc_page_block list = fc_page_block_begin(page, "<ul class=\"ops\">");
    for (unsigned i = 0; i < OPERATIONS_SHOWN && fc_ops_next(&ops, &op); i++)
        put_operation(self, &op);
    (void)fc_page_block_end(page, list, "</ul>");
    if (total > OPERATIONS_SHOWN)
        fc_page_put(
            page,
            "<details><summary>%s</summary><ul class=\"ops\" data-mount=\"operations\" "
            "data-participant=\"%s\" "
            "data-version=\"%s\"><li class=\"without-script\">{plain.script}</li></ul></details>",
            fc_page_counted(page, "change.rest", total - OPERATIONS_SHOWN, nullptr),
            fc_hex_of(&self->member.message.id), version);
    fc_page_put(page, "</div>");
}

static enum fc_err put_head(void *ctx, struct fc_span head_record, struct fc_span ops_bytes)
{
    struct member_page *self = ctx;
    struct fc_html_page *page = &self->page;
    struct fc_record record;
    struct fc_head head;
    struct fc_ops ops;
    char version[FC_VERSION_TEXT_BYTES];
    if (self->remaining == 0)
        return FC_E_AGAIN;
    if (fc_record_parse(head_record, &record) != FC_OK || fc_head_parse(&record, &head) != FC_OK)
        return FC_E_CORRUPT;
    self->remaining--;
    fc_page_put(
        page,
        "<li><div class=\"row\"><strong class=\"number\">%s</strong><span class=\"muted small\">",
        fc_version_text(head.version, version));
    fc_page_put_time(page, head.time_ms, fc_page_time(page, head.time_ms));
    fc_page_put(page, "</span></div>");
    if (ops_bytes.data && fc_ops_init(&ops, ops_bytes) == FC_OK)
        put_operations(self, ops, version);
    else
        fc_page_put(page, "<p class=\"small muted\">{change.not_held}</p>");
    fc_page_put(page, "</li>\n");
    return FC_OK;
}

static void put_history(struct member_page *self)
{
    struct fc_html_page *page = &self->page;
    (void)fc_page_card_begin(page, "history", fc_word(page->words, "participant.history"));
    fc_page_put(page, "<p class=\"small muted\">{participant.history_text}</p>");
    const struct fc_page_block list = fc_page_block_begin(page, "<ol class=\"lines\">\n");
    self->remaining = HEADS_SHOWN;
    const enum fc_err err =
        fc_replica_history(self->replica, &self->member.message.id, 0, put_head, self);
    page->main.failed |= err != FC_OK && err != FC_E_AGAIN && err != FC_E_MISSING;
    if (!fc_page_block_end(page, list, "</ol>\n"))
        fc_page_put(page, "<p class=\"muted\">{participant.no_history}</p>");
    fc_page_put(page, "</section>\n");
}

/* -- the page ---------------------------------------------------------------------------------- */

/* Appends what registers attest about the participant itself, rather than about its offers. */
static void put_attestations(struct member_page *self)
{
    struct fc_html_page *page = &self->page;
    const struct fc_row_reader reader = fc_page_row_reader(page);
    struct fc_holder_rows holder;
    page->main.failed |=
        fc_holder_rows_read(self->replica, &self->member.message.id, &reader, &holder) != FC_OK;
    for (uint32_t i = 0; i < holder.rows.count; i++) {
        (void)fc_page_card_begin(page, holder.rows.list[i].name, holder.rows.list[i].label);
        fc_page_row_value(page, &holder.rows.list[i]);
        fc_page_put(page, "</section>\n");
    }
    fc_holder_rows_finish(&holder);
}

/* The form downloads the proof, unless the script checks it here. */
static void put_absence(struct member_page *self)
{
    struct fc_html_page *page = &self->page;
    const struct fc_hash federation = fc_replica_federation(self->replica);
    const char *id = fc_hex_of(&self->member.message.id);
    (void)fc_page_card_begin(page, "absence", fc_word(page->words, "absence.title"));
    fc_page_put(
        page,
        "<p class=\"small muted\">%s</p><form class=\"stack trust\" "
        "action=\"%s/v1/participants/%s/proof\" "
        "data-mount=\"absence\" data-participant=\"%s\" data-federation=\"%s\">"
        "<label for=\"absent-key\"><strong>{absence.key}</strong></label><div class=\"command\">"
        "<input class=\"field hash\" id=\"absent-key\" name=\"key\" type=\"text\" "
        "spellcheck=\"false\" "
        "autocomplete=\"off\" required><button class=\"button\">" FC_ICON(
            "shield") "{absence.prove}</button>"
                      "</div></form></section>\n",
        fc_page_message(page, "absence.about", "name", self->member.name, nullptr), page->root, id,
        id, fc_hex_of(&federation));
}

static uint64_t public_entries(const struct member_page *self)
{
    struct fc_search_counts *counts;
    uint64_t count;
    if (fc_search_counts_create(self->replica, &counts) != FC_OK)
        return self->member.message.feed.entries;
    if (fc_search_counts_of(counts, &self->member.message.id, &count) != FC_OK)
        count = self->member.message.feed.entries;
    fc_search_counts_destroy(counts);
    return count;
}

static void put_certificate(struct member_page *self)
{
    struct fc_html_page *page = &self->page;
    const struct fc_certificate *certificate = &self->member.certificate;
    const struct fc_feed *feed = &self->member.message.feed;
    const char *url = fc_page_copy(page, certificate->url);
    char version[FC_VERSION_TEXT_BYTES];
    (void)fc_page_card_begin(page, "certificate", fc_word(page->words, "participant.certificate"));
    fc_page_put(page,
                "<dl class=\"facts "
                "tight\"><dt>{participant.country}</dt><dd>%s</dd>\n<dt>{participant.url}</dt><dd>",
                fc_page_country(page, certificate->country));
    if (fc_files_is_link(url))
        fc_page_put(page, "<a href=\"%s\"" FC_ELSEWHERE ">%s</a>", url, url);
    else
        fc_page_put(page, "%s", url);
    fc_page_put(page,
                "</dd>\n<dt>{participant.valid}</dt><dd>%s – "
                "%s</dd>\n<dt>{participant.entries}</dt><dd>%s · %s</dd>\n"
                "<dt>{participant.signed}</dt><dd>",
                fc_page_date(page, certificate->not_before_ms),
                fc_page_date(page, certificate->not_after_ms),
                fc_page_number(page, public_entries(self)), fc_page_bytes(page, feed->bytes));
    if (feed->version == 0) {
        fc_page_put(page, "{never}</dd>\n<dt>{participant.version}</dt><dd>{never}");
    } else {
        fc_page_put_time(page, feed->time_ms, fc_page_time(page, feed->time_ms));
        fc_page_put(page, " (%s)</dd>\n<dt>{participant.version}</dt><dd>%s",
                    fc_page_age(page, feed->time_ms), fc_version_text(feed->version, version));
    }
    fc_page_put(
        page,
        "</dd>\n<dt>{participant.id}</dt><dd><span class=\"hash\">%s</span></dd>\n"
        "<dt>{participant.feed_key}</dt><dd><span class=\"hash\">%s</span></dd>\n"
        "<dt>{participant.root}</dt><dd><span class=\"hash\">%s</span></dd></dl></section>\n",
        fc_hex_of(&self->member.message.id), fc_hex_of(&certificate->feed_key),
        fc_hex_of(&feed->root));
}

static void put_governor_card(struct member_page *self)
{
    static const char *const of_member[] = {"identity", "freeze", "remove", nullptr};
    static const char *const of_frozen[] = {"unfreeze", "remove", nullptr};
    const bool is_revoked = self->member.message.revoked != 0;
    if (!is_revoked || strstr(self->member.state, "frozen"))
        fc_page_governor_card(&self->page, is_revoked ? of_frozen : of_member,
                              fc_hex_of(&self->member.message.id));
}

struct lifted_count {
    struct fc_replica *replica;
    uint64_t count;
};

static enum fc_err count_lifted(void *ctx, const struct fc_ruling *ruling)
{
    struct lifted_count *lifted = ctx;
    const struct fc_takedown *of = &ruling->held->takedown;
    lifted->count +=
        fc_withheld_block_of(lifted->replica, &of->participant, &of->key) == FC_RULE_LIFT;
    return FC_OK;
}

/* The documents of lifted blocks are missing too, but will not arrive. */
static void put_missing_notice(struct member_page *self)
{
    const uint64_t missing = self->member.message.feed.missing;
    struct lifted_count lifted = {.replica = self->replica};
    if (missing > 0 &&
        fc_ledger_rulings(fc_replica_ledger(self->replica), &self->member.message.id, count_lifted,
                          &lifted) == FC_OK &&
        missing > lifted.count)
        fc_page_notice(&self->page, FC_TONE_INFO, nullptr,
                       fc_page_counted(&self->page, "participant.missing", missing, nullptr));
}

static void put_heading(struct member_page *self)
{
    struct fc_html_page *page = &self->page;
    const struct fc_shown_member *member = &self->member;
    const char *country = fc_page_country(page, member->certificate.country);
    fc_page_put(page, "<header class=\"stack\"><div class=\"row\">");
    fc_page_member_badges(page, member);
    fc_page_put(page, "</div><h1><bdi>%s</bdi></h1><p class=\"lead\">%s</p>", member->name,
                member->message.revoked
                    ? country
                    : fc_page_message(page, "participant.lead", "name", member->name, "country",
                                      country, nullptr));
    if (member->certificate.url.len > 0)
        fc_page_put(page, "<p><a href=\"%s\">{provider.see_offers}</a></p>",
                    fc_page_provider_href(page, fc_page_copy(page, member->certificate.url)));
    fc_page_put(page, "</header>\n");
    fc_page_member_notices(page, member);
    if (!member->message.revoked)
        fc_page_ending_notice(page, member->name, member->certificate.not_after_ms);
    put_missing_notice(self);
}

static void put_page(struct member_page *self)
{
    struct fc_html_page *page = &self->page;
    const char *id = fc_hex_of(&self->member.message.id);
    struct fc_span text;
    struct fc_hash after;
    const bool continues = fc_http_query(page->call, fc_paging_parameter(page->call), &text) &&
                           fc_span_unhex(text, after.b, sizeof after.b);
    fc_buf_format(&page->path, "/participants/%s", id);
    fc_buf_format(&page->feed_query, "participant=%s", id);
    fc_buf_text(&page->title, self->member.name);
    page->has_feed = true;
    page->noindex = continues;
    page->section = "/participants";
    page->classes = "stack loose";
    put_heading(self);
    fc_page_put(page, "<div class=\"split\"><div class=\"stack loose\">\n");
    if (!continues)
        put_attestations(self);
    put_entries(self, continues ? &after : nullptr);
    if (!continues) {
        fc_page_participant_violations(page, self->replica, &self->member.message.id);
        put_history(self);
        put_absence(self);
    }
    fc_page_put(page, "</div><div class=\"beside stack loose\">\n");
    put_certificate(self);
    put_governor_card(self);
    fc_page_put(page, "</div></div>\n");
}

void fc_page_participant(struct fc_http_call *call)
{
    struct member_page self = {.replica = fc_http_replica(call)};
    struct fc_hash id;
    if (!self.replica)
        return;
    fc_page_begin(call, &self.page);
    if (fc_span_unhex(fc_http_param(call, "participant"), id.b, sizeof id.b) &&
        fc_shown_member_read(&self.page, self.replica, &id, &self.member)) {
        put_page(&self);
        fc_page_reply(&self.page, 200);
    } else {
        fc_page_finish(&self.page);
        fc_page_not_found(call);
    }
}
