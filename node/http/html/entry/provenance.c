#include "node/http/html/entry/provenance.h"

#include "node/control/cli/rules/signature.h"
#include "node/control/rpc/feed_times.h"
#include "store/core/replica/news.h"
#include "store/util/json/members.h"

/* -- the document's own signature -------------------------------------------------------------- */

struct fc_json_value *fc_shown_entry_signature(const struct fc_shown_entry *shown)
{
    struct fc_json_value *value = nullptr;
    struct fc_buf text = {};
    if (!shown->has_credential)
        return nullptr;
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_signature_json(json, &shown->credential);
    fc_json_end(json);
    shown->page->main.failed |= fc_json_write(json, &text) != FC_OK ||
                                fc_json_parse(fc_buf_span(&text), &value, nullptr) != FC_OK;
    fc_json_destroy(json);
    fc_buf_finish(&text);
    return value;
}

static bool says(const struct fc_json_value *signature, const char *member, const char *wanted)
{
    return fc_span_eq(fc_json_span_of(signature, member), fc_span_str(wanted));
}

/* Returns the message "PREFIX.VALUE" for a member's value, with each placeholder filled from the
 * members of `values`. NULL if there is no such message. */
static const char *message_for(struct fc_html_page *page, const char *prefix, struct fc_span value,
                               const struct fc_json_value *values, const char *otherwise)
{
    const char *message = fc_word_of(page->words, prefix, value);
    struct fc_buf text = {};
    if (!message)
        return nullptr;
    for (struct fc_span rest = fc_span_str(message); rest.len > 0;) {
        fc_buf_put(&text, fc_span_take(&rest, '{'));
        const char *name = fc_page_copy(page, fc_span_take(&rest, '}'));
        if (name[0] && fc_json_get(values, name))
            fc_buf_put(&text, fc_json_span_of(values, name));
        else if (name[0] && otherwise)
            fc_buf_text(&text, otherwise);
    }
    return fc_page_take(page, &text);
}

static void put_line(struct fc_html_page *page, const char *text, bool is_muted)
{
    if (text)
        fc_page_put(page, "<div class=\"small%s\">%s</div>", is_muted ? " muted" : "", text);
}

/* Whether its issuer has taken it back and, if that is not known, why. */
static void put_status(struct fc_html_page *page, const struct fc_json_value *signature)
{
    if (says(signature, "status", "revoked") || says(signature, "status", "suspended"))
        fc_page_put(page, "<div><span class=\"badge bad\">%s</span></div>",
                    fc_page_word(page, "signature", fc_json_get_text(signature, "status")));
    else if (says(signature, "status", "unknown"))
        put_line(page,
                 message_for(page, "signature.list", fc_json_span_of(signature, "status_why"),
                             nullptr, fc_json_get_text(signature, "status_list")),
                 false);
}

/* Why it is not simply right. A reason without a translation is in the node's own words. */
static void put_why(struct fc_html_page *page, const struct fc_json_value *signature)
{
    const struct fc_span code = fc_json_span_of(signature, "why_code");
    const char *why =
        message_for(page, "signature.why", code, fc_json_get(signature, "why_about"), nullptr);
    if (why && (fc_span_has_at(code, 0, "PROOF_CONTEXT") ||
                fc_span_has_at(code, 0, "PROOF_APPROXIMATION")))
        fc_page_put(page, "<div class=\"small\">%s {signature.supply_context}</div>", why);
    else if (why)
        put_line(page, why, false);
    else if (fc_json_span_of(signature, "why").len > 0)
        fc_page_put(page, "<div class=\"small\" lang=\"en\">%s</div>",
                    fc_json_get_text(signature, "why"));
}

/* Whose word it is that the key belongs to the one who is said to have signed. */
static void put_key_source(struct fc_html_page *page, const struct fc_json_value *signature)
{
    const char *publisher = fc_json_get_text(signature, "key_published_by");
    const bool is_vouched = fc_json_as_bool(fc_json_get(signature, "key_vouched"));
    if (fc_json_as_bool(fc_json_get(signature, "key_listed")))
        put_line(page, fc_word(page->words, "signature.key_listed"), is_vouched);
    else if (publisher)
        put_line(page,
                 fc_page_message(page,
                                 is_vouched ? "signature.key_vouched" : "signature.key_unvouched",
                                 "name", publisher, nullptr),
                 is_vouched);
    else if (is_vouched)
        put_line(page, fc_word(page->words, "signature.key_own"), true);
}

