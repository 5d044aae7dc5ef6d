/* A row says: "the entry with this key, signed in this feed version, was built from statements with
 * this hash". Any change to the entry gives it a new version, which invalidates the row.
 *
 * An import first scans the feed into `in_feed`, and adopts the stored rows whose version still
 * matches. While it publishes, the hashes of new documents go to `publishing`, and the sending
 * thread adds their versions to `versions`. Saving joins those two lists, and merges the result
 * with `in_feed`. */
#include "node/ingest/import/import_cache.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/ingest/publish/existing_entries.h"
#include "store/util/os/file.h"
#include "store/util/os/spill.h"

struct short_hash {
    uint8_t b[16]; /* a truncated hash */
};

/* The file is a 32-byte header, followed by these rows in order of key. */
struct row {
    struct short_hash key;
    fc_version version;           /* of the entry with this document; 0: none */
    struct short_hash statements; /* zero: unknown */
    uint64_t work;                /* the cost of building the document */
};

static_assert(sizeof(struct row) == 48, "a row has no padding");

struct rows {
    struct row *list;
    size_t count, cap;
};

struct fc_harvest_memory {
    char *folder, *path;
    struct fc_hash header;       /* identifies the feed and the document format */
    struct fc_spill_text stored; /* the file, until the feed has been scanned */
    struct rows in_feed;         /* one per entry, sorted by key */
    struct rows publishing;      /* the documents being published, without their versions */
    struct rows versions;        /* the versions in which they were signed */
    bool dirty;                  /* there are changes to save */
};

static struct short_hash shorten(const struct fc_hash *hash)
{
    struct short_hash name;
    memcpy(name.b, hash->b, sizeof name.b);
    return name;
}

static int by_key(const void *a, const void *b)
{
    return memcmp(((const struct row *)a)->key.b, ((const struct row *)b)->key.b,
                  sizeof(struct short_hash));
}

static enum fc_err add_row(struct rows *rows, const struct row *row)
{
    if (!fc_spill_room(rows->list, rows->count, rows->cap))
        return FC_E_NOMEM;
    rows->list[rows->count++] = *row;
    return FC_OK;
}

static void sort_rows(struct rows *rows)
{
    size_t i = 1;
    while (i < rows->count && by_key(&rows->list[i - 1], &rows->list[i]) <= 0)
        i++;
    if (i < rows->count)
        qsort(rows->list, rows->count, sizeof *rows->list, by_key);
}

static struct row *find_row(const struct rows *rows, const struct fc_hash *key_hash)
{
    const struct row wanted = {.key = shorten(key_hash)};
    return rows->count ? bsearch(&wanted, rows->list, rows->count, sizeof wanted, by_key) : nullptr;
}

/* -- the file ---------------------------------------------------------------------------------- */

enum fc_err fc_harvest_memory_open(const struct fc_home *home, const struct fc_hash *participant,
                                   struct fc_harvest_memory **out)
{
    static const char format[] = FEDCAT_VERSION " " FC_DCAT_DOCUMENTS;
    char name[80] = "imports/";
    struct fc_harvest_memory *cache = calloc(1, sizeof *cache);
    *out = cache;
    if (!cache)
        return FC_E_NOMEM;

    fc_hex(participant->b, sizeof participant->b, name + strlen(name));
    cache->header = fc_hash2("fedcat.imports.1", fc_span(participant->b, sizeof participant->b),
                             fc_span(format, sizeof format));
    cache->folder = fc_home_path(home, "imports");
    cache->path = fc_home_path(home, name);
    enum fc_err err = FC_E_NOMEM;
    if (cache->folder && cache->path)
        err = fc_spill_text_load(&cache->stored, cache->path);
    if (err == FC_E_NOMEM) {
        fc_harvest_memory_close(cache);
        *out = nullptr;
        return err;
    }

