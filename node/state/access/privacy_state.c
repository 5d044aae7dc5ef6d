#include "node/state/access/privacy_state.h"

#include "node/state/home/state_file.h"

enum { FILE_BYTES = 4096 };
static const char file_name[] = "privacy.json";

static bool parse(const struct fc_json_value *value, struct fc_privacy_state *out)
{
    const char *setting = fc_json_get_text(value, "setting");
    const char *epoch = fc_json_get_text(value, "epoch");
    for (unsigned i = 0; setting && fc_config_privacy_words[i]; i++)
        if (strcmp(setting, fc_config_privacy_words[i]) == 0)
            out->setting = (enum fc_config_privacy)i;
    out->waiting = fc_json_as_bool(fc_json_get(value, "waiting"));
    out->rule_on = fc_json_as_bool(fc_json_get(value, "rule_on"));
    return fc_json_get_uint(value, "on_serial", &out->on_serial) == FC_OK && epoch &&
           fc_unhex(epoch, (uint8_t *)&out->epoch, sizeof out->epoch) == FC_OK;
}

bool fc_privacy_state_load(const struct fc_home *home, struct fc_privacy_state *out)
{
    struct fc_json_value *value;
    enum fc_err err = fc_state_file_load(fc_home_path(home, file_name), FILE_BYTES, &value);
    *out = (struct fc_privacy_state){0};
    bool exists = err != FC_E_MISSING;
    if (exists && (err != FC_OK || !parse(value, out)))
        out->waiting = true;
    fc_json_free(value);
    return exists;
}

enum fc_err fc_privacy_state_save(const struct fc_home *home, const struct fc_privacy_state *state)
{
    char epoch[2 * sizeof state->epoch + 1];
    struct fc_json *json = fc_json_create();
    fc_hex((const uint8_t *)&state->epoch, sizeof state->epoch, epoch);
    fc_json_object(json, NULL);
    fc_json_uint(json, "on_serial", state->on_serial);
    fc_json_bool(json, "waiting", state->waiting);
    fc_json_text(json, "epoch", epoch);
    fc_json_bool(json, "rule_on", state->rule_on);
    fc_json_text(json, "setting", fc_config_privacy_words[state->setting]);
    fc_json_end(json);
    return fc_state_file_save(fc_home_path(home, file_name), json, 0644);
}

const char *fc_privacy_state_text(const struct fc_privacy_state *state)
{
    switch (state->setting) {
    case FC_PRIVACY_ALWAYS:
        return "reading needs a sign-in (http.private is true)";
    case FC_PRIVACY_NEVER:
        return state->rule_on
                   ? "anyone can read, because http.private: false overrides the governors' rule"
                   : NULL;
    case FC_PRIVACY_BY_RULE:
        break;
    }
    if (state->rule_on)
        return "reading needs a sign-in (the governors' rule)";
    return state->waiting ? "not known until the first sync; until then reading needs a token"
                          : NULL;
}

bool fc_privacy_state_is_private(const struct fc_privacy_state *state)
{
    return state->setting == FC_PRIVACY_BY_RULE ? state->rule_on || state->waiting
                                                : state->setting == FC_PRIVACY_ALWAYS;
}

const char *fc_privacy_state_push_refusal(const struct fc_privacy_state *state, bool consent)
{
    if (consent || !fc_privacy_state_is_private(state))
        return NULL;
    if (state->setting == FC_PRIVACY_ALWAYS)
        return "this node is private (http.private is true)";
    return state->rule_on
               ? "the federation is private"
               : "it is not known until the first sync whether the federation is private";
}
