/* JSON reports on the violations of one entry, or of a participant's entries
 * (docs/govern/rules.md). The store holds no text about violations, so an entry is validated again
 * to describe them.
 *
 * Both functions append one JSON object to `out`, and pass `wait` to fc_ruleset_in_force. They
 * return FC_E_AGAIN while the rules are being loaded, FC_E_NOMEM, or a store error. */
#ifndef FC_STORE_DERIVED_RULES_VERDICT_REPORT_H
#define FC_STORE_DERIVED_RULES_VERDICT_REPORT_H

#include "store/derived/rules/verdict.h"

enum {
    FC_VERDICT_REPORT_ROWS = 20, /* the default number of kinds of violation to list */
    FC_VERDICT_REPORT_ROWS_MAX = 100,
    FC_VERDICT_REPORT_EXAMPLES = 3,
};

/* Reports on one entry: "conforms", "rules" and, if it can be validated, the members that
 * fc_conformance_json writes. Returns FC_E_MISSING if there is no such entry, or a freeze hides
 * it. */
enum fc_err fc_verdict_explain(struct fc_replica *replica, const struct fc_hash *participant,
                               const struct fc_hash *key_hash, bool wait, struct fc_buf *out);

struct fc_verdict_scope {
    struct fc_hash participant;
    const struct fc_span *keys; /* concatenated key hashes to report on, or NULL for all */
    /* How many kinds of violation to list, from 1 to FC_VERDICT_REPORT_ROWS_MAX. */
    uint32_t rows;
};

/* Reports on a participant's entries. "rules" is the rule set's hash, and "entries" counts the
 * verdicts. "violations" lists the most severe and frequent kinds of violation, and "others" counts
 * the kinds that are left out. Validates at most one entry for each listed kind. */
enum fc_err fc_verdict_report(struct fc_replica *replica, const struct fc_verdict_scope *scope,
                              bool wait, struct fc_buf *out);

#endif
