/* Declines: a governor's signed statement that she will not sign a pending decision, with her
 * reason. A decline is not a record and changes nothing in the ledger. It informs the other
 * governors, and the node that hosts an applicant. Declines are kept as long as applications
 * are. */
#ifndef FC_NODE_STATE_PENDING_DECLINES_H
#define FC_NODE_STATE_PENDING_DECLINES_H

#include "node/state/home/home.h"
#include "store/core/ledger/ledger.h"
#include "store/util/json/json.h"

struct fc_decline {
    struct fc_hash subject; /* what is declined: see fc_decline_subject */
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

/* Returns the record's "subject", the hash by which declines refer to it. An application and the
 * participant's first certificate are both admissions, and share one subject. The subject of any
 * other record is its own hash. Unless `admission` is NULL, it is set to whether the record is an
 * admission. */
struct fc_hash fc_decline_subject(const struct fc_record *record, bool *admission);

/* Returns the hash that the governor signs. */
struct fc_hash fc_decline_hash(const struct fc_decline *decline);

/* Stores a decline that was signed here. Returns the errors of fc_file_write. */
enum fc_err fc_decline_save(const struct fc_home *home, const struct fc_decline *decline);

/* Verifies and stores a decline from another node, as written by fc_declines_json. Returns
 * FC_E_FORMAT if it is malformed, FC_E_SIGNATURE if no governor of `charter` signed it, and
 * FC_E_KNOWN if it is already stored, superseded or expired. */
enum fc_err fc_decline_import(const struct fc_home *home, const struct fc_charter *charter,
                              const struct fc_json_value *value, uint64_t now_ms);

/* Reads the declines of `subject` by the charter's governors. `signed_copy` is the partly signed
 * record, or NULL. A governor's signature on it overrides her decline, which is then left out. */
void fc_declines_read(const struct fc_home *home, const struct fc_charter *charter,
                      const struct fc_hash *subject, const struct fc_record *signed_copy,
                      struct fc_declines *out);

/* Whether so many governors have declined that the rest are too few to admit. */
bool fc_declines_prevent_admission(const struct fc_declines *declines,
                                   const struct fc_charter *charter);

/* Writes one object for each decline into an open array. */
void fc_declines_json(struct fc_json *json, const struct fc_declines *declines);

#endif
