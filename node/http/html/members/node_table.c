#include "node/http/html/members/node_table.h"

#include <stdlib.h>

#include "node/control/i18n/locale.h"
#include "node/control/render/record_text.h"
#include "store/model/document/collation.h"

enum { DRAWN = 1000, LISTED = 200, DIGEST_DIGITS = 12 };

struct fc_shown_node {
    struct fc_node node;
    struct fc_span name, country;
    const struct fc_peer_info *peer; /* may be NULL */
    bool is_self, is_linked;
};

/* -- what is known of each node ---------------------------------------------------------------- */

/* A node may be dialled while it dials, so an open connection is preferred. */
static const struct fc_peer_info *find_peer(const struct fc_snapshot *snapshot,
                                            const struct fc_key *key)
{
    const struct fc_peer_info *found = nullptr;
    for (size_t i = 0; i < snapshot->peer_count; i++)
        if (fc_key_eq(&snapshot->peers[i].key, key) && (!found || found->state != FC_PEER_OPEN))
            found = &snapshot->peers[i];
    return found;
}

static unsigned rank_of(const struct fc_shown_node *node)
{
    return (node->is_self ? 4 : 0) + (node->node.claims > 1 ? 2 : 0) + node->is_linked;
}

static int compare_nodes(const void *a, const void *b, void *collation)
{
    const struct fc_shown_node *left = a, *right = b;
    if (rank_of(left) != rank_of(right))
        return rank_of(left) > rank_of(right) ? -1 : 1;
    const int order = fc_collation_compare(collation, left->name, right->name);
    return order != 0 ? order : fc_key_cmp(&left->node.key, &right->node.key);
}

void fc_node_table_init(struct fc_node_table *table, struct fc_html_page *page,
                        const struct fc_service *node, const struct fc_node_status *status)
{
    const struct fc_ledger *ledger = fc_replica_ledger(node->replica);
    struct fc_collation *collation;
    *table = (struct fc_node_table){.page = page, .ledger = ledger, .status = status};
    table->nodes = calloc(fc_ledger_node_count(ledger) + 1, sizeof *table->nodes);
    if (!table->nodes || fc_collation_create(fc_words_language(page->words), &collation) != FC_OK) {
        page->main.failed = true;
        return;
    }
    for (; table->count < fc_ledger_node_count(ledger); table->count++) {
        struct fc_shown_node *shown = &table->nodes[table->count];
        struct fc_participant member;
        fc_ledger_node_at(ledger, table->count, &shown->node);
        if (fc_ledger_participant(ledger, &shown->node.participant, &member) == FC_OK) {
            shown->name = member.certificate->certificate.name;
            shown->country = member.certificate->certificate.country;
        }
        shown->peer = find_peer(node->snapshot, &shown->node.key);
        shown->is_self = fc_key_eq(&shown->node.key, &status->node_key);
        shown->is_linked = shown->peer && shown->peer->state == FC_PEER_OPEN;
        table->linked += shown->is_linked;
        table->in_sync += shown->is_linked && shown->peer->in_sync;
    }
    qsort_r(table->nodes, table->count, sizeof *table->nodes, compare_nodes, collation);
    fc_collation_destroy(collation);
}

void fc_node_table_finish(struct fc_node_table *table)
{
    free(table->nodes);
}

bool fc_node_table_is_large(const struct fc_node_table *table)
{
    return table->count > DRAWN;
}

struct standing {
    const char *tone, *words;
};

static struct standing standing_of(const struct fc_node_table *table,
                                   const struct fc_shown_node *shown)
{
    static const struct standing differences[] = {
        [FC_WITNESS_BEHIND] = {"warn", "node.behind"},
        [FC_WITNESS_OTHER] = {"bad", "node.another_catalogue"},
        [FC_WITNESS_WITHHELD] = {"bad", "node.fewer_feeds"}};
    struct fc_html_page *page = table->page;
    if (shown->is_self)
        return (struct standing){"good", fc_word(page->words, "node.self")};
    for (uint32_t i = 0; i < table->status->witness_count; i++) {
        const struct fc_core_witness *witness = &table->status->witnesses[i].about;
        if (fc_key_eq(&witness->node_key, &shown->node.key))
            return (struct standing){differences[witness->view].tone,
                                     fc_word(page->words, differences[witness->view].words)};
    }
    if (shown->is_linked && shown->peer->in_sync)
        return (struct standing){"good", fc_word(page->words, "node.in_sync")};
    if (shown->is_linked)
        return (struct standing){"warn",
                                 fc_page_counted(page, "node.lags", shown->peer->behind, nullptr)};
    if (shown->peer)
        return (struct standing){"warn", fc_word(page->words, "node.dialling")};
    return (struct standing){"quiet", fc_word(page->words, "node.not_linked")};
}

