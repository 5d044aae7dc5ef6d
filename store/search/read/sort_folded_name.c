/* Sorts matches by the names that the index stores, which are truncated and "folded": in lower case
 * and without accents. This is for results that are too large for a proper collation. The
 * interface is in sort_by_name.h. There are two ways to find a page of results:
 * - Walking: the FC_INDEX_NAME rows are already in that order, because each key holds a name
 *   followed by a four-byte document number. They are read from the start of the page until enough
 *   matches (`run->found`) have appeared. A new, "pending" document has no such row until it is
 *   "merged" into the index, so pending matches are added afterwards.
 * - Selecting: the name of every match is read, and those nearest to the start of the page are
 *   kept. This is used if there are few matches, or if the walk passes too many rows. */
#include <stdlib.h>
#include <string.h>

#include "store/search/read/sort_by_name.h"
#include "store/util/list.h"

enum {
    CACHED_ROWS_MAX = 2 * 1024 * 1024, /* 8 MB for each direction */
    SAMPLE_ONE_IN = 256,
};

struct named_doc {
    uint32_t doc;
    uint8_t len;
    uint8_t name[FC_INDEX_NAME_BYTES];
};

static int compare_named(const void *a, const void *b)
{
    const struct named_doc *left = a, *right = b;
    int order = fc_span_cmp(fc_span(left->name, left->len), fc_span(right->name, right->len));
    return order ? order : (left->doc > right->doc) - (left->doc < right->doc);
}

static enum fc_err read_named_doc(struct fc_search_run *run, uint32_t doc, struct named_doc *out)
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

/* The start itself is included in ascending order, and excluded in descending order. */
static bool is_past_start(const struct named_doc *start, const struct named_doc *named,
                          bool ascending)
{
    if (!start)
        return true;
    int order = compare_named(named, start);
    return ascending ? order >= 0 : order < 0;
}

/* The names nearest to the start of the page, among those seen so far. Candidates are appended
 * unsorted. Whenever there are more than twice `wanted`, they are sorted and trimmed to the best
 * `wanted`. */
struct selection {
    const struct named_doc *start; /* of the page; NULL for the first page */
    bool ascending;
    uint32_t wanted;
    struct named_doc *names; /* with capacity for twice `wanted`, and one more */
    size_t count;
    /* Whether names have been dropped. If so, the first `wanted` names are sorted, and a new name
     * is added only if it beats the worst of them. */
    bool trimmed;
};

/* Sorts the names in ascending order, and drops those that cannot be on the page. */
static void trim_selection(struct selection *selection)
{
    qsort(selection->names, selection->count, sizeof *selection->names, compare_named);
    if (selection->count <= selection->wanted)
        return;
    if (!selection->ascending)
        memmove(selection->names, selection->names + selection->count - selection->wanted,
                selection->wanted * sizeof *selection->names);
    selection->count = selection->wanted;
    selection->trimmed = true;
}

/* Appends a document to the selection, unless it precedes the page or cannot beat the worst name
 * kept at the last trim. */
static void consider_doc(struct selection *selection, uint32_t doc, struct fc_span name)
{
    struct named_doc *named = &selection->names[selection->count];
    if (selection->trimmed) {
        const struct named_doc *worst =
            &selection->names[selection->ascending ? selection->wanted - 1 : 0];
        int order = fc_span_cmp(name, fc_span(worst->name, worst->len));
        if (order == 0)
            order = doc < worst->doc ? -1 : 1;
        if (selection->ascending ? order > 0 : order < 0)
            return;
    }

    named->doc = doc;
    named->len = (uint8_t)name.len;
    memcpy(named->name, name.data, name.len);
    if (is_past_start(selection->start, named, selection->ascending))
        selection->count++;
    if (selection->count > 2 * (size_t)selection->wanted)
        trim_selection(selection);
}

