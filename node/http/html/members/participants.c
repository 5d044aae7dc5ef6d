/* The list of participants, by name. The parameter "q" narrows it down. */
#include <stdlib.h>

#include "node/http/html/member.h"
#include "node/http/html/pages.h"
#include "node/http/server/paging.h"
#include "store/model/document/collation.h"
#include "store/search/read/entry_counts.h"
#include "store/util/text/words.h"

enum { PER_PAGE = 200, FOLDED_BYTES = 1024 };

/* Ignores case and accents, as a search does. */
static bool has_all_words(struct fc_html_page *page, const struct fc_shown_member *member,
                          const char *words)
{
    char folded[FOLDED_BYTES];
    const struct fc_span country = member->certificate.country;
    const char *text =
        fc_page_format(page, "%s %s %.*s %s", member->name, fc_page_country(page, country),
                       FC_SPAN_ARGS(country), member->state);
    const size_t len = fc_fold(fc_span_str(text), folded, sizeof folded);
    for (struct fc_span rest = fc_span_str(words); rest.len > 0;) {
        const struct fc_span word = fc_span_take(&rest, ' ');
        if (!memmem(folded, len, word.data, word.len))
            return false;
    }
    return true;
}

struct listed {
    struct fc_hash id;
    struct fc_span name;
};

static int compare_names(const void *a, const void *b, void *collation)
{
    const struct listed *left = a, *right = b;
    const int order = fc_collation_compare(collation, left->name, right->name);
    return order != 0 ? order : fc_hash_cmp(&left->id, &right->id);
}

/* Returns the participants that have all the words, in order, or NULL if memory runs out. */
static struct listed *find(struct fc_html_page *page, struct fc_replica *replica,
                           struct fc_span typed, size_t *count)
{
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    struct listed *list = calloc(fc_ledger_participant_count(ledger) + 1, sizeof *list);
    struct fc_collation *collation;
    char words[FOLDED_BYTES] = "";
    (void)fc_fold(typed, words, sizeof words - 1);
    *count = 0;
    if (!list || fc_collation_create(fc_words_language(page->words), &collation) != FC_OK) {
        free(list);
        return nullptr;
    }
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant participant;
        struct fc_shown_member member;
        fc_ledger_participant_at(ledger, i, &participant);
        if (!words[0] || (fc_shown_member_read(page, replica, &participant.id, &member) &&
                          has_all_words(page, &member, words)))
            list[(*count)++] =
                (struct listed){participant.id, participant.certificate->certificate.name};
    }
    qsort_r(list, *count, sizeof *list, compare_names, collation);
    fc_collation_destroy(collation);
    return list;
}

/* `counts` is NULL while there is no index. */
static void put_row(struct fc_html_page *page, const struct fc_shown_member *member,
                    const struct fc_search_counts *counts)
{
    const struct fc_feed *feed = &member->message.feed;
    const char *imposed = fc_page_imposed_keys_text(page, member);
    uint64_t entries;
    if (!counts || fc_search_counts_of(counts, &member->message.id, &entries) != FC_OK)
        entries = feed->entries;
    fc_page_put(page, "<tr><th scope=\"row\"><a href=\"%s\"><bdi>%s</bdi></a>", member->href,
                member->name);
    if (imposed)
        fc_page_put(page, "<div class=\"small muted\">%s</div>", imposed);
    fc_page_put(page,
                "</th><td data-label=\"{participant.country}\"><span>%s</span></td>"
                "<td data-label=\"{participant.state}\"><span class=\"row\">",
                fc_page_country(page, member->certificate.country));
    fc_page_member_badges(page, member);
    fc_page_put(
        page,
        "</span></td><td class=\"number\" data-label=\"{participant.entries}\"><span>%s</span></td>"
        "<td data-label=\"{participant.signed}\"><span class=\"nowrap\"",
        fc_page_number(page, entries));
    if (feed->time_ms == 0) {
        fc_page_put(page, ">{never}");
    } else {
        fc_page_put(page, " title=\"%s\">", fc_page_time(page, feed->time_ms));
        fc_page_put_time(page, feed->time_ms, fc_page_age(page, feed->time_ms));
    }
    fc_page_put(page, "</span></td></tr>\n");
}