    /* Ignore a file that is not this header followed by whole rows. */
    if (err != FC_OK || cache->stored.len % sizeof(struct row) != sizeof cache->header ||
        memcmp(cache->stored.bytes, &cache->header, sizeof cache->header) != 0)
        fc_spill_text_finish(&cache->stored);
    return FC_OK;
}

static void free_rows(struct rows *rows)
{
    fc_spill_free(rows->list, rows->cap * sizeof *rows->list);
}

void fc_harvest_memory_close(struct fc_harvest_memory *cache)
{
    if (!cache)
        return;
    fc_spill_text_finish(&cache->stored);
    free_rows(&cache->in_feed);
    free_rows(&cache->publishing);
    free_rows(&cache->versions);
    free(cache->folder);
    free(cache->path);
    free(cache);
}

/* Whether the row has both a version and a hash of statements. */
static bool is_known(const struct row *row)
{
    static const struct short_hash unknown;
    return row && row->version != 0 && memcmp(&row->statements, &unknown, sizeof unknown) != 0;
}

/* Writes the file by merging `in_feed` and `publishing`, which are both sorted. For a key in both,
 * the row in `publishing` is the new one, and wins. */
static bool write_rows(const struct fc_harvest_memory *cache, FILE *out)
{
    const struct rows *in_feed = &cache->in_feed, *publishing = &cache->publishing;
    bool ok = fwrite(&cache->header, sizeof cache->header, 1, out) == 1;
    for (size_t i = 0, j = 0; ok && (i < in_feed->count || j < publishing->count);) {
        int order;
        if (i == in_feed->count)
            order = 1;
        else if (j == publishing->count)
            order = -1;
        else
            order = by_key(&in_feed->list[i], &publishing->list[j]);

        /* A new row without a version was never signed, so it does not replace the old one. */
        bool keeps_old_row = order < 0 || (order == 0 && publishing->list[j].version == 0);
        const struct row *row = keeps_old_row ? &in_feed->list[i] : &publishing->list[j];
        ok = !is_known(row) || fwrite(row, sizeof *row, 1, out) == 1;
        if (order <= 0)
            i++;
        if (order >= 0)
            j++;
    }
    return ok;
}

/* Gives each row of `publishing` the version that `versions` has for the same key. */
static void assign_versions(struct fc_harvest_memory *cache)
{
    struct rows *publishing = &cache->publishing, *versions = &cache->versions;
    sort_rows(publishing);
    sort_rows(versions);
    for (size_t i = 0, j = 0; i < publishing->count && j < versions->count;) {
        int order = by_key(&publishing->list[i], &versions->list[j]);
        if (order == 0)
            publishing->list[i].version = versions->list[j].version;
        if (order <= 0)
            i++;
        if (order >= 0)
            j++;
    }
}

void fc_harvest_memory_save(struct fc_harvest_memory *cache)
{
    struct fc_file_draft draft;
    if ((!cache->dirty && cache->versions.count == 0) ||
        (mkdir(cache->folder, 0700) != 0 && errno != EEXIST) ||
        fc_file_draft_open(cache->path, &draft) != FC_OK)
        return;
    assign_versions(cache);
    (void)!fc_file_draft_close(&draft, 0600, write_rows(cache, draft.stream));
}

/* -- the feed's entries ------------------------------------------------------------------------ */

enum fc_err fc_harvest_memory_add(struct fc_harvest_memory *cache, const struct fc_hash *key_hash,
                                  fc_version version)
{
    return add_row(&cache->in_feed, &(struct row){.key = shorten(key_hash), .version = version});
}

/* An entry whose document cannot be read gets the version 0, so that it never counts as cached. */
enum fc_err fc_harvest_memory_see(void *cache, const struct fc_message_entry *entry)
{
    const bool is_readable = entry->entry.state == FC_CONTENT_PRESENT && !entry->hidden;
    return fc_harvest_memory_add(cache, &entry->entry.key_hash,
                                 is_readable ? entry->entry.version : 0);
}

/* Ends the scan of the feed. Walks the sorted rows of `in_feed` and of the file together, and
 * adopts each stored row whose key and version still match. */
