/* The file is a series of records, and then a checksum that also covers the program's version. A
 * record is a fingerprint, the length of a compressed document, and that document. */
#include "node/formats/lists/row_cache.h"

#include <stdlib.h>

#include "store/util/content.h"
#include "store/util/hash_map.h"
#include "store/util/os/file.h"

enum {
    FILE_BYTES_MAX = 512 * 1024 * 1024,
    HASH_BYTES = sizeof(struct fc_hash),
    HEAD_BYTES = HASH_BYTES + 4
};

struct fc_row_cache {
    char *path;
    struct fc_codec *codec;
    struct fc_buf loaded, kept, document;
    struct fc_hash_map records; /* from a fingerprint to the struct fc_span of its record */
    bool is_extended;
};

static struct fc_hash checksum(struct fc_span records)
{
    return fc_hash2("fedcat.rows.1", fc_span_str(FEDCAT_VERSION), records);
}

static void index_records(struct fc_row_cache *cache)
{
    if (cache->loaded.len < HASH_BYTES)
        return;
    struct fc_span rest = fc_span(cache->loaded.data, cache->loaded.len - HASH_BYTES);
    if (memcmp(checksum(rest).b, rest.data + rest.len, HASH_BYTES) != 0)
        return;
    while (rest.len >= HEAD_BYTES) {
        const struct fc_span key = fc_span(rest.data, HASH_BYTES);
        const struct fc_span record =
            fc_span(rest.data, (size_t)HEAD_BYTES + fc_get_be32(rest.data + HASH_BYTES));
        if (record.len > rest.len || fc_hash_map_get(&cache->records, key) ||
            fc_hash_map_add(&cache->records, key, &record, sizeof record) != FC_OK)
            return;
        rest = fc_span(rest.data + record.len, rest.len - record.len);
    }
}

struct fc_row_cache *fc_row_cache_open(const char *path)
{
    struct fc_row_cache *cache = calloc(1, sizeof *cache);
    if (cache)
        cache->path = strdup(path);
    if (!cache || !cache->path || fc_codec_create(&cache->codec) != FC_OK) {
        fc_row_cache_close(cache, false);
        return nullptr;
    }
    if (fc_file_read(path, FILE_BYTES_MAX, &cache->loaded) == FC_OK)
        index_records(cache);
    return cache;
}

void fc_row_cache_close(struct fc_row_cache *cache, bool saves)
{
    if (!cache)
        return;
    if (saves && (cache->is_extended || cache->kept.len + HASH_BYTES != cache->loaded.len)) {
        const struct fc_hash sum = checksum(fc_buf_span(&cache->kept));
        fc_buf_append(&cache->kept, sum.b, HASH_BYTES);
        if (!cache->kept.failed)
            (void)!fc_file_write(cache->path, fc_buf_span(&cache->kept), 0600, false);
    }
    fc_hash_map_finish(&cache->records);
    fc_buf_finish(&cache->loaded);
    fc_buf_finish(&cache->kept);
    fc_buf_finish(&cache->document);
    fc_codec_destroy(cache->codec);
    free(cache->path);
    free(cache);
}

struct fc_span fc_row_cache_find(struct fc_row_cache *cache, const struct fc_hash *fingerprint)
{
    const void *found = fc_hash_map_get(&cache->records, fc_span(fingerprint->b, HASH_BYTES));
    struct fc_span record;
    if (!found)
        return (struct fc_span){};
    memcpy(&record, found, sizeof record);
    fc_buf_clear(&cache->document);
    if (fc_content_unpack(cache->codec, fc_span(record.data + HEAD_BYTES, record.len - HEAD_BYTES),
                          FC_CONTENT_BYTES_MAX, &cache->document) != FC_OK)
        return (struct fc_span){};
    fc_buf_append(&cache->kept, record.data, record.len);
    return fc_buf_span(&cache->document);
}

void fc_row_cache_add(struct fc_row_cache *cache, const struct fc_hash *fingerprint,
                      struct fc_span document)
{
    uint8_t length[4];
    fc_buf_clear(&cache->document);
    if (fc_content_pack(cache->codec, document, &cache->document) != FC_OK)
        return;
    fc_put_be32(length, (uint32_t)cache->document.len);
    fc_buf_append(&cache->kept, fingerprint->b, HASH_BYTES);
    fc_buf_append(&cache->kept, length, sizeof length);
    fc_buf_append(&cache->kept, cache->document.data, cache->document.len);
    cache->is_extended = true;
}
