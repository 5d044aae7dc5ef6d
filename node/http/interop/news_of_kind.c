#include "node/http/interop/news_of_kind.h"

#include <stdlib.h>

#include "node/formats/input/ces_event.h"
#include "store/search/read/key_order.h"
#include "store/search/run/identifiers.h"
#include "store/search/run/query.h"

enum { RARE = 2048 }; /* documents of a type that are always looked up */

static enum fc_err find_mark(struct fc_replica *replica, const struct fc_query_document *document,
                             struct fc_news_mark *mark)
{
    struct fc_buf row = {0};
    struct fc_entry entry;
    struct fc_news news;
    enum fc_err err =
        fc_replica_entry(replica, &document->participant, &document->key_hash, &row, &entry);
    if (err == FC_OK)
        err = fc_replica_news_arrival(replica, &document->participant, entry.version, &news);
    if (err == FC_OK)
        *mark = (struct fc_news_mark){news.index, entry.version, document->key_hash};
    fc_buf_finish(&row);
    return err;
}

/* The documents that have this type. */
static enum fc_err open_matches(struct fc_replica *replica, struct fc_span type,
                                struct fc_query *query, struct fc_query_matches *matches)
{
    static const char *const typed[] = {"did", "dataset", "data service"};
    const char *kind = NULL;
    bool gaia_x = fc_span_eq(type, fc_span_str("eu.gaia-x.credential"));
    size_t count = gaia_x                                  ? 0
                   : fc_ces_type_find(type, &kind) && kind ? 1
                                                           : sizeof typed / sizeof *typed;
    fc_query_init(query);
    if (type.len == 0)
        return fc_query_matches_open(replica, query, matches);
    enum fc_err err = count > 0 ? fc_query_clause(query, !kind) : FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        err = fc_query_term(query, FC_QUERY_KIND, FC_QUERY_EQUAL,
                            fc_span_str(kind ? kind : typed[i]));
    }
    err = err == FC_OK ? fc_query_matches_open(replica, query, matches) : err;
    if (err == FC_OK && (err = fc_identifiers_keep_gaia_x(matches, gaia_x)) != FC_OK)
        fc_query_matches_close(matches);
    return err;
}

static enum fc_err find_marks(struct fc_replica *replica, const struct fc_query_matches *matches,
                              const struct fc_news_search *search, size_t max,
                              struct fc_news_mark *marks, size_t *count)
{
    const struct fc_key_order order = {
        .by_time = true, .by_arrival = true, .few = FC_KEY_ORDER_FEW};
    struct fc_docs *docs = NULL;
    struct fc_query_document *page = calloc(max, sizeof *page);
    enum fc_err err = page ? fc_identifiers_with_content(matches, &docs) : FC_E_NOMEM;
    if (err == FC_OK && search->after.index > 0)
        err = fc_key_order_keep_after(matches, &search->after, order.few, docs);
    if (err == FC_OK && fc_docs_count(docs) > search->skip) {
        uint64_t rest = fc_docs_count(docs) - search->skip;
        *count = rest < max ? (size_t)rest : max;
        err = fc_key_order_page(matches, docs, order, search->skip, *count, page);
    }
    for (size_t i = 0; err == FC_OK && i < *count; i++)
        err = find_mark(replica, &page[i], &marks[i]);
    fc_docs_destroy(docs);
    free(page);
    return err;
}

/* A damaged feed has no events, but may have documents in the index. */
static enum fc_err check_feed(void *ctx, const struct fc_feed *feed)
{
    (void)ctx;
    return feed->damaged ? FC_E_CORRUPT : FC_OK;
}

enum fc_err fc_news_of_kind(struct fc_replica *replica, const struct fc_news_search *search,
                            size_t max, struct fc_news_mark *marks, size_t *count)
{
    struct fc_query query;
    struct fc_query_matches matches;
    *count = 0;
    enum fc_err err = search->far || search->type.len > 0
                          ? open_matches(replica, search->type, &query, &matches)
                          : FC_E_BOUND;
    if (err != FC_OK)
        return err;
    err = search->far || matches.count <= RARE ? fc_replica_feeds(replica, check_feed, NULL)
                                               : FC_E_BOUND;
    err = err == FC_OK ? find_marks(replica, &matches, search, max, marks, count) : err;
    fc_query_matches_close(&matches);
    return err;
}

/* The mark just before an entry's own. */
static struct fc_news_mark mark_before(struct fc_news_mark mark)
{
    size_t i = sizeof mark.key_hash.b;
    while (i > 0 && mark.key_hash.b[--i]-- == 0) {
    }
    return mark;
}

struct visit {
    struct fc_news_mark wanted;
    enum fc_err (*each)(void *ctx, const struct fc_news *news);
    void *ctx;
    enum fc_err err; /* of `each` */
};

static enum fc_err visit_first(void *ctx, const struct fc_news *news)
{
    struct visit *visit = ctx;
    bool wanted = news->index == visit->wanted.index &&
                  news->entry.version == visit->wanted.version &&
                  fc_hash_eq(&news->entry.key_hash, &visit->wanted.key_hash);
    visit->err = wanted ? visit->each(visit->ctx, news) : FC_OK;
    return FC_E_CLOSED;
}

enum fc_err fc_news_at(struct fc_replica *replica, const struct fc_news_mark *mark,
                       enum fc_err (*each)(void *ctx, const struct fc_news *news), void *ctx)
{
    struct visit visit = {*mark, each, ctx, FC_OK};
    const struct fc_news_mark before = mark_before(*mark);
    enum fc_err err = fc_replica_news(replica, &before, visit_first, &visit);
    return err == FC_E_CLOSED ? visit.err : err;
}
