/* Sorting by name in index order: by the first letters, without accents. */
#include <stdlib.h>
#include <string.h>

#include "store/search/read/sort_by_name.h"
#include "store/util/list.h"

enum {
    NAMES_CACHED = 2 * 1024 * 1024, /* 8 MB for each direction */
    SAMPLE_ONE_IN = 256,
};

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

static enum fc_err named_get(struct fc_search_run *run, uint32_t doc, struct named *out)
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
    return up ? order >= 0 : order < 0;
}

/* The names nearest to the start of the page, among those seen so far. */
struct selection {
    const struct named *last; /* the page starts behind it; NULL: at one end */
    bool up;
    uint32_t wanted;
    struct named *names; /* with capacity for twice `wanted`, and one more */
    size_t count;
    bool trimmed; /* the first `wanted` names are sorted, and all others must beat one of them */
};

/* Sorts the names in ascending order, and drops those that cannot be on the page. */
static void trim(struct selection *selection)
{
    qsort(selection->names, selection->count, sizeof *selection->names, compare_named);
    if (selection->count <= selection->wanted)
        return;
    if (!selection->up)
        memmove(selection->names, selection->names + selection->count - selection->wanted,
                selection->wanted * sizeof *selection->names);
    selection->count = selection->wanted;
    selection->trimmed = true;
}

static void consider(struct selection *selection, uint32_t doc, struct fc_span name)
{
    struct named *named = &selection->names[selection->count];
    if (selection->trimmed) {
        const struct named *worst = &selection->names[selection->up ? selection->wanted - 1 : 0];
        int order = fc_span_cmp(name, fc_span(worst->name, worst->len));
        if (order == 0)
            order = doc < worst->doc ? -1 : 1;
        if (selection->up ? order > 0 : order < 0)
            return;
    }
    named->doc = doc;
    named->len = (uint8_t)name.len;
    memcpy(named->name, name.data, name.len);
    selection->count += behind(selection->last, named, selection->up);
    if (selection->count > 2 * (size_t)selection->wanted)
        trim(selection);
}

/* Reads the names of all `docs`. A sample goes first, so that few of the others are sorted even if
 * the documents were added in order of their names. */
