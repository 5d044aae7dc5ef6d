#include "node/ingest/harvesters/follow_position.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "store/util/crypto.h"
#include "store/util/json/json.h"
#include "store/util/os/file.h"

enum { STATE_BYTES_MAX = 8192 };

/* Sets `position->path`, named after a hash of what is followed, and creates its folder. */
static enum fc_err prepare_path(struct fc_follow_position *position, const struct fc_home *home)
{
    struct fc_hasher hasher;
    char digits[33];
    char *folder = fc_home_path(home, "follow");
    const char *type = position->type ? position->type : "";
    fc_hasher_init(&hasher, "fedcat.follow.1");
    fc_hasher_add(&hasher, fc_span(position->url, strlen(position->url) + 1));
    fc_hasher_add(&hasher, fc_span(type, strlen(type) + 1));
    fc_hasher_add(&hasher, fc_span(position->participant->b, 32));
    struct fc_hash hash = fc_hasher_end(&hasher);
    fc_hex(hash.b, 16, digits);

    enum fc_err err = folder ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK && mkdir(folder, 0700) != 0 && errno != EEXIST)
        err = fc_file_error(errno);
    if (err == FC_OK && asprintf(&position->path, "%s/%s.json", folder, digits) < 0) {
        position->path = nullptr;
        err = FC_E_NOMEM;
    }
    free(folder);
    return err;
}

static bool get_id(const struct fc_json_value *value, const char *key,
                   char out[FC_FOLLOW_ID_BYTES_MAX + 1])
{
    const char *id = fc_json_get_text(value, key);
    if (!id || strlen(id) > FC_FOLLOW_ID_BYTES_MAX)
        return false;
    memcpy(out, id, strlen(id) + 1);
    return true;
}

static enum fc_err read_fields(struct fc_follow_position *position,
                               const struct fc_json_value *value, unsigned options)
{
    uint64_t missing_options = 0;
    if (!get_id(value, "lastReceivedID", position->last_id))
        return FC_E_FORMAT;
    if (fc_json_get_uint(value, "waitingSince", &position->waiting_since_ms) != FC_OK)
        position->waiting_since_ms = 0;
    if (!get_id(value, "leftOutAfter", position->skipped_after_id) ||
        fc_json_get_uint(value, "lacking", &missing_options) != FC_OK)
        return FC_OK;
    /* If an option that was missing is given now, rewind to the events that were skipped. Reading
     * on from there records again any option that is still missing. */
    if (missing_options & options) {
        memcpy(position->last_id, position->skipped_after_id, sizeof position->last_id);
        position->waiting_since_ms = 0;
    } else {
        position->missing_options = (unsigned)missing_options;
    }
    return FC_OK;
}

enum fc_err fc_follow_position_load(struct fc_follow_position *position, const struct fc_home *home,
                                    unsigned options)
{
    struct fc_buf text = {};
    struct fc_json_value *value = nullptr;
    enum fc_err err = prepare_path(position, home);
    if (err != FC_OK)
        return err;
    err = fc_file_read(position->path, STATE_BYTES_MAX, &text);
    if (err == FC_OK)
        err = fc_json_parse(fc_buf_span(&text), &value, nullptr);
    if (err == FC_OK)
        err = read_fields(position, value, options);
    fc_json_free(value);
    fc_buf_finish(&text);
    if (err == FC_E_MISSING)
        return FC_OK;
    return err == FC_E_JSON || err == FC_E_BOUND ? FC_E_FORMAT : err;
}

enum fc_err fc_follow_position_save(const struct fc_follow_position *position)
{
    struct fc_buf text = {};
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "url", position->url);
    fc_json_text(json, "type", position->type);
    fc_json_hash(json, "participant", position->participant);
    fc_json_text(json, "lastReceivedID", position->last_id);
    if (position->waiting_since_ms > 0)
        fc_json_uint(json, "waitingSince", position->waiting_since_ms);
    if (position->missing_options) {
        fc_json_text(json, "leftOutAfter", position->skipped_after_id);
        fc_json_uint(json, "lacking", position->missing_options);
    }
    fc_json_end(json);
    enum fc_err err = fc_json_write(json, &text);
    if (err == FC_OK)
        err = fc_file_write(position->path, fc_buf_span(&text), 0600, false);
    fc_json_destroy(json);
    fc_buf_finish(&text);
    return err;
}

void fc_follow_position_note_skipped(struct fc_follow_position *position, unsigned option)
{
    if (!position->missing_options)
        memcpy(position->skipped_after_id, position->last_id, sizeof position->skipped_after_id);
    position->missing_options |= option;
}
