/* A draft is a file that may be anywhere, so the last one for each section is also kept in
 * HOME/proposed-SECTION.fcr. */
#include "node/cmd/governance/open_proposals.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/state/home/record_file.h"
#include "node/state/pending/work.h"
#include "store/core/ledger/decisions/preview.h"
#include "store/core/record/rule.h"
#include "store/util/os/file.h"

struct draft {
    const struct fc_cli *cli;
    const struct fc_ledger *ledger;
    struct fc_takedown takedown;
    struct fc_rule rule;
    const struct fc_hash *amended;
};

/* Warns and returns true if `record` is another proposal that can still come into force. */
static bool warn_if_open(const struct draft *draft, const struct fc_record *record)
{
    struct fc_takedown other;
    if (record->type != FC_RECORD_TAKEDOWN || fc_takedown_parse(record, &other) != FC_OK ||
        !fc_hash_eq(&other.participant, &draft->takedown.participant) ||
        !fc_hash_eq(&other.key, &draft->takedown.key))
        return false;
    if (fc_hash_eq(&other.commitment, &draft->takedown.commitment) ||
        (draft->amended && fc_hash_eq(&other.commitment, draft->amended)))
        return false;
    if (fc_ledger_find(draft->ledger, &record->hash) ||
        fc_ledger_effect(draft->ledger, record) != FC_DECISION_NORMAL)
        return false;
    fc_cli_warn(draft->cli,
                "warning: another proposal for the section %.*s, %.8s, is still pending. Only one "
                "of the two can come into force as it is. Keep the other's file: fedcat review "
                "FILE then offers its change again, for new signatures",
                (int)draft->rule.section.len, (const char *)draft->rule.section.data,
                fc_hex_of(&record->hash));
    return true;
}

static bool warn_of_queued(const struct draft *draft)
{
    struct fc_work work = {};
    bool warned = false;
    if (fc_work_collect(&draft->cli->home, draft->ledger, 0, &work) == FC_OK)
        for (size_t i = 0; i < work.count && !warned; i++)
            warned = warn_if_open(draft, &work.items[i].record);
    fc_pending_work_finish(&work);
    return warned;
}

static void warn_of_last_draft(const struct draft *draft, const char *path)
{
    struct fc_record_file file = {};
    if (fc_record_file_read(path, &file) == FC_OK && file.count == 1)
        (void)warn_if_open(draft, &file.records[0]);
    fc_record_file_finish(&file);
}

void fc_open_proposals_warn(const struct fc_cli *cli, const struct fc_ledger *ledger,
                            struct fc_span rule, const struct fc_hash *amended)
{
    struct draft draft = {.cli = cli, .ledger = ledger, .amended = amended};
    struct fc_record record;
    if (fc_record_parse(rule, &record) != FC_OK ||
        fc_takedown_parse(&record, &draft.takedown) != FC_OK ||
        !fc_rule_read(draft.takedown.reason, &draft.rule))
        return;

    char name[FC_TEXT_BYTES_MAX];
    (void)snprintf(name, sizeof name, "proposed-%.*s.fcr", (int)draft.rule.section.len,
                   (const char *)draft.rule.section.data);
    char *path = fc_home_path(&cli->home, name);
    if (!warn_of_queued(&draft) && path)
        warn_of_last_draft(&draft, path);
    /* The copy serves only this warning, so a failure to write it stops nothing. */
    if (path)
        (void)!fc_file_write(path, rule, 0644, false);
    free(path);
}
