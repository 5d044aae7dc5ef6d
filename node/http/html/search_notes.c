#include "node/http/html/search_notes.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "node/http/html/page_layout.h"
#include "node/state/restricted/readable.h"
#include "store/index/postings/rebuild.h"
#include "store/search/parse/machine_ranges.h"
#include "store/search/read/query_result.h"

static void put_town_note(struct fc_html_page *page, const struct fc_query_fault *note)
{
    const char *text = fc_word(page->words, note->meant ? "note.towns" : "note.town");
    const char *placeholder = strstr(text, "{meant}");
    if (placeholder)
        fc_markup(&page->main, nullptr, "<p>%.*s%s%s</p>\n", (int)(placeholder - text), text,
                  note->meant, placeholder + strlen("{meant}"));
    else
        fc_markup(&page->main, nullptr, "<p>%s</p>\n", text);
}

void fc_page_search_notes(struct fc_html_page *page, const struct fc_query *query,
                          const struct fc_query_result *result)
{
    const char *text = fc_word(page->words, "search.truncated");
    const char *placeholder = text ? strstr(text, "{count}") : nullptr;
    struct fc_query_fault note = {};
    fc_query_note_towns(query, &note);
    if (note.text[0])
        put_town_note(page, &note);
    if (result->caveats & FC_QUERY_INEXACT_COUNTS)
        fc_markup(&page->main, page->words, "<p class=\"small muted\">{search.inexact}</p>\n");
    /* Loose matches were left out: they have only synonyms of the typed words, and only outside
     * their title and keywords. */
    if (result->loose > 0) {
        char count[24];
        (void)snprintf(count, sizeof count, "%" PRIu64, result->loose);
        fc_markup(&page->main, page->words,
                  "<p class=\"small muted\">{search.loose} (%s): <code>match:all</code></p>\n",
                  count);
    }
    if (result->other_currencies > 0) {
        char count[24];
        (void)snprintf(count, sizeof count, "%" PRIu64, result->other_currencies);
        fc_markup(&page->main, page->words,
                  "<p class=\"small muted\">{search.other_currencies} %s</p>\n", count);
    }
    /* Truncated entries have more words than the index holds. */
    if (result->truncated > 0 && placeholder) {
        char count[24];
        (void)snprintf(count, sizeof count, "%" PRIu64, (uint64_t)result->truncated);
        fc_markup(&page->main, nullptr, "<p class=\"small muted\">%.*s%s%s</p>\n",
                  (int)(placeholder - text), text, count, placeholder + strlen("{count}"));
    }
}

void fc_page_attestation_notes(struct fc_html_page *page, const struct fc_query_result *result)
{
    enum { PENDING_IGNORED = 5 }; /* a few offers are pending for a moment after any change */
    if (result->by_attestation && result->issuers != FC_ISSUERS_READY) {
        const char *message_key =
            result->issuers == FC_ISSUERS_NONE ? "search.no_issuers" : "search.unreadable_issuers";
        fc_markup(&page->main, nullptr, "<p><strong>%s</strong></p>\n",
                  fc_word(page->words, message_key));
    }
    if (result->pending_offers > PENDING_IGNORED)
        fc_markup(&page->main, page->words, "<p class=\"small\">{search.pending_offers}</p>\n");
}

void fc_page_index_progress(struct fc_html_page *page, struct fc_replica *replica)
{
    enum { SECONDS_SHOWN_BELOW = 120 };
    const struct fc_index_progress at = fc_http_retry_after_index(page->call, replica);
    char done[24], total[24], left[32];
    (void)snprintf(left, sizeof left, "%" PRIu64, at.seconds_left);
    fc_markup(&page->head, nullptr,
              "<noscript><meta http-equiv=\"refresh\" content=\"%s\"></noscript>\n", left);
    (void)snprintf(done, sizeof done, "%" PRIu64, at.done);
    (void)snprintf(total, sizeof total, "%" PRIu64, at.total);
    if (at.seconds_left < SECONDS_SHOWN_BELOW)
        (void)snprintf(left, sizeof left, "%" PRIu64 " s", at.seconds_left);
    else
        (void)snprintf(left, sizeof left, "%" PRIu64 " min", (at.seconds_left + 30) / 60);
    fc_markup(
        &page->main, page->words,
        "<p>{fault.INDEX.text}</p>\n"
        "<p><progress value=\"%s\" max=\"%s\" aria-label=\"{fault.INDEX.title}\"></progress></p>\n"
        "<p>{fault.INDEX.done} %s / %s. {fault.INDEX.left} %s</p>\n",
        done, total, done, total, left);
}