/* Outside its period it is not valid, however right its signature is. */
static void put_period(struct fc_html_page *page, const struct fc_json_value *signature)
{
    const bool has_expired = says(signature, "period", "expired");
    const char *date = fc_json_get_text(signature, has_expired ? "valid_until" : "valid_from");
    const char *key = has_expired ? "signature.expired" : "signature.not_yet";
    if (has_expired || says(signature, "period", "not yet valid"))
        fc_page_put(
            page, "<div><span class=\"badge warn\">%s</span></div>",
            has_expired && !date
                ? fc_word(page->words, "signature.expired_once")
                : fc_page_message(page, key, "date", fc_page_day(page, date ? date : ""), nullptr));
}

/* Whom the certificates beside it name, and whether someone whom the operator trusts says so. */
static void put_certificates(struct fc_html_page *page, const struct fc_json_value *signature)
{
    const char *name = fc_json_get_text(signature, "certificate");
    const char *url = fc_json_get_text(signature, "certificates_url");
    const char *text = message_for(page, "signature.chain",
                                   fc_json_span_of(signature, "certificates_state"), nullptr, name);
    if (!text && name)
        text = fc_page_message(page, "signature.certificate", "name", name, nullptr);
    put_line(page, text, true);
    if (url)
        put_line(page, fc_page_message(page, "signature.certificates_url", "url", url, nullptr),
                 true);
}

static const char *tone_of(const struct fc_json_value *signature)
{
    const struct fc_json_value *valid = fc_json_get(signature, "valid");
    if (says(signature, "state", "verified"))
        return !valid || fc_json_as_bool(valid) ? "good" : "";
    if (says(signature, "state", "wrong"))
        return "bad";
    return says(signature, "state", "not verifiable here") ? "warn" : "";
}

static void put_checked(struct fc_html_page *page, const struct fc_json_value *signature)
{
    const char *issuer = fc_json_get_text(signature, "issuer");
    fc_page_put(page, "<span class=\"badge %s\">%s</span> ", tone_of(signature),
                fc_page_word(page, "signature", fc_json_get_text(signature, "state")));
    if (issuer && says(signature, "state", "verified"))
        fc_page_put_rich(
            page, "signature.by",
            fc_page_placeholder(page, "issuer", "<span class=\"hash\">%s</span>", issuer),
            (struct fc_placeholder){});
    put_status(page, signature);
    put_why(page, signature);
    put_key_source(page, signature);
    put_period(page, signature);
    put_certificates(page, signature);
}

static void put_signature(const struct fc_shown_entry *shown)
{
    struct fc_html_page *page = shown->page;
    struct fc_json_value *checked = fc_shown_entry_signature(shown);
    const struct fc_json_value *signature = fc_json_get(checked, "signature");
    const char *how = shown->document.proof;
    fc_page_put(page, "<dt>{provenance.credential}</dt><dd><div id=\"document-signature\">");
    if (says(signature, "state", "unsigned")) {
        fc_page_put(page, "{signature.none}");
        put_status(page, signature);
    } else if (signature) {
        put_checked(page, signature);
    } else if (how && strcmp(how, "none") != 0) {
        fc_page_put(page, "%s", fc_page_message(page, "signature.carried", "how", how, nullptr));
    } else {
        fc_page_put(page, "{signature.unread}");
    }
    fc_page_put(page, "</div></dd>\n");
    fc_json_free(checked);
}

/* -- the feed ---------------------------------------------------------------------------------- */

