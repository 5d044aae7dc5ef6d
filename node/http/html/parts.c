#include "node/http/html/parts.h"

#include "node/control/render/entry_paths.h"
#include "node/control/rpc/entry_warnings.h"
#include "store/search/read/entry_counts.h"

/* -- badges ------------------------------------------------------------------------------------ */

static const char *tone_of(const char *state)
{
    if (strcmp(state, "active") == 0 || strcmp(state, "ok") == 0)
        return "good";
    for (unsigned i = 0; i < FC_WARNINGS; i++)
        if (fc_warnings[i].grave && strcmp(fc_warnings[i].name, state) == 0)
            return "bad";
    return "warn";
}

void fc_page_state_badge(struct fc_html_page *page, const char *state)
{
    fc_page_put(page, "<span class=\"badge %s\">%s</span> ", tone_of(state),
                fc_page_word(page, "state", state));
}

void fc_page_warning_badges(struct fc_html_page *page, uint32_t warnings)
{
    for (unsigned i = 0; i < FC_WARNINGS; i++)
        if (warnings >> i & 1)
            fc_page_state_badge(page, fc_warnings[i].name);
}

const char *fc_page_states_text(struct fc_html_page *page, uint32_t warnings, bool is_restricted)
{
    struct fc_buf text = {};
    for (unsigned i = 0; i < FC_WARNINGS; i++)
        if (warnings >> i & 1)
            fc_buf_format(&text, "%s%s", text.len > 0 ? ", " : "",
                          fc_page_word(page, "state", fc_warnings[i].name));
    if (warnings == 0)
        fc_buf_text(&text, fc_word(page->words, "state.active"));
    if (is_restricted)
        fc_buf_format(&text, ", %s", fc_word(page->words, "state.restricted"));
    return fc_page_take(page, &text);
}

void fc_page_kind_badge(struct fc_html_page *page, const char *kind)
{
    if (kind && kind[0])
        fc_page_put(page, "<span class=\"badge kind\">%s</span> ",
                    fc_page_word(page, "kind", kind));
}

void fc_page_restricted_badge(struct fc_html_page *page)
{
    fc_page_put(page,
                "<span class=\"badge restricted\">" FC_ICON("lock") "{state.restricted}</span> ");
    page->restricted = true;
}

void fc_page_sync_badge(struct fc_buf *out, const struct fc_html_page *page, const char *sync)
{
    const char *text = fc_word_of(page->words, "sync", fc_span_str(sync));
    const char *tone = "warn";
    if (strcmp(sync, "in sync") == 0)
        tone = "good";
    else if (strncmp(sync, "not ", strlen("not ")) == 0)
        tone = "bad";
    fc_markup(out, nullptr, "<span class=\"badge %s\"><span class=\"dot\"></span>%s</span>", tone,
              text ? text : fc_word(page->words, "sync.catching_up"));
}

/* -- notices ----------------------------------------------------------------------------------- */

void fc_page_notice_begin(struct fc_html_page *page, enum fc_tone tone, const char *title,
                          const char *text)
{
    static const char *const classes[] = {"info", "warn", "bad"};
    static const char *const icons[] = {"info", "warn", "cross"};
    fc_page_put(page, "<div class=\"notice %s\">" FC_ICON("%s") "<div class=\"body\">",
                classes[tone], icons[tone]);
    if (title)
        fc_page_put(page, "<strong>%s</strong>", title);
    if (text)
        fc_page_put(page, "<p>%s</p>", text);
}

void fc_page_notice_end(struct fc_html_page *page)
{
    fc_page_put(page, "</div></div>\n");
}

void fc_page_notice(struct fc_html_page *page, enum fc_tone tone, const char *title,
                    const char *text)
{
    fc_page_notice_begin(page, tone, title, text);
    fc_page_notice_end(page);
}

void fc_page_empty_begin(struct fc_html_page *page, const char *icon, const char *title,
                         const char *text)
{
    fc_page_put(page, "<div class=\"empty\">" FC_ICON("%s") "<h2 data-said>%s</h2>", icon,
                fc_word(page->words, title));
    if (text)
        fc_page_put(page, "<p>%s</p>", fc_word(page->words, text));
}

