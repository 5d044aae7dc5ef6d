/* Declines: a governor's signed statement that she will not sign a pending decision, with her
 * reason. A decline is no record and changes nothing in the ledger. It informs the other governors,
 * and the node that hosts an applicant. Declines are kept as long as applications are. */
#ifndef FC_NODE_STATE_PENDING_DECLINES_H
#define FC_NODE_STATE_PENDING_DECLINES_H

#include "node/state/home/home.h"
#include "store/core/ledger/ledger.h"
#include "store/util/json/json.h"

struct fc_decline {
    struct fc_hash subject;
    struct fc_key governor;
    uint64_t time_ms;
    char reason[FC_TEXT_BYTES_MAX + 1];
    struct fc_sig signature;
};
struct fc_declines {
    struct fc_decline items[FC_GOVERNORS_MAX];
    struct fc_span names[FC_GOVERNORS_MAX]; /* of the governors; borrowed from the charter */
    uint32_t count;
};

/* What a decline of this record refers to. An application and the first certificates that answer it
 * have one subject, and set `*admission` (may be NULL). Of any other record it is the hash. */
struct fc_hash fc_decline_subject(const struct fc_record *record, bool *admission);

/* What the governor signs. */
struct fc_hash fc_decline_hash(const struct fc_decline *decline);
/* Stores a decline that was signed here. Errors of fc_file_write. */
FC_MUST_USE enum fc_err fc_decline_save(const struct fc_home *home,
                                        const struct fc_decline *decline);
/* Stores one that another node has, as written by fc_declines_json. FC_E_FORMAT; FC_E_SIGNATURE: no
 * governor of `charter` signed it; FC_E_KNOWN: it is stored, replaced or expired. */
FC_MUST_USE enum fc_err fc_decline_keep(const struct fc_home *home,
                                        const struct fc_charter *charter,
                                        const struct fc_json_value *value, uint64_t now_ms);

/* The declines of the charter's governors, except of those who have signed `signed_copy` (may be
 * NULL) after all. */
void fc_declines_read(const struct fc_home *home, const struct fc_charter *charter,
                      const struct fc_hash *subject, const struct fc_record *signed_copy,
                      struct fc_declines *out);
/* Whether too few governors remain to admit. */
bool fc_declines_reject(const struct fc_declines *declines, const struct fc_charter *charter);
/* Writes one object for each into an open array. */
void fc_declines_json(struct fc_json *json, const struct fc_declines *declines);

#endif
