/* Federation page: its governors, id and participants. */
#include <stdio.h>

#include "node/http/html/pages.h"
#include "node/http/i18n/names.h"

#define TEXT(span) (int)(span).len, (const char *)(span).data

static void put_governors(struct fc_page *page, const struct fc_charter *charter)
{
    fc_markup(&page->main, page->words, "<dt>{charter.governors}</dt><dd>");
    for (uint32_t i = 0; i < charter->governor_count; i++) {
        const struct fc_governor *it = &charter->governors[i];
        fc_markup(&page->main, NULL, "%s%.*s, %.*s", i > 0 ? "; " : "", TEXT(it->name),
                  TEXT(fc_name_of_country(page->words, it->country)));
    }
    fc_markup(&page->main, NULL, "</dd>\n");
}

static void put_facts(struct fc_page *page, struct fc_replica *replica)
{
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    const struct fc_held *held = fc_ledger_charter(ledger, NULL);
    struct fc_hash federation = fc_replica_federation(replica);
    char id[65], count[24];
    fc_hex(federation.b, 32, id);
    snprintf(count, sizeof count, "%zu", fc_ledger_participant_count(ledger));
    fc_markup(&page->main, page->words, "<dl class=\"facts\">\n");
    if (held) {
        fc_markup(&page->main, page->words, "<dt>{charter.name}</dt><dd>%.*s</dd>\n",
                  TEXT(held->charter.name));
        put_governors(page, &held->charter);
    }
    fc_markup(&page->main, page->words,
              "<dt>{nav.participants}</dt><dd><a href=\"%s/participants\">%s</a></dd>\n"
              "<dt>{charter.id}</dt><dd class=\"hash\">%s</dd>\n</dl>\n",
              page->root, count, id);
}

void fc_page_federation(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_page page;
    if (!replica)
        return;
    fc_page_begin(call, &page);
    fc_page_view(&page, "/federation", "federation.title", "federation.lead");
    put_facts(&page, replica);
    fc_page_reply(&page, 200);
}
