/* Federation page: its governors, id, number of participants, and nodes. */
#include <stdio.h>

#include "node/control/i18n/control_sentence.h"
#include "node/control/i18n/locale.h"
#include "node/http/html/page_layout.h"
#include "node/http/html/pages.h"

static void put_governors(struct fc_html_page *page, const struct fc_charter *charter)
{
    fc_markup(&page->main, page->words, "<dt>{charter.governors}</dt><dd>");
    for (uint32_t i = 0; i < charter->governor_count; i++) {
        const struct fc_governor *governor = &charter->governors[i];
        fc_markup(&page->main, nullptr, "%s%.*s, %.*s", i > 0 ? "; " : "",
                  FC_SPAN_ARGS(governor->name),
                  FC_SPAN_ARGS(fc_locale_country_name(page->words, governor->country)));
    }
    char sentence[FC_CONTROL_SENTENCE_BYTES];
    fc_markup(&page->main, page->words, "</dd>\n<dt>{charter.rules}</dt><dd>%s</dd>\n",
              fc_control_sentence(charter, page->words, sentence));
}

static void put_facts(struct fc_html_page *page, struct fc_replica *replica)
{
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    const struct fc_held *record = fc_ledger_charter(ledger, nullptr);
    struct fc_hash federation = fc_replica_federation(replica);
    char count[24];
    snprintf(count, sizeof count, "%zu", fc_ledger_participant_count(ledger));
    fc_markup(&page->main, page->words, "<dl class=\"facts\">\n");
    if (record) {
        fc_markup(&page->main, page->words, "<dt>{charter.name}</dt><dd>%.*s</dd>\n",
                  FC_SPAN_ARGS(record->charter.name));
        put_governors(page, &record->charter);
    }
    fc_markup(&page->main, page->words,
              "<dt>{nav.participants}</dt><dd><a href=\"%s/participants\">%s</a></dd>\n"
              "<dt>{charter.id}</dt><dd class=\"hash\">%s</dd>\n</dl>\n",
              page->root, count, fc_hex_of(&federation));
}

static void put_nodes(struct fc_html_page *page, const struct fc_ledger *ledger)
{
    enum { LISTED_MAX = 200 };
    const size_t count = fc_ledger_node_count(ledger);
    char number[24];
    snprintf(number, sizeof number, "%zu", count);
    fc_markup(&page->main, page->words, "<h2>{node.title} (%s)</h2>\n<ul class=\"lines\">\n",
              number);
    for (size_t i = 0; i < count && i < LISTED_MAX; i++) {
        struct fc_node node;
        struct fc_participant member;
        fc_ledger_node_at(ledger, i, &node);
        if (fc_ledger_participant(ledger, &node.participant, &member) != FC_OK)
            continue;
        const struct fc_certificate *certificate = &member.certificate->certificate;
        fc_markup(&page->main, nullptr, "<li><a href=\"%s/participants/%s\">%.*s</a>, %.*s</li>\n",
                  page->root, fc_hex_of(&member.id), FC_SPAN_ARGS(certificate->name),
                  FC_SPAN_ARGS(fc_locale_country_name(page->words, certificate->country)));
    }
    fc_markup(&page->main, nullptr, "</ul>\n");
    if (count > LISTED_MAX)
        fc_markup(&page->main, nullptr, "<p>…</p>\n");
}

void fc_page_federation(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_html_page page;
    if (!replica)
        return;
    fc_page_begin(call, &page);
    fc_page_put_heading(&page, "/federation", "federation.title", "federation.lead");
    fc_markup(&page.main, page.words, "<p>{federation.how}</p>\n");
    put_facts(&page, replica);
    put_nodes(&page, fc_replica_ledger(replica));
    fc_page_reply(&page, 200);
}
