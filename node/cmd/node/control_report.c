#include "node/cmd/node/control_report.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/state/home/key_set.h"

static uint32_t count_keys_here(const struct fc_home *home, const struct fc_charter *charter)
{
    struct fc_key_set keys = {};
    uint32_t count = 0;
    if (fc_key_set_load(home, FC_KEY_GOVERNOR, &keys) == FC_OK) {
        for (uint32_t i = 0; i < charter->governor_count; i++) {
            const struct fc_keyfile *key = fc_key_set_find(&keys, &charter->governors[i].key);
            /* A file with a command only points to a key, which is on a token or elsewhere. */
            if (key && !key->has_command)
                count++;
        }
    }
    free(keys.list);
    return count;
}

void fc_control_report_fetch(struct fc_client *client, const struct fc_home *home,
                             struct fc_control_report *out)
{
    struct fc_buf bytes = {};
    struct fc_record record;
    struct fc_charter charter;
    *out = (struct fc_control_report){};
    enum fc_err err = fc_client_charter(client, FC_CHARTER_LATEST, &bytes, nullptr);
    if (err == FC_OK && fc_record_parse(fc_buf_span(&bytes), &record) == FC_OK &&
        fc_charter_parse(&record, &charter) == FC_OK) {
        fc_control_sentence(&charter, fc_words_choose("en"), out->sentence);
        out->charter_version = charter.version;
        out->keys_here = count_keys_here(home, &charter);
        out->can_decide = out->keys_here >= charter.admit;
        out->can_replace = out->keys_here >= charter.quorum;
    }
    fc_buf_finish(&bytes);
}

/* Returns NULL if the keys on this machine are not enough for anything. */
static const char *powers_here(const struct fc_control_report *report)
{
    if (report->can_decide && report->can_replace)
        return "decide, and to replace the governors";
    if (report->can_decide)
        return "decide";
    if (report->can_replace)
        return "replace the governors";
    return nullptr;
}

void fc_control_report_print(const struct fc_control_report *report, uint64_t version_in_force)
{
    const char *powers = powers_here(report);
    if (report->sentence[0])
        printf("governors   %s\n", report->sentence);
    if (report->charter_version > version_in_force)
        printf("            under charter %" PRIu64 ", whose records have not all arrived yet\n",
               report->charter_version);
    if (powers)
        printf("            this machine holds enough governor keys to %s\n", powers);
}

void fc_control_report_json(struct fc_json *json, const struct fc_control_report *report)
{
    if (!report->sentence[0]) {
        fc_json_null(json, "control");
        return;
    }
    fc_json_object(json, "control");
    fc_json_text(json, "sentence", report->sentence);
    fc_json_uint(json, "charter_version", report->charter_version);
    fc_json_uint(json, "keys_here", report->keys_here);
    fc_json_bool(json, "can_decide_here", report->can_decide);
    fc_json_bool(json, "can_replace_here", report->can_replace);
    fc_json_end(json);
}
