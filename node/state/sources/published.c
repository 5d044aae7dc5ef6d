#include "node/state/sources/published.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/state/config/config.h"
#include "node/state/home/keyfile.h"
#include "store/util/os/file.h"

enum { ENTRIES_MAX = 10 * 1000 * 1000, ID_PREFIX_DIGITS = 8 };

enum fc_err fc_source_keys_read(const struct fc_home *home, const char *name, const char *file,
                                struct fc_buf *hashes)
{
    char *path = fc_source_path(home, name, file);
    if (!path)
        return FC_E_NOMEM;
    enum fc_err err = fc_file_read(path, (size_t)ENTRIES_MAX * sizeof(struct fc_hash), hashes);
    free(path);
    if (err == FC_OK && hashes->len % sizeof(struct fc_hash) != 0)
        return FC_E_FORMAT;
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_source_keys_write(const struct fc_home *home, const char *name, const char *file,
                                 struct fc_span hashes)
{
    char *path = fc_source_path(home, name, file);
    enum fc_err err = path ? fc_file_write(path, hashes, 0600, false) : FC_E_NOMEM;
    free(path);
    return err;
}

enum fc_err fc_source_keys_copy(const struct fc_home *from, const struct fc_home *to,
                                const char *name, const char *file)
{
    struct fc_buf keys = {};
    enum fc_err err = fc_source_keys_read(from, name, file, &keys);
    if (err == FC_OK && keys.len > 0)
        err = fc_source_keys_write(to, name, file, fc_buf_span(&keys));
    fc_buf_finish(&keys);
    return err;
}

enum fc_err fc_source_keys_remove(const struct fc_home *home, const char *name, const char *file)
{
    char *path = fc_source_path(home, name, file);
    enum fc_err err = path ? fc_file_remove(path) : FC_E_NOMEM;
    free(path);
    return err == FC_E_MISSING ? FC_OK : err;
}

static bool is_named(const struct fc_participant *member, const char *name)
{
    return (strlen(name) >= ID_PREFIX_DIGITS &&
            strncasecmp(fc_hex_of(&member->id), name, strlen(name)) == 0) ||
           fc_span_eq(member->certificate->certificate.name, fc_span_str(name));
}

/* Resolves `name` as the option --as does: as a key's name, or else as a participant's id or
 * name. */
static enum fc_err find_participant(const struct fc_home *home, const char *name,
                                    const struct fc_ledger *ledger, struct fc_hash *id)
{
    struct fc_participant member;
    struct fc_keyfile key;
    bool has_key = fc_home_key_read(home, "feed", name, &key) == FC_OK;
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        fc_ledger_participant_at(ledger, i, &member);
        const struct fc_key *feed_key = &member.certificate->certificate.feed_key;
        const bool matches =
            has_key ? fc_key_eq(feed_key, &key.public_key) : is_named(&member, name);
        if (matches) {
            *id = member.id;
            return FC_OK;
        }
    }
    return FC_E_MISSING;
}

enum fc_err fc_source_participant(const struct fc_home *home, const struct fc_source *source,
                                  const struct fc_ledger *ledger, struct fc_hash *id)
{
    if (source->as[0])
        return find_participant(home, source->as, ledger, id);

    struct fc_config *config = nullptr;
    enum fc_err err = fc_config_load(home, &config, nullptr);
    if (err == FC_OK)
        err = find_participant(home, config->operator_name, ledger, id);
    fc_config_free(config);
    return err;
}