/* -- the table --------------------------------------------------------------------------------- */

static void put_name(const struct fc_node_table *table, const struct fc_shown_node *shown)
{
    struct fc_html_page *page = table->page;
    const struct fc_node *node = &shown->node;
    struct fc_buf names = {};
    fc_page_put(page, "<th scope=\"row\"><a href=\"%s/participants/%s\"><bdi>%.*s</bdi></a>",
                page->root, fc_hex_of(&node->participant), FC_SPAN_ARGS(shown->name));
    if (node->endpoint_count > 0)
        fc_page_put(page, "<div class=\"small muted hash\">%.*s</div>",
                    FC_SPAN_ARGS(node->endpoints[0]));
    for (uint32_t i = 0; node->claims > 1 && i < node->claims; i++) {
        struct fc_node claim;
        fc_ledger_node_claim_at(table->ledger, &node->key, i, &claim);
        if (i > 0)
            fc_buf_text(&names, i + 1 == node->claims ? fc_locale_conjunction(page->words) : ", ");
        fc_buf_put(&names, fc_record_name(table->ledger, &claim.participant));
    }
    if (node->claims > 1)
        fc_page_put(
            page, "<div><span class=\"badge bad\">%s</span></div>",
            fc_page_message(page, "node.claimed", "names", fc_page_take(page, &names), nullptr));
    fc_page_put(page, "</th>");
}

static const char *round_trip(struct fc_html_page *page, const struct fc_peer_info *peer)
{
    enum { TENTHS_BELOW_US = 10000 };
    struct fc_buf ms = {};
    if (!peer || peer->round_trip_us == 0)
        return "–";
    fc_locale_append_aligned(page->words, (double)peer->round_trip_us / 1000,
                             peer->round_trip_us < TENTHS_BELOW_US, nullptr, &ms);
    return fc_page_message(page, "node.ms", "ms", fc_page_take(page, &ms), nullptr);
}

static const struct fc_checkpoint *checkpoint_of(const struct fc_ledger *ledger,
                                                 const struct fc_key *key)
{
    for (size_t i = 0; i < fc_ledger_checkpoint_count(ledger); i++)
        if (fc_key_eq(&fc_ledger_checkpoint_at(ledger, i)->checkpoint.node_key, key))
            return &fc_ledger_checkpoint_at(ledger, i)->checkpoint;
    return nullptr;
}

/* A node signs its digest every few minutes. Once the catalogue has changed, that digest is
 * history, and no difference. */
static void put_digest(const struct fc_node_table *table, const struct fc_shown_node *shown,
                       bool differs)
{
    struct fc_html_page *page = table->page;
    const struct fc_hash *own = &table->status->digest.hash;
    const struct fc_checkpoint *seen = checkpoint_of(table->ledger, &shown->node.key);
    if (shown->is_self) {
        fc_page_put(page, "<span class=\"hash\">%.*s</span>", DIGEST_DIGITS, fc_hex_of(own));
        return;
    }
    if (!seen) {
        fc_page_put(page, "{node.no_checkpoint}");
        return;
    }
    const bool is_same = fc_hash_eq(&seen->digest, own);
    if (!is_same && !differs && seen->time_ms <= table->status->newest_ms)
        fc_page_put(page, "{node.earlier}");
    else
        fc_page_put(page, "<span class=\"hash\">%.*s</span>", DIGEST_DIGITS,
                    fc_hex_of(&seen->digest));
    if (is_same)
        fc_page_put(page, " <span class=\"badge good\">{node.same_digest}</span>");
    fc_page_put(
        page, "<div class=\"small muted\">%s</div>",
        fc_page_message(page, "node.as_of", "ago", fc_page_age(page, seen->time_ms), nullptr));
}

