#include "node/control/change/origins.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "store/util/os/file.h"
#include "store/util/sorted.h"

enum fc_err fc_sheet_origins_load(struct fc_sheet_origins *origins, const struct fc_home *home,
                                  const struct fc_hash *participant)
{
    char name[96];
    (void)snprintf(name, sizeof name, "imports/sheets-%s", fc_hex_of(participant));
    *origins = (struct fc_sheet_origins){.folder = fc_home_path(home, "imports"),
                                         .path = fc_home_path(home, name)};
    if (!origins->folder || !origins->path)
        return FC_E_NOMEM;
    const enum fc_err err = fc_spill_text_map(&origins->stored, origins->path);
    if (err != FC_OK || origins->stored.len % sizeof(struct fc_origin_row) != 0)
        fc_spill_text_finish(&origins->stored);
    return err == FC_E_NOMEM ? err : FC_OK;
}

void fc_sheet_origins_finish(struct fc_sheet_origins *origins)
{
    fc_spill_text_finish(&origins->stored);
    fc_spill_free(origins->changes, origins->change_cap * sizeof *origins->changes);
    free(origins->folder);
    free(origins->path);
}

const struct fc_origin_row *fc_sheet_origins_rows(const struct fc_sheet_origins *origins,
                                                  size_t *count)
{
    *count = origins->stored.len / sizeof(struct fc_origin_row);
    return (const struct fc_origin_row *)(const void *)origins->stored.bytes;
}

uint32_t fc_sheet_origin_of(const struct fc_sheet_origins *origins, const struct fc_hash *key_hash)
{
    size_t count;
    const struct fc_origin_row *rows = fc_sheet_origins_rows(origins, &count);
    const struct fc_origin_row *row =
        count > 0 ? bsearch(key_hash, rows, count, sizeof *rows, fc_compare_hashes) : nullptr;
    return row ? row->sheet : 0;
}

uint32_t fc_sheet_origins_highest(const struct fc_sheet_origins *origins)
{
    size_t count;
    const struct fc_origin_row *rows = fc_sheet_origins_rows(origins, &count);
    uint32_t highest = 0;
    for (size_t i = 0; i < count; i++)
        if (rows[i].sheet > highest)
            highest = rows[i].sheet;
    return highest;
}

enum fc_err fc_sheet_origins_set(struct fc_sheet_origins *origins, const struct fc_hash *key_hash,
                                 uint32_t sheet)
{
    if (fc_sheet_origin_of(origins, key_hash) == sheet)
        return FC_OK;
    if (!fc_spill_room(origins->changes, origins->change_count, origins->change_cap))
        return FC_E_NOMEM;
    origins->changes[origins->change_count++] = (struct fc_origin_row){*key_hash, sheet};
    return FC_OK;
}

/* Merges the stored rows with the sorted changes. */
static bool write_rows(const struct fc_sheet_origins *origins, FILE *out)
{
    size_t count, i = 0;
    const struct fc_origin_row *rows = fc_sheet_origins_rows(origins, &count);
    bool is_written = true;
    for (size_t j = 0; j <= origins->change_count && is_written; j++) {
        const struct fc_origin_row *change =
            j < origins->change_count ? &origins->changes[j] : nullptr;
        const size_t first = i;
        while (i < count && (!change || fc_hash_cmp(&rows[i].key_hash, &change->key_hash) < 0))
            i++;
        is_written = i == first || fwrite(rows + first, sizeof *rows, i - first, out) == i - first;
        if (change && i < count && fc_hash_eq(&rows[i].key_hash, &change->key_hash))
            i++;
        if (change && change->sheet != 0)
            is_written = is_written && fwrite(change, sizeof *change, 1, out) == 1;
    }
    return is_written;
}

enum fc_err fc_sheet_origins_save(struct fc_sheet_origins *origins)
{
    struct fc_file_draft draft;
    if (origins->change_count == 0 || !origins->path)
        return FC_OK;
    origins->change_count = fc_sort_unique(origins->changes, origins->change_count,
                                           sizeof *origins->changes, fc_compare_hashes);
    if (mkdir(origins->folder, 0700) != 0 && errno != EEXIST)
        return FC_E_IO;
    const enum fc_err err = fc_file_draft_open(origins->path, &draft);
    return err == FC_OK ? fc_file_draft_close(&draft, 0600, write_rows(origins, draft.stream))
                        : err;
}
