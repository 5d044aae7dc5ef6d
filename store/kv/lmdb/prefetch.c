#include "store/kv/lmdb/prefetch.h"

#include <sys/mman.h>
#include <sys/resource.h>

#include "store/kv/lmdb/format.h"

enum {
    SAMPLE_ROWS = 4,      /* rows sampled to see whether the others need prefetching */
    DESCENTS_MAX = 512,   /* descents made in parallel */
    VALUE_PAGES_MAX = 16, /* of one value */
};

/* The state of one descent to a row. */
struct descent {
    uint64_t page;  /* the next page to read */
    uint32_t pages; /* how many pages to read there; 0 once finished */
};

/* Returns a descent that reads `pages` pages from `page` on. It is finished already if `pages` is 0
 * or the pages lie outside the map. */
static struct descent descent_at(const struct fc_lmdb_map *map, uint64_t page, uint64_t pages)
{
    pages = pages < VALUE_PAGES_MAX ? pages : VALUE_PAGES_MAX;
    bool is_in_map = page < map->pages && pages <= map->pages - page;
    return (struct descent){.page = page, .pages = is_in_map ? (uint32_t)pages : 0};
}

/* Finds the last node whose key is not greater than `key`, or else the first. Returns false if the
 * page is damaged. */
static bool find_node(const uint8_t *page, uint32_t page_bytes, const struct page_header *header,
                      struct fc_span key, struct node *node)
{
    /* The page header is followed by a two-byte slot for each node. `lower` is where the slots
     * end. */
    uint32_t lower = header->u.room.lower;
    if (lower < HEADER_BYTES + 2 || lower > page_bytes)
        return false;
    unsigned low = 0, high = (lower - HEADER_BYTES) / 2;
    while (high - low > 1) {
        unsigned middle = (low + high) / 2;
        if (node_at(page, page_bytes, header, middle, node) != FC_OK)
            return false;
        if (fc_span_cmp(node->key, key) <= 0)
            low = middle;
        else
            high = middle;
    }
    return node_at(page, page_bytes, header, low, node) == FC_OK;
}

/* Reads the current page of a descent, and returns what comes next: a child page, the value's
 * overflow pages, or nothing. */
static struct descent descend_one_level(const struct fc_lmdb_map *map, struct descent descent,
                                        struct fc_span key)
{
    const struct descent end = {};
    const uint8_t *page = map->data + descent.page * map->page_bytes;
    struct page_header header;
    struct node node;
    uint64_t overflow_page;

    memcpy(&header, page, sizeof header);
    bool is_tree_page = header.flags == PAGE_BRANCH || header.flags == PAGE_LEAF;
    if (!is_tree_page || !find_node(page, map->page_bytes, &header, key, &node))
        return end;
    if (header.flags == PAGE_BRANCH)
        return descent_at(map, node.child, 1);
    if (!(node.flags & NODE_BIG) || !fc_span_eq(node.key, key))
        return end;

    /* A large value lies in consecutive overflow pages, after a single page header. */
    memcpy(&overflow_page, node.data.data, sizeof overflow_page);
    const uint64_t last_byte = HEADER_BYTES + (uint64_t)node.data_len - 1;
    return descent_at(map, overflow_page, last_byte / map->page_bytes + 1);
}

/* This thread's major page faults. mincore(2) would answer without blocking, but systemd's system
 * call filter does not allow it. */
static long major_faults(void)
{
    struct rusage usage;
    return getrusage(RUSAGE_THREAD, &usage) == 0 ? usage.ru_majflt : 0;
}

/* Looks up SAMPLE_ROWS evenly spaced keys, and returns whether that had to wait for the disk. */
static bool sample_has_page_fault(const struct fc_lmdb_map *map, const struct table *table,
                                  const struct fc_kv_keys *keys)
{
    uint8_t key_buf[FC_KV_KEY_BYTES_MAX];
    long before = major_faults();
    for (size_t i = 0; i < SAMPLE_ROWS; i++) {
        const size_t index = (2 * i + 1) * keys->count / SAMPLE_ROWS / 2; /* middle of part i */
        struct fc_span key = keys->key(keys->ctx, index, key_buf);
        /* An empty key is skipped. */
        struct descent descent = descent_at(map, table->root, key.len > 0 ? 1 : 0);
        for (unsigned depth = 0; depth <= table->depth && descent.pages > 0; depth++)
            descent = descend_one_level(map, descent, key);
        if (major_faults() != before)
            return true;
    }
    return false;
}

/* Asks the kernel to start reading the next pages of each descent, without repeating the previous
 * descent's request. If the advice is ignored, only time is lost. */
static void request_pages(const struct fc_lmdb_map *map, const struct descent *descents,
                          size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (descents[i].pages > 0 && (i == 0 || descents[i].page != descents[i - 1].page))
            (void)madvise(map->data + descents[i].page * map->page_bytes,
                          (size_t)descents[i].pages * map->page_bytes, MADV_WILLNEED);
}

/* Descends to `count` rows, level by level. Values' overflow pages are requested, but not waited
 * for. */
static void prefetch_batch(const struct fc_lmdb_map *map, const struct table *table,
                           const struct fc_kv_keys *keys, size_t first, size_t count)
{
    uint8_t key_buf[FC_KV_KEY_BYTES_MAX];
    struct descent descents[DESCENTS_MAX];
    for (size_t i = 0; i < count; i++)
        descents[i] = descent_at(map, table->root, 1);
    for (unsigned depth = 0; depth < table->depth; depth++) {
        for (size_t i = 0; i < count; i++) {
            struct fc_span key = keys->key(keys->ctx, first + i, key_buf);
            bool is_active = key.len > 0 && descents[i].pages > 0;
            descents[i] = is_active ? descend_one_level(map, descents[i], key) : (struct descent){};
        }
        request_pages(map, descents, count);
    }
}

void fc_lmdb_prefetch(const struct fc_lmdb_map *map, struct fc_span table_row,
                      const struct fc_kv_keys *keys)
{
    struct table table;
    if (table_row.len != sizeof table || keys->count <= SAMPLE_ROWS)
        return;
    memcpy(&table, table_row.data, sizeof table);
    if (table.depth > DEPTH_MAX || !sample_has_page_fault(map, &table, keys))
        return;
    for (size_t first = 0; first < keys->count; first += DESCENTS_MAX)
        prefetch_batch(map, &table, keys, first,
                       keys->count - first < DESCENTS_MAX ? keys->count - first : DESCENTS_MAX);
}