/* Offers the names of all `docs` to the selection, in two passes. The first pass takes a sample,
 * which gives the selection a good threshold for rejecting names. The second takes the rest.
 * Without the sample, documents that were added in order of name could each beat all earlier ones,
 * and all would have to be sorted. */
static enum fc_err select_names(struct fc_search_run *run, const struct fc_docs *docs,
                                struct selection *selection)
{
    size_t total = (size_t)fc_docs_count(docs);
    uint32_t *list = malloc((total + 1) * sizeof *list), row_number = UINT32_MAX;
    struct fc_span row = {};
    struct fc_index_doc location;
    if (!list)
        return FC_E_NOMEM;
    total = fc_docs_up(docs, 0, list, total);

    enum fc_err err = FC_OK;
    for (unsigned pass = 0; pass < 2; pass++) {
        for (size_t i = 0; i < total && err == FC_OK; i++) {
            uint32_t doc = list[i];
            const unsigned doc_pass = i % SAMPLE_ONE_IN == 0 ? 0 : 1;
            if (doc_pass != pass)
                continue;
            /* One index row holds the records of FC_DOC_PAGE consecutive documents. */
            if (doc / FC_DOC_PAGE != row_number)
                err = fc_run_row(run, doc, &row);
            if (err == FC_OK)
                err = fc_index_doc_parse(row, doc, &location);
            row_number = doc / FC_DOC_PAGE;
            if (err == FC_OK)
                consider_doc(selection, doc, location.name);
        }
    }
    free(list);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

/* Moves the cursor to the next name row, and sets `*row` to its key. Returns FC_E_MISSING after the
 * last one. `at` holds the position between calls:
 * - Ascending, the first call finds the first row from `at` on, and empties `at`. Later calls
 *   simply step forwards.
 * - Descending, each call finds the last row before `at`, and stores its key in `at`. */
static enum fc_err next_name_row(struct fc_kv_cursor *cursor, bool ascending,
                                 struct fc_index_key *at, struct fc_span *row)
{
    enum { KEY_BYTES_MIN = 6 }; /* with an empty name */
    struct fc_span key, value;
    enum fc_err err;
    if (at->len == 0)
        err = fc_kv_next(cursor, &key, &value);
    else if (ascending)
        err = fc_kv_seek(cursor, fc_index_span(at), &key, &value);
    else
        err = fc_kv_seek_before(cursor, fc_index_span(at), &key, &value);
    if (err != FC_OK)
        return err;
    if (key.len < KEY_BYTES_MIN || key.len >= sizeof at->b || key.data[0] != FC_INDEX_NAME)
        return FC_E_MISSING;

