#include "node/cmd/rules/takedowns.h"

#include "node/control/cli/blocks.h"
#include "store/ledger/rules.h"

enum fc_err fc_takedowns_write(const struct fc_ledger *ledger, const struct fc_takedown *takedown,
                               struct fc_buf *out)
{
    struct fc_takedown full = *takedown;
    struct fc_buf body = {0};
    full.federation = fc_ledger_charter_version(ledger, 1)->record.hash;
    full.charter = fc_ledger_charter(ledger, NULL)->record.hash;
    enum fc_err err = fc_takedown_body(&full, &body);
    if (err == FC_OK)
        err = fc_record_write(FC_RECORD_TAKEDOWN, fc_buf_span(&body), NULL, 0, out);
    fc_buf_finish(&body);
    return err;
}

struct writing {
    const struct fc_ledger *ledger;
    const struct fc_takedown *whole; /* gives the reason; NULL: the entry's block does */
    struct fc_buf *out;
};

static enum fc_err write_version(void *ctx, const struct fc_message_entry *found)
{
    const struct writing *writing = ctx;
    const struct fc_entry *entry = &found->entry;
    const struct fc_held *block =
        fc_ledger_block(writing->ledger, &found->participant, entry->key, &entry->key_hash);
    const struct fc_takedown *cause = writing->whole || !block ? writing->whole : &block->takedown;
    if (!cause || fc_ledger_takedown(writing->ledger, &found->participant, &entry->key_hash,
                                     &entry->commitment))
        return FC_OK;
    struct fc_rule rule = {.reason = cause->reason};
    while (fc_rule_read(rule.reason, &rule)) /* what remains must not read as a rule */
        continue;
    struct fc_takedown takedown = {.participant = found->participant,
                                   .key = entry->key_hash,
                                   .commitment = entry->commitment,
                                   .reason = rule.reason};
    return fc_takedowns_write(writing->ledger, &takedown, writing->out);
}

enum fc_err fc_takedowns_of_parts(struct fc_client *client, const struct fc_ledger *ledger,
                                  const struct fc_takedown *whole, struct fc_buf *out)
{
    struct writing writing = {ledger, whole, out};
    return fc_client_covered(client, &whole->participant, &whole->key, FC_COVERED_PARTS,
                             write_version, &writing);
}

enum fc_err fc_takedowns_of_blocked(struct fc_client *client, const struct fc_ledger *ledger,
                                    struct fc_buf *out)
{
    struct writing writing = {ledger, NULL, out};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < fc_ledger_participant_count(ledger) && err == FC_OK; i++) {
        struct fc_participant one;
        fc_ledger_participant_at(ledger, i, &one);
        if (fc_ledger_has_rules(ledger, &one.id))
            err = fc_client_covered(client, &one.id, NULL, FC_COVERED_BLOCKED, write_version,
                                    &writing);
    }
    return err;
}

struct search {
    const struct fc_hash *key_hash;
    bool blocked;
};

static enum fc_err find_block(void *ctx, const struct fc_block *block)
{
    struct search *search = ctx;
    if (!block->lifted && fc_hash_eq(&block->key_hash, search->key_hash))
        search->blocked = true;
    return FC_OK;
}

enum fc_exit fc_takedowns_check_outranked(struct fc_cli *cli, struct fc_client *client,
                                          const struct fc_record *record)
{
    struct fc_takedown takedown;
    struct fc_rule rule;
    if (record->type != FC_RECORD_TAKEDOWN || fc_takedown_parse(record, &takedown) != FC_OK ||
        !fc_rule_read(takedown.reason, &rule) || rule.kind > FC_RULE_LIFT)
        return FC_EXIT_OK;
    struct search search = {&takedown.key, false};
    enum fc_err err = fc_client_blocks(client, &takedown.participant, false, find_block, &search);
    if (err != FC_OK)
        return fc_client_fail(cli, client, err, "cannot list the blocks");
    if (search.blocked == (rule.kind == FC_RULE_BLOCK))
        return FC_EXIT_OK;
    fc_cli_warn(cli,
                "the record was stored, but the key is %s: another rule for it ranks higher, or "
                "the record's charter was replaced. Run fedcat takedown%s again",
                search.blocked ? "still blocked" : "not blocked", search.blocked ? " --lift" : "");
    return FC_EXIT_REFUSED;
}
