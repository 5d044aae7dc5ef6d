/* Order of the hits of a page that have equal scores. The index does not know where in a text a
 * word is, or how long a title is; the page's texts do. */
#include "store/search/run/priv.h"

/* The number of matches that directly follow another. */
static uint32_t adjacent_matches(const struct fc_query_text *text)
{
    uint32_t count = 0;
    for (uint32_t i = 1; i < text->mark_count; i++)
        count += text->marks[i].at <= text->marks[i - 1].at + text->marks[i - 1].len + 1u;
    return count;
}

/* How much of the title matched: "Parks" is a better answer than "Benches in parks". */
static uint32_t title_percent(const struct fc_query_hit *hit)
{
    size_t matched = 0;
    for (uint32_t i = 0; i < hit->name.mark_count; i++)
        matched += hit->name.marks[i].len;
    for (uint32_t i = 0; i < hit->reason_count && hit->name.mark_count == 0; i++)
        if (fc_span_eq(hit->reasons[i].field, fc_span_str("name"))) /* inside a compound */
            matched += hit->reasons[i].word.len;
    return hit->name.text.len > 0 ? (uint32_t)(100 * matched / hit->name.text.len) : 0;
}

static uint32_t fit(const struct fc_query_hit *hit)
{
    enum { IN_TITLE = 20, IN_TEXT = 10 };
    return title_percent(hit) + IN_TITLE * adjacent_matches(&hit->name) +
           IN_TEXT * adjacent_matches(&hit->snippet);
}

static bool are_tied(const struct fc_query_hit *a, const struct fc_query_hit *b)
{
    return a->score == b->score && a->partial == b->partial;
}

void fc_order_ties(struct fc_query_hit *hits, uint32_t count)
{
    uint32_t fits[FC_QUERY_LIMIT_MAX];
    for (uint32_t i = 0; i < count && i < FC_QUERY_LIMIT_MAX; i++) {
        struct fc_query_hit hit = hits[i];
        uint32_t own = fit(&hit), k = i;
        for (; k > 0 && own > fits[k - 1] && are_tied(&hit, &hits[k - 1]); k--) {
            hits[k] = hits[k - 1];
            fits[k] = fits[k - 1];
        }
        hits[k] = hit;
        fits[k] = own;
    }
}
