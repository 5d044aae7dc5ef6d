#include <inttypes.h>
#include <string.h>

#include "node/cmd/review/quorum/governance.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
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

static enum fc_err each(void *ctx, uint64_t index, const struct fc_record *record)
{
    struct walk *walk = ctx;
    const struct input *input = walk->input;
    char line[FC_RECORD_LINE_BYTES], when[FC_DATE_TEXT_BYTES];
    const char *type = fc_record_type_name(record->type);
    if (input->type ? strcmp(type, input->type) != 0
                    : record->type == FC_RECORD_HEAD && !input->heads)
        return FC_OK;
    if (walk->json) {
        fc_record_json(walk->json, NULL, record, walk->ledger);
        return FC_OK;
    }
    uint64_t time_ms = dated(record);
    printf("%6" PRIu64 "  %-20s  ", index, time_ms ? fc_date_text(time_ms, when) : "");
    if (input->full) {
        fc_record_print(record, walk->ledger, stdout);
        return FC_OK;
    }
    printf("%s", fc_record_line(record, line));
    for (uint32_t i = 0; i < record->signature_count; i++) {
        struct fc_signature signature;
        char name[80];
        fc_record_signature(record, i, &signature);
        fc_record_signer(walk->ledger, &signature.signer, name, sizeof name);
        printf("%s%s", i == 0 ? "  signed by " : ", ", name);
    }
    const struct fc_held *held = fc_ledger_find(walk->ledger, &record->hash);
    struct fc_span whose = {0};
    if (held && (record->type == FC_RECORD_REVOCATION || record->type == FC_RECORD_TAKEDOWN))
        whose = fc_record_name(walk->ledger, &held->governed.participant);
    printf("%s%s\n", whose.len > 0 ? "  participant" : "", fc_name_suffix(whose).text);
    return FC_OK;
}

static enum fc_exit show(struct fc_cli *cli, struct fc_client *client, void *input)
{
    struct fc_ledger *ledger = NULL;
    enum fc_exit status = fc_governance_from(cli, client, &ledger);
    if (status == FC_EXIT_OK) {
        struct walk walk = {.input = input, .ledger = ledger};
        if (cli->json) {
            walk.json = fc_json_create();
            fc_json_array(walk.json, NULL);
        }
        enum fc_err err = fc_client_records(client, each, &walk);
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
    .summary = "List signed records, such as certificates (entries: history)",
    .help = "Records are listed in the order in which this node received them. The date shown is "
            "the record's own, if it has one.",
    .example = "fedcat log --type certificate --full",
    .options = options,
    .check = check,
    .input = &(struct input){0},
    .work = show,
    .run = fc_client_run_command,
};