static enum fc_err select_names(struct fc_search_run *run, const struct fc_docs *docs,
                                struct selection *selection)
{
    size_t total = (size_t)fc_docs_count(docs);
    uint32_t *list = malloc((total + 1) * sizeof *list), page = UINT32_MAX;
    struct fc_span row = {0};
    struct fc_index_doc place;
    enum fc_err err = list ? FC_OK : FC_E_NOMEM;
    total = list ? fc_docs_up(docs, 0, list, total) : 0;
    for (unsigned pass = 0; pass < 2; pass++) {
        for (size_t i = 0; i < total && err == FC_OK; i++) {
            uint32_t doc = list[i];
            if ((i % SAMPLE_ONE_IN == 0) != (pass == 0))
                continue;
            err = doc / FC_DOC_PAGE == page ? FC_OK : fc_run_row(run, doc, &row);
            err = err == FC_OK ? fc_index_doc_parse(row, doc, &place) : err;
            page = doc / FC_DOC_PAGE;
            if (err == FC_OK)
                consider(selection, doc, place.name);
        }
    }
    free(list);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

/* Moves to the next name row: up, the first from `at` on; down, the last before it. An empty `at`
 * continues upwards from the cursor's row, which needs no search. FC_E_MISSING at the end. */
static enum fc_err step(struct fc_kv_cursor *cursor, bool up, struct fc_index_key *at,
                        struct fc_span *row)
{
    struct fc_span key, value;
    enum fc_err err;
    if (at->len == 0)
        err = fc_kv_next(cursor, &key, &value);
    else if (up)
        err = fc_kv_seek(cursor, fc_index_span(at), &key, &value);
    else
        err = fc_kv_seek_before(cursor, fc_index_span(at), &key, &value);
    if (err == FC_OK && (key.len < 6 || key.len >= sizeof at->b || key.data[0] != FC_INDEX_NAME))
        err = FC_E_MISSING;
    if (err != FC_OK)
        return err;
    at->len = up ? 0 : key.len;
    if (!up)
        memcpy(at->b, key.data, key.len);
    *row = key;
    return FC_OK;
}

/* The name rows from one end, as far as searches have walked in this commit. Matches may begin far
 * from that end, and testing a cached number costs a twentieth of reading its row. */
struct walk {
    uint64_t number; /* of the commit; 0: nothing is cached */
    uint32_t *docs;
    size_t count, cap;
    struct fc_index_key last; /* the row of the last of `docs` */
};
struct fc_name_walks {
    struct walk by_direction[2];
};

void fc_name_walks_destroy(struct fc_name_walks *walks)
{
    if (walks) {
        free(walks->by_direction[0].docs);
        free(walks->by_direction[1].docs);
        free(walks);
    }
}

/* NULL: the commit may still change, or there is no memory. */
static struct walk *walk_of(struct fc_search_run *run, bool up)
{
    struct fc_query_memory *memory = run->memory;
    if (run->number != 0 && !memory->walks)
        memory->walks = calloc(1, sizeof *memory->walks);
    if (run->number == 0 || !memory->walks)
        return NULL;
    struct walk *walk = &memory->walks->by_direction[up];
    if (walk->number != run->number)
        walk->count = 0;
    walk->number = run->number;
    return walk;
}

struct walking {
    struct fc_docs_bits *found; /* for each of the run's merged chunks */
    struct named *next;
    uint32_t wanted;
};

static enum fc_err take_if_found(struct fc_search_run *run, struct walking *walking, uint32_t doc)
{
    uint32_t chunk = doc >> FC_DOCS_CHUNK_BITS, low = doc % FC_DOCS_CHUNK;
    const size_t at = fc_run_chunk_position(run, chunk);
    if (at == run->merged_count || run->merged_chunks[at] != chunk ||
        !(walking->found[at].words[low / 64] >> low % 64 & 1))
        return FC_OK;
    walking->wanted--;
    return named_get(run, doc, walking->next++);
}

/* Reads the rows from `at` on, and appends them to `walk` if there is one. FC_E_BOUND: the matches
 * are too far away. */
static enum fc_err walk_rows(struct fc_search_run *run, struct fc_index_key at, struct walk *walk,
                             struct walking *walking)
{
    bool up = run->query->sort == FC_QUERY_NAME_UP;
    struct fc_kv_cursor *cursor = NULL;
    struct fc_span key = {0};
    enum fc_err err = fc_kv_cursor_open(run->txn, FC_TABLE_INDEX, &cursor);
    if (err != FC_OK)
        return err;
    for (uint32_t rows = 0; err == FC_OK && walking->wanted > 0; rows++) {
        err = rows < run->memory->names_walked_max ? step(cursor, up, &at, &key) : FC_E_BOUND;
        if (err != FC_OK)
            break;
        uint32_t doc = fc_get_be32(key.data + key.len - 4);
        if (walk && walk->count < NAMES_CACHED &&
            fc_list_room(walk->docs, walk->count, walk->cap)) {
            walk->docs[walk->count++] = doc;
            memcpy(walk->last.b, key.data, key.len);
            walk->last.len = key.len;
        } else {
            walk = NULL;
        }
        err = take_if_found(run, walking, doc);
    }
    fc_kv_cursor_close(cursor);
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err walk_merged(struct fc_search_run *run, struct selection *selection)
{
    const struct named *from = selection->last;
    bool up = selection->up;
    struct fc_index_key at = {.len = 1, .b = {up ? FC_INDEX_NAME : FC_INDEX_NAME + 1}};
    struct walk *walk = from ? NULL : walk_of(run, up);
    struct walking walking = {calloc(run->merged_count + 1, sizeof *walking.found),
                              selection->names, selection->wanted};
    enum fc_err err = walking.found ? FC_OK : FC_E_NOMEM;
    for (size_t i = 0; err == FC_OK && i < run->merged_count; i++)
        fc_docs_open(run->found, run->merged_chunks[i], &walking.found[i]);
    for (size_t i = 0; walk && i < walk->count && err == FC_OK && walking.wanted > 0; i++)
        err = take_if_found(run, &walking, walk->docs[i]);
    if (from) {
        at = fc_index_key_name(fc_span(from->name, from->len), from->doc);
    } else if (walk && walk->count > 0) {
        at = walk->last;
        at.b[at.len] = 0;
        at.len += up;
    }
    if (err == FC_OK)
        err = walk_rows(run, at, walk, &walking);
    selection->count = err == FC_OK ? (size_t)(walking.next - selection->names) : 0;
    free(walking.found);
    return err;
}

/* In ascending order the page may start at this position. For a deleted document, uses its former
 * name. */
static enum fc_err find_last(struct fc_search_run *run, const struct fc_name_cursor *cursor,
                             struct named *last)
{
    char folded[FC_INDEX_NAME_BYTES];
    struct fc_index_doc row;
    struct fc_span name = cursor->has_whole ? cursor->whole : fc_span(cursor->name, cursor->len);
    enum fc_err err =
        cursor->given && !cursor->has_whole ? fc_run_doc(run, cursor->doc, &row) : FC_E_MISSING;
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    name = err == FC_OK ? row.name : fc_span(folded, fc_fold(name, folded, sizeof folded));
    *last = (struct named){.doc = cursor->doc + (run->query->sort == FC_QUERY_NAME_UP),
                           .len = (uint8_t)name.len};
    memcpy(last->name, name.data, name.len);
    return FC_OK;
}

static enum fc_err select_pending(struct fc_search_run *run, struct selection *selection)
{
    struct fc_docs *pending = fc_docs_create();
    for (uint32_t i = 0; pending && i < run->pending_count; i++)
        if (fc_docs_has(run->found, run->pending[i].doc))
            fc_docs_add(pending, run->pending[i].doc);
    enum fc_err err = pending ? select_names(run, pending, selection) : FC_E_NOMEM;
    fc_docs_destroy(pending);
    return err;
}

/* Walks the name rows, and adds the documents whose names are still in pending rows. If a part has
 * few matches, or they are far away in the rows, it reads the names of all matches instead. */
enum fc_err fc_run_by_folded_name(struct fc_search_run *run, const struct fc_name_cursor *cursor,
                                  uint32_t wanted, struct fc_ranked *list, uint32_t *count)
{
    struct named place;
    struct selection selection = {.last = cursor->given ? &place : NULL,
                                  .up = run->query->sort == FC_QUERY_NAME_UP,
                                  .wanted = wanted};
    bool few = fc_docs_count(run->found) <= run->memory->names_read_max;
    *count = 0;
    if (wanted == 0)
        return FC_OK;
    selection.names = malloc((2 * (size_t)wanted + 1) * sizeof *selection.names);
    enum fc_err err = selection.names ? find_last(run, cursor, &place) : FC_E_NOMEM;
    if (err == FC_OK)
        err = few ? FC_E_BOUND : walk_merged(run, &selection);
    if (err == FC_OK)
        err = select_pending(run, &selection);
    else if (err == FC_E_BOUND)
        err = select_names(run, run->found, &selection);
    if (err == FC_OK) {
        trim(&selection);
        *count = (uint32_t)selection.count;
    }
    for (uint32_t i = 0; i < *count; i++)
        list[i] = (struct fc_ranked){0, selection.names[selection.up ? i : *count - 1 - i].doc};
    free(selection.names);
    return err;
}
