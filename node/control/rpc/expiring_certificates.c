#include "node/control/rpc/expiring_certificates.h"

#include <stdlib.h>

#include "node/state/home/certificate_expiry.h"
#include "node/state/home/keyfile.h"
#include "node/state/home/local_members.h"

struct fc_key *fc_service_feed_keys(const struct fc_home *home, size_t *count)
{
    char **names = nullptr;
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
                            struct fc_status_ending out[FC_STATUS_ENDINGS_MAX])
{
    struct fc_local_members hosted = {};
    uint64_t found = 0;
    if (service->home && fc_local_members_hosted(service->home, fc_replica_ledger(service->replica),
                                                 &hosted) != FC_OK)
        hosted.count = 0;
    for (size_t i = 0; i < hosted.count; i++) {
        const struct fc_participant member = hosted.list[i];
        const struct fc_certificate *certificate = &member.certificate->certificate;
        if (member.revocation || !fc_expiry_soon(certificate->not_after_ms, now_ms))
            continue;
        if (found < FC_STATUS_ENDINGS_MAX)
            out[found] =
                (struct fc_status_ending){member.id, certificate->name, certificate->not_after_ms};
        found++;
    }
    free(hosted.list);
    return found;
}