    at->len = ascending ? 0 : key.len;
    if (!ascending)
        memcpy(at->b, key.data, key.len);
    *row = key;
    return FC_OK;
}

/* The document numbers of the name rows, in order from one end, as far as any search of this commit
 * has walked. A search's first match may be far from that end, and testing a cached number costs a
 * twentieth of reading its row. */
struct cached_walk {
    uint64_t commit; /* 0 if nothing is cached */
    uint32_t *docs;
    size_t count, cap;
    struct fc_index_key last; /* the row of the last of `docs` */
};

struct fc_name_walks {
    struct cached_walk by_direction[2]; /* descending, ascending */
};

void fc_name_walks_destroy(struct fc_name_walks *walks)
{
    if (walks) {
        free(walks->by_direction[0].docs);
        free(walks->by_direction[1].docs);
        free(walks);
    }
}

/* Returns the cache for one direction, emptied if it was of another commit. Returns NULL if out of
 * memory, or if the data may still change; the commit number `run->number` is then 0. */
static struct cached_walk *get_cached_walk(struct fc_search_run *run, bool ascending)
{
    struct fc_query_memory *memory = run->memory;
    if (run->number != 0 && !memory->walks)
        memory->walks = calloc(1, sizeof *memory->walks);
    if (run->number == 0 || !memory->walks)
        return nullptr;
    struct cached_walk *walk = &memory->walks->by_direction[ascending];
    if (walk->commit != run->number)
        walk->count = 0;
    walk->commit = run->number;
    return walk;
}

/* Collects the matches among the documents that a walk passes. */
struct collector {
    /* The matches as plain bitmaps, one for each element of `run->merged_chunks`. A chunk is a
     * range of 65,536 document numbers. */
    struct fc_docs_bits *found;
    struct named_doc *next; /* where the next match is written */
    uint32_t wanted;        /* how many are still needed */
};

static enum fc_err collect_if_match(struct fc_search_run *run, struct collector *collector,
                                    uint32_t doc)
{
    uint32_t chunk = doc >> FC_DOCS_CHUNK_BITS, low = doc % FC_DOCS_CHUNK;
    const size_t at = fc_run_chunk_position(run, chunk);
    if (at == run->merged_count || run->merged_chunks[at] != chunk)
        return FC_OK;
    const bool is_match = (collector->found[at].words[low / 64] >> (low % 64)) & 1;
    if (!is_match)
        return FC_OK;
    collector->wanted--;
    return read_named_doc(run, doc, collector->next++);
}

/* Walks the name rows, starting at `at`, until the collector has enough matches. Appends each row's
 * document to the cache `walk`, unless that is NULL. Returns FC_E_BOUND if it reaches the limit on
 * rows first. */
static enum fc_err walk_rows(struct fc_search_run *run, struct fc_index_key at,
                             struct cached_walk *walk, struct collector *collector)
{
    bool ascending = run->query->sort == FC_QUERY_NAME_UP;
    struct fc_kv_cursor *cursor = nullptr;
    struct fc_span key = {};
    enum fc_err err = fc_kv_cursor_open(run->txn, FC_TABLE_INDEX, &cursor);
    if (err != FC_OK)
        return err;
    for (uint32_t rows = 0; err == FC_OK && collector->wanted > 0; rows++) {
        if (rows < run->memory->names_walked_max)
            err = next_name_row(cursor, ascending, &at, &key);
        else
            err = FC_E_BOUND;
        if (err != FC_OK)
            break;
        uint32_t doc = fc_get_be32(key.data + key.len - 4);
        if (walk && walk->count < CACHED_ROWS_MAX &&
            fc_list_room(walk->docs, walk->count, walk->cap)) {
            walk->docs[walk->count++] = doc;
            memcpy(walk->last.b, key.data, key.len);
            walk->last.len = key.len;
        } else {
            walk = nullptr; /* stop caching, so that the cached rows have no gap */
        }
        err = collect_if_match(run, collector, doc);
    }
    fc_kv_cursor_close(cursor);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Fills the selection with the page's merged documents, by walking. For the first page, it tests
 * the cached numbers first, and continues in the store where they end. A later page starts at its
 * cursor, and does not use the cache. */
static enum fc_err walk_merged(struct fc_search_run *run, struct selection *selection)
{
    const struct named_doc *from = selection->start;
    bool ascending = selection->ascending;
    /* By default, start before all name rows or, if descending, after them. */
    struct fc_index_key at = {.len = 1, .b = {ascending ? FC_INDEX_NAME : FC_INDEX_NAME + 1}};
    struct cached_walk *walk = from ? nullptr : get_cached_walk(run, ascending);
    struct collector collector = {calloc(run->merged_count + 1, sizeof *collector.found),
                                  selection->names, selection->wanted};
    enum fc_err err = collector.found ? FC_OK : FC_E_NOMEM;

    /* Expand the matches into bitmaps, which are faster to test. */
    for (size_t i = 0; err == FC_OK && i < run->merged_count; i++)
        fc_docs_open(run->found, run->merged_chunks[i], &collector.found[i]);

    /* Test the cached documents before reading any rows. */
    for (size_t i = 0; walk && i < walk->count && err == FC_OK && collector.wanted > 0; i++)
        err = collect_if_match(run, &collector, walk->docs[i]);

