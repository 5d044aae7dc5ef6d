#include "node/ingest/import/import_cache.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/ingest/publish/existing_entries.h"
#include "store/util/os/file.h"
#include "store/util/os/spill.h"

struct name {
    uint8_t b[16]; /* a truncated hash */
};
struct row {
    struct name key;
    fc_version version;     /* of the entry with this document; 0: none */
    struct name statements; /* zero: unknown */
    uint64_t work;
};
_Static_assert(sizeof(struct row) == 48, "a row has no padding");

struct rows {
    struct row *list;
    size_t count, cap;
};
struct fc_harvest_memory {
    char *folder, *path;
    struct fc_hash head; /* identifies the feed and the document format */
    struct fc_spill_text before;
    struct rows there; /* one per entry, sorted by key */
    struct rows put;   /* newly put, without their versions, */
    struct rows signed_as;
    bool fresh; /* there are changes to save */
};

static struct name name_of(const struct fc_hash *hash)
{
    struct name name;
    memcpy(name.b, hash->b, sizeof name.b);
    return name;
}

static int by_key(const void *a, const void *b)
{
    return memcmp(((const struct row *)a)->key.b, ((const struct row *)b)->key.b,
                  sizeof(struct name));
}

static enum fc_err add(struct rows *rows, const struct row *row)
{
    if (!fc_spill_room(rows->list, rows->count, rows->cap))
        return FC_E_NOMEM;
    rows->list[rows->count++] = *row;
    return FC_OK;
}

static void sort(struct rows *rows)
{
    size_t i = 1;
    while (i < rows->count && by_key(&rows->list[i - 1], &rows->list[i]) <= 0)
        i++;
    if (i < rows->count)
        qsort(rows->list, rows->count, sizeof *rows->list, by_key);
}

static struct row *find(const struct rows *rows, const struct fc_hash *key_hash)
{
    const struct row wanted = {.key = name_of(key_hash)};
    return rows->count ? bsearch(&wanted, rows->list, rows->count, sizeof wanted, by_key) : NULL;
}

/* -- the file ---------------------------------------------------------------------------------- */

enum fc_err fc_harvest_memory_open(const struct fc_home *home, const struct fc_hash *participant,
                                   struct fc_harvest_memory **out)
{
    static const char form[] = FEDCAT_VERSION " " FC_DCAT_DOCUMENTS;
    char name[80] = "imports/";
    struct fc_harvest_memory *memory = calloc(1, sizeof *memory);
    *out = memory;
    if (!memory)
        return FC_E_NOMEM;
    fc_hex(participant->b, sizeof participant->b, name + strlen(name));
    memory->head = fc_hash2("fedcat.imports.1", fc_span(participant->b, sizeof participant->b),
                            fc_span(form, sizeof form));
    memory->folder = fc_home_path(home, "imports");
    memory->path = fc_home_path(home, name);
    enum fc_err err = memory->folder && memory->path
                          ? fc_spill_text_load(&memory->before, memory->path)
                          : FC_E_NOMEM;
    if (err == FC_E_NOMEM) {
        fc_harvest_memory_close(memory);
        *out = NULL;
        return err;
    }
    if (err != FC_OK || memory->before.len % sizeof(struct row) != sizeof memory->head ||
        memcmp(memory->before.bytes, &memory->head, sizeof memory->head) != 0)
        fc_spill_text_finish(&memory->before);
    return FC_OK;
}

static void give_rows(struct rows *rows)
{
    fc_spill_free(rows->list, rows->cap * sizeof *rows->list);
}

void fc_harvest_memory_close(struct fc_harvest_memory *memory)
{
    if (!memory)
        return;
    fc_spill_text_finish(&memory->before);
    give_rows(&memory->there);
    give_rows(&memory->put);
    give_rows(&memory->signed_as);
    free(memory->folder);
    free(memory->path);
    free(memory);
}

static bool is_known(const struct row *row)
{
    static const struct name unknown;
    return row && row->version != 0 && memcmp(&row->statements, &unknown, sizeof unknown) != 0;
}

/* Merges both sorted lists; new rows replace old ones. */
static bool write_rows(const struct fc_harvest_memory *memory, FILE *out)
{
    const struct rows *there = &memory->there, *put = &memory->put;
    bool fine = fwrite(&memory->head, sizeof memory->head, 1, out) == 1;
    for (size_t i = 0, j = 0; fine && (i < there->count || j < put->count);) {
        int order = i == there->count ? 1
                    : j == put->count ? -1
                                      : by_key(&there->list[i], &put->list[j]);
        bool stays = order < 0 || (order == 0 && put->list[j].version == 0);
        const struct row *row = stays ? &there->list[i] : &put->list[j];
        fine = !is_known(row) || fwrite(row, sizeof *row, 1, out) == 1;
        i += order <= 0;
        j += order >= 0;
    }
    return fine;
}