struct fc_page_block fc_page_card_begin(struct fc_html_page *page, const char *id,
                                        const char *title)
{
    return fc_page_block_begin(
        page, "<section class=\"card stack\" aria-labelledby=\"%s\"><h2 id=\"%s\">%s</h2>\n", id,
        id, title);
}

void fc_page_table_begin(struct fc_html_page *page, const char *caption)
{
    fc_page_put(page,
                "<div class=\"scroll\" tabindex=\"0\" role=\"region\" aria-label=\"%s\">"
                "<table class=\"cards\"><caption class=\"unseen\">%s</caption><thead><tr>",
                caption, caption);
}

/* -- controls and links ------------------------------------------------------------------------ */

void fc_page_compare_box(struct fc_html_page *page, const struct fc_hash *participant,
                         const struct fc_hash *key_hash, const char *name, bool is_restricted)
{
    fc_page_put(page,
                "<label class=\"button quiet small compare\"><input type=\"checkbox\" "
                "form=\"comparing\" name=\"e\" value=\"%s.%s\" aria-label=\"%s\"%s>"
                "<span>{compare.button}</span></label>",
                fc_hex_of(participant), fc_hex_of(key_hash),
                fc_page_message(page, "compare.choose", "name", name, nullptr),
                is_restricted ? " data-restricted" : "");
}

void fc_page_copied(struct fc_html_page *page, const char *text, bool is_link)
{
    fc_page_put(page, "<span class=\"copied\" data-copying><span class=\"hash\" data-original>");
    if (is_link)
        fc_page_put(page, "<a href=\"%s\"" FC_ELSEWHERE ">%s</a>", text, text);
    else
        fc_page_put(page, "%s", text);
    fc_page_put(page,
                "</span><button class=\"button quiet small needs-script\" type=\"button\" "
                "title=\"{copy}\" data-copied=\"{copied}\">" FC_ICON(
                    "copy") "<span class=\"unseen\">{copy}: %s</span></button></span>",
                text);
}

void fc_page_governor_card(struct fc_html_page *page, const char *const *actions,
                           const char *subject)
{
    if (!fc_http_sign_in(page->call)->review || !fc_http_caller(page->call)->governor)
        return;
    (void)fc_page_card_begin(page, "governing", fc_word(page->words, "govern.title"));
    fc_page_put(page, "<div class=\"row\">");
    for (; *actions; actions++)
        fc_page_put(page, "<a class=\"button\" href=\"%s/account/review/%s/%s\">%s</a>", page->root,
                    *actions, subject, fc_page_word(page, "govern", *actions));
    fc_page_put(page, "</div></section>\n");
}

/* Returns "currency=CHF" after `separator`, or nothing for the euro. */
static const char *currency_parameter(struct fc_html_page *page, const char *separator)
{
    if (!page->currency || strcmp(page->currency, "EUR") == 0)
        return "";
    return fc_page_format(page, "%scurrency=%s", separator, page->currency);
}

const char *fc_page_entry_href(struct fc_html_page *page, const struct fc_hash *participant,
                               const struct fc_hash *key_hash)
{
    char path[FC_API_PAGE_PATH_BYTES];
    return fc_page_format(page, "%s%s%s", page->root, fc_api_page_path(participant, key_hash, path),
                          currency_parameter(page, "?"));
}

const char *fc_page_provider_href(struct fc_html_page *page, const char *id)
{
    return fc_page_format(page, "%s/provider?id=%s%s", page->root,
                          fc_page_encoded(page, fc_span_str(id)), currency_parameter(page, "&"));
}

uint64_t fc_page_public_entries(struct fc_replica *replica)
{
    struct fc_search_counts *counts;
    struct fc_digest digest;
    if (fc_search_counts_create(replica, &counts) != FC_OK)
        return fc_replica_digest(replica, &digest) == FC_OK ? digest.entries : 0;
    const uint64_t total = fc_search_counts_total(counts);
    fc_search_counts_destroy(counts);
    return total;
}