void fc_harvest_memory_seen(struct fc_harvest_memory *cache)
{
    struct rows *in_feed = &cache->in_feed;
    const uint8_t *stored = cache->stored.bytes;
    struct row row;
    sort_rows(in_feed);
    if (!stored)
        return;

    const uint8_t *end = stored + cache->stored.len;
    stored += sizeof cache->header;
    for (size_t i = 0; i < in_feed->count && stored < end;) {
        memcpy(&row, stored, sizeof row);
        int order = by_key(&in_feed->list[i], &row);
        if (order == 0 && in_feed->list[i].version == row.version)
            in_feed->list[i] = row;
        if (order <= 0)
            i++;
        if (order >= 0)
            stored += sizeof row;
    }
    fc_spill_text_finish(&cache->stored);
}

bool fc_harvest_memory_is_current(const struct fc_harvest_memory *cache,
                                  const struct fc_hash *key_hash, struct fc_dcat_source *source)
{
    const struct short_hash statements = shorten(&source->statements);
    const struct row *row = find_row(&cache->in_feed, key_hash);
    if (!row || row->version == 0 || memcmp(&row->statements, &statements, sizeof statements) != 0)
        return false;
    source->work = row->work;
    return true;
}

void fc_harvest_memory_note_unchanged(struct fc_harvest_memory *cache,
                                      const struct fc_hash *key_hash,
                                      const struct fc_dcat_source *source)
{
    struct row *row = find_row(&cache->in_feed, key_hash);
    if (!row)
        return;
    row->statements = shorten(&source->statements);
    row->work = source->work;
    cache->dirty = true;
}

enum fc_err fc_harvest_memory_note_publishing(struct fc_harvest_memory *cache,
                                              const struct fc_hash *key_hash,
                                              const struct fc_dcat_source *source)
{
    const struct row row = {
        .key = shorten(key_hash), .statements = shorten(&source->statements), .work = source->work};
    return add_row(&cache->publishing, &row);
}

enum fc_err fc_harvest_memory_note_version(struct fc_harvest_memory *cache,
                                           const struct fc_hash *key_hash, fc_version version)
{
    const struct row row = {.key = shorten(key_hash), .version = version};
    return add_row(&cache->versions, &row);
}

enum fc_err fc_harvest_memory_send(struct fc_harvest_memory *cache, struct fc_publisher *publisher,
                                   const struct fc_harvest_delta *delta, uint32_t *changed)
{
    enum fc_err err = fc_publisher_send(publisher, delta->ops, delta->op_count, delta->contents,
                                        delta->content_count, changed);
    for (uint32_t i = 0; i < delta->op_count && err == FC_OK && cache && *changed > 0; i++)
        err = fc_harvest_memory_note_version(cache, &delta->ops[i].key_hash, publisher->version);
    return err;
}

uint64_t fc_harvest_memory_digest(const struct fc_publisher *publisher,
                                  const struct fc_harvest_keys *keys,
                                  const struct fc_harvest_keys *others)
{
    struct fc_harvest_memory *cache = nullptr;
    struct fc_hasher hasher;
    bool known =
        keys->count > 0 &&
        fc_harvest_memory_open(publisher->home, &publisher->participant, &cache) == FC_OK &&
        fc_held_entries(publisher, fc_harvest_memory_see, cache) == FC_OK;
    if (known)
        fc_harvest_memory_seen(cache);

    fc_hasher_init(&hasher, "fedcat.imports.1");
    for (size_t i = 0; i < keys->count && known; i++) {
        const struct row *row = find_row(&cache->in_feed, &keys->list[i]);
        known = is_known(row) && !fc_harvest_keys_have(others, &keys->list[i]);
        if (known)
            fc_hasher_add(&hasher, fc_span(&row->statements, sizeof row->statements));
    }
    fc_harvest_memory_close(cache);
    return known ? fc_get_be64(fc_hasher_end(&hasher).b) : 0;
}
