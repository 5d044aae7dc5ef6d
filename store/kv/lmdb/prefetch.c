#include "store/kv/lmdb/prefetch.h"

#include <sys/mman.h>
#include <sys/resource.h>

#include "store/kv/lmdb/format.h"

enum {
    TRIED = 4,            /* rows sampled to see whether the others need prefetching */
    WAYS_MAX = 512,       /* descents made in parallel */
    VALUE_PAGES_MAX = 16, /* of one value */
};

/* The state of one descent to a row. */
struct way {
    uint64_t page;
    uint32_t pages; /* 0: finished */
};

static struct way way_to(const struct fc_lmdb_map *map, uint64_t page, uint64_t pages)
{
    pages = pages < VALUE_PAGES_MAX ? pages : VALUE_PAGES_MAX;
    bool within = page < map->pages && pages <= map->pages - page;
    return (struct way){.page = page, .pages = within ? (uint32_t)pages : 0};
}

/* The last node whose key is not beyond `key`, else the first. */
static bool find_node(const uint8_t *page, uint32_t page_bytes, const struct page_header *header,
                      struct fc_span key, struct node *node)
{
    uint32_t lower = header->u.room.lower;
    if (lower < HEADER_BYTES + 2 || lower > page_bytes)
        return false;
    unsigned low = 0, high = (lower - HEADER_BYTES) / 2;
    while (high - low > 1) {
        unsigned middle = (low + high) / 2;
        if (node_at(page, page_bytes, header, middle, node) != FC_OK)
            return false;
        *(fc_span_cmp(node->key, key) <= 0 ? &low : &high) = middle;
    }
    return node_at(page, page_bytes, header, low, node) == FC_OK;
}

/* Touches the current page of a descent. */
static struct way step(const struct fc_lmdb_map *map, struct way way, struct fc_span key)
{
    const struct way end = {0};
    const uint8_t *page = map->data + way.page * map->page_bytes;
    struct page_header header;
    struct node node;
    uint64_t first;
    memcpy(&header, page, sizeof header);
    bool of_tree = header.flags == PAGE_BRANCH || header.flags == PAGE_LEAF;
    if (!of_tree || !find_node(page, map->page_bytes, &header, key, &node))
        return end;
    if (header.flags == PAGE_BRANCH)
        return way_to(map, node.child, 1);
    if (!(node.flags & NODE_BIG) || !fc_span_eq(node.key, key))
        return end;
    memcpy(&first, node.data.data, sizeof first);
    return way_to(map, first, (HEADER_BYTES + (uint64_t)node.data_len - 1) / map->page_bytes + 1);
}

/* This thread's major page faults. mincore(2) would answer without blocking, but systemd's system
 * call filter does not allow it. */
static long waits(void)
{
    struct rusage usage;
    return getrusage(RUSAGE_THREAD, &usage) == 0 ? usage.ru_majflt : 0;
}

static bool some_are_out(const struct fc_lmdb_map *map, const struct table *table,
                         const struct fc_kv_keys *keys)
{
    uint8_t room[FC_KV_KEY_BYTES_MAX];
    long before = waits();
    for (size_t i = 0; i < TRIED; i++) {
        struct fc_span key = keys->key(keys->ctx, (2 * i + 1) * keys->count / TRIED / 2, room);
        struct way way = way_to(map, table->root, key.len > 0);
        for (unsigned depth = 0; depth <= table->depth && way.pages > 0; depth++)
            way = step(map, way, key);
        if (waits() != before)
            return true;
    }
    return false;
}

/* If the advice is ignored, only time is lost. */
static void ask(const struct fc_lmdb_map *map, const struct way *ways, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (ways[i].pages > 0 && (i == 0 || ways[i].page != ways[i - 1].page))
            (void)madvise(map->data + ways[i].page * map->page_bytes,
                          (size_t)ways[i].pages * map->page_bytes, MADV_WILLNEED);
}

/* Values are requested asynchronously. */
static void go_down(const struct fc_lmdb_map *map, const struct table *table,
                    const struct fc_kv_keys *keys, size_t first, size_t count)
{
    uint8_t room[FC_KV_KEY_BYTES_MAX];
    struct way ways[WAYS_MAX];
    for (size_t i = 0; i < count; i++)
        ways[i] = way_to(map, table->root, 1);
    for (unsigned depth = 0; depth < table->depth; depth++) {
        for (size_t i = 0; i < count; i++) {
            struct fc_span key = keys->key(keys->ctx, first + i, room);
            bool goes_on = key.len > 0 && ways[i].pages > 0;
            ways[i] = goes_on ? step(map, ways[i], key) : (struct way){0};
        }
        ask(map, ways, count);
    }
}

void fc_lmdb_prefetch(const struct fc_lmdb_map *map, struct fc_span row,
                      const struct fc_kv_keys *keys)
{
    struct table table;
    if (row.len != sizeof table || keys->count <= TRIED)
        return;
    memcpy(&table, row.data, sizeof table);
    if (table.depth > DEPTH_MAX || !some_are_out(map, &table, keys))
        return;
    for (size_t first = 0; first < keys->count; first += WAYS_MAX)
        go_down(map, &table, keys, first,
                keys->count - first < WAYS_MAX ? keys->count - first : WAYS_MAX);
}
