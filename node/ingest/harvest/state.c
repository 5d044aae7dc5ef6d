#include "node/ingest/harvest/state.h"

#include "store/util/list.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"
#include "store/util/sorted.h"

/* The file has these 64-bit numbers, big-endian, then the records, then the absences. Each new
 * format appended fields; those that an older file lacks read as 0. */
enum field {
    FORMAT,
    RECORDS,
    ABSENCES,
    COMPLETE_MS,
    SINCE_MS,
    ENTRIES,
    REREADS,
    SERVER_CLOCK,
    HAD_TOTAL,
    FILTERED,
    UNIDENTIFIED,
    MAPPING,      /* added in format 2 */
    PAGES_DIGEST, /* this and the next two were added in format 3 */
    FEED_DIGEST,
    WARNED,
    OWNERSHIP_DIGEST, /* this and the rest were added in format 4 */
    REFUSED,
    PUBLISHED_ALL,
    FIELDS
};

enum { THIS_FORMAT = 4, FIELD_BYTES = 8, HEADER_BYTES = FIELDS * FIELD_BYTES };
static_assert(sizeof(struct fc_absence) == sizeof(struct fc_hash) + 3, "stored without padding");

/* Leaves `state` empty if the file is damaged or has an unknown format. */
static enum fc_err decode_state(struct fc_span file, struct fc_harvest_state *state)
{
    uint64_t fields[FIELDS] = {};
    const uint64_t format = file.len >= FIELD_BYTES ? fc_get_be64(file.data) : 0;
    /* A format's number of fields is the index of the first field that it lacks. */
    static const size_t field_counts[THIS_FORMAT + 1] = {0, MAPPING, PAGES_DIGEST, OWNERSHIP_DIGEST,
                                                         FIELDS};
    const size_t header_bytes = format <= THIS_FORMAT ? FIELD_BYTES * field_counts[format] : 0;
    if (header_bytes == 0 || file.len < header_bytes)
        return FC_OK;
    for (size_t i = 0; i < header_bytes / FIELD_BYTES; i++)
        fields[i] = fc_get_be64(file.data + (i * FIELD_BYTES));

    /* Bound the counts first, so that the sizes below cannot overflow. */
    if (fields[RECORDS] > file.len || fields[ABSENCES] > file.len)
        return FC_OK;
    size_t records = (size_t)fields[RECORDS], absences = (size_t)fields[ABSENCES];
    size_t record_bytes = records * sizeof(struct fc_inventory_record);
    size_t absence_bytes = absences * sizeof(struct fc_absence);
    if (header_bytes + record_bytes + absence_bytes != file.len)
        return FC_OK;

    *state = (struct fc_harvest_state){.records = {malloc(record_bytes + 1), records, records},
                                       .absences = {malloc(absence_bytes + 1), absences, absences},
                                       .complete_ms = fields[COMPLETE_MS],
                                       .since_ms = fields[SINCE_MS],
                                       .entries = fields[ENTRIES],
                                       .rereads = fields[REREADS],
                                       .unidentified = fields[UNIDENTIFIED],
                                       .mapping_version = fields[MAPPING],
                                       .pages_digest = fields[PAGES_DIGEST],
                                       .feed_digest = fields[FEED_DIGEST],
                                       .ownership_digest = fields[OWNERSHIP_DIGEST],
                                       .anonymous_refused = fields[REFUSED] != 0,
                                       .published_all = fields[PUBLISHED_ALL] != 0,
                                       .had_warnings = fields[WARNED] != 0,
                                       .server_clock = fields[SERVER_CLOCK] != 0,
                                       .had_total = fields[HAD_TOTAL] != 0,
                                       .was_filtered = fields[FILTERED] != 0};
    if (!state->records.list || !state->absences.list) {
        fc_harvest_state_finish(state);
        return FC_E_NOMEM;
    }
    memcpy(state->records.list, file.data + header_bytes, record_bytes);
    memcpy(state->absences.list, file.data + header_bytes + record_bytes, absence_bytes);
    return FC_OK;
}

