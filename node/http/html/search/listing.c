#include "node/http/html/search/listing.h"

#include <stdlib.h>

#include "node/control/rows/machine_columns.h"
#include "store/model/document/collation.h"
#include "store/search/parse/machine_ranges.h"

/* -- the home page ----------------------------------------------------------------------------- */

static bool is_same_provider(const struct fc_query_hit *a, const struct fc_query_hit *b)
{
    if (a->provider.len > 0 || b->provider.len > 0)
        return fc_span_eq(a->provider, b->provider);
    return fc_hash_eq(&a->participant, &b->participant);
}

/* The lower a hit's turn, the earlier it is shown. Each provider gets one turn before any gets a
 * second, so that one who has published much at once does not fill the page. Offers with a name go
 * first, and what is gone gets no turn. */
static uint32_t turn_of(const struct fc_query_result *result, uint32_t index)
{
    const struct fc_query_hit *hit = &result->hits[index];
    if (hit->status != FC_STATUS_ACTIVE || hit->content != FC_CONTENT_PRESENT)
        return UINT32_MAX;
    uint32_t turn =
        fc_document_is_offer(hit->kind) && hit->name.text.len > 0 ? 0 : FC_QUERY_LIMIT_MAX;
    for (uint32_t i = 0; i < index; i++)
        turn += is_same_provider(&result->hits[i], hit) &&
                result->hits[i].status == FC_STATUS_ACTIVE &&
                fc_document_is_offer(result->hits[i].kind) == fc_document_is_offer(hit->kind);
    return turn;
}

/* Keeps only the few hits that the home page shows. */
static void keep_varied(struct fc_query_result *result)
{
    enum { SHOWN = 6 };
    struct fc_query_hit kept[SHOWN];
    uint32_t turns[FC_QUERY_LIMIT_MAX], count = 0;
    for (uint32_t i = 0; i < result->hit_count; i++)
        turns[i] = turn_of(result, i);
    for (; count < SHOWN && count < result->hit_count; count++) {
        uint32_t first = 0;
        for (uint32_t i = 1; i < result->hit_count; i++)
            first = turns[i] < turns[first] ? i : first;
        if (turns[first] == UINT32_MAX)
            break;
        kept[count] = result->hits[first];
        turns[first] = UINT32_MAX;
    }
    for (uint32_t i = 0; i < count; i++)
        result->hits[i] = kept[i];
    result->hit_count = count;
}

/* -- the order by a column of text ------------------------------------------------------------- */

struct text_order {
    struct fc_collation *collation;
    unsigned column; /* FC_MACHINE_CELLS for the provider */
    bool descends;
};

static struct fc_span text_of(const struct text_order *order, const struct fc_page_hit *hit)
{
    if (order->column == FC_MACHINE_CELLS)
        return fc_hit_offered_by(hit->hit);
    return fc_span_str(fc_machine_cell_text(&hit->rows.rows.cells[order->column]));
}

/* Empty cells come last. Equal ones keep the result's order, which is by cost. */
static int compare_texts(const void *a, const void *b, void *ctx)
{
    const struct text_order *order = ctx;
    const struct fc_page_hit *left = *(struct fc_page_hit *const *)a;
    const struct fc_page_hit *right = *(struct fc_page_hit *const *)b;
    const struct fc_span left_text = text_of(order, left), right_text = text_of(order, right);
    if ((left_text.len == 0) != (right_text.len == 0))
        return left_text.len == 0 ? 1 : -1;
    const int by_text = fc_collation_compare(order->collation, left_text, right_text);
    if (by_text != 0)
        return order->descends ? -by_text : by_text;
    return (left > right) - (left < right);
}

static enum fc_err sort_by_text(struct fc_page_search *search)
{
    struct text_order order = {.descends = search->text_order[0] == '-'};
    while (order.column < FC_MACHINE_CELLS &&
           strcmp(fc_machine_column_name(order.column), search->text_order + order.descends) != 0)
        order.column++;
    const enum fc_err err =
        fc_collation_create(fc_words_language(search->page->words), &order.collation);
    if (err == FC_OK)
        qsort_r((void *)search->listed, search->listed_count, sizeof search->listed[0],
                compare_texts, &order);
    fc_collation_destroy(order.collation);
    if (search->listed_count > search->limit)
        search->listed_count = search->limit;
    return err;
}

/* -- the rows ---------------------------------------------------------------------------------- */

