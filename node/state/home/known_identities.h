/* What a node last knew of the names, URLs and identities of the members that it signs for, so that
 * it notices when the governors change them. It is the file HOME/known-identities. */
#ifndef FC_NODE_STATE_HOME_KNOWN_IDENTITIES_H
#define FC_NODE_STATE_HOME_KNOWN_IDENTITIES_H

#include "node/state/home/home.h"
#include "store/util/arena.h"
#include "store/util/crypto.h"

struct fc_known_identity {
    struct fc_hash participant;
    const char *description;
    const char *before;  /* its description until the last change; "" if there was none */
    uint64_t changed_ms; /* when this node saw that change */
};

struct fc_known_identities { /* all zero is empty */
    struct fc_known_identity *items;
    size_t count;
    struct fc_arena arena; /* for the texts */
};

void fc_known_identities_finish(struct fc_known_identities *known);

/* A missing or damaged file gives an empty list. Fails with FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_known_identities_read(const struct fc_home *home, struct fc_known_identities *out);
enum fc_err fc_known_identities_write(const struct fc_home *home,
                                      const struct fc_known_identities *known);

#endif