    /* Choose the row at which to start reading. */
    if (from) {
        at = fc_index_key_name(fc_span(from->name, from->len), from->doc);
    } else if (walk && walk->count > 0) {
        at = walk->last;
        if (ascending)
            at.b[at.len++] = 0; /* the smallest key after the last cached row */
    }
    if (err == FC_OK)
        err = walk_rows(run, at, walk, &collector);
    selection->count = err == FC_OK ? (size_t)(collector.next - selection->names) : 0;
    free(collector.found);
    return err;
}

/* Converts the cursor to a start for is_past_start. If its document was deleted, the name in the
 * cursor is used. */
static enum fc_err find_page_start(struct fc_search_run *run, const struct fc_name_cursor *cursor,
                                   struct named_doc *start)
{
    char folded[FC_INDEX_NAME_BYTES];
    struct fc_index_doc row;
    /* Use the indexed name of the cursor's document if possible. Otherwise `err` is FC_E_MISSING,
     * and the name that the cursor carries is folded instead. */
    struct fc_span name =
        cursor->has_full_name ? cursor->whole : fc_span(cursor->name, cursor->len);
    enum fc_err err = FC_E_MISSING;
    if (cursor->given && !cursor->has_full_name)
        err = fc_run_doc(run, cursor->doc, &row);
    if (err == FC_OK)
        name = row.name;
    else if (err == FC_E_MISSING)
        name = fc_span(folded, fc_fold(name, folded, sizeof folded));
    else
        return err;

    *start = (struct named_doc){.doc = cursor->doc, .len = (uint8_t)name.len};
    /* An ascending start is inclusive, so step past the cursor's own document. */
    if (run->query->sort == FC_QUERY_NAME_UP)
        start->doc++;
    memcpy(start->name, name.data, name.len);
    return FC_OK;
}

static enum fc_err select_pending(struct fc_search_run *run, struct selection *selection)
{
    struct fc_docs *pending = fc_docs_create();
    if (!pending)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < run->pending_count; i++)
        if (fc_docs_has(run->found, run->pending[i].doc))
            fc_docs_add(pending, run->pending[i].doc);
    enum fc_err err = select_names(run, pending, selection);
    fc_docs_destroy(pending);
    return err;
}

/* Walks the name rows, and then adds the pending matches. If there are few matches, or the walk
 * gives up with FC_E_BOUND, it reads the names of all matches instead. */
enum fc_err fc_run_by_folded_name(struct fc_search_run *run, const struct fc_name_cursor *cursor,
                                  uint32_t wanted, struct fc_ranked *list, uint32_t *count)
{
    struct named_doc start;
    struct selection selection = {.start = cursor->given ? &start : nullptr,
                                  .ascending = run->query->sort == FC_QUERY_NAME_UP,
                                  .wanted = wanted};
    bool has_few_matches = fc_docs_count(run->found) <= run->memory->names_read_max;
    *count = 0;
    if (wanted == 0)
        return FC_OK;
    selection.names = malloc((2 * (size_t)wanted + 1) * sizeof *selection.names);
    if (!selection.names)
        return FC_E_NOMEM;

    enum fc_err err = find_page_start(run, cursor, &start);
    if (err == FC_OK && has_few_matches) {
        err = select_names(run, run->found, &selection);
    } else if (err == FC_OK) {
        err = walk_merged(run, &selection);
        if (err == FC_OK)
            err = select_pending(run, &selection);
        else if (err == FC_E_BOUND)
            err = select_names(run, run->found, &selection);
    }

    if (err == FC_OK) {
        trim_selection(&selection);
        *count = (uint32_t)selection.count;
    }
    for (uint32_t i = 0; i < *count; i++)
        list[i] =
            (struct fc_ranked){0, selection.names[selection.ascending ? i : *count - 1 - i].doc};
    free(selection.names);
    return err;
}
