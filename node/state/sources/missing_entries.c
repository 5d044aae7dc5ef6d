#include "node/state/sources/missing_entries.h"

#include <inttypes.h>

enum { KEYS_REPORTED = 500, KEYS_PRINTED = 5 };

void fc_source_missing_json(struct fc_json *json, char *const *keys, size_t count,
                            const char *reason)
{
    fc_json_uint(json, "missing", count);
    fc_json_text(json, "missing_reason", count > 0 ? reason : nullptr);
    fc_json_array(json, "missing_entries");
    for (size_t i = 0; i < count && i < KEYS_REPORTED; i++)
        fc_json_text(json, nullptr, keys[i]);
    fc_json_end(json);
}

void fc_source_missing_print(const struct fc_home *home, const struct fc_source *source,
                             const char *prefix, FILE *out)
{
    struct fc_json_value *report = nullptr;
    uint64_t count = source->counts.missing;
    if (count == 0)
        return;

    if (fc_source_load_report(home, source->name, &report) != FC_OK)
        report = nullptr;
    const struct fc_json_value *last = fc_json_at(fc_json_get(report, "harvests"), 0);
    const struct fc_json_value *keys = fc_json_get(last, "missing_entries");
    const char *reason = fc_json_get_text(last, "missing_reason");

    (void)fprintf(out, "%s%" PRIu64 " %s missing from the source but kept%s%s\n", prefix, count,
                  count == 1 ? "entry is" : "entries are", reason ? ": " : "",
                  reason ? reason : "");
    for (size_t i = 0; i < fc_json_count(keys) && i < KEYS_PRINTED; i++) {
        const char *key = fc_json_as_text(fc_json_at(keys, i));
        (void)fprintf(out, "%s  %s\n", prefix, key ? key : "");
    }
    if (fc_json_count(keys) > KEYS_PRINTED)
        (void)fprintf(out, "%s  and %" PRIu64 " more: see fedcat source report %s\n", prefix,
                      count - KEYS_PRINTED, source->name);
    fc_json_free(report);
}
