/* Reading the parts of a request that several handlers need. */
#include "node/http/offers/offers.h"

#include <stdio.h>

#include "node/control/i18n/messages.h"

const struct fc_certificate *fc_offers_certificate(struct fc_http_call *call)
{
    struct fc_hash id;
    struct fc_participant participant;
    if (!fc_http_param_hash(call, "participant", &id))
        return nullptr;
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica)
        return nullptr;
    if (fc_ledger_participant(fc_replica_ledger(replica), &id, &participant) != FC_OK) {
        fc_http_fail(call, 404, "MISSING", "This node knows no participant with this id.");
        return nullptr;
    }
    return &participant.certificate->certificate;
}

bool fc_offers_query(struct fc_http_call *call, const char *name, char *out, size_t size)
{
    struct fc_span value;
    out[0] = 0;
    if (!fc_http_query(call, name, &value) || value.len == 0)
        return true;
    if (value.len >= size || memchr(value.data, 0, value.len)) {
        fc_http_fail(call, 400, "QUERY", "\"%s\" must be text of at most %zu bytes.", name,
                     size - 1);
        return false;
    }
    memcpy(out, value.data, value.len);
    out[value.len] = 0;
    return true;
}

/* Returns the name of a code in `language`, or NULL. `group` is the list that the code belongs to.
 * The names of countries and languages are in the locale data. All others are messages with the key
 * "<group>.<code>". */
static const char *local_name(const char *language, const char *group, const char *code)
{
    const struct fc_words *words = fc_words_choose(language);
    const struct fc_json_value *names = fc_json_get(fc_words_locale_data(words), group);
    char key[32];
    (void)snprintf(key, sizeof key, "%s.%s", group, code);
    return names ? fc_json_get_text(names, code) : fc_word(words, key);
}

struct fc_sheet_locale fc_offers_locale(const char *languages)
{
    return (struct fc_sheet_locale){fc_words_language(fc_words_choose(languages ? languages : "")),
                                    local_name};
}
