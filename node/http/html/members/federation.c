/* The federation as this node sees it: who governs, the nodes, and where each stands. */
#include "node/control/i18n/control_sentence.h"
#include "node/http/html/member.h"
#include "node/http/html/members/node_table.h"
#include "node/http/html/pages.h"

static void put_notices(struct fc_html_page *page, const struct fc_node_status *status)
{
    fc_page_put(page, "<div class=\"stack\" id=\"notices\" data-live>");
    if (status->disputed)
        fc_page_notice(page, FC_TONE_BAD, fc_word(page->words, "charter.disputed"),
                       fc_word(page->words, "charter.disputed_text"));
    for (uint32_t i = 0; i < status->ending_count; i++)
        fc_page_ending_notice(page, fc_page_copy(page, status->endings[i].name),
                              status->endings[i].until_ms);
    fc_page_put(page, "</div>\n");
}

/* The script draws the map and the live changes into places that have their size already. */
static void put_overview(struct fc_html_page *page, bool is_large)
{
    fc_page_put(
        page,
        "<div class=\"overview needs-script\" data-mount=\"federation\" data-seconds=\"%s\">"
        "<figure class=\"map card\"><svg class=\"map\" viewBox=\"0 0 720 680\" "
        "aria-hidden=\"true\"></svg><figcaption></figcaption></figure>"
        "<section class=\"stack\" aria-labelledby=\"latest\"><div class=\"row\"><h2 id=\"latest\">"
        "<a href=\"%s/changes\">{changes.title}</a></h2></div></section></div>\n",
        is_large ? "60" : "10", page->root);
}

static void put_tile(struct fc_html_page *page, const char *label, uint64_t number,
                     const char *note)
{
    fc_page_put(page,
                "<div class=\"card tile\"><dt>%s</dt><dd>%s<div class=\"small muted\">%s</div>",
                fc_word(page->words, label), fc_page_number(page, number), note);
}

static void put_tiles(struct fc_html_page *page, struct fc_replica *replica,
                      const struct fc_node_status *status)
{
    const uint64_t entries = fc_page_public_entries(replica);
    fc_page_put(page, "<dl class=\"tiles\"><div class=\"card tile\"><dt>{status.sync}</dt><dd>");
    fc_page_sync_badge(&page->main, page, fc_node_sync(status));
    if (status->core.synced_ms > 0)
        fc_page_put(page, "<div class=\"small muted\">%s</div>",
                    fc_page_message(page, "status.synced", "ago",
                                    fc_page_age(page, status->core.synced_ms), nullptr));
    fc_page_put(page, "</dd></div>\n");
    put_tile(page, "status.entries", entries,
             fc_page_counted(page, "status.entries_more", status->digest.feeds, "bytes",
                             fc_page_bytes(page, status->digest.bytes), nullptr));
    if (status->digest.entries > entries)
        fc_page_put(
            page, "<div class=\"small muted\">%s</div>",
            fc_page_counted(page, "status.unlisted", status->digest.entries - entries, nullptr));
    fc_page_put(page, "</dd></div>\n");
    put_tile(page, "status.peers", status->core.open,
             fc_page_counted(page, "status.peers_more", status->core.in_sync_with, nullptr));
    fc_page_put(page, "</dd></div>\n");
    put_tile(page, "status.missing", status->missing,
             fc_page_message(page, "status.newest", "ago",
                             status->newest_ms > 0 ? fc_page_age(page, status->newest_ms)
                                                   : fc_word(page->words, "never"),
                             nullptr));
    fc_page_put(page,
                "</dd></div>\n<div class=\"card tile\"><dt>{status.digest}</dt><dd><span "
                "class=\"hash\">%s</span>"
                "<div class=\"small muted\">{status.digest_more}</div></dd></div></dl>\n",
                fc_hex_of(&status->digest.hash));
}

static void put_charter(struct fc_html_page *page, const struct fc_charter *charter,
                        const struct fc_hash *federation)
{
    char sentence[FC_CONTROL_SENTENCE_BYTES];
    (void)fc_page_card_begin(page, "charter", fc_word(page->words, "charter.title"));
    fc_page_put(page,
                "<dl class=\"facts\"><dt>{charter.name}</dt><dd>%s</dd>\n<dt>{charter.id}</dt><dd "
                "class=\"hash\">%s</dd>\n"
                "<dt>{charter.governors}</dt><dd><ul class=\"plainlist\">",
                fc_page_message(page, "charter.version", "name", fc_page_copy(page, charter->name),
                                "version", fc_page_number(page, charter->version), nullptr),
                fc_hex_of(federation));
    for (uint32_t i = 0; i < charter->governor_count; i++)
        fc_page_put(page, "<li>%.*s, %s</li>", FC_SPAN_ARGS(charter->governors[i].name),
                    fc_page_country(page, charter->governors[i].country));
    fc_page_put(page, "</ul></dd>\n<dt>{charter.rules}</dt><dd>%s</dd></dl></section>\n",
                fc_control_sentence(charter, page->words, sentence));
}

static void reply(struct fc_http_call *call, const struct fc_service *node)
{
    const struct fc_held *charter = fc_ledger_charter(fc_replica_ledger(node->replica), nullptr);
    struct fc_html_page page;
    struct fc_node_status status;
    struct fc_node_table nodes;
    const enum fc_err err =
        fc_node_status_read(node, node->snapshot, fc_http_now_ms(call), &status);
    if (err != FC_OK) {
        fc_http_fail_err(call, err, "the node did not report its status");
        return;
    }
    fc_page_begin(call, &page);
    fc_page_describe(&page, "/federation", "federation.title", "federation.lead");
    page.classes = "stack loose";
    fc_node_table_init(&nodes, &page, node, &status);
    fc_page_put(&page,
                "<header class=\"stack\"><h1>%s</h1><p class=\"lead\">{federation.lead}</p>"
                "<p class=\"lead\">{federation.how}</p></header>\n",
                charter ? fc_page_copy(&page, status.charter_name)
                        : fc_word(page.words, "federation.title"));
    put_notices(&page, &status);
    put_overview(&page, fc_node_table_is_large(&nodes));
    fc_page_put(&page, "<div class=\"stack loose\" id=\"state\" data-live>\n");
    put_tiles(&page, node->replica, &status);
    fc_page_node_table(&nodes);
    if (charter)
        put_charter(&page, &charter->charter, &status.federation);
    fc_page_put(&page, "<p class=\"small muted\">%s</p></div>\n",
                fc_page_message(&page, "federation.as_of", "time",
                                fc_page_time(&page, status.now_ms), nullptr));
    fc_node_table_finish(&nodes);
    fc_page_reply(&page, 200);
}

void fc_page_federation(struct fc_http_call *call)
{
    fc_http_look(call, reply);
}
