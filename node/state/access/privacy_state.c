#include "node/state/access/privacy_state.h"

#include "node/state/home/state_file.h"
#include "store/core/ledger/pins.h"
#include "store/util/json/members.h"

enum { FILE_BYTES = 4096 };
static const char file_name[] = "privacy.json";

/* Files of releases up to 0.4 have no hashes. */
static void read_hash(const struct fc_json_value *value, const char *key, struct fc_hash *out)
{
    if (fc_json_get_hex32(value, key, out->b) != FC_OK)
        *out = (struct fc_hash){{0}};
}

static bool parse(const struct fc_json_value *value, struct fc_privacy_state *out)
{
    const char *setting = fc_json_get_text(value, "setting");
    const char *epoch = fc_json_get_text(value, "epoch");
    for (unsigned i = 0; setting && fc_config_privacy_words[i]; i++)
        if (strcmp(setting, fc_config_privacy_words[i]) == 0)
            out->setting = (enum fc_config_privacy)i;
    out->awaiting_sync = fc_json_as_bool(fc_json_get(value, "waiting"));
    out->rule_on = fc_json_as_bool(fc_json_get(value, "rule_on"));
    out->last_on.version = fc_json_uint_of(value, "on_version");
    read_hash(value, "on_record", &out->last_on.record);
    read_hash(value, "public_charter", &out->public_charter);
    return fc_json_get_uint(value, "on_serial", &out->last_on.serial) == FC_OK && epoch &&
           fc_unhex(epoch, (uint8_t *)&out->store_epoch, sizeof out->store_epoch) == FC_OK;
}

bool fc_privacy_state_load(const struct fc_home *home, struct fc_privacy_state *out)
{
    struct fc_json_value *value;
    enum fc_err err = fc_state_file_load(fc_home_path(home, file_name), FILE_BYTES, &value);
    *out = (struct fc_privacy_state){};
    bool exists = err != FC_E_MISSING;
    if (exists && (err != FC_OK || !parse(value, out)))
        out->awaiting_sync = true;
    fc_json_free(value);
    return exists;
}

enum fc_err fc_privacy_state_save(const struct fc_home *home, const struct fc_privacy_state *state)
{
    char epoch[2 * sizeof state->store_epoch + 1];
    struct fc_json *json = fc_json_create();
    fc_hex((const uint8_t *)&state->store_epoch, sizeof state->store_epoch, epoch);
    fc_json_object(json, nullptr);
    fc_json_uint(json, "on_serial", state->last_on.serial);
    fc_json_uint(json, "on_version", state->last_on.version);
    fc_json_hash(json, "on_record", &state->last_on.record);
    fc_json_hash(json, "public_charter", &state->public_charter);
    fc_json_bool(json, "waiting", state->awaiting_sync);
    fc_json_text(json, "epoch", epoch);
    fc_json_bool(json, "rule_on", state->rule_on);
    fc_json_text(json, "setting", fc_config_privacy_words[state->setting]);
    fc_json_end(json);
    return fc_state_file_save(fc_home_path(home, file_name), json, 0644);
}

struct fc_privacy_memory fc_privacy_state_memory(const struct fc_privacy_state *state,
                                                 const struct fc_ledger *ledger)
{
    struct fc_privacy_memory memory = {.on = state->last_on};
    /* The charter counts only if it is in the chain of charters that the ledger accepts. */
    if (fc_ledger_is_in_chain(ledger, &state->public_charter))
        memory.public_version = fc_ledger_chain_version(ledger, &state->public_charter);
    return memory;
}

struct fc_privacy_memory fc_privacy_memory_of_home(const struct fc_home *home,
                                                   const struct fc_ledger *ledger)
{
    struct fc_privacy_state state;
    (void)fc_privacy_state_load(home, &state);
    return fc_privacy_state_memory(&state, ledger);
}

struct fc_privacy_rule fc_privacy_rule_of_home(const struct fc_home *home,
                                               const struct fc_ledger *ledger)
{
    const struct fc_held *first = fc_ledger_charter_version(ledger, 1);
    const struct fc_privacy_memory memory = fc_privacy_memory_of_home(home, ledger);
    const struct fc_hash federation = first ? first->record.hash : (struct fc_hash){{0}};
    return fc_privacy_rule(ledger, &federation, &memory);
}

const char *fc_privacy_state_text(const struct fc_privacy_state *state)
{
    switch (state->setting) {
    case FC_PRIVACY_ALWAYS:
        return "reading needs a sign-in (http.private is true)";
    case FC_PRIVACY_NEVER:
        return state->rule_on
                   ? "anyone can read, because http.private: false overrides the governors' rule"
                   : nullptr;
    case FC_PRIVACY_BY_RULE:
        break;
    }
    if (state->rule_on)
        return "reading needs a sign-in (the governors' rule)";
    if (state->awaiting_sync)
        return "not known until the first sync; until then reading needs a token";
    return nullptr;
}

bool fc_privacy_state_is_private(const struct fc_privacy_state *state)
{
    return state->setting == FC_PRIVACY_BY_RULE ? state->rule_on || state->awaiting_sync
                                                : state->setting == FC_PRIVACY_ALWAYS;
}

const char *fc_privacy_state_push_refusal(const struct fc_privacy_state *state, bool allow_private)
{
    if (allow_private || !fc_privacy_state_is_private(state))
        return nullptr;
    if (state->setting == FC_PRIVACY_ALWAYS)
        return "this node is private (http.private is true)";
    return state->rule_on
               ? "the federation is private"
               : "it is not known until the first sync whether the federation is private";
}