static void put_row(const struct fc_node_table *table, const struct fc_shown_node *shown)
{
    struct fc_html_page *page = table->page;
    const struct standing standing = standing_of(table, shown);
    fc_page_put(page, "<tr>");
    put_name(table, shown);
    fc_page_put(
        page,
        "<td data-label=\"{node.region}\"><span>%s</span></td>"
        "<td data-label=\"{node.state}\"><span><span class=\"badge %s\">%s</span></span></td>"
        "<td class=\"number\" data-label=\"{node.lag}\"><span>%s</span></td>"
        "<td class=\"number\" data-label=\"{node.trip}\"><span>%s</span></td><td "
        "data-label=\"{node.digest}\"><span>",
        fc_page_country(page, shown->node.region.len > 0 ? shown->node.region : shown->country),
        standing.tone, standing.words,
        shown->is_linked ? fc_page_number(page, shown->peer->behind) : "–",
        round_trip(page, shown->peer));
    put_digest(table, shown, strcmp(standing.tone, "bad") == 0);
    fc_page_put(page, "</span></td></tr>\n");
}

static const char *map_data(const struct fc_node_table *table)
{
    struct fc_json *json = fc_json_create();
    struct fc_buf text = {};
    fc_json_array(json, nullptr);
    for (size_t i = 0; i < table->count && i < DRAWN; i++) {
        const struct fc_shown_node *shown = &table->nodes[i];
        const struct standing standing = standing_of(table, shown);
        fc_json_object(json, nullptr);
        fc_json_key(json, "key", &shown->node.key);
        fc_json_span(json, "name", shown->name);
        fc_json_text(json, "words", standing.words);
        fc_json_text(json, "tone", standing.tone);
        fc_json_span(json, "region", shown->node.region);
        fc_json_span(json, "country", shown->country);
        fc_json_bool(json, "self", shown->is_self);
        fc_json_bool(json, "linked", shown->is_linked);
        fc_json_bool(json, "hub", shown->node.endpoint_count > 0);
        fc_json_end(json);
    }
    fc_json_end(json);
    text.failed = fc_json_write(json, &text) != FC_OK;
    fc_json_destroy(json);
    return fc_page_take(table->page, &text);
}

static const char *cut_note(const struct fc_node_table *table, const char *key, size_t shown)
{
    struct fc_html_page *page = table->page;
    if (table->count <= shown)
        return "";
    return fc_page_message(page, key, "shown", fc_page_number(page, shown), "all",
                           fc_page_number(page, table->count), nullptr);
}

void fc_page_node_table(const struct fc_node_table *table)
{
    struct fc_html_page *page = table->page;
    fc_page_put(page,
                "<div class=\"stack\"><h2>{node.title}</h2><p class=\"muted\" id=\"nodes\" "
                "data-nodes=\"%s\">%s</p>\n",
                map_data(table),
                fc_page_counted(page, "map.label", table->count, "linked",
                                fc_page_number(page, table->linked), "sync",
                                fc_page_number(page, table->in_sync), nullptr));
    if (table->count > LISTED)
        fc_page_put(page, "<p class=\"muted small\" id=\"cut\">%s %s</p>\n",
                    cut_note(table, "federation.drawn", DRAWN),
                    cut_note(table, "federation.listed", LISTED));
    fc_page_table_begin(page, fc_word(page->words, "node.title"));
    fc_page_put(page, "<th scope=\"col\">{node.node}</th><th scope=\"col\">{node.region}</th><th "
                      "scope=\"col\">{node.state}</th>"
                      "<th scope=\"col\" class=\"number\">{node.lag}</th><th scope=\"col\" "
                      "class=\"number\">{node.trip}</th>"
                      "<th scope=\"col\">{node.digest}</th></tr></thead><tbody>\n");
    for (size_t i = 0; i < table->count && i < LISTED; i++)
        put_row(table, &table->nodes[i]);
    fc_page_put(page, "</tbody></table></div></div>\n");
}
