#include "store/model/description/list_entry.h"

#include "store/util/date.h"
#include "store/util/json/json.h"

enum { DAY_MS = 24 * 60 * 60 * 1000, CONTENT_BYTES_MAX = 16 * 1024 };

const char *fc_list_key(const char *url, char out[FC_LIST_KEY_BYTES])
{
    const struct fc_hash hash = fc_hash("fedcat.list.1", fc_span(url, strcspn(url, "#")));
    memcpy(out, FC_LIST_KEY_PREFIX, sizeof FC_LIST_KEY_PREFIX);
    fc_hex(hash.b, (FC_LIST_KEY_BYTES - sizeof FC_LIST_KEY_PREFIX) / 2,
           out + strlen(FC_LIST_KEY_PREFIX));
    return out;
}

bool fc_is_list_key(const char *iri)
{
    const size_t len = strlen(FC_LIST_KEY_PREFIX);
    return iri && strncmp(iri, FC_LIST_KEY_PREFIX, len) == 0 && !strchr(iri + len, ':');
}

bool fc_list_entry_read(struct fc_span content, struct fc_list_entry *out)
{
    struct fc_json_value *value = nullptr;
    uint64_t days = 0;
    *out = (struct fc_list_entry){};
    if (content.len == 0 || content.len > CONTENT_BYTES_MAX ||
        fc_json_parse(content, &value, nullptr) != FC_OK)
        return false;
    const char *url = fc_json_get_text(value, "url"), *checked = fc_json_get_text(value, "checked");
    const bool is_valid = url && fc_url_is_web(fc_span_str(url)) && strlen(url) < sizeof out->url &&
                          fc_json_get_uint(value, "max_age_days", &days) == FC_OK &&
                          days <= FC_LIST_MAX_AGE_DAYS_MAX;
    if (is_valid) {
        memcpy(out->url, url, strlen(url) + 1);
        out->check.max_age_days = (uint32_t)days;
        out->check.is_import = fc_json_as_bool(fc_json_get(value, "imported"));
        if (!checked || !fc_time_read(checked, &out->check.checked_ms))
            out->check.checked_ms = 0;
    }
    fc_json_free(value);
    return is_valid;
}

void fc_list_entry_members(struct fc_json *json, const char *key, const struct fc_list_entry *entry)
{
    fc_json_text(json, "id", key);
    fc_json_text(json, "url", entry->url);
    fc_json_time(json, "checked", entry->check.checked_ms);
    fc_json_uint(json, "max_age_days", entry->check.max_age_days);
    if (entry->check.is_import)
        fc_json_bool(json, "imported", true);
}

void fc_list_entry_write(const char *key, const struct fc_list_entry *entry, struct fc_buf *out)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_list_entry_members(json, key, entry);
    fc_json_end(json);
    out->failed |= fc_json_write(json, out) != FC_OK;
    fc_json_destroy(json);
}

enum fc_list_state fc_list_state(struct fc_list_check check, uint64_t now_ms,
                                 uint64_t *next_change_ms)
{
    if (check.checked_ms <= FC_LIST_CLOCK_SKEW_MS)
        return FC_LIST_STALE;
    const uint64_t from_ms = check.checked_ms - FC_LIST_CLOCK_SKEW_MS;
    const uint64_t until_ms = check.checked_ms + ((uint64_t)check.max_age_days * DAY_MS);
    const uint64_t change_ms = now_ms < from_ms ? from_ms : until_ms;
    if (next_change_ms && change_ms > now_ms && change_ms < *next_change_ms)
        *next_change_ms = change_ms;
    if (now_ms < from_ms || now_ms >= until_ms)
        return FC_LIST_STALE;
    return check.is_import ? FC_LIST_IMPORTED : FC_LIST_CURRENT;
}