enum fc_err fc_harvest_state_read(const char *folder, const char *name,
                                  struct fc_harvest_state *state)
{
    struct fc_buf file = {};
    char *path = fc_path_join(folder, name);
    *state = (struct fc_harvest_state){.entries = 0};
    enum fc_err err = path ? fc_file_read(path, INT32_MAX, &file) : FC_E_NOMEM;
    if (err == FC_OK)
        err = decode_state(fc_buf_span(&file), state);
    fc_buf_finish(&file);
    free(path);
    return err == FC_E_MISSING || err == FC_E_BOUND ? FC_OK : err;
}

enum fc_err fc_harvest_state_write(const char *folder, const char *name,
                                   const struct fc_harvest_state *state)
{
    const uint64_t fields[FIELDS] = {[FORMAT] = THIS_FORMAT,
                                     [RECORDS] = state->records.count,
                                     [ABSENCES] = state->absences.count,
                                     [COMPLETE_MS] = state->complete_ms,
                                     [SINCE_MS] = state->since_ms,
                                     [ENTRIES] = state->entries,
                                     [REREADS] = state->rereads,
                                     [SERVER_CLOCK] = state->server_clock,
                                     [HAD_TOTAL] = state->had_total,
                                     [FILTERED] = state->was_filtered,
                                     [UNIDENTIFIED] = state->unidentified,
                                     [MAPPING] = state->mapping_version,
                                     [PAGES_DIGEST] = state->pages_digest,
                                     [FEED_DIGEST] = state->feed_digest,
                                     [WARNED] = state->had_warnings,
                                     [OWNERSHIP_DIGEST] = state->ownership_digest,
                                     [REFUSED] = state->anonymous_refused,
                                     [PUBLISHED_ALL] = state->published_all};
    uint8_t header[HEADER_BYTES];
    struct fc_buf file = {};
    for (size_t i = 0; i < FIELDS; i++)
        fc_put_be64(header + (i * FIELD_BYTES), fields[i]);
    fc_buf_append(&file, header, sizeof header);
    fc_buf_append(&file, state->records.list, state->records.count * sizeof *state->records.list);
    fc_buf_append(&file, state->absences.list,
                  state->absences.count * sizeof *state->absences.list);

    char *path = fc_path_join(folder, name);
    enum fc_err err = path ? fc_buf_check(&file) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_file_write(path, fc_buf_span(&file), 0600, false);
    fc_buf_finish(&file);
    free(path);
    return err;
}

void fc_harvest_state_finish(struct fc_harvest_state *state)
{
    free(state->records.list);
    free(state->absences.list);
    *state = (struct fc_harvest_state){.entries = 0};
}

const struct fc_absence *fc_harvest_state_find_absence(const struct fc_harvest_state *state,
                                                       const struct fc_hash *key)
{
    const struct fc_absences *absences = &state->absences;
    if (absences->count > 0)
        return bsearch(key, absences->list, absences->count, sizeof *absences->list,
                       fc_compare_hashes);
    return nullptr;
}

/* -- records ----------------------------------------------------------------------------------- */

static int by_id_and_key(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct fc_inventory_record));
}

static void sort_records(struct fc_inventory_records *records)
{
    records->count =
        fc_sort_unique(records->list, records->count, sizeof *records->list, by_id_and_key);
}

void fc_harvest_state_sort_inventory(struct fc_inventory *inventory)
{
    sort_records(&inventory->records);
    sort_records(&inventory->deleted);
}

/* Returns the last item with this id, or NULL. A record has one item for each of its entries, and
 * an item with a zero key if it was invalid. A zero key sorts first, so the result has a real key
 * if any item with that id has one. */
