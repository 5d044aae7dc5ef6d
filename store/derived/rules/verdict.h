/* Stored verdicts: whether each entry conforms to the federation's rules in force. They are derived
 * data in the search index, outside the digest (store/derived/rules/README.md). */
#ifndef FC_STORE_DERIVED_RULES_VERDICT_H
#define FC_STORE_DERIVED_RULES_VERDICT_H

#include "store/core/replica/replica.h"
#include "store/util/json/json.h"

/* The numbers are stored, and sent over the control socket. */
enum fc_verdict {
    FC_VERDICT_NONE, /* the federation has no rules */
    FC_VERDICT_YES,
    FC_VERDICT_NO,
    FC_VERDICT_NO_RULE,   /* no shape applies to the entry */
    FC_VERDICT_UNCHECKED, /* its content is withheld, or cannot be checked */
    FC_VERDICT_PENDING,   /* not yet validated under the rules in force */
};

enum { FC_VERDICTS = FC_VERDICT_PENDING + 1 };

/* "yes", "no", "no_rule", "unchecked", "pending"; NULL for FC_VERDICT_NONE. */
const char *fc_verdict_name(enum fc_verdict verdict);

/* Parses a verdict's name, in any case and with '-' for '_'. Also accepts "true", "false", "1" and
 * "0". Returns FC_VERDICT_NONE for an unknown name. */
enum fc_verdict fc_verdict_find(struct fc_span name);

/* Reads an entry's verdict. An entry that does not exist counts as pending. Returns the store's
 * errors. */
enum fc_err fc_verdict_of(struct fc_replica *replica, const struct fc_hash *participant,
                          const struct fc_hash *key_hash, enum fc_verdict *out);

struct fc_verdict_counts {
    struct fc_hash rules; /* zero if there are no rules; then nothing is counted */
    uint64_t entries[FC_VERDICTS];
};

/* Counts the verdicts of all entries that searches find. Returns the store's errors. */
enum fc_err fc_verdict_count(struct fc_replica *replica, struct fc_verdict_counts *out);

/* Writes "rules" and "entries" into an open object. */
void fc_verdict_counts_json(struct fc_json *json, const struct fc_verdict_counts *counts);

#endif