static void note_versions(struct fc_harvest_memory *memory)
{
    struct rows *put = &memory->put, *signed_as = &memory->signed_as;
    sort(put);
    sort(signed_as);
    for (size_t i = 0, j = 0; i < put->count && j < signed_as->count;) {
        int order = by_key(&put->list[i], &signed_as->list[j]);
        if (order == 0)
            put->list[i].version = signed_as->list[j].version;
        i += order <= 0;
        j += order >= 0;
    }
}

void fc_harvest_memory_save(struct fc_harvest_memory *memory)
{
    struct fc_file_draft draft;
    if ((!memory->fresh && memory->signed_as.count == 0) ||
        (mkdir(memory->folder, 0700) != 0 && errno != EEXIST) ||
        fc_file_draft_open(memory->path, &draft) != FC_OK)
        return;
    note_versions(memory);
    (void)!fc_file_draft_close(&draft, 0600, write_rows(memory, draft.stream));
}

/* -- the feed's entries ------------------------------------------------------------------------ */

enum fc_err fc_harvest_memory_see(void *ctx, const struct fc_message_entry *entry)
{
    struct fc_harvest_memory *memory = ctx;
    bool whole = entry->entry.state == FC_CONTENT_PRESENT && !entry->hidden;
    const struct row row = {.key = name_of(&entry->entry.key_hash),
                            .version = whole ? entry->entry.version : 0};
    return add(&memory->there, &row);
}

/* Restores the cached hashes of entries that have not changed since. */
void fc_harvest_memory_seen(struct fc_harvest_memory *memory)
{
    struct rows *there = &memory->there;
    const uint8_t *before = memory->before.bytes;
    struct row row;
    sort(there);
    if (!before)
        return;
    const uint8_t *end = before + memory->before.len;
    before += sizeof memory->head;
    for (size_t i = 0; i < there->count && before < end;) {
        memcpy(&row, before, sizeof row);
        int order = by_key(&there->list[i], &row);
        if (order == 0 && there->list[i].version == row.version)
            there->list[i] = row;
        i += order <= 0;
        before += order >= 0 ? sizeof row : 0;
    }
    fc_spill_text_finish(&memory->before);
}

bool fc_harvest_memory_knows(const struct fc_harvest_memory *memory, const struct fc_hash *key_hash,
                             struct fc_dcat_source *source)
{
    const struct name statements = name_of(&source->statements);
    const struct row *row = find(&memory->there, key_hash);
    if (!row || row->version == 0 || memcmp(&row->statements, &statements, sizeof statements) != 0)
        return false;
    source->work = row->work;
    return true;
}

void fc_harvest_memory_same(struct fc_harvest_memory *memory, const struct fc_hash *key_hash,
                            const struct fc_dcat_source *source)
{
    struct row *row = find(&memory->there, key_hash);
    if (!row)
        return;
    row->statements = name_of(&source->statements);
    row->work = source->work;
    memory->fresh = true;
}

enum fc_err fc_harvest_memory_put(struct fc_harvest_memory *memory, const struct fc_hash *key_hash,
                                  const struct fc_dcat_source *source)
{
    const struct row row = {
        .key = name_of(key_hash), .statements = name_of(&source->statements), .work = source->work};
    return add(&memory->put, &row);
}

enum fc_err fc_harvest_memory_signed(struct fc_harvest_memory *memory,
                                     const struct fc_hash *key_hash, fc_version version)
{
    const struct row row = {.key = name_of(key_hash), .version = version};
    return add(&memory->signed_as, &row);
}

uint64_t fc_harvest_memory_digest(const struct fc_publisher *publisher,
                                  const struct fc_harvest_keys *keys,
                                  const struct fc_harvest_keys *others)
{
    struct fc_harvest_memory *memory = NULL;
    struct fc_hasher hasher;
    bool known =
        keys->count > 0 &&
        fc_harvest_memory_open(publisher->home, &publisher->participant, &memory) == FC_OK &&
        fc_held_entries(publisher, fc_harvest_memory_see, memory) == FC_OK;
    if (known)
        fc_harvest_memory_seen(memory);
    fc_hasher_init(&hasher, "fedcat.imports.1");
    for (size_t i = 0; i < keys->count && known; i++) {
        const struct row *row = find(&memory->there, &keys->list[i]);
        known = is_known(row) && !fc_harvest_keys_have(others, &keys->list[i]);
        if (known)
            fc_hasher_add(&hasher, fc_span(&row->statements, sizeof row->statements));
    }
    fc_harvest_memory_close(memory);
    return known ? fc_get_be64(fc_hasher_end(&hasher).b) : 0;
}
