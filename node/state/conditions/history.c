#include "node/state/conditions/history.h"

#include "node/state/home/state_file.h"
#include "store/util/json/members.h"

enum { FILE_BYTES = 64 * 1024 };
static const char file_name[] = "conditions.json";

static void update_record(struct fc_condition_record *record, uint64_t count, uint64_t delay_ms,
                          uint64_t now_ms)
{
    if (count == 0) {
        record->since_ms = record->due_count = 0;
        return;
    }
    /* The condition has just begun, or the clock was set back. */
    if (record->since_ms == 0 || record->since_ms > now_ms)
        record->since_ms = now_ms;
    const bool has_lasted = record->due_count > 0 || now_ms - record->since_ms >= delay_ms;
    /* `due_count` never falls while the condition lasts. */
    if (has_lasted && count > record->due_count)
        record->due_count = count;
}

void fc_condition_history_update(struct fc_condition_history *history,
                                 const struct fc_conditions *conditions, uint64_t now_ms,
                                 uint64_t kept_before_ms)
{
    for (enum fc_condition i = 0; i < FC_CONDITION_COUNT; i++) {
        const uint64_t count = conditions->of[i].count;
        if (count > 0 || history->records[i].since_ms >= kept_before_ms)
            update_record(&history->records[i], count,
                          fc_condition_info(i)->announce_after_seconds * 1000ULL, now_ms);
    }
}

/* A higher count is reported only for a critical condition: other counts change all the time. */
bool fc_condition_history_has_unsent(const struct fc_condition_history *history)
{
    for (enum fc_condition i = 0; i < FC_CONDITION_COUNT; i++) {
        const struct fc_condition_record *record = &history->records[i];
        const bool is_critical = fc_condition_info(i)->severity == FC_SEVERITY_CRITICAL;
        const bool began_or_ended = (record->due_count > 0) != (record->sent_count > 0);
        if (began_or_ended || (is_critical && record->due_count > record->sent_count))
            return true;
    }
    return false;
}

void fc_condition_history_read(const struct fc_home *home, struct fc_condition_history *history)
{
    struct fc_json_value *file = nullptr;
    *history = (struct fc_condition_history){};
    if (fc_state_file_load(fc_home_path(home, file_name), FILE_BYTES, &file) != FC_OK)
        return;
    for (enum fc_condition i = 0; i < FC_CONDITION_COUNT; i++) {
        const struct fc_json_value *record = fc_json_get(file, fc_condition_info(i)->name);
        history->records[i] = (struct fc_condition_record){fc_json_uint_of(record, "since_ms"),
                                                           fc_json_uint_of(record, "due"),
                                                           fc_json_uint_of(record, "sent")};
    }
    fc_json_free(file);
}

enum fc_err fc_condition_history_write(const struct fc_home *home,
                                       const struct fc_condition_history *history)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    for (enum fc_condition i = 0; i < FC_CONDITION_COUNT; i++) {
        const struct fc_condition_record *record = &history->records[i];
        if (record->since_ms == 0 && record->sent_count == 0)
            continue;
        fc_json_object(json, fc_condition_info(i)->name);
        fc_json_uint(json, "since_ms", record->since_ms);
        fc_json_uint(json, "due", record->due_count);
        fc_json_uint(json, "sent", record->sent_count);
        fc_json_end(json);
    }
    fc_json_end(json);
    return fc_state_file_save(fc_home_path(home, file_name), json, 0600);
}
