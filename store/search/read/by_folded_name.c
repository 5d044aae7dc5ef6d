/* Sorting by name in index order: by the first letters, without accents. */
#include <stdlib.h>
#include <string.h>

#include "store/search/read/by_name.h"

struct named {
    uint32_t doc;
    uint8_t len;
    uint8_t name[FC_INDEX_NAME_BYTES];
};

static int compare_named(const void *a, const void *b)
{
    const struct named *left = a, *right = b;
    int order = fc_span_cmp(fc_span(left->name, left->len), fc_span(right->name, right->len));
    return order ? order : (left->doc > right->doc) - (left->doc < right->doc);
}

static enum fc_err named_get(struct fc_run *run, uint32_t doc, struct named *out)
{
    struct fc_index_doc row;
    enum fc_err err = fc_run_doc(run, doc, &row);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    out->doc = doc;
    out->len = (uint8_t)row.name.len;
    memcpy(out->name, row.name.data, row.name.len);
    return FC_OK;
}

static bool behind(const struct named *last, const struct named *named, bool up)
{
    if (!last)
        return true;
    int order = compare_named(named, last);
    return up ? order > 0 : order < 0;
}

static enum fc_err list_names(struct fc_run *run, const struct named *last,
                              const struct fc_docs *docs, struct named **names, size_t *count)
{
    bool up = run->query->sort == FC_QUERY_NAME_UP;
    size_t total = (size_t)fc_docs_count(docs), kept = 0;
    uint32_t *list = malloc((total + 1) * sizeof *list);
    *names = malloc((total + 1) * sizeof **names);
    enum fc_err err = list && *names ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK)
        total = fc_docs_up(docs, 0, list, total);
    for (size_t i = 0; i < total && err == FC_OK; i++) {
        err = named_get(run, list[i], &(*names)[kept]);
        kept += err == FC_OK && behind(last, &(*names)[kept], up);
    }
    free(list);
    if (err == FC_OK)
        qsort(*names, kept, sizeof **names, compare_named);
    *count = kept;
    return err;
}

/* Moves to the next name row; `at` is the current position. FC_E_MISSING at the end. */
static enum fc_err step(struct fc_kv_cursor *cursor, bool up, struct fc_index_key *at,
                        uint32_t *doc)
{
    struct fc_span key, value;
    enum fc_err err;
    if (up) {
        err = fc_kv_seek(cursor, fc_index_span(at), &key, &value);
        if (err == FC_OK && fc_span_eq(key, fc_index_span(at)))
            err = fc_kv_next(cursor, &key, &value);
    } else {
        err = fc_kv_seek_before(cursor, fc_index_span(at), &key, &value);
    }
    if (err == FC_OK && (key.len < 6 || key.data[0] != FC_INDEX_NAME))
        err = FC_E_MISSING;
    if (err != FC_OK)
        return err;
    memcpy(at->b, key.data, key.len);
    at->len = key.len;
    *doc = fc_get_be32(key.data + key.len - 4);
    return FC_OK;
}

static enum fc_err walk_merged(struct fc_run *run, const struct named *from, uint32_t wanted,
                               struct named *names, size_t *count)
{
    bool up = run->query->sort == FC_QUERY_NAME_UP;
    struct fc_index_key at = {.len = 1, .b = {up ? FC_INDEX_NAME : FC_INDEX_NAME + 1}};
    struct fc_kv_cursor *cursor = NULL;
    enum fc_err err = fc_kv_cursor_open(run->txn, FC_TABLE_INDEX, &cursor);
    if (err != FC_OK)
        return err;
    if (from)
        at = fc_index_key_name(fc_span(from->name, from->len), from->doc);
    for (size_t found = 0; err == FC_OK && found < wanted;) {
        uint32_t doc;
        err = step(cursor, up, &at, &doc);
        if (err == FC_OK && fc_docs_has(run->found, doc)) {
            err = named_get(run, doc, &names[(*count)++]);
            found++;
        }
    }
    fc_kv_cursor_close(cursor);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* For a deleted document, uses its former name. */
static enum fc_err find_last(struct fc_run *run, const struct fc_name_cursor *cursor,
                             struct named *last)
{
    char folded[FC_INDEX_NAME_BYTES];
    struct fc_index_doc row;
    enum fc_err err = cursor->given ? fc_run_doc(run, cursor->doc, &row) : FC_OK;
    if (err != FC_E_MISSING)
        return err == FC_OK && cursor->given ? named_get(run, cursor->doc, last) : err;
    *last = (struct named){.doc = cursor->doc};
    last->len = (uint8_t)fc_fold(fc_span(cursor->name, cursor->len), folded, sizeof folded);
    memcpy(last->name, folded, last->len);
    return FC_OK;
}

/* Merges in the documents whose names are still in pending rows. */
enum fc_err fc_run_by_folded_name(struct fc_run *run, const struct fc_name_cursor *cursor,
                                  uint32_t wanted, struct fc_ranked *list, uint32_t *count)
{
    struct named place, *last = cursor->given ? &place : NULL;
    bool up = run->query->sort == FC_QUERY_NAME_UP;
    struct fc_docs *waiting = fc_docs_create();
    struct named *names = NULL, *more = NULL;
    size_t total = 0;
    for (uint32_t i = 0; waiting && i < run->pending_count; i++)
        if (fc_docs_has(run->found, run->pending[i].doc))
            fc_docs_add(waiting, run->pending[i].doc);
    enum fc_err err = waiting ? find_last(run, cursor, &place) : FC_E_NOMEM;
    if (err == FC_OK)
        err = list_names(run, last, waiting, &names, &total);
    if (err == FC_OK && (more = realloc(names, (total + wanted) * sizeof *names)))
        names = more;
    else if (err == FC_OK)
        err = FC_E_NOMEM;
    if (err == FC_OK)
        err = walk_merged(run, last, wanted, names, &total);
    if (err == FC_OK)
        qsort(names, total, sizeof *names, compare_named);
    *count = (uint32_t)(total < wanted ? total : wanted);
    for (uint32_t i = 0; i < *count && err == FC_OK; i++)
        list[i] = (struct fc_ranked){0, names[up ? i : total - 1 - i].doc};
    free(names);
    fc_docs_destroy(waiting);
    return err;
}
