#include "store/search/read/name_order.h"

#include <stdlib.h>
#include <string.h>

struct order {
    char name[FC_COLLATION_ORDER_BYTES]; /* from fc_collation_order; empty: a free slot */
    uint32_t used;                       /* time of last use */
    uint32_t *docs;
    size_t count;
    struct fc_docs *having; /* the same as a set */
    struct fc_cache_claim claim;
};
struct fc_name_orders {
    uint64_t epoch, number; /* of the index and of the last commit seen; 0: valid for one search */
    uint32_t clock;
    struct order list[FC_NAME_ORDERS_MAX];
    struct fc_key_columns keys;
};

static void drop(struct order *order)
{
    free(order->docs);
    fc_docs_destroy(order->having);
    fc_cache_claim_set(&order->claim, 0);
    *order = (struct order){0};
}

void fc_name_orders_destroy(struct fc_name_orders *orders)
{
    for (size_t i = 0; orders && i < FC_NAME_ORDERS_MAX; i++)
        drop(&orders->list[i]);
    if (orders)
        fc_key_columns_finish(&orders->keys);
    free(orders);
}

/* Document numbers are reassigned with a new index and after an aborted transaction. */
static enum fc_err enter(struct fc_search_run *run, struct fc_name_orders **out)
{
    struct fc_query_memory *memory = run->memory;
    if (!memory->orders)
        memory->orders = calloc(1, sizeof *memory->orders);
    struct fc_name_orders *orders = *out = memory->orders;
    if (!orders)
        return FC_E_NOMEM;
    bool same = orders->epoch == run->index->epoch && orders->number > 0 && run->number > 0;
    for (size_t i = 0; !same && i < FC_NAME_ORDERS_MAX; i++)
        drop(&orders->list[i]);
    if (!same)
        fc_key_columns_finish(&orders->keys);
    orders->keys.claim.budget = run->replica->budget;
    orders->epoch = run->index->epoch;
    orders->number = run->number;
    return FC_OK;
}

enum fc_err fc_run_key_columns(struct fc_search_run *run, struct fc_key_columns **columns)
{
    struct fc_name_orders *orders;
    enum fc_err err = enter(run, &orders);
    if (err == FC_OK) {
        *columns = &orders->keys;
        fc_key_columns_trim(*columns, run->seen);
    }
    return err;
}

static struct order *find(struct fc_name_orders *orders, const char *name)
{
    struct order *oldest = &orders->list[0], *found = NULL;
    for (size_t i = 0; i < FC_NAME_ORDERS_MAX && !found; i++) {
        struct order *order = &orders->list[i];
        if (order->having && strcmp(order->name, name) == 0)
            found = order;
        if (orders->clock - order->used > orders->clock - oldest->used)
            oldest = order;
    }
    if (!found) {
        drop(oldest);
        memcpy(oldest->name, name, strlen(name) + 1);
        found = oldest;
    }
    found->used = ++orders->clock;
    return found;
}

/* -- keeping it up ----------------------------------------------------------------------------- */

static void take_out(struct order *order, const struct fc_docs *gone)
{
    size_t kept = 0;
    for (size_t i = 0; i < order->count; i++)
        if (!fc_docs_has(gone, order->docs[i]))
            order->docs[kept++] = order->docs[i];
    order->count = kept;
}

/* Inserts from last to first, so that each later element moves only once. */
static enum fc_err put_in(struct fc_search_run *run, const struct fc_collation *collation,
                          struct order *order, const uint32_t *fresh, size_t count)
{
    size_t end = order->count;
    uint32_t *docs = realloc(order->docs, (order->count + count + 1) * sizeof *docs);
    if (!docs)
        return FC_E_NOMEM;
    order->docs = docs;
    for (size_t i = count; i-- > 0;) {
        struct fc_span name;
        size_t at;
        enum fc_err err = fc_run_written_name(run, fresh[i], &name);
        if (err == FC_OK)
            err = fc_run_place_by_name(run, collation, docs, end, name, fresh[i], &at);
        if (err != FC_OK)
            return err;
        memmove(docs + at + i + 1, docs + at, (end - at) * sizeof *docs);
        docs[at + i] = fresh[i];
        end = at;
    }
    order->count += count;
    return FC_OK;
}

static enum fc_err make(struct fc_search_run *run, const struct fc_collation *collation,
                        struct order *order)
{
    free(order->docs);
    return fc_run_sort_names(run, collation, run->seen, &order->docs, &order->count);
}

static enum fc_err keep_up(struct fc_search_run *run, const struct fc_collation *collation,
                           struct order *order)
{
    enum { FEW = 16 }; /* if over 1 in FEW documents is new, sorting all again is cheaper */
    struct fc_docs *gone = fc_docs_copy(order->having), *came = fc_docs_copy(run->seen);
    enum fc_err err = gone && came ? FC_OK : FC_E_NOMEM;
    uint32_t *fresh = NULL;
    size_t count = 0;
    if (err == FC_OK) {
        fc_docs_minus(gone, run->seen);
        fc_docs_minus(came, order->having);
    }
    if (err == FC_OK && fc_docs_count(came) > order->count / FEW) {
        err = make(run, collation, order);
    } else if (err == FC_OK) {
        if (fc_docs_count(gone) > 0)
            take_out(order, gone);
        err = fc_run_sort_names(run, collation, came, &fresh, &count);
        if (err == FC_OK && count > 0)
            err = put_in(run, collation, order, fresh, count);
    }
    free(fresh);
    fc_docs_destroy(gone);
    fc_docs_destroy(came);
    return err;
}

enum fc_err fc_run_name_order(struct fc_search_run *run, const struct fc_collation *collation,
                              const uint32_t **docs, size_t *count)
{
    struct fc_name_orders *orders;
    enum fc_err err = enter(run, &orders);
    if (err != FC_OK)
        return err;
    struct order *order = find(orders, fc_collation_order(collation));
    err = keep_up(run, collation, order);
    fc_docs_destroy(order->having);
    order->having = err == FC_OK ? fc_docs_copy(run->seen) : NULL;
    if (err == FC_OK && !order->having)
        err = FC_E_NOMEM;
    if (err != FC_OK)
        drop(order);
    order->claim.budget = run->replica->budget;
    fc_cache_claim_set(&order->claim, order->count * sizeof *order->docs);
    *docs = order->docs;
    *count = order->count;
    return err;
}
