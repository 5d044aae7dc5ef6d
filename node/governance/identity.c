#include "node/governance/identity.h"

#include <stdlib.h>
#include <sys/stat.h>

#include "node/state/home/keyfile.h"
#include "node/state/home/node_operator.h"

struct fc_key fc_identity_key(const struct fc_home *home, const char *kind, const char *name)
{
    struct fc_keyfile file;
    bool readable = fc_home_key_read(home, kind, name, &file) == FC_OK;
    return readable ? file.public_key : (struct fc_key){{0}};
}

bool fc_identity_has_key(const struct fc_home *home, const char *kind, const char *name)
{
    struct stat info;
    char *path = nullptr;
    bool exists = fc_home_key_path(home, kind, name, &path) == FC_OK && lstat(path, &info) == 0;
    free(path);
    return exists;
}

/* Ranks a participant, with 0 for no match. Each criterion outweighs all of the later ones. */
static int match_score(const struct fc_participant *member, const struct fc_key *feed,
                       const struct fc_key *recovery)
{
    enum { SAME_RECOVERY_KEY = 4, SAME_FEED_KEY = 2, NOT_REVOKED = 1 };
    const struct fc_certificate *certificate = &member->certificate->certificate;
    int score = 0;
    if (fc_key_eq(&certificate->recovery_key, recovery))
        score += SAME_RECOVERY_KEY;
    if (fc_key_eq(&certificate->feed_key, feed))
        score += SAME_FEED_KEY;
    if (score > 0 && !member->revocation)
        score += NOT_REVOKED;
    return score;
}

bool fc_identity_by_keys(const struct fc_ledger *ledger, const struct fc_key *feed,
                         const struct fc_key *recovery, struct fc_participant *out)
{
    int best = 0;
    for (size_t i = 0; ledger && i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant member;
        fc_ledger_participant_at(ledger, i, &member);
        const int score = match_score(&member, feed, recovery);
        if (score > best) {
            best = score;
            *out = member;
        }
    }
    return best > 0;
}

bool fc_identity_by_name(const struct fc_ledger *ledger, const struct fc_home *home,
                         const char *name, struct fc_participant *out)
{
    struct fc_key feed = fc_identity_key(home, "feed", name);
    struct fc_key recovery = fc_identity_key(home, "recovery", name);
    return fc_identity_by_keys(ledger, &feed, &recovery, out);
}

bool fc_identity_by_node(const struct fc_ledger *ledger, const struct fc_home *home,
                         const struct fc_key *node_key, struct fc_participant *out)
{
    if (!ledger)
        return false;
    const struct fc_hash id = fc_own_operator(home, ledger, node_key);
    return fc_ledger_participant(ledger, &id, out) == FC_OK;
}
