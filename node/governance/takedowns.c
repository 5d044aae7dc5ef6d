#include "node/governance/takedowns.h"

#include "node/control/cli/rules/rules_client.h"
#include "store/core/ledger/rules.h"
#include "store/core/rules/privacy.h"

enum fc_err fc_takedowns_write(const struct fc_ledger *ledger, const struct fc_takedown *takedown,
                               struct fc_buf *out)
{
    struct fc_takedown full = *takedown;
    struct fc_buf body = {};
    full.federation = fc_ledger_charter_version(ledger, 1)->record.hash;
    full.charter = fc_ledger_charter(ledger, nullptr)->record.hash;
    enum fc_err err = fc_takedown_body(&full, &body);
    if (err == FC_OK)
        err = fc_record_write(FC_RECORD_TAKEDOWN, fc_buf_span(&body), nullptr, 0, out);
    fc_buf_finish(&body);
    return err;
}

struct writer {
    const struct fc_ledger *ledger;
    const struct fc_takedown *dataset;
    struct fc_buf *out;
};

/* Appends an ordinary takedown of a part's current version, unless the ledger has one. It has the
 * reason of the dataset's takedown. */
static enum fc_err write_part(void *ctx, const struct fc_message_entry *found)
{
    const struct writer *writer = ctx;
    const struct fc_entry *entry = &found->entry;
    if (fc_ledger_takedown(writer->ledger, &found->participant, &entry->key_hash,
                           &entry->commitment))
        return FC_OK;

    /* Strip all rule tags from the reason, so that the new record is not itself a rule. Each call
     * of fc_rule_read() removes the last tag from `rule.reason`. */
    struct fc_rule rule = {.reason = writer->dataset->reason};
    while (fc_rule_read(rule.reason, &rule))
        continue;

    struct fc_takedown takedown = {.participant = found->participant,
                                   .key = entry->key_hash,
                                   .commitment = entry->commitment,
                                   .reason = rule.reason};
    return fc_takedowns_write(writer->ledger, &takedown, writer->out);
}

enum fc_err fc_takedowns_of_parts(struct fc_client *client, const struct fc_ledger *ledger,
                                  const struct fc_takedown *dataset, struct fc_buf *out)
{
    struct writer writer = {ledger, dataset, out};
    return fc_client_covered(client, &dataset->participant, &dataset->key, FC_COVERED_PARTS,
                             write_part, &writer);
}

static bool read_rule(const struct fc_record *record, struct fc_takedown *takedown,
                      struct fc_rule *rule)
{
    return record->type == FC_RECORD_TAKEDOWN && fc_takedown_parse(record, takedown) == FC_OK &&
           fc_rule_read(takedown->reason, rule) && rule->kind != FC_RULE_UNKNOWN;
}

bool fc_takedowns_is_rule(const struct fc_record *record)
{
    struct fc_takedown takedown;
    struct fc_rule rule;
    return read_rule(record, &takedown, &rule);
}

struct tie {
    const struct fc_ledger *ledger;
    size_t count; /* of the rules with the highest serial */
};

static enum fc_err count_if_valid(void *ctx, const struct fc_held *held, uint64_t serial)
{
    (void)serial;
    struct tie *tie = ctx;
    if (fc_ledger_in_force(tie->ledger, &held->record.hash))
        tie->count++;
    return FC_OK;
}

/* Two proposals for a section that were drafted side by side have the same serial. If both are
 * signed, only one is in force. Warns and returns true if `rule` is one of such a pair. */
static bool warn_if_tied(const struct fc_cli *cli, const struct fc_ledger *ledger,
                         const struct fc_ruling *ruling, const struct fc_rule *rule)
{
    if (rule->kind != FC_RULE_SECTION || !ruling->held || ruling->rule.serial != rule->serial)
        return false;
    const struct fc_takedown *winner = &ruling->held->takedown;
    struct tie tie = {.ledger = ledger};
    const enum fc_err err = fc_ledger_each_section(ledger, &winner->participant, &winner->key,
                                                   rule->serial - 1, count_if_valid, &tie);
    if (err != FC_OK || tie.count < 2)
        return false;
    fc_cli_warn(cli,
                "two proposals for the section %.*s were signed side by side, and only one is in "
                "force; fedcat review offers the other's change on top of it",
                (int)rule->section.len, (const char *)rule->section.data);
    return true;
}

enum fc_exit fc_takedowns_check_in_force(struct fc_cli *cli, const struct fc_ledger *ledger,
                                         const struct fc_record *record)
{
    struct fc_takedown takedown;
    struct fc_rule rule;
    if (!read_rule(record, &takedown, &rule))
        return FC_EXIT_OK;
    struct fc_ruling ruling = fc_ledger_ruling(ledger, &takedown.participant, &takedown.key);
    const bool is_tied = warn_if_tied(cli, ledger, &ruling, &rule);
    /* `ruling` is the rule in force for this key. It may be another record than the submitted one,
     * provided that the two have the same effect. They must be of the same kind, and rules that set
     * a section of the federation's settings must also name the same data. */
    if (ruling.rule.kind == rule.kind &&
        (rule.kind != FC_RULE_SECTION ||
         fc_hash_eq(&ruling.held->takedown.commitment, &takedown.commitment)))
        return FC_EXIT_OK;
    if (is_tied)
        return FC_EXIT_REFUSED;

    if (fc_ledger_is_suspended(ledger, &record->hash)) {
        bool is_private;
        /* "private on" needs no warning, because nodes obey it even while it is suspended. */
        if (!fc_privacy_rule_is(&takedown, &is_private) || !is_private)
            fc_cli_warn(cli, "the rule was stored but is suspended, because a rival charter omits "
                             "it: once a charter is pinned, sign it again with fedcat review");
        return FC_EXIT_OK;
    }
    /* fc_ledger_in_force() says only that the record is valid under the current charter, not that
     * it is the highest-ranking rule. */
    if (fc_ledger_in_force(ledger, &record->hash))
        fc_cli_warn(cli,
                    "the rule was stored but is not in force: another rule for the same %s ranks "
                    "higher; if it is still wanted, write and sign a new one",
                    rule.kind == FC_RULE_SECTION ? "section" : "key");
    else
        fc_cli_warn(cli, "the rule was stored but is not in force, because its charter is not: "
                         "sign it again with fedcat review");
    return FC_EXIT_REFUSED;
}
