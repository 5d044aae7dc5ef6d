#include "node/ingest/publish/orphaned_sizes.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/ingest/publish/existing_entries.h"
#include "store/model/description/document.h"
#include "store/util/hash_map.h"

struct search {
    const struct fc_publisher *publisher;
    /* These map the hashes of keys to indexes of `sizes`. A service is also under its IRI. */
    struct fc_hash_map deleted, services;
    uint64_t *sizes; /* that remain, for each deleted key */
};

static void add_key(struct fc_hash_map *map, const char *key, size_t index)
{
    const struct fc_hash hash = fc_key_hash(fc_span_str(key));
    const struct fc_span name = fc_span(hash.b, sizeof hash.b);
    if (!fc_hash_map_get(map, name))
        (void)!fc_hash_map_add(map, name, &index, sizeof index);
}

/* Spares most entries the parser. A signed token has its text encoded, so it may have any word. */
static bool may_contain(struct fc_span content, const char *word)
{
    return fc_span_contains(content, word) || !fc_span_contains(content, "{");
}

static void add_if_service(struct search *search, const char *key, size_t index)
{
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    struct fc_buf content = {};
    struct fc_document document;
    if (fc_held_content_anywhere(search->publisher, &key_hash, &content) == FC_OK &&
        fc_document_read(fc_buf_span(&content), &document, nullptr) == FC_OK) {
        const bool is_service = strcmp(document.kind, "service") == 0 && !document.about.variant_of;
        if (is_service)
            add_key(&search->services, key, index);
        if (is_service && document.subject)
            add_key(&search->services, document.subject, index);
        fc_document_finish(&document);
    }
    fc_buf_finish(&content);
}

static enum fc_err count_size(void *ctx, const struct fc_message_entry *entry, enum fc_err held,
                              struct fc_span content)
{
    const struct search *search = ctx;
    const struct fc_hash *key_hash = &entry->entry.key_hash;
    struct fc_document document;
    if (held != FC_OK || !may_contain(content, "isVariantOf") ||
        fc_hash_map_get(&search->deleted, fc_span(key_hash->b, sizeof key_hash->b)) ||
        fc_document_read(content, &document, nullptr) != FC_OK)
        return FC_OK;
    if (document.about.variant_of) {
        const struct fc_hash hash = fc_key_hash(fc_span_str(document.about.variant_of));
        const size_t *index = fc_hash_map_get(&search->services, fc_span(hash.b, sizeof hash.b));
        if (index)
            search->sizes[*index]++;
    }
    fc_document_finish(&document);
    return FC_OK;
}

static enum fc_err count_restricted_size(void *ctx, const struct fc_message_entry *entry)
{
    const struct search *search = ctx;
    struct fc_buf content = {};
    const enum fc_err held =
        fc_held_content_anywhere(search->publisher, &entry->entry.key_hash, &content);
    const enum fc_err err = count_size(ctx, entry, held, fc_buf_span(&content));
    fc_buf_finish(&content);
    return err;
}

/* Returns the number of remaining sizes for each key, or NULL if memory runs out. The caller frees
 * it. The feed is read only if a service is among the keys. */
static uint64_t *count_sizes(const struct fc_publisher *publisher, char *const *keys, size_t count)
{
    struct search search = {.publisher = publisher, .sizes = calloc(count + 1, sizeof(uint64_t))};
    for (size_t i = 0; i < count && search.sizes; i++) {
        add_key(&search.deleted, keys[i], i);
        add_if_service(&search, keys[i], i);
    }
    if (search.services.table.count > 0) {
        const struct fc_client_documents public_entries = {
            .participant = &publisher->participant, .ctx = &search, .each = count_size};
        (void)!fc_client_documents(publisher->client, &public_entries);
        (void)!fc_held_for_others(publisher, count_restricted_size, &search);
        if (publisher->audience.group)
            (void)!fc_held_entries(publisher, count_restricted_size, &search);
    }
    fc_hash_map_finish(&search.deleted);
    fc_hash_map_finish(&search.services);
    return search.sizes;
}

bool fc_orphaned_sizes_remain(const struct fc_publisher *publisher, char *const *keys, size_t count)
{
    uint64_t *sizes = count_sizes(publisher, keys, count);
    bool remain = false;
    for (size_t i = 0; i < count && sizes; i++)
        remain = remain || sizes[i] > 0;
    free(sizes);
    return remain;
}

void fc_orphaned_sizes_warn(const struct fc_publisher *publisher, char *const *keys, size_t count)
{
    uint64_t *sizes = count_sizes(publisher, keys, count);
    for (size_t i = 0; i < count && sizes; i++)
        if (sizes[i] > 0)
            fc_report_warning(&publisher->reporter,
                              "warning: without the service %s, its remaining sizes (%" PRIu64
                              ") lose its law and sites: publish it again, or delete them too. "
                              "The search filter variant-of: with that key finds them",
                              keys[i], sizes[i]);
    free(sizes);
}
