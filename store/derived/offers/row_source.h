/* Reads a register's row from its entry, together with whoever stands behind it: a trusted issuer,
 * or a mirror and its list entry. This header is private to its folder. */
#ifndef FC_STORE_DERIVED_OFFERS_ROW_SOURCE_H
#define FC_STORE_DERIVED_OFFERS_ROW_SOURCE_H

#include "store/derived/offers/run.h"

struct fc_row_source {
    const struct fc_issuer *issuer; /* borrowed from the run */
    /* All zero unless the row is a mirror's. Its times are 0 if the list has not been checked. */
    struct fc_attestation_mirror mirror;
};

/* Returns FC_E_MISSING if the entry is no row, or the governors do not trust its participant for
 * such rows. The job watches what the result depends on. */
enum fc_err fc_row_source_read(struct fc_offer_run *run, struct fc_offer_job *job,
                               const struct fc_stored_entry *carrier, struct fc_arena *arena,
                               struct fc_register_row *row, struct fc_row_source *out);

/* The digest under which a row is filed as evidence about this holder. */
struct fc_hash fc_row_evidence_digest(const struct fc_stored_entry *carrier,
                                      const struct fc_hash *holder);

#endif