/* Only the first rows count, so that further ones never turn a table into cards. */
static bool is_table(const struct fc_page_search *search)
{
    uint32_t machines = 0, counted = 0;
    for (; counted < search->listed_count && counted < FC_PAGE_ROWS; counted++) {
        if (search->hits[counted].hit->partial)
            return false;
        machines += fc_rows_are_machine(&search->hits[counted].rows.rows);
    }
    return 2 * machines > counted && !fc_page_search_is_home(search) && !search->wants_cards;
}

/* A table has no line to say that the remaining hits match only some of the words. */
static void drop_partial(struct fc_page_search *search)
{
    while (search->listed_count > 0 && search->listed[search->listed_count - 1]->hit->partial)
        search->listed_count--;
}

static enum fc_err read_rows(struct fc_page_search *search)
{
    struct fc_query_result *result = search->result;
    struct fc_hit_check checks[FC_QUERY_LIMIT_MAX];
    struct fc_row_reader reader = fc_result_reader(result, fc_page_row_reader(search->page));
    struct fc_hit_reading reading = {.readable = &search->readable,
                                     .query = &search->query,
                                     .reader = &reader,
                                     .scope = FC_ROWS_LINE};
    fc_table_view_apply(&search->view, &reader);
    if (fc_page_search_is_home(search))
        keep_varied(result);
    search->hits = calloc(result->hit_count + 1, sizeof *search->hits);
    if (!search->hits)
        return FC_E_NOMEM;
    enum fc_err err = fc_signature_of_hits(search->readable.replica, search->readable.views, result,
                                           search->query.now_ms, checks);
    for (uint32_t i = 0; i < result->hit_count && err == FC_OK; i++) {
        struct fc_page_hit *hit = search->listed[search->listed_count++] = &search->hits[i];
        *hit = (struct fc_page_hit){.hit = &result->hits[i], .warnings = checks[i].warnings};
        err = fc_hit_rows_read(&reading, hit->hit, &hit->rows);
    }
    search->is_table = is_table(search);
    if (search->is_table)
        drop_partial(search);
    if (err == FC_OK && search->text_order)
        err = sort_by_text(search);
    reading.scope = FC_ROWS_CARD;
    for (uint32_t i = 0; i < search->listed_count && err == FC_OK && !search->is_table; i++)
        err = fc_hit_rows_rebuild(&reading, search->listed[i]->hit, &search->listed[i]->rows);
    fc_hit_reading_finish(&reading);
    return err;
}

/* -- running ----------------------------------------------------------------------------------- */

static enum fc_err run_query(struct fc_page_search *search)
{
    struct fc_query *query = &search->query;
    enum fc_err err = fc_readable_search(&search->readable, query, &search->result);
    if (err != FC_OK && query->cursor.len > 0) { /* the index was rebuilt: begin again */
        query->cursor = fc_span(nullptr, 0);
        err = fc_readable_search(&search->readable, query, &search->result);
    }
    return err == FC_OK ? read_rows(search) : err;
}

static bool has_room_to_fill(const struct fc_page_search *search)
{
    const struct fc_query_result *result = search->result;
    return search->is_table && search->query.fill_to == 0 && search->query.cursor.len == 0 &&
           result->hit_count < FC_PAGE_ROWS && result->hit_count < result->total;
}

static void drop_result(struct fc_page_search *search)
{
    for (uint32_t i = 0; search->hits && i < search->result->hit_count; i++)
        fc_hit_rows_finish(&search->hits[i].rows);
    free(search->hits);
    search->hits = nullptr;
    search->listed_count = 0;
    fc_query_result_destroy(search->result);
    search->result = nullptr;
}

enum fc_err fc_page_search_run(struct fc_page_search *search)
{
    enum { HOME_CANDIDATES = 100 };
    struct fc_query *query = &search->query;
    if (fc_page_search_is_home(search))
        query->limit = HOME_CANDIDATES;
    /* A search by size finds machines. Of any other, only its hits can tell. */
    if (fc_query_collapse(query) == FC_COLLAPSE_PROVIDER)
        query->fill_to = FC_PAGE_ROWS;
    enum fc_err err = run_query(search);
    if (err == FC_OK && has_room_to_fill(search)) {
        drop_result(search);
        query->fill_to = FC_PAGE_ROWS;
        err = run_query(search);
    }
    if (err != FC_OK) {
        drop_result(search);
        return err;
    }
    if (!search->text_order)
        fc_search_parts_set_order(&search->reading->parts, query);
    return FC_OK;
}

void fc_page_search_finish(struct fc_page_search *search)
{
    drop_result(search);
    fc_search_reading_destroy(search->reading);
    fc_search_parameters_finish(&search->parameters);
}
