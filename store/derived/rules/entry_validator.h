/* Validates a stored entry, with its parts, under the rules in force. */
#ifndef FC_STORE_DERIVED_RULES_ENTRY_VALIDATOR_H
#define FC_STORE_DERIVED_RULES_ENTRY_VALIDATOR_H

#include "store/core/replica/reader.h"
#include "store/derived/rules/document_validator.h"
#include "store/derived/rules/verdict.h"
#include "store/index/postings/verdict_rows.h"

/* Reads entries from a replica and validates them. Set either `replica` or `reader`, and zero the
 * rest. With a reader, each read takes a short snapshot of its own, so that the store's writer
 * never waits for a validation. */
struct fc_entry_validator {
    struct fc_replica *replica;
    struct fc_reader *reader;
    struct fc_document_validator *validator;
    struct fc_hash rules; /* the hash of the rule set that is loaded */
    /* Buffers for the current entry's content, and for its stored metadata. */
    struct fc_buf content, row;
};

void fc_entry_validator_finish(struct fc_entry_validator *entry_validator);

/* Provides the replica to read until fc_entry_validator_read_end. Fails like fc_reader_begin. */
enum fc_err fc_entry_validator_read_begin(struct fc_entry_validator *entry_validator,
                                          struct fc_replica **replica);
void fc_entry_validator_read_end(struct fc_entry_validator *entry_validator);

/* Loads the rules in force, unless they are loaded already. Waits and fails like
 * fc_ruleset_in_force. */
enum fc_err fc_entry_validator_load_rules(struct fc_entry_validator *entry_validator, bool wait,
                                          struct fc_error *error);

struct fc_entry_validation { /* valid until the next entry is validated */
    enum fc_verdict verdict;
    bool is_validated; /* the content was available, so the detailed result is set */
    bool has_parts;    /* it depends on other entries of the feed */
    struct fc_conformance details;
};

/* Validates an entry, after fc_entry_validator_load_rules. Returns FC_E_MISSING if there is no such
 * entry, FC_E_NOMEM, or a store error. */
enum fc_err fc_entry_validator_run(struct fc_entry_validator *entry_validator,
                                   const struct fc_hash *participant,
                                   const struct fc_hash *key_hash, struct fc_entry_validation *out);

/* Identifies the rule that a violation breaks, the same for all entries. Its first byte is 0 for
 * the severity sh:Violation. */
struct fc_violation_id {
    uint8_t b[FC_VIOLATION_ID_BYTES];
};

struct fc_violation_id fc_violation_id(const struct fc_violation *violation);

#endif
