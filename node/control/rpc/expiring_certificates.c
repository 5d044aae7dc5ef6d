#include "node/control/rpc/expiring_certificates.h"

#include <stdlib.h>

#include "node/state/home/certificate_expiry.h"
#include "node/state/home/keyfile.h"

struct fc_key *fc_service_feed_keys(const struct fc_home *home, size_t *count)
{
    char **names = NULL;
    size_t name_count = 0;
    *count = 0;
    if (fc_home_keys(home, "feed", &names, &name_count) != FC_OK)
        name_count = 0;
    struct fc_key *keys = calloc(name_count + 1, sizeof *keys);
    for (size_t i = 0; i < name_count && keys; i++) {
        struct fc_keyfile key;
        if (fc_home_key_read(home, "feed", names[i], &key) == FC_OK)
            keys[(*count)++] = key.public_key;
    }
    fc_home_names_free(names, name_count);
    return keys;
}

uint64_t fc_service_endings(const struct fc_service *service, uint64_t now_ms,
                            struct fc_message_ending out[FC_MESSAGE_ENDINGS_MAX])
{
    const struct fc_ledger *ledger = fc_replica_ledger(service->replica);
    struct fc_key *keys = NULL;
    size_t key_count = 0;
    uint64_t found = 0;
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant member;
        fc_ledger_participant_at(ledger, i, &member);
        const struct fc_certificate *certificate = &member.certificate->certificate;
        if (member.revocation || !fc_expiry_soon(certificate->not_after_ms, now_ms))
            continue;
        if (!keys) /* read the files only when needed */
            keys = fc_service_feed_keys(service->home, &key_count);
        bool is_hosted = false;
        for (size_t j = 0; j < key_count && !is_hosted; j++)
            is_hosted = fc_key_eq(&keys[j], &certificate->feed_key);
        if (!is_hosted)
            continue;

        if (found < FC_MESSAGE_ENDINGS_MAX)
            out[found] =
                (struct fc_message_ending){member.id, certificate->name, certificate->not_after_ms};
        found++;
    }
    free(keys);
    return found;
}
