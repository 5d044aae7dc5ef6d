#include "node/http/interop/asset_index.h"

#include <stdlib.h>
#include <string.h>

#include "node/http/interop/name_index.h"
#include "store/base/list.h"
#include "store/description/document.h"

struct fc_asset_index {
    struct fc_name_index *names; /* prefixes of both hashes */
};

enum fc_err fc_asset_index_create(struct fc_asset_index **out)
{
    struct fc_asset_index *index = calloc(1, sizeof *index);
    enum fc_err err = index ? fc_name_index_create(&index->names) : FC_E_NOMEM;
    if (err != FC_OK) {
        free(index);
        index = NULL;
    }
    *out = index;
    return err;
}

void fc_asset_index_destroy(struct fc_asset_index *index)
{
    if (index) {
        fc_name_index_destroy(index->names);
        free(index);
    }
}

/* -- names ------------------------------------------------------------------------------------- */

static uint64_t hash_name(const struct fc_hash *sha256)
{
    return fc_get_be64(sha256->b);
}

static uint64_t subject_name(struct fc_span subject)
{
    struct fc_hash hash = fc_hash("fedcat.subject.1", subject);
    return fc_get_be64(hash.b);
}

/* Whether a document has this subject but is stored under another key. */
static bool is_about(struct fc_span content, const struct fc_hash *key_hash, struct fc_span subject)
{
    struct fc_document document;
    struct fc_hash own = fc_key_hash(subject);
    if (fc_hash_eq(&own, key_hash) || fc_document_index(content, &document, NULL, NULL) != FC_OK) {
        return false;
    }
    bool same = document.subject && fc_span_eq(fc_span_str(document.subject), subject);
    fc_document_finish(&document);
    return same;
}

static enum fc_err add_names(void *ctx, struct fc_name_index *names,
                             const struct fc_hash *participant, const struct fc_entry *entry,
                             struct fc_span content)
{
    struct fc_hash sha = fc_sha256(content);
    struct fc_document document;
    (void)ctx;
    (void)participant;
    enum fc_err err = fc_name_index_add(names, hash_name(&sha), &entry->key_hash);
    if (err == FC_OK && fc_document_index(content, &document, NULL, NULL) == FC_OK) {
        struct fc_span subject = fc_span_str(document.subject ? document.subject : "");
        if (subject.len > 0 && !fc_span_eq(subject, entry->key)) {
            err = fc_name_index_add(names, subject_name(subject), &entry->key_hash);
        }
        fc_document_finish(&document);
    }
    return err;
}

enum fc_err fc_asset_index_update(struct fc_asset_index *index, struct fc_replica *replica,
                                  uint64_t until_us)
{
    return fc_name_index_update(index->names, replica, until_us, add_names, NULL);
}

size_t fc_asset_index_names(struct fc_asset_index *index)
{
    return fc_name_index_count(index->names);
}

/* -- look-up ----------------------------------------------------------------------------------- */

static int compare(const void *a, const void *b)
{
    const struct fc_named *left = a, *right = b;
    int order = fc_hash_cmp(&left->participant, &right->participant);
    return order ? order : (left->key > right->key) - (left->key < right->key);
}

/* Collects the entries that have had this name, possibly with duplicates. */
static enum fc_err gather(struct fc_asset_index *index, uint64_t name,
                          const struct fc_hash *participant, struct fc_named **list, size_t *count)
{
    struct fc_named named;
    size_t cap = 0;
    for (uint32_t at = 0; fc_name_index_next(index->names, name, &at, &named);) {
        if (participant && !fc_hash_eq(participant, &named.participant)) {
            continue;
        }
        if (!fc_list_room(*list, *count, cap)) {
            return FC_E_NOMEM;
        }
        (*list)[(*count)++] = named;
    }
    return FC_OK;
}

struct finding {
    struct fc_replica *replica;
    const struct fc_hash *sha256; /* NULL: match by subject */
    struct fc_span subject;
    unsigned found;
    fc_asset_found *each;
    void *ctx;
};

static enum fc_err check(void *ctx, const struct fc_hash *participant, const struct fc_entry *entry)
{
    struct finding *finding = ctx;
    struct fc_buf content = {0};
    enum fc_err err = fc_replica_content(finding->replica, participant, &entry->key_hash, &content);
    if (err == FC_OK) {
        struct fc_hash sha = fc_sha256(fc_buf_span(&content));
        bool fits = finding->sha256
                        ? fc_hash_eq(&sha, finding->sha256)
                        : is_about(fc_buf_span(&content), &entry->key_hash, finding->subject);
        if (fits && ++finding->found > FC_ASSETS_FOUND_MAX) {
            err = FC_E_BOUND;
        } else if (fits) {
            err = finding->each(finding->ctx, participant, entry);
        }
    } else if (err == FC_E_MISSING || err == FC_E_WITHHELD || err == FC_E_CORRUPT) {
        err = FC_OK; /* it has no content to check */
    }
    fc_buf_finish(&content);
    return err;
}

static enum fc_err find(struct fc_asset_index *index, uint64_t name,
                        const struct fc_hash *participant, struct finding *finding)
{
    struct fc_named *list = NULL;
    size_t count = 0;
    enum fc_err err = gather(index, name, participant, &list, &count);
    if (count > 0) {
        qsort(list, count, sizeof *list, compare);
    }
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        if (i == 0 || compare(&list[i - 1], &list[i]) != 0) {
            err = fc_named_read(finding->replica, &list[i], check, finding);
        }
    }
    free(list);
    return err;
}

enum fc_err fc_asset_index_hash(struct fc_asset_index *index, struct fc_replica *replica,
                                const struct fc_hash *sha256, fc_asset_found *each, void *ctx)
{
    return fc_asset_index_hash_in(index, replica, sha256, NULL, each, ctx);
}

enum fc_err fc_asset_index_hash_in(struct fc_asset_index *index, struct fc_replica *replica,
                                   const struct fc_hash *sha256, const struct fc_hash *participant,
                                   fc_asset_found *each, void *ctx)
{
    struct finding finding = {.replica = replica, .sha256 = sha256, .each = each, .ctx = ctx};
    return find(index, hash_name(sha256), participant, &finding);
}

enum fc_err fc_asset_index_subject(struct fc_asset_index *index, struct fc_replica *replica,
                                   struct fc_span subject, const struct fc_hash *participant,
                                   fc_asset_found *each, void *ctx)
{
    struct finding finding = {.replica = replica, .subject = subject, .each = each, .ctx = ctx};
    return find(index, subject_name(subject), participant, &finding);
}
