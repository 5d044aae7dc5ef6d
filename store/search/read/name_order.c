#include "store/search/read/name_order.h"

#include <stdlib.h>
#include <string.h>

/* All visible documents, sorted by name in one collation. */
struct order {
    char name[FC_COLLATION_ORDER_BYTES]; /* identifies the collation; empty in a free slot */
    uint32_t last_used;                  /* a value of `clock` */
    uint32_t *docs;
    size_t count;
    struct fc_docs *doc_set;     /* the same as a set */
    struct fc_cache_claim claim; /* its share of the memory budget for caches */
};

struct fc_name_orders {
    uint64_t epoch;  /* identifies the index whose document numbers are used */
    uint64_t commit; /* the last one seen; if 0, the orders are valid for one search only */
    uint32_t clock;  /* counts uses */
    struct order list[FC_NAME_ORDERS_MAX];
    struct fc_key_columns keys;
};

static void drop_order(struct order *order)
{
    free(order->docs);
    fc_docs_destroy(order->doc_set);
    fc_cache_claim_set(&order->claim, 0);
    *order = (struct order){0};
}

static void clear_orders(struct fc_name_orders *orders)
{
    for (size_t i = 0; i < FC_NAME_ORDERS_MAX; i++)
        drop_order(&orders->list[i]);
    fc_key_columns_finish(&orders->keys);
}

void fc_name_orders_destroy(struct fc_name_orders *orders)
{
    if (orders)
        clear_orders(orders);
    free(orders);
}

/* Gets the reader's cache. It is emptied if document numbers may have been reassigned, which
 * happens with a new index and after an aborted transaction. */
static enum fc_err open_orders(struct fc_search_run *run, struct fc_name_orders **out)
{
    struct fc_query_memory *memory = run->memory;
    if (!memory->orders)
        memory->orders = calloc(1, sizeof *memory->orders);
    struct fc_name_orders *orders = memory->orders;
    *out = orders;
    if (!orders)
        return FC_E_NOMEM;

    /* `run->number` is the commit being searched, or 0 if the data may still change. */
    bool still_valid = orders->epoch == run->index->epoch && orders->commit > 0 && run->number > 0;
    if (!still_valid)
        clear_orders(orders);
    orders->keys.claim.budget = run->replica->budget;
    orders->epoch = run->index->epoch;
    orders->commit = run->number;
    return FC_OK;
}

enum fc_err fc_name_order_key_columns(struct fc_search_run *run, struct fc_key_columns **columns)
{
    struct fc_name_orders *orders;
    enum fc_err err = open_orders(run, &orders);
    if (err == FC_OK) {
        *columns = &orders->keys;
        fc_key_columns_trim(*columns, run->seen);
    }
    return err;
}

/* Returns the named order, or else empties the least recently used one for it. */
static struct order *find_or_evict_order(struct fc_name_orders *orders, const char *name)
{
    struct order *oldest = &orders->list[0], *found = NULL;
    for (size_t i = 0; i < FC_NAME_ORDERS_MAX && !found; i++) {
        struct order *order = &orders->list[i];
        if (order->doc_set && strcmp(order->name, name) == 0)
            found = order;
        /* Compare ages and not clock values, because the clock may wrap around. */
        if (orders->clock - order->last_used > orders->clock - oldest->last_used)
            oldest = order;
    }
    if (!found) {
        drop_order(oldest);
        memcpy(oldest->name, name, strlen(name) + 1);
        found = oldest;
    }
    found->last_used = ++orders->clock;
    return found;
}

/* -- updating ---------------------------------------------------------------------------------- */

static void remove_docs(struct order *order, const struct fc_docs *removed)
{
    size_t kept = 0;
    for (size_t i = 0; i < order->count; i++)
        if (!fc_docs_has(removed, order->docs[i]))
            order->docs[kept++] = order->docs[i];
    order->count = kept;
}

/* Merges the sorted `new_docs` into the order. It works from the last to the first, so that each
 * old element moves only once. The old elements before `end` have not moved yet. Those that sort
 * after new_docs[i] move up by i + 1, which leaves space for it and for the new documents before
 * it. */
static enum fc_err insert_docs(struct fc_search_run *run, const struct fc_collation *collation,
                               struct order *order, const uint32_t *new_docs, size_t count)
{
    size_t end = order->count;
    uint32_t *docs = realloc(order->docs, (order->count + count + 1) * sizeof *docs);
    if (!docs)
        return FC_E_NOMEM;
    order->docs = docs;
    for (size_t i = count; i-- > 0;) {
        struct fc_span name;
        size_t at;
        enum fc_err err = fc_run_written_name(run, new_docs[i], &name);
        if (err == FC_OK)
            err = fc_run_rank_by_name(run, collation, docs, end, name, new_docs[i], &at);
        if (err != FC_OK)
            return err;
        memmove(docs + at + i + 1, docs + at, (end - at) * sizeof *docs);
        docs[at + i] = new_docs[i];
        end = at;
    }
    order->count += count;
    return FC_OK;
}

static enum fc_err rebuild_order(struct fc_search_run *run, const struct fc_collation *collation,
                                 struct order *order)
{
    free(order->docs);
    return fc_run_sort_names(run, collation, run->seen, &order->docs, &order->count);
}

/* Updates the order from the documents that it had (`doc_set`) to those that are visible now
 * (`run->seen`). */
static enum fc_err update_order(struct fc_search_run *run, const struct fc_collation *collation,
                                struct order *order)
{
    /* If more than one document in this many is new, sorting all again is cheaper. */
    enum { REBUILD_RATIO = 16 };
    struct fc_docs *removed = fc_docs_copy(order->doc_set), *added = fc_docs_copy(run->seen);
    enum fc_err err = removed && added ? FC_OK : FC_E_NOMEM;
    uint32_t *new_docs = NULL;
    size_t count = 0;
    if (err == FC_OK) {
        fc_docs_minus(removed, run->seen);
        fc_docs_minus(added, order->doc_set);
    }

    if (err == FC_OK && fc_docs_count(added) > order->count / REBUILD_RATIO) {
        err = rebuild_order(run, collation, order);
    } else if (err == FC_OK) {
        if (fc_docs_count(removed) > 0)
            remove_docs(order, removed);
        err = fc_run_sort_names(run, collation, added, &new_docs, &count);
        if (err == FC_OK && count > 0)
            err = insert_docs(run, collation, order, new_docs, count);
    }
    free(new_docs);
    fc_docs_destroy(removed);
    fc_docs_destroy(added);
    return err;
}

enum fc_err fc_name_order_get(struct fc_search_run *run, const struct fc_collation *collation,
                              const uint32_t **docs, size_t *count)
{
    struct fc_name_orders *orders;
    enum fc_err err = open_orders(run, &orders);
    if (err != FC_OK)
        return err;

    struct order *order = find_or_evict_order(orders, fc_collation_name(collation));
    err = update_order(run, collation, order);
    fc_docs_destroy(order->doc_set);
    order->doc_set = err == FC_OK ? fc_docs_copy(run->seen) : NULL;
    if (err == FC_OK && !order->doc_set)
        err = FC_E_NOMEM;
    if (err != FC_OK)
        drop_order(order);

    order->claim.budget = run->replica->budget;
    fc_cache_claim_set(&order->claim, order->count * sizeof *order->docs);
    *docs = order->docs;
    *count = order->count;
    return err;
}
