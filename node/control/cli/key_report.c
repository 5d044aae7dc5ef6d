#include "node/control/cli/key_report.h"

#include "node/os/terminal.h"

enum { KEYS_SHOWN = 16, NAME_COLUMNS = 60 };

enum fc_key_reason fc_key_report_reason(const struct fc_json_value *key)
{
    for (unsigned reason = 0; reason < FC_KEY_REASON_COUNT; reason++)
        if (fc_json_text_is(key, "reason", fc_key_reason_name(reason)))
            return reason;
    return FC_KEY_REASON_NONE;
}

bool fc_key_report_has(const struct fc_json_value *report, const struct fc_hash *participant,
                       enum fc_key_reason reason)
{
    const struct fc_json_value *keys = fc_json_get(report, "unusable_keys");
    for (size_t i = 0; i < fc_json_count(keys); i++)
        if (fc_key_report_reason(fc_json_at(keys, i)) == reason &&
            fc_json_text_is(fc_json_at(keys, i), "participant", fc_hex_of(participant)))
            return true;
    return false;
}

static void print_key(const struct fc_json_value *key)
{
    const struct fc_span name = fc_json_span_of(key, "name");
    printf("cannot sign ");
    if (name.len > 0) {
        printf("for ");
        fc_terminal_put(stdout, name, NAME_COLUMNS, false);
        printf(" ");
    }
    printf("with ");
    fc_terminal_put_unwrapped(stdout, fc_json_span_of(key, "file"));
    printf(":\n            %s\n", fc_json_text_of(key, "message"));
}

void fc_key_report_print(struct fc_client *client)
{
    struct fc_json_value *report = fc_client_report(client, FC_VERB_KEY_PROBLEMS);
    const struct fc_json_value *keys = fc_json_get(report, "unusable_keys");
    for (size_t i = 0; i < fc_json_count(keys) && i < KEYS_SHOWN; i++)
        print_key(fc_json_at(keys, i));
    if (fc_json_count(keys) > KEYS_SHOWN)
        printf("            and %zu other keys, which --json lists\n",
               fc_json_count(keys) - KEYS_SHOWN);
    fc_json_free(report);
}