static void put_table(struct fc_html_page *page, struct fc_replica *replica,
                      const struct listed *list, size_t count)
{
    struct fc_search_counts *counts;
    if (fc_search_counts_create(replica, &counts) != FC_OK)
        counts = nullptr;
    fc_page_table_begin(page, fc_word(page->words, "participants.title"));
    fc_page_put(
        page,
        "<th scope=\"col\">{participant.name}</th><th scope=\"col\">{participant.country}</th>"
        "<th scope=\"col\">{participant.state}</th><th scope=\"col\" "
        "class=\"number\">{participant.entries}</th>"
        "<th scope=\"col\">{participant.signed}</th></tr></thead><tbody>\n");
    for (size_t i = 0; i < count; i++) {
        struct fc_shown_member member;
        if (fc_shown_member_read(page, replica, &list[i].id, &member))
            put_row(page, &member, counts);
    }
    fc_page_put(page, "</tbody></table></div>\n");
    fc_search_counts_destroy(counts);
}

/* Returns the position behind the participant that the parameter "after" names. An unknown one
 * gives an empty page, so that the list never starts again in silence. */
static size_t first_position(struct fc_http_call *call, const struct listed *list, size_t count)
{
    struct fc_span text;
    struct fc_hash after;
    if (!fc_http_query(call, fc_paging_parameter(call), &text))
        return 0;
    if (!fc_span_unhex(text, after.b, sizeof after.b))
        return count;
    for (size_t i = 0; i < count; i++)
        if (fc_hash_eq(&list[i].id, &after))
            return i + 1;
    return count;
}

static void put_list(struct fc_html_page *page, struct fc_replica *replica, struct fc_span typed)
{
    size_t count;
    struct listed *list = find(page, replica, typed, &count);
    page->main.failed |= !list;
    if (!list)
        return;
    const size_t first = first_position(page->call, list, count);
    const size_t end = count - first > PER_PAGE ? first + PER_PAGE : count;
    page->noindex = first > 0 || typed.len > 0;
    page->is_translated = !page->noindex;
    fc_page_put(page,
                "<p class=\"muted count\" tabindex=\"-1\" data-said>%s</p>\n<div id=\"results\">",
                fc_page_counted(page, "participants.count", count, nullptr));
    if (first < count) {
        put_table(page, replica, list + first, end - first);
    } else {
        fc_page_empty_begin(page, "search", "participants.none", "participants.none_text");
        fc_page_put(page, "</div>");
    }
    fc_page_put(page, "</div>\n");
    if (end < count)
        fc_page_put(page,
                    "<p><a class=\"button\" rel=\"next\" "
                    "href=\"%s/participants?after=%s%s%s\">{plain.next}</a></p>\n",
                    page->root, fc_hex_of(&list[end - 1].id), typed.len > 0 ? "&q=" : "",
                    fc_page_encoded(page, typed));
    free(list);
}

void fc_page_participants(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_html_page page;
    struct fc_span typed = fc_span_str("");
    if (!replica)
        return;
    (void)fc_http_query(call, "q", &typed);
    fc_page_begin(call, &page);
    fc_page_put_heading(&page, "/participants", "participants.title", "participants.lead");
    fc_page_put(&page,
                "<form class=\"filter\" id=\"searching\" action=\"%s/participants\" data-swap>"
                "<label for=\"filter\">{participants.filter}</label>"
                "<input class=\"field\" type=\"search\" id=\"filter\" name=\"q\" "
                "autocomplete=\"off\" value=\"%.*s\"></form>\n",
                page.root, FC_SPAN_ARGS(typed));
    put_list(&page, replica, typed);
    fc_page_reply(&page, 200);
}