/* If the version's own head is no longer kept, only a later time is known. */
static void put_signed(const struct fc_shown_entry *shown)
{
    struct fc_html_page *page = shown->page;
    struct fc_feed_times times = {};
    bool is_exact = false;
    if (fc_feed_times_read(&times, shown->readable.replica, &shown->member.message.id) != FC_OK)
        return;
    for (uint32_t i = 0; i < times.count; i++)
        is_exact |= times.versions[i] == shown->entry.version;
    const uint64_t time_ms = fc_feed_times_of(&times, shown->entry.version);
    if (time_ms == 0)
        return;
    const char *time = fc_page_time(page, time_ms);
    fc_page_put(page, "<dt>{provenance.signed}</dt><dd>");
    fc_page_put_time(page, time_ms,
                     is_exact ? time
                              : fc_page_message(page, "provenance.before", "time", time, nullptr));
    put_line(page, fc_page_message(page, "signed_ago", "ago", fc_page_age(page, time_ms), nullptr),
             true);
    fc_page_put(page, "</dd>\n");
}

static void put_issuers(struct fc_html_page *page, const struct fc_document *document)
{
    if (document->issuer)
        fc_page_put(page, "<dt>{field.issuer}</dt><dd><span class=\"hash\">%s</span></dd>\n",
                    document->issuer);
    const struct fc_page_block others =
        fc_page_block_begin(page, "<dt>{provenance.other_issuers}</dt><dd>");
    for (uint32_t i = 0; i < document->about.other_issuers.count; i++)
        fc_page_put(page, "<div class=\"hash\">%s</div>", document->about.other_issuers.items[i]);
    (void)fc_page_block_end(page, others, "</dd>\n");
}

static void put_identifiers(const struct fc_shown_entry *shown, const struct fc_entry *signed_entry)
{
    struct fc_html_page *page = shown->page;
    const char *provider = shown->document.provider;
    char version[FC_VERSION_TEXT_BYTES];
    struct fc_news news;
    fc_page_put(page, "<details><summary>{provenance.more}</summary><dl class=\"facts "
                      "tight\"><dt>{provenance.key}</dt><dd>");
    fc_page_copied(page, fc_page_copy(page, shown->entry.key), false);
    fc_page_put(page, "</dd>\n");
    if (provider)
        fc_page_put(page,
                    "<dt>{field.provider}</dt><dd><a class=\"hash\" href=\"%s\">%s</a></dd>\n",
                    fc_page_provider_href(page, provider), provider);
    if (fc_replica_news_arrival(shown->readable.replica, &shown->member.message.id,
                                shown->entry.version, &news) == FC_OK) {
        fc_page_put(page, "<dt>{provenance.accepted}</dt><dd>");
        fc_page_put_time(page, news.accepted_ms, fc_page_time(page, news.accepted_ms));
        fc_page_put(page, "</dd>\n");
    }
    fc_page_put(
        page,
        "<dt>{provenance.version}</dt><dd><span class=\"number\">%s</span></dd>\n"
        "<dt>{provenance.commitment}</dt><dd><span class=\"hash\">%s</span></dd></dl></details>\n",
        fc_version_text(shown->entry.version, version), fc_hex_of(&signed_entry->commitment));
}

void fc_page_provenance(const struct fc_shown_entry *shown, const struct fc_entry *signed_entry)
{
    struct fc_html_page *page = shown->page;
    const struct fc_shown_member *member = &shown->member;
    const uint64_t head_ms = member->message.feed.time_ms;
    (void)fc_page_card_begin(page, "provenance", fc_word(page->words, "provenance.title"));
    fc_page_put(page,
                "<dl class=\"facts tight\"><dt>{provenance.participant}</dt><dd><a "
                "href=\"%s\">%s</a></dd>\n"
                "<dt>{provenance.member_in}</dt><dd>%s</dd>\n",
                member->href, member->name, fc_page_country(page, member->certificate.country));
    put_signed(shown);
    fc_page_put(page, "<dt>{provenance.as_of}</dt><dd>");
    fc_page_put_time(page, head_ms, fc_page_time(page, head_ms));
    put_line(page, fc_page_message(page, "as_of", "ago", fc_page_age(page, head_ms), nullptr),
             true);
    fc_page_put(page, "</dd>\n");
    put_issuers(page, &shown->document);
    put_signature(shown);
    fc_page_put(page, "</dl>\n");
    put_identifiers(shown, signed_entry);
    fc_page_put(page, "</section>\n");
}
