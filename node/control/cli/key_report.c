#include "node/control/cli/key_report.h"

#include "node/control/render/show.h"
#include "node/os/terminal.h"

enum { KEYS_SHOWN = 16, NAME_COLUMNS = 60 };

struct row {
    char message[FC_KEY_PROBLEM_TEXT_BYTES];
    enum fc_key_reason reason;
    char file[sizeof "keys/feed-.key" + FC_HOME_NAME_BYTES_MAX];
    char key_name[FC_HOME_NAME_BYTES_MAX + 1];
    struct fc_hash participant, certificate;
    struct fc_span name;
};

void fc_key_report_fetch(struct fc_client *client, struct fc_buf *report)
{
    struct fc_unpack in;
    if (fc_client_call(client, FC_VERB_KEY_PROBLEMS, nullptr, &in) == FC_OK)
        fc_buf_append(report, in.data, in.len);
}

/* Starts reading a report, and returns its number of rows. */
static uint32_t open_report(struct fc_unpack *in, struct fc_span report)
{
    fc_unpack_init(in, report);
    return report.len ? fc_unpack_array(in, 0, UINT32_MAX) : 0;
}

static bool read_row(struct fc_unpack *in, struct row *row)
{
    fc_unpack_array(in, 5, 5);
    row->reason = (enum fc_key_reason)fc_unpack_uint(in, FC_KEY_REASON_COUNT - 1);
    struct fc_span key_name = fc_unpack_bin(in, FC_TEXT_BYTES_MAX);
    row->participant = fc_message_get_hash(in);
    row->name = fc_unpack_bin(in, FC_TEXT_BYTES_MAX);
    row->certificate = fc_message_get_hash(in);
    if (in->err != FC_OK)
        return false;
    fc_key_problem_text(row->reason, &row->certificate, row->message);
    (void)snprintf(row->key_name, sizeof row->key_name, "%.*s", (int)key_name.len,
                   (const char *)key_name.data);
    (void)snprintf(row->file, sizeof row->file, "keys/feed-%s.key", row->key_name);
    return true;
}

void fc_key_report_each(struct fc_span report,
                        void (*visit)(void *ctx, const struct fc_key_problem *problem), void *ctx)
{
    struct fc_unpack in;
    struct row row;
    uint32_t count = open_report(&in, report);
    for (uint32_t i = 0; i < count && read_row(&in, &row); i++)
        visit(ctx, &(struct fc_key_problem){.reason = row.reason,
                                            .key_name = row.key_name,
                                            .participant = row.participant,
                                            .name = row.name,
                                            .certificate = row.certificate});
}

bool fc_key_report_has(struct fc_span report, const struct fc_hash *participant,
                       enum fc_key_reason reason)
{
    struct fc_unpack in;
    struct row row;
    uint32_t count = open_report(&in, report);
    for (uint32_t i = 0; i < count && read_row(&in, &row); i++)
        if (row.reason == reason && fc_hash_eq(&row.participant, participant))
            return true;
    return false;
}

void fc_key_report_print(struct fc_span report)
{
    struct fc_unpack in;
    struct row row;
    uint32_t count = open_report(&in, report);
    for (uint32_t i = 0; i < count && i < KEYS_SHOWN && read_row(&in, &row); i++) {
        printf("cannot sign ");
        if (row.name.len) {
            printf("for ");
            fc_terminal_put(stdout, row.name, NAME_COLUMNS, false);
            printf(" ");
        }
        printf("with ");
        fc_terminal_put(stdout, fc_span_str(row.file), sizeof row.file, false);
        printf(":\n            %s\n", row.message);
    }
    if (count > KEYS_SHOWN)
        printf("            and %u other keys, which --json lists\n", count - KEYS_SHOWN);
}

void fc_key_report_json(struct fc_json *json, struct fc_span report)
{
    struct fc_unpack in;
    struct row row;
    uint32_t count = open_report(&in, report);
    fc_json_array(json, "unusable_keys");
    for (uint32_t i = 0; i < count && read_row(&in, &row); i++) {
        fc_json_object(json, nullptr);
        fc_json_text(json, "file", row.file);
        fc_show_id_json(json, "participant",
                        fc_hash_is_zero(&row.participant) ? nullptr : row.participant.b);
        fc_json_span(json, "name", row.name);
        fc_json_text(json, "reason", fc_key_reason_name(row.reason));
        fc_json_text(json, "message", row.message);
        fc_json_end(json);
    }
    fc_json_end(json);
}
