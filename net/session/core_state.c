/* The helpers that core_state.h declares: short ids for logs, and the handling of store errors. */
#include "net/session/core_state.h"

struct fc_short fc_short_key(const struct fc_key *key)
{
    struct fc_short text;
    fc_hex(key->b, 4, text.text);
    return text;
}

struct fc_short fc_short_hash(const struct fc_hash *hash)
{
    struct fc_short text;
    fc_hex(hash->b, 4, text.text);
    return text;
}

bool fc_core_store_failed(struct fc_core *core, enum fc_err err)
{
    if (err == FC_E_NOMEM || err == FC_E_FULL || err == FC_E_IO || err == FC_E_MAP_FULL ||
        err == FC_E_LOCKED) {
        core->err = err;
        return true;
    }
    if (err == FC_E_CORRUPT)
        fc_effects_log(core->effects, FC_LOG_ERROR, "%s; run a verification", fc_err_text(err));
    return core->err != FC_OK;
}

struct fc_codec *fc_core_codec(struct fc_core *core)
{
    struct fc_codec *codec;
    if (fc_replica_codec(core->config.replica, &codec) == FC_OK)
        return codec;
    core->err = FC_E_NOMEM;
    return nullptr;
}
