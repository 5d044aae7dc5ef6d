/* Sorting by name in index order: by the first letters, without accents. */
#include <stdlib.h>
#include <string.h>

#include "store/base/list.h"
#include "store/search/read/by_name.h"

enum { NAMES_CACHED = 2 * 1024 * 1024 }; /* 8 MB for each direction */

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
    return up ? order >= 0 : order < 0;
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
static struct walk *walk_of(struct fc_run *run, bool up)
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
    struct fc_docs_bits *found; /* by chunk */
    struct named *next;
    uint32_t wanted;
};

static enum fc_err take_if_found(struct fc_run *run, struct walking *walking, uint32_t doc)
{
    uint32_t chunk = doc >> FC_DOCS_CHUNK_BITS, low = doc % FC_DOCS_CHUNK;
    if (chunk >= run->chunks || !(walking->found[chunk].words[low / 64] >> low % 64 & 1))
        return FC_OK;
    walking->wanted--;
    return named_get(run, doc, walking->next++);
}

/* Reads the rows from `at` on, and appends them to `walk` if there is one. */
static enum fc_err walk_rows(struct fc_run *run, struct fc_index_key at, struct walk *walk,
                             struct walking *walking)
{
    bool up = run->query->sort == FC_QUERY_NAME_UP;
    struct fc_kv_cursor *cursor = NULL;
    struct fc_span key = {0};
    enum fc_err err = fc_kv_cursor_open(run->txn, FC_TABLE_INDEX, &cursor);
    if (err != FC_OK)
        return err;
    while (err == FC_OK && walking->wanted > 0) {
        err = step(cursor, up, &at, &key);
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

static enum fc_err walk_merged(struct fc_run *run, const struct named *from, uint32_t wanted,
                               struct named *names, size_t *count)
{
    bool up = run->query->sort == FC_QUERY_NAME_UP;
    struct fc_index_key at = {.len = 1, .b = {up ? FC_INDEX_NAME : FC_INDEX_NAME + 1}};
    struct walk *walk = from ? NULL : walk_of(run, up);
    struct walking walking = {calloc(run->chunks + 1, sizeof *walking.found), names + *count,
                              wanted};
    enum fc_err err = walking.found ? FC_OK : FC_E_NOMEM;
    for (uint32_t chunk = 0; err == FC_OK && chunk < run->chunks; chunk++)
        fc_docs_open(run->found, chunk, &walking.found[chunk]);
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
    *count = (size_t)(walking.next - names);
    free(walking.found);
    return err;
}

/* In ascending order the page may start at this position. For a deleted document, uses its former
 * name. */
static enum fc_err find_last(struct fc_run *run, const struct fc_name_cursor *cursor,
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

/* Merges in the documents whose names are still in pending rows. If a part has few matches,
 * it reads all their names instead. */
enum fc_err fc_run_by_folded_name(struct fc_run *run, const struct fc_name_cursor *cursor,
                                  uint32_t wanted, struct fc_ranked *list, uint32_t *count)
{
    struct named place, *last = cursor->given ? &place : NULL;
    bool up = run->query->sort == FC_QUERY_NAME_UP;
    bool few = fc_docs_count(run->found) <= run->memory->names_read_max;
    struct fc_docs *waiting = fc_docs_copy(few ? run->found : NULL);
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
    if (err == FC_OK && !few)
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