static const struct fc_inventory_record *find_record(const struct fc_inventory_records *records,
                                                     const struct fc_hash *id)
{
    /* Binary search for the first index `i` at which the condition is false. */
    size_t end = fc_lower_bound(i, records->count, fc_hash_cmp(&records->list[i].id, id) <= 0);
    return end > 0 && fc_hash_eq(&records->list[end - 1].id, id) ? &records->list[end - 1]
                                                                 : nullptr;
}

/* Counts the distinct ids that are in neither of the other lists. */
static uint64_t count_ids(const struct fc_inventory_records *records,
                          const struct fc_inventory_records *excluded,
                          const struct fc_inventory_records *also_excluded)
{
    uint64_t count = 0;
    for (size_t i = 0; i < records->count; i++) {
        const struct fc_hash *id = &records->list[i].id;
        bool is_repeat = i > 0 && fc_hash_eq(id, &records->list[i - 1].id);
        if (is_repeat || find_record(excluded, id))
            continue;
        if (!also_excluded || !find_record(also_excluded, id))
            count++;
    }
    return count;
}

uint64_t fc_harvest_state_count_listed(const struct fc_inventory *inventory)
{
    return count_ids(&inventory->records, &inventory->deleted, nullptr) + inventory->deleted.count;
}

uint64_t fc_harvest_state_count_known(const struct fc_harvest_state *state,
                                      const struct fc_inventory *changes)
{
    return count_ids(&state->records, &changes->deleted, &changes->records) +
           count_ids(&changes->records, &changes->deleted, nullptr);
}

static enum fc_err add_live_record(struct fc_inventory_records *records,
                                   const struct fc_inventory_record *record,
                                   struct fc_harvest_state_keys *keys)
{
    if (!fc_list_room(records->list, records->count, records->cap))
        return FC_E_NOMEM;
    records->list[records->count++] = *record;
    return fc_harvest_keys_add(&keys->live, &record->key);
}

enum fc_err fc_harvest_state_update(struct fc_harvest_state *state,
                                    const struct fc_inventory *inventory, bool is_complete,
                                    struct fc_harvest_state_keys *keys)
{
    struct fc_inventory_records next = {};
    enum fc_err err = FC_OK;
    /* A known record is now deleted, delivered again (and added by the next loop), or carried
     * over. */
    for (size_t i = 0; i < state->records.count && err == FC_OK; i++) {
        const struct fc_inventory_record *old = &state->records.list[i];
        const struct fc_inventory_record *listed = find_record(&inventory->records, &old->id);
        if (find_record(&inventory->deleted, &old->id))
            err = fc_harvest_keys_add(&keys->deleted, &old->key);
        else if (listed && !fc_hash_is_zero(&listed->key))
            err = fc_harvest_keys_add(&keys->replaced, &old->key);
        else if (listed || !is_complete) /* an invalid record keeps its entries */
            err = add_live_record(&next, old, keys);
    }

    for (size_t i = 0; i < inventory->records.count && err == FC_OK; i++)
        if (!find_record(&inventory->deleted, &inventory->records.list[i].id))
            err = add_live_record(&next, &inventory->records.list[i], keys);
    /* A source may name a deletion by the entry's key instead of the record's identifier. */
    for (size_t i = 0; i < inventory->deleted.count && err == FC_OK; i++)
        err = fc_harvest_keys_add(&keys->deleted, &inventory->deleted.list[i].id);

    sort_records(&next);
    free(state->records.list);
    state->records = next;
    fc_harvest_keys_sort(&keys->live);
    fc_harvest_keys_sort(&keys->deleted);
    fc_harvest_keys_sort(&keys->replaced);
    return err;
}

void fc_harvest_state_keys_finish(struct fc_harvest_state_keys *keys)
{
    free(keys->live.list);
    free(keys->deleted.list);
    free(keys->replaced.list);
    *keys = (struct fc_harvest_state_keys){.live.count = 0};
}
