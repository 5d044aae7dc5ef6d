#include <inttypes.h>
#include <string.h>

#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/control/cli/rules/rules_client.h"
#include "node/control/oversight/decision_text.h"
#include "node/control/oversight/issuer_changes.h"
#include "node/governance/governance.h"
#include "node/state/access/privacy_state.h"
#include "store/util/date.h"

/* `log`: who signed what, in the order it arrived here. */
struct input {
    const char *type;
    bool heads, full;
};

static const struct fc_option options[] = {
    {"type", 0, "TYPE",
     "Show only records of this type, such as charter, certificate or revocation", FC_TEXT(type)},
    {"heads", 0, NULL, "Include feed heads", FC_FLAG(heads)},
    {"full", 0, NULL, "Show all fields of each record", FC_FLAG(full)},
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    const char *name = input->type;
    for (int type = 1; name && type <= FC_RECORD_TYPES; type++)
        if (type != FC_RECORD_APPLICATION &&
            strcmp(fc_record_type_name((enum fc_record_type)type), name) == 0)
            return;
    if (name)
        argp_error(state, "unknown record type \"%s\"", name);
}

struct walk {
    const struct input *input;
    const struct fc_ledger *ledger;
    struct fc_client *client;
    struct fc_classifier classifier;
    struct fc_json *json;
};

static uint64_t dated(const struct fc_record *record)
{
    union {
        struct fc_certificate certificate;
        struct fc_descriptor descriptor;
        struct fc_checkpoint checkpoint;
        struct fc_head head;
    } body;
    if (record->type == FC_RECORD_CERTIFICATE &&
        fc_certificate_parse(record, &body.certificate) == FC_OK)
        return body.certificate.not_before_ms;
    if (record->type == FC_RECORD_DESCRIPTOR &&
        fc_descriptor_parse(record, &body.descriptor) == FC_OK)
        return body.descriptor.time_ms;
    if (record->type == FC_RECORD_CHECKPOINT &&
        fc_checkpoint_parse(record, &body.checkpoint) == FC_OK)
        return body.checkpoint.time_ms;
    if (record->type == FC_RECORD_HEAD && fc_head_parse(record, &body.head) == FC_OK)
        return body.head.time_ms;
    return 0;
}

static void print_date(uint64_t index, const struct fc_record *record, struct fc_received received)
{
    char when[FC_DATE_TEXT_BYTES];
    const uint64_t time_ms = received.time_ms ? received.time_ms : dated(record);
    const char *label = "";
    if (received.time_ms)
        label = received.exact ? "received" : "before";
    else if (time_ms)
        label = "dated";
    printf("%6" PRIu64 "  %-8s %-20s  ", index, label, time_ms ? fc_date_text(time_ms, when) : "");
}

/* For records that are no decisions. */
static void print_line(const struct fc_ledger *ledger, const struct fc_record *record)
{
    char line[FC_RECORD_LINE_BYTES];
    const char *before = "  signed by ";
    printf("%s", fc_record_line(record, line));
    for (uint32_t i = 0; i < record->signature_count; i++) {
        struct fc_signature signature;
        char name[80];
        fc_record_signature(record, i, &signature);
        if (!fc_verify(&signature.signer, &record->hash, &signature.sig))
            continue;
        fc_record_signer(ledger, &signature.signer, name, sizeof name);
        printf("%s%s", before, name);
        before = ", ";
    }
    putchar('\n');
}

/* `decision` is NULL for a record that is no decision. */
static void print_record(struct walk *walk, uint64_t index, const struct fc_record *record,
                         const struct fc_decision *decision,
                         const struct fc_decision_details *details)
{
    if (walk->json) {
        fc_json_object(walk->json, NULL);
        fc_record_json_members(walk->json, record, walk->ledger);
        if (decision)
            fc_decision_json(walk->json, decision, details);
        fc_json_end(walk->json);
        return;
    }
    print_date(index, record, details->received);
    if (decision)
        fc_decision_print(decision, details, stdout);
    else if (!walk->input->full)
        print_line(walk->ledger, record);
    if (walk->input->full) {
        fputs(decision ? "  record        " : "", stdout);
        fc_record_print(record, walk->ledger, stdout);
    }
}

static enum fc_err fetch_section(void *client, const struct fc_hash *manifest, struct fc_buf *out)
{
    return fc_client_section(client, manifest, out);
}

static enum fc_err each(void *ctx, uint64_t index, const struct fc_record *record)
{
    struct walk *walk = ctx;
    const struct input *input = walk->input;
    const char *type = fc_record_type_name(record->type);
    if (input->type ? strcmp(type, input->type) != 0
                    : record->type == FC_RECORD_HEAD && !input->heads)
        return FC_OK;
    const struct fc_held *held =
        fc_record_is_decision(record->type) ? fc_ledger_find(walk->ledger, &record->hash) : NULL;
    struct fc_decision_details details = {0};
    if (!held) {
        print_record(walk, index, record, NULL, &details);
        return FC_OK;
    }

    struct fc_decision decision;
    struct fc_issuer_changes issuers = {0};
    enum fc_err err = fc_decision_classify(&walk->classifier, held, &decision);
    const bool sets_issuers = err == FC_OK && decision.kind == FC_DECISION_KIND_ISSUERS;
    struct fc_json_value *answer = NULL;
    if (sets_issuers)
        err = fc_issuer_changes_read(walk->ledger, held, fetch_section, walk->client, &issuers);
    if (err == FC_OK)
        err = fc_client_decision_details(walk->client, &record->hash, &answer, &details);
    if (err == FC_OK) {
        if (sets_issuers)
            details.issuers = &issuers;
        fc_decision_apply_lift(walk->ledger, held, details.key, &decision);
        print_record(walk, index, record, &decision, &details);
    }
    fc_json_free(answer);
    fc_issuer_changes_finish(&issuers);
    return err;
}

static enum fc_exit show(struct fc_cli *cli, struct fc_client *client, void *input)
{
    struct fc_ledger *ledger = NULL;
    enum fc_exit status = fc_governance_from(cli, client, &ledger);
    if (status == FC_EXIT_OK) {
        struct walk walk = {.input = input,
                            .ledger = ledger,
                            .client = client,
                            .classifier = {.ledger = ledger,
                                           .privacy = fc_privacy_memory_of_home(&cli->home, ledger)}};
        if (cli->json) {
            walk.json = fc_json_create();
            fc_json_array(walk.json, NULL);
        }
        enum fc_err err = fc_client_records(client, each, &walk);
        fc_classifier_finish(&walk.classifier);
        if (err != FC_OK) {
            status = fc_client_fail(cli, client, err, "cannot read this node's records");
            fc_json_destroy(walk.json);
        } else if (walk.json) {
            fc_json_end(walk.json);
            status = fc_cli_print_json(cli, walk.json);
        }
    }
    fc_ledger_destroy(ledger);
    return status;
}

const struct fc_command fc_command_log = {
    .name = "log",
    .args = NULL,
    .summary = "List signed governance records (fedcat history lists entries)",
    .help = "Records are listed in the order in which this node received them. Each decision is "
            "shown with its kind, subject, signers and reason. A decision that is not in force is "
            "marked.\n\n"
            "Each date has a label. \"received\" is the time when this node received the record. "
            "\"before\" means that the node received it at or before that time. \"dated\" is the "
            "date in the record itself.",
    .example = "fedcat log --type certificate --full",
    .options = options,
    .check = check,
    .input = &(struct input){0},
    .work = show,
    .run = fc_client_run_command,
};
