/* LMDB's on-disk page format, for the files here that read pages without the library: LMDB 0.9
 * (data version 1), with 64-bit words in native byte order. */
#ifndef FC_STORE_KV_LMDB_FORMAT_H
#define FC_STORE_KV_LMDB_FORMAT_H

#include <string.h>

#include "store/util/bytes.h"

enum { HEADER_BYTES = 16, DEPTH_MAX = 32 };
static constexpr uint64_t NO_PAGE = UINT64_MAX;

/* The next three structs are laid out as in the file. A branch or leaf page has this header, then a
 * 16-bit slot with the offset of each node, then free space, then the nodes. */
struct page_header {
    uint64_t number;
    uint16_t pad;
    uint16_t flags;
    union {
        struct {
            uint16_t lower; /* end of the slots */
            uint16_t upper; /* start of the nodes */
        } room;             /* the bounds of the free space */
        uint32_t pages;     /* in an overflow page: how many pages the value takes */
    } u;
};

enum { PAGE_BRANCH = 1, PAGE_LEAF = 2, PAGE_OVERFLOW = 4, PAGE_META = 8 };

/* In a leaf, `low` and `high` are the halves of the value's size. In a branch, `low`, `high` and
 * `flags` form the child's 48-bit page number. The key follows, and in a leaf the data. */
struct node_header {
    uint16_t low;
    uint16_t high;
    uint16_t flags;
    uint16_t key_len;
};

/* Node flags: the value is in overflow pages; the value is a struct table. */
enum { NODE_BIG = 1, NODE_TABLE = 2 };

/* Flags for a table's key order and value storage; higher bits are environment flags. */
enum { TABLE_KIND = 0x7f, TABLE_INTEGER_KEYS = 8 };

/* Describes one B+tree (LMDB's MDB_db). */
struct table {
    uint32_t pad; /* in a meta page's first table, the page size */
    uint16_t flags;
    uint16_t depth;
    uint64_t branches;
    uint64_t leaves;
    uint64_t overflows;
    uint64_t rows;
    uint64_t root;
};

static_assert(sizeof(struct page_header) == HEADER_BYTES && sizeof(struct node_header) == 8 &&
                  sizeof(struct table) == 48,
              "as in the file");

/* A decoded node. Its spans point into the page. */
struct node {
    struct fc_span key;
    uint16_t flags;
    uint64_t child;      /* only in a branch */
    uint32_t data_len;   /* only in a leaf */
    struct fc_span data; /* the data in the page: the value, or an overflow page number */
};

/* Decodes node `index` of a page, or returns FC_E_CORRUPT. The caller must have checked that the
 * node's slot lies within the page. */
static inline enum fc_err node_at(const uint8_t *page, uint32_t page_bytes,
                                  const struct page_header *header, unsigned index,
                                  struct node *node)
{
    uint16_t offset;
    struct node_header raw;
    memcpy(&offset, page + HEADER_BYTES + 2 * index, sizeof offset);
    if (offset % 2 || offset < header->u.room.upper || offset > page_bytes - sizeof raw)
        return FC_E_CORRUPT;
    memcpy(&raw, page + offset, sizeof raw);
    size_t remaining = page_bytes - offset - sizeof raw;
    if (raw.key_len > remaining)
        return FC_E_CORRUPT;

    node->key = fc_span(page + offset + sizeof raw, raw.key_len);
    node->flags = raw.flags;
    node->data_len = raw.low | (uint32_t)raw.high << 16;
    node->child = node->data_len | (uint64_t)raw.flags << 32;
    node->data = fc_span(nullptr, 0);
    if (header->flags == PAGE_BRANCH)
        return FC_OK;

    size_t inline_len = raw.flags & NODE_BIG ? sizeof(uint64_t) : node->data_len;
    if (raw.flags & ~(NODE_BIG | NODE_TABLE) || inline_len > remaining - raw.key_len)
        return FC_E_CORRUPT;
    node->data = fc_span(node->key.data + raw.key_len, inline_len);
    return FC_OK;
}

#endif
