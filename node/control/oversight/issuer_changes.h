/* The issuers that a change of the trusted issuers adds, removes or changes. The governors sign
 * only the hash of the whole list, so these are found by comparing it with the list before it. */
#ifndef FC_NODE_CONTROL_OVERSIGHT_ISSUER_CHANGES_H
#define FC_NODE_CONTROL_OVERSIGHT_ISSUER_CHANGES_H

#include "store/derived/offers/issuers/issuers.h"

enum fc_issuer_change_kind { FC_ISSUER_ADDED, FC_ISSUER_REMOVED, FC_ISSUER_CHANGED };

struct fc_issuer_change {
    enum fc_issuer_change_kind kind;
    const struct fc_issuer *issuer; /* as in the new list or, if removed, in the old one */
};

/* All zero means that the changes are unknown. */
struct fc_issuer_changes {
    bool is_known;
    struct fc_issuer_change *items; /* sorted by kind */
    uint32_t count;
    struct fc_issuers before, after;
};

/* Appends the data of the section whose manifest has this hash. */
typedef enum fc_err fc_section_fetch(void *ctx, const struct fc_hash *manifest, struct fc_buf *out);

/* Finds what `rule`, a rule that sets the list of issuers, changes. The changes are unknown if
 * either list cannot be fetched or is malformed. Returns FC_E_NOMEM. Finish `out` even then. */
enum fc_err fc_issuer_changes_read(const struct fc_ledger *ledger, const struct fc_held *rule,
                                   fc_section_fetch *fetch, void *ctx,
                                   struct fc_issuer_changes *out);

void fc_issuer_changes_finish(struct fc_issuer_changes *changes);

#endif
