#include "node/state/conditions/waiting_feeds.h"

#include <stdlib.h>

#include "node/state/home/state_file.h"
#include "store/util/json/members.h"
#include "store/util/sorted.h"

enum { FILE_BYTES = 32 * 1024 * 1024 };
static const char file_name[] = "waiting-feeds.json";

static enum fc_err read_feed(const struct fc_json_value *item, struct fc_waiting_feed *feed)
{
    feed->version = fc_version_make((uint16_t)fc_json_uint_of(item, "incarnation"),
                                    fc_json_uint_of(item, "number"));
    feed->needed_bytes = fc_json_uint_of(item, "needed_bytes");
    feed->measured_permille = fc_json_uint_of(item, "measured_permille");
    return fc_json_get_hex32(item, "participant", feed->participant.b) == FC_OK ? FC_OK : FC_E_JSON;
}

enum fc_err fc_waiting_feeds_read(const struct fc_home *home, struct fc_waiting_feeds *out)
{
    struct fc_json_value *file = nullptr;
    *out = (struct fc_waiting_feeds){};
    if (!home)
        return FC_OK;
    enum fc_err err = fc_state_file_load(fc_home_path(home, file_name), FILE_BYTES, &file);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;

    const size_t count = fc_json_count(file);
    out->list = calloc(count + 1, sizeof *out->list);
    err = out->list ? FC_OK : FC_E_NOMEM;
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = read_feed(fc_json_at(file, i), &out->list[i]);
    if (err == FC_OK)
        /* Each item begins with its participant's id, which is what fc_compare_hashes compares. */
        out->count = fc_sort_unique(out->list, count, sizeof *out->list, fc_compare_hashes);
    fc_json_free(file);
    return err;
}

enum fc_err fc_waiting_feeds_write(const struct fc_home *home, const struct fc_waiting_feed *list,
                                   size_t count)
{
    if (count == 0)
        return fc_home_remove(home, file_name);
    struct fc_json *json = fc_json_create();
    fc_json_array(json, nullptr);
    for (size_t i = 0; i < count; i++) {
        fc_json_object(json, nullptr);
        fc_json_hash(json, "participant", &list[i].participant);
        fc_json_uint(json, "incarnation", fc_version_incarnation(list[i].version));
        fc_json_uint(json, "number", fc_version_seq(list[i].version));
        fc_json_uint(json, "needed_bytes", list[i].needed_bytes);
        fc_json_uint(json, "measured_permille", list[i].measured_permille);
        fc_json_end(json);
    }
    fc_json_end(json);
    return fc_state_file_save(fc_home_path(home, file_name), json, 0600);
}
