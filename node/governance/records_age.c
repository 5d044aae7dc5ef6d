#include "node/governance/records_age.h"

#include <stdlib.h>
#include <sys/stat.h>

#include "node/os/clock.h"
#include "store/core/ledger/decisions/numbers.h"
#include "store/core/record/rule.h"

static constexpr uint64_t week_ms = UINT64_C(7) * 24 * 3600 * 1000;
static const char remedy[] = "get the current records with fedcat records URL";

const struct fc_held *fc_records_newest_checkpoint(const struct fc_ledger *ledger)
{
    const struct fc_held *newest = nullptr;
    /* Ignore checkpoints from more than an hour in the future: their node's clock is wrong. */
    uint64_t latest_ms = fc_clock_wall_ms() + 3600 * 1000;
    for (size_t i = 0; i < fc_ledger_checkpoint_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_checkpoint_at(ledger, i);
        uint64_t time_ms = held->checkpoint.time_ms;
        if (time_ms <= latest_ms && (!newest || time_ms > newest->checkpoint.time_ms))
            newest = held;
    }
    return newest;
}

void fc_records_warn_age(const struct fc_cli *cli, const char *path, const struct fc_ledger *ledger)
{
    const struct fc_held *newest = fc_records_newest_checkpoint(ledger);
    uint64_t now_ms = fc_clock_wall_ms(), dated_ms = newest ? newest->checkpoint.time_ms : now_ms;
    struct stat info;
    char age[FC_CLOCK_TEXT_BYTES];
    /* Go by the file's modification time if that is earlier than the newest checkpoint. */
    if (stat(path, &info) == 0 && S_ISREG(info.st_mode) && info.st_mtime > 0 &&
        (uint64_t)info.st_mtime * 1000 < dated_ms)
        dated_ms = (uint64_t)info.st_mtime * 1000;
    if (dated_ms + week_ms < now_ms)
        fc_cli_warn(cli, "warning: %s is %s old and may be out of date: %s", path,
                    fc_clock_age(now_ms - dated_ms, age), remedy);
}

/* Returns the kind of thing that the record refers to and the ledger lacks, or NULL. */
static const char *missing_reference(const struct fc_ledger *ledger, enum fc_record_type type,
                                     const union fc_record_any *body)
{
    struct fc_participant known;
    if (type == FC_RECORD_CHARTER) {
        if (body->charter.version > 1 && !fc_ledger_find(ledger, &body->charter.previous))
            return "charter";
    } else if (type == FC_RECORD_CERTIFICATE) {
        if (!fc_ledger_find(ledger, &body->certificate.charter))
            return "charter";
        /* `g` numbers a participant's certificates, so a gap means that one is missing. */
        if (body->certificate.g > fc_ledger_last_g(ledger, &body->certificate.participant) + 1)
            return "certificate";
    } else if (fc_record_is_governed(type)) {
        /* This is a revocation or takedown. `governed` has the fields that both types share. */
        if (!fc_ledger_find(ledger, &body->governed.charter))
            return "charter";
        /* A section rule is a takedown that changes the federation's settings. Its "participant" is
         * the federation itself, which need not be looked up. */
        struct fc_rule rule;
        if (type == FC_RECORD_TAKEDOWN && fc_rule_read(body->takedown.reason, &rule) &&
            rule.kind == FC_RULE_SECTION)
            return nullptr;
        if (fc_ledger_participant(ledger, &body->governed.participant, &known) != FC_OK)
            return "participant";
    }
    return nullptr;
}

bool fc_records_warn_behind(const struct fc_cli *cli, const char *path,
                            const struct fc_ledger *ledger, const struct fc_record *record)
{
    union fc_record_any *body = calloc(1, sizeof *body);
    const char *missing = nullptr;
    if (body && fc_record_read_body(record, body) == FC_OK)
        missing = missing_reference(ledger, record->type, body);
    free(body);
    if (missing)
        fc_cli_warn(cli, "warning: %s is out of date: it lacks the %s that a %s refers to; %s",
                    path, missing, fc_record_type_name(record->type), remedy);
    return missing != nullptr;
}
