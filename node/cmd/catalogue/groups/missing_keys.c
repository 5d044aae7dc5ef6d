#include "node/cmd/catalogue/groups/missing_keys.h"

#include "node/os/terminal.h"

enum { NAMES_SHOWN = 100 };
#define SAVE_ADVICE "; save it off this machine with fedcat key export DIR"

/* Indexed by enum fc_key_gap. `code` is for JSON; in text, the affected names go between `before`
 * and `after`. */
static const struct {
    const char *code, *label, *before, *after;
} gaps[] = {
    {"reading-key-missing", "reading key", "the published reading key is missing here for ",
     "; add your copy with fedcat reading-key import. If you have none, or did not publish that "
     "key, replace it with fedcat reading-key new --replace"},
    {"reading-key-withdrawn", "reading key", "the stolen reading key is withdrawn for ",
     "; fedcat reading-key import of your copy replaces it. Without groups, fedcat reading-key new "
     "does too"},
    {"groups-unconfirmed", "groups", "restricted publishing waits for ",
     ", because a group may have a removed or unknown member, and a replaced reading key may be "
     "current "
     "again; check the members, repeat any such replacement, then run fedcat group confirm --all"},
    {"reading-key-unsaved", "unsaved", "the reading key was never exported for ", SAVE_ADVICE},
    {"recovery-key-unsaved", "unsaved", "the recovery key was never exported for ", SAVE_ADVICE},
    {"governor-key-unsaved", "unsaved", "the governor key was never exported for ", SAVE_ADVICE},
};

struct row {
    enum fc_key_gap gap;
    struct fc_hash id;
    struct fc_span name;
};

/* Positions `in` at the first row of the node's reply. If the call fails, `in` is empty. */
static void fetch_gaps(struct fc_client *client, struct fc_unpack *in)
{
    if (fc_client_call(client, FC_VERB_KEY_GAPS, nullptr, in) == FC_OK)
        fc_unpack_array(in, 0, UINT32_MAX);
    else
        fc_unpack_init(in, fc_span(nullptr, 0));
}

/* Reads the next [gap, id, name] row. Returns false at the end of the reply. */
static bool read_row(struct fc_unpack *in, struct row *row)
{
    fc_unpack_array(in, 3, 3);
    row->gap = (enum fc_key_gap)fc_unpack_uint(in, FC_GAP_GOVERNOR_KEY_UNSAVED);
    row->id = fc_message_get_hash(in);
    row->name = fc_unpack_str(in, FC_TEXT_BYTES_MAX);
    return in->err == FC_OK;
}

/* Prints one line with all names that have this gap. `in` is a copy, so the caller can reread the
 * rows. */
static void print_gap(FILE *out, const char *label, struct fc_unpack in, enum fc_key_gap gap)
{
    size_t count = 0;
    for (struct row row; read_row(&in, &row);) {
        if (row.gap != gap || ++count > NAMES_SHOWN)
            continue;
        if (count == 1)
            (void)fprintf(out, "%-12s%s", label, gaps[gap].before);
        else
            (void)fputs(", ", out);
        fc_terminal_put(out, row.name, FC_TEXT_BYTES_MAX, false);
    }
    if (count > NAMES_SHOWN)
        (void)fprintf(out, " and %zu more (see fedcat status --json)", count - NAMES_SHOWN);
    if (count > 0)
        (void)fprintf(out, "%s\n", gaps[gap].after);
}

void fc_gap_report_status(struct fc_client *client, struct fc_json *json)
{
    struct fc_unpack in;
    fetch_gaps(client, &in);
    for (size_t gap = 0; !json && gap < sizeof gaps / sizeof gaps[0]; gap++)
        print_gap(stdout, gaps[gap].label, in, (enum fc_key_gap)gap);
    fc_json_array(json, "key_gaps");
    for (struct row row; json && read_row(&in, &row);) {
        fc_json_object(json, nullptr);
        fc_json_text(json, "gap", gaps[row.gap].code);
        fc_json_hash(json, row.gap == FC_GAP_GOVERNOR_KEY_UNSAVED ? "governor" : "participant",
                     &row.id);
        fc_json_span(json, "name", row.name);
        fc_json_end(json);
    }
    fc_json_end(json);
}

void fc_gap_report_warn(const struct fc_cli *cli, struct fc_client *client, enum fc_key_gap first,
                        enum fc_key_gap last)
{
    struct fc_unpack in;
    char label[40];
    (void)snprintf(label, sizeof label, "fedcat %s: ", cli->command->name);
    fetch_gaps(client, &in);
    for (enum fc_key_gap gap = first; gap <= last; gap++)
        print_gap(stderr, label, in, gap);
}

void fc_gap_report_ids(struct fc_client *client, enum fc_key_gap gap, struct fc_buf *ids)
{
    struct fc_unpack in;
    fetch_gaps(client, &in);
    for (struct row row; read_row(&in, &row);)
        if (row.gap == gap)
            fc_buf_append(ids, &row.id, sizeof row.id);
}
