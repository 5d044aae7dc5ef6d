#include "node/daemon/tasks/store/weekly_check.h"

#include "node/os/clock.h"
#include "node/state/home/state_file.h"
#include "store/maintenance/slow_check.h"
#include "store/util/json/members.h"

enum {
    FILE_BYTES = 4096,
    BATCH_BYTES = 100 * 1000,
    US_PER_BYTE = 1,
    FIRST_CHECK_MS = 3600 * 1000, /* after a node's first start, which is busy enough */
    SAVE_US = 60 * 1000 * 1000,
    RETRY_US = 60 * 1000 * 1000,
};
static const char file_name[] = "store-check.json";

static void read_hash(const struct fc_json_value *file, const char *key, struct fc_hash *out)
{
    const char *text = fc_json_get_text(file, key);
    if (!text || !fc_span_unhex(fc_span_str(text), out->b, sizeof out->b))
        *out = (struct fc_hash){{0}};
}

void fc_weekly_check_init(struct fc_weekly_check *check, const struct fc_home *home)
{
    struct fc_json_value *file = nullptr;
    *check = (struct fc_weekly_check){.home = home};
    if (fc_state_file_load(fc_home_path(home, file_name), FILE_BYTES, &file) != FC_OK)
        return;
    const uint64_t stage = fc_json_uint_of(file, "stage");
    check->stage = stage <= FC_WEEKLY_REST ? (enum fc_weekly_stage)stage : FC_WEEKLY_IDLE;
    check->started_ms = fc_json_uint_of(file, "started_ms");
    check->known_since_ms = fc_json_uint_of(file, "since_ms");
    read_hash(file, "participant", &check->position.participant);
    read_hash(file, "key_hash", &check->position.key_hash);
    fc_json_free(file);
}

/* If the file cannot be written, some entries are checked twice. */
static void save(struct fc_weekly_check *check)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_uint(json, "stage", check->stage);
    fc_json_uint(json, "started_ms", check->started_ms);
    fc_json_uint(json, "since_ms", check->known_since_ms);
    fc_json_hash(json, "participant", &check->position.participant);
    fc_json_hash(json, "key_hash", &check->position.key_hash);
    fc_json_end(json);
    (void)!fc_state_file_save(fc_home_path(check->home, file_name), json, 0600);
    check->is_unsaved = false;
}

void fc_weekly_check_finish(struct fc_weekly_check *check)
{
    if (check->is_unsaved)
        save(check);
}

/* A time in the future was written while the clock was ahead, and must not delay the check. */
static bool has_passed(uint64_t since_ms, uint64_t wait_ms, uint64_t now_ms)
{
    return since_ms > now_ms || now_ms - since_ms >= wait_ms;
}

static bool is_due(const struct fc_weekly_check *check, uint64_t every_ms, uint64_t now_ms)
{
    if (check->started_ms != 0)
        return has_passed(check->started_ms, every_ms, now_ms);
    return has_passed(check->known_since_ms, every_ms < FIRST_CHECK_MS ? every_ms : FIRST_CHECK_MS,
                      now_ms);
}

void fc_weekly_check_schedule(struct fc_weekly_check *check, uint64_t every_ms, uint64_t now_us)
{
    const uint64_t now_ms = fc_clock_wall_ms();
    if (check->save_us == 0)
        check->save_us = now_us + SAVE_US;
    if (check->known_since_ms == 0) {
        check->known_since_ms = now_ms;
        check->is_unsaved = true;
    }
    if (check->stage == FC_WEEKLY_IDLE && is_due(check, every_ms, now_ms)) {
        check->stage = FC_WEEKLY_FEEDS;
        check->started_ms = now_ms;
        check->position = (struct fc_entry_id){};
        check->is_unsaved = true;
    }
    if (check->is_unsaved && now_us >= check->save_us) {
        check->save_us = now_us + SAVE_US;
        save(check);
    }
}

void fc_weekly_check_read_batch(struct fc_weekly_check *check, struct fc_reader *reader)
{
    const uint64_t begun_us = fc_clock_mono_us();
    uint64_t bytes = 0;
    enum fc_err err = FC_OK;
    while (err == FC_OK && bytes < BATCH_BYTES) {
        struct fc_replica *replica;
        err = fc_reader_begin(reader, &replica);
        if (err != FC_OK)
            break;
        err = fc_slow_check_step(replica, &check->position, &bytes);
        if (err == FC_E_CORRUPT) /* not even the next feed can be found */
            fc_damage_report(replica, nullptr);
        fc_reader_end(reader);
    }
    check->is_unsaved = true;
    check->next_us = begun_us + (bytes * US_PER_BYTE);
    if (err == FC_E_MISSING || err == FC_E_CORRUPT)
        check->stage = FC_WEEKLY_REST;
    else if (err != FC_OK)
        check->next_us += RETRY_US;
}

void fc_weekly_check_end(struct fc_weekly_check *check)
{
    check->stage = FC_WEEKLY_IDLE;
    check->is_unsaved = true;
}
