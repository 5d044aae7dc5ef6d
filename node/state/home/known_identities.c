/* The file is a MessagePack array of [participant, description, before, changed_ms]. */
#include "node/state/home/known_identities.h"

#include <stdlib.h>

#include "store/util/list.h"
#include "store/util/os/file.h"
#include "store/util/pack.h"

static const char file_name[] = "known-identities";
enum { FILE_BYTES_MAX = 256 * 1024 * 1024, FIELDS = 4 };

void fc_known_identities_finish(struct fc_known_identities *known)
{
    free(known->items);
    fc_arena_finish(&known->arena);
    *known = (struct fc_known_identities){};
}

static enum fc_err unpack_all(struct fc_span bytes, struct fc_known_identities *out)
{
    struct fc_unpack in;
    fc_unpack_init(&in, bytes);
    const uint32_t count = fc_unpack_array(&in, 0, UINT32_MAX);
    for (uint32_t i = 0; i < count && in.err == FC_OK; i++) {
        struct fc_known_identity item;
        fc_unpack_array(&in, FIELDS, FIELDS);
        fc_unpack_fixed(&in, item.participant.b, sizeof item.participant.b);
        item.description = fc_arena_copy(&out->arena, fc_unpack_bin(&in, bytes.len));
        item.before = fc_arena_copy(&out->arena, fc_unpack_bin(&in, bytes.len));
        item.changed_ms = fc_unpack_uint(&in, UINT64_MAX);
        if (in.err != FC_OK)
            break;
        if (!item.description || !item.before || !fc_list_room_of(out->items, out->count))
            return FC_E_NOMEM;
        out->items[out->count++] = item;
    }
    if (in.err != FC_OK)
        fc_known_identities_finish(out);
    return FC_OK;
}

enum fc_err fc_known_identities_read(const struct fc_home *home, struct fc_known_identities *out)
{
    char *path = fc_home_path(home, file_name);
    struct fc_buf bytes = {};
    *out = (struct fc_known_identities){};
    enum fc_err err = path ? fc_file_read(path, FILE_BYTES_MAX, &bytes) : FC_E_NOMEM;
    if (err == FC_OK)
        err = unpack_all(fc_buf_span(&bytes), out);
    fc_buf_finish(&bytes);
    free(path);
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_known_identities_write(const struct fc_home *home,
                                      const struct fc_known_identities *known)
{
    char *path = fc_home_path(home, file_name);
    struct fc_buf bytes = {};
    fc_pack_array(&bytes, (uint32_t)known->count);
    for (size_t i = 0; i < known->count; i++) {
        const struct fc_known_identity *item = &known->items[i];
        fc_pack_array(&bytes, FIELDS);
        fc_pack_bin(&bytes, fc_span(item->participant.b, sizeof item->participant.b));
        fc_pack_bin(&bytes, fc_span_str(item->description));
        fc_pack_bin(&bytes, fc_span_str(item->before));
        fc_pack_uint(&bytes, item->changed_ms);
    }
    enum fc_err err = path ? fc_buf_check(&bytes) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_file_write(path, fc_buf_span(&bytes), 0600, false);
    fc_buf_finish(&bytes);
    free(path);
    return err;
}
