/* Recording only appends an "item", a statement with its line, to a list. For lookups,
 * fc_rdf_lines_select builds two sorted arrays of item indexes, in one allocation of twice the
 * number of chosen items: `order` has them all, and `starts` has the earliest of each subject. */
#include "store/rdf/parse/source_locations.h"

#include "store/util/list.h"
#include "store/util/os/spill.h"
#include "store/util/sorted.h"

void fc_rdf_lines_finish(struct fc_rdf_lines *lines)
{
    fc_spill_free(lines->items, lines->cap * sizeof *lines->items);
    fc_spill_free(lines->order, (2 * lines->order_count + 1) * sizeof *lines->order);
    free(lines->sources);
    *lines = (struct fc_rdf_lines){};
}

void fc_rdf_lines_begin(struct fc_rdf_lines *lines, const struct fc_rdf *rdf, const char *name)
{
    if (!lines)
        return;
    /* Only the number of statements that the graph already has is wanted. */
    (void)fc_rdf_all(rdf, &lines->marked);
    lines->row = 0;
    if (fc_list_room_of(lines->sources, lines->source_count))
        lines->sources[lines->source_count++] = (struct fc_rdf_source){name, lines->count, false};
    else
        lines->failed = true;
}

void fc_rdf_lines_add(struct fc_rdf_lines *lines, struct fc_rdf_triple triple, uint32_t line)
{
    if (!lines || triple.s == FC_RDF_NONE)
        return;
    if (fc_spill_room(lines->items, lines->count, lines->cap))
        lines->items[lines->count++] = (struct fc_rdf_line){triple, line};
    else
        lines->failed = true;
}

void fc_rdf_lines_mark(struct fc_rdf_lines *lines, const struct fc_rdf *rdf, uint32_t row)
{
    size_t count;
    if (!lines)
        return;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    for (size_t i = lines->marked; i < count; i++)
        fc_rdf_lines_add(lines, triples[i], lines->row);
    lines->marked = count;
    lines->row = row;
    if (row > 0 && lines->source_count > 0)
        lines->sources[lines->source_count - 1].is_table = true;
}

static int compare_triples(const struct fc_rdf_triple *a, const struct fc_rdf_triple *b)
{
    if (a->s != b->s)
        return a->s < b->s ? -1 : 1;
    if (a->p != b->p)
        return a->p < b->p ? -1 : 1;
    return (a->o > b->o) - (a->o < b->o);
}

/* Orders item indexes by statement. Among repetitions of one statement, those with a known line
 * come first, and then the one recorded earliest. */
static int compare_items(const void *a, const void *b, void *ctx)
{
    const struct fc_rdf_line *items = ctx;
    const size_t i = *(const size_t *)a, j = *(const size_t *)b;
    int order = compare_triples(&items[i].triple, &items[j].triple);
    if (order == 0)
        order = (items[i].line == 0) - (items[j].line == 0);
    return order ? order : (i > j) - (i < j);
}

static bool is_chosen(const uint8_t *subjects, fc_rdf_id s)
{
    return !subjects || ((subjects[s / 8] >> (s % 8)) & 1);
}

/* Finds the earliest item of each chosen subject, preferring those whose line is known. */
static void add_starts(struct fc_rdf_lines *lines)
{
    /* Each round handles one subject, whose items are order[i] to order[end - 1]. */
    for (size_t i = 0, end; i < lines->order_count; i = end) {
        const fc_rdf_id s = lines->items[lines->order[i]].triple.s;
        size_t first = lines->order[i];
        for (end = i; end < lines->order_count; end++) {
            const size_t at = lines->order[end];
            const bool has_line = lines->items[at].line > 0,
                       first_has_line = lines->items[first].line > 0;
            if (lines->items[at].triple.s != s)
                break;
            if ((has_line && !first_has_line) || (has_line == first_has_line && at < first))
                first = at;
        }
        lines->starts[lines->start_count++] = first;
    }
}

enum fc_err fc_rdf_lines_select(struct fc_rdf_lines *lines, const uint8_t *subjects)
{
    size_t count = 0;
    for (size_t i = 0; i < lines->count; i++)
        count += is_chosen(subjects, lines->items[i].triple.s);

    fc_spill_free(lines->order, (2 * lines->order_count + 1) * sizeof *lines->order);
    lines->order = fc_spill_alloc((2 * count + 1) * sizeof *lines->order);
    lines->order_count = lines->start_count = 0;
    if (!lines->order)
        return FC_E_NOMEM;
    lines->starts = lines->order + count;

    for (size_t i = 0; i < lines->count; i++)
        if (is_chosen(subjects, lines->items[i].triple.s))
            lines->order[lines->order_count++] = i;
    qsort_r(lines->order, count, sizeof *lines->order, compare_items, lines->items);
    add_starts(lines);
    return lines->failed ? FC_E_NOMEM : FC_OK;
}

/* The position of the first item in a sorted list that is not before the statement. */
static size_t lower_bound(const struct fc_rdf_lines *lines, const size_t *list, size_t count,
                          struct fc_rdf_triple triple)
{
    return fc_lower_bound(i, count, compare_triples(&lines->items[list[i]].triple, &triple) < 0);
}

/* Returns the index of the statement's item or, without an object, of the property's last value.
 * Returns SIZE_MAX if there is none. */
static size_t find_value(const struct fc_rdf_lines *lines, struct fc_rdf_triple triple)
{
    const size_t *order = lines->order, count = lines->order_count;
    size_t at = lower_bound(lines, order, count, triple), last = SIZE_MAX;
    if (at < count && compare_triples(&lines->items[order[at]].triple, &triple) == 0)
        return order[at];
    if (triple.o != FC_RDF_NONE)
        return SIZE_MAX;

    /* FC_RDF_NONE sorts last, so the property's values lie just before `at`. */
    for (; at > 0; at--) {
        const struct fc_rdf_line *item = &lines->items[order[at - 1]];
        if (item->triple.s != triple.s || item->triple.p != triple.p)
            break;
        if (item->line > 0 && (last == SIZE_MAX || order[at - 1] > last))
            last = order[at - 1];
    }
    return last;
}

struct fc_rdf_location fc_rdf_lines_find(const struct fc_rdf_lines *lines,
                                         struct fc_rdf_triple triple)
{
    size_t item = triple.p == FC_RDF_NONE ? SIZE_MAX : find_value(lines, triple);
    if (item == SIZE_MAX) {
        /* Fall back to the subject's earliest item. With `p` and `o` 0, this key sorts before the
         * subject's other statements. */
        const struct fc_rdf_triple subject = {.s = triple.s};
        const size_t at = lower_bound(lines, lines->starts, lines->start_count, subject);
        if (at == lines->start_count || lines->items[lines->starts[at]].triple.s != triple.s)
            return (struct fc_rdf_location){};
        item = lines->starts[at];
    }

    /* The item belongs to the last file that begins at or before it. */
    size_t after = fc_lower_bound(i, lines->source_count, lines->sources[i].first_item <= item);
    const struct fc_rdf_source *source = after > 0 ? &lines->sources[after - 1] : nullptr;
    return (struct fc_rdf_location){source ? source->name : nullptr, lines->items[item].line,
                                    source && source->is_table};
}
