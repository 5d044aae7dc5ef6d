#include "store/derived/rules/entry_validator.h"

#include <string.h>

#include "store/derived/rules/cache.h"

void fc_entry_validator_finish(struct fc_entry_validator *entry_validator)
{
    fc_document_validator_destroy(entry_validator->validator);
    entry_validator->validator = nullptr;
    fc_buf_finish(&entry_validator->content);
    fc_buf_finish(&entry_validator->row);
}

enum fc_err fc_entry_validator_read_begin(struct fc_entry_validator *entry_validator,
                                          struct fc_replica **replica)
{
    *replica = entry_validator->replica;
    if (!entry_validator->reader)
        return FC_OK;
    return fc_reader_begin(entry_validator->reader, replica);
}

void fc_entry_validator_read_end(struct fc_entry_validator *entry_validator)
{
    if (entry_validator->reader)
        fc_reader_end(entry_validator->reader);
}

enum fc_err fc_entry_validator_load_rules(struct fc_entry_validator *entry_validator, bool wait,
                                          struct fc_error *error)
{
    struct fc_ruleset_ruling ruling;
    struct fc_ruleset *rules = nullptr;
    struct fc_replica *replica;
    enum fc_err err = fc_entry_validator_read_begin(entry_validator, &replica);
    if (err != FC_OK)
        return err;
    /* Replace the document validator unless it was made for the rule set that is in force now. */
    if (!entry_validator->validator || !fc_ruleset_ruling(fc_replica_ledger(replica), &ruling) ||
        !fc_hash_eq(&ruling.hash, &entry_validator->rules)) {
        fc_document_validator_destroy(entry_validator->validator);
        entry_validator->validator = nullptr;
        err = fc_ruleset_in_force(replica, wait, &rules, error);
    }
    fc_entry_validator_read_end(entry_validator);
    if (err == FC_OK && rules) {
        entry_validator->rules = fc_ruleset_hash(rules);
        err = fc_document_validator_create(rules, &entry_validator->validator);
    }
    fc_ruleset_release(rules);
    return err;
}

struct part_reader {
    struct fc_entry_validator *entry_validator;
    const struct fc_hash *participant;
    bool was_called;
};

static enum fc_err read_part(void *ctx, struct fc_span key, struct fc_buf *content)
{
    struct part_reader *parts = ctx;
    struct fc_hash key_hash = fc_key_hash(key);
    struct fc_replica *replica;
    parts->was_called = true;
    enum fc_err err = fc_entry_validator_read_begin(parts->entry_validator, &replica);
    if (err != FC_OK)
        return err;
    err = fc_replica_content(replica, parts->participant, &key_hash, content);
    fc_entry_validator_read_end(parts->entry_validator);
    return err == FC_E_CORRUPT ? FC_E_MISSING : err;
}

/* Reads an entry and its content. A withheld content sets the entry's state to FC_CONTENT_REFUSED.
 * A damaged content counts as missing, so that it does not hold up the other entries. */
static enum fc_err read_entry(struct fc_entry_validator *entry_validator,
                              const struct fc_hash *participant, const struct fc_hash *key_hash,
                              struct fc_entry *entry)
{
    struct fc_replica *replica;
    enum fc_err err = fc_entry_validator_read_begin(entry_validator, &replica);
    if (err != FC_OK)
        return err;
    fc_buf_clear(&entry_validator->row);
    fc_buf_clear(&entry_validator->content);
    err = fc_replica_entry(replica, participant, key_hash, &entry_validator->row, entry);
    if (err == FC_OK && entry->state == FC_CONTENT_PRESENT)
        err = fc_replica_content(replica, participant, key_hash, &entry_validator->content);
    fc_entry_validator_read_end(entry_validator);
    if (err != FC_E_CORRUPT && err != FC_E_WITHHELD)
        return err;
    entry->state = err == FC_E_WITHHELD ? FC_CONTENT_REFUSED : FC_CONTENT_MISSING;
    return FC_OK;
}

static enum fc_verdict verdict_of(enum fc_conformance_outcome outcome)
{
    switch (outcome) {
    case FC_CONFORMANCE_CONFORMS:
        return FC_VERDICT_YES;
    case FC_CONFORMANCE_VIOLATES:
        return FC_VERDICT_NO;
    case FC_CONFORMANCE_NO_RULE:
        return FC_VERDICT_NO_RULE;
    case FC_CONFORMANCE_UNCHECKED:
        break;
    }
    return FC_VERDICT_UNCHECKED;
}

enum fc_err fc_entry_validator_run(struct fc_entry_validator *entry_validator,
                                   const struct fc_hash *participant,
                                   const struct fc_hash *key_hash, struct fc_entry_validation *out)
{
    struct part_reader parts = {entry_validator, participant, false};
    struct fc_entry entry;
    *out = (struct fc_entry_validation){.verdict = FC_VERDICT_PENDING};
    enum fc_err err = read_entry(entry_validator, participant, key_hash, &entry);
    if (err != FC_OK || entry.state == FC_CONTENT_MISSING)
        return err;
    if (entry.state == FC_CONTENT_REFUSED) {
        out->verdict = FC_VERDICT_UNCHECKED;
        return FC_OK;
    }

    const struct fc_judge_input input = {fc_buf_span(&entry_validator->content), entry.key,
                                         read_part, &parts};
    err = fc_document_validator_run(entry_validator->validator, &input, &out->details);
    if (err != FC_OK)
        return err;
    out->is_validated = true;
    out->has_parts = parts.was_called;
    out->verdict = verdict_of(out->details.outcome);
    return FC_OK;
}

struct fc_violation_id fc_violation_id(const struct fc_violation *violation)
{
    const char *const texts[] = {violation->code, violation->focus_class, violation->path,
                                 violation->expected};
    struct fc_violation_id id;
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.broken.1");
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        const char *text = texts[i] ? texts[i] : "";
        fc_hasher_add(&hasher, fc_span(text, strlen(text) + 1));
    }
    memcpy(id.b, fc_hasher_end(&hasher).b, sizeof id.b);
    id.b[0] = (uint8_t)violation->severity;
    return id;
}
