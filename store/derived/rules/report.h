/* What is wrong with one entry, and with a participant's entries, as JSON (docs/govern/rules.md).
 * The store holds no text about violations: they are worded by judging an entry again. */
#ifndef FC_STORE_DERIVED_RULES_REPORT_H
#define FC_STORE_DERIVED_RULES_REPORT_H

#include "store/derived/rules/verdict.h"

enum {
    FC_VERDICT_REPORT_ROWS = 20, /* kinds of violation, unless another number is asked for */
    FC_VERDICT_REPORT_ROWS_MAX = 100,
    FC_VERDICT_REPORT_EXAMPLES = 3,
};

/* Both append one JSON object. `wait` is as for fc_ruleset_in_force. FC_E_AGAIN: the rules are
 * being loaded. FC_E_NOMEM, store errors. */

/* "conforms", "rules" and, if the entry can be judged, the members of fc_judgement_json.
 * FC_E_MISSING: there is no such entry, or a freeze hides it. */
FC_MUST_USE enum fc_err fc_verdict_explain(struct fc_replica *replica,
                                           const struct fc_hash *participant,
                                           const struct fc_hash *key_hash, bool wait,
                                           struct fc_buf *out);

struct fc_verdict_scope {
    struct fc_hash participant;
    const struct fc_span *keys; /* only the entries with these H(key), back to back; NULL: all */
    uint32_t rows;              /* 1 to FC_VERDICT_REPORT_ROWS_MAX */
};
/* "rules", "entries", "violations" and "others". Judges at most one entry for each row. */
FC_MUST_USE enum fc_err fc_verdict_report(struct fc_replica *replica,
                                          const struct fc_verdict_scope *scope, bool wait,
                                          struct fc_buf *out);

#endif
