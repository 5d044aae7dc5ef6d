#include "node/cmd/catalogue/groups/missing_keys.h"

#include "node/control/cli/answer.h"
#include "node/os/terminal.h"

enum { NAMES_SHOWN = 100 };
#define SAVE_ADVICE "; save it off this machine with fedcat key export DIR"

/* Indexed by enum fc_key_gap. The affected names go between `before` and `after`. */
static const struct {
    const char *label, *before, *after;
} gaps[] = {
    {"reading key", "the published reading key is missing here for ",
     "; add your copy with fedcat reading-key import. If you have none, or did not publish that "
     "key, replace it with fedcat reading-key new --replace"},
    {"reading key", "the stolen reading key is withdrawn for ",
     "; fedcat reading-key import of your copy replaces it. Without groups, fedcat reading-key new "
     "does too"},
    {"groups", "restricted publishing waits for ",
     ", because a group may have a removed or unknown member, and a replaced reading key may be "
     "current "
     "again; check the members, repeat any such replacement, then run fedcat group confirm --all"},
    {"unsaved", "the reading key was never exported for ", SAVE_ADVICE},
    {"unsaved", "the recovery key was never exported for ", SAVE_ADVICE},
    {"unsaved", "the governor key was never exported for ", SAVE_ADVICE},
};

/* Prints one line with all names that have this gap. */
static void print_gap(FILE *out, const char *label, const struct fc_json_value *answer,
                      enum fc_key_gap gap)
{
    const struct fc_json_value *rows = fc_json_get(answer, "key_gaps");
    size_t count = 0;
    for (size_t i = 0; i < fc_json_count(rows); i++) {
        const struct fc_json_value *row = fc_json_at(rows, i);
        if (!fc_json_text_is(row, "gap", fc_key_gap_name(gap)))
            continue;
        count++;
        if (count > NAMES_SHOWN)
            continue;
        if (count == 1)
            (void)fprintf(out, "%-12s%s", label, gaps[gap].before);
        else
            (void)fputs(", ", out);
        fc_terminal_put(out, fc_json_span_of(row, "name"), FC_TEXT_BYTES_MAX, false);
    }
    if (count > NAMES_SHOWN)
        (void)fprintf(out, " and %zu more (see fedcat status --json)", count - NAMES_SHOWN);
    if (count > 0)
        (void)fprintf(out, "%s\n", gaps[gap].after);
}

void fc_gap_report_status(struct fc_client *client)
{
    struct fc_json_value *answer = fc_client_report(client, FC_VERB_KEY_GAPS);
    for (unsigned gap = 0; gap < sizeof gaps / sizeof gaps[0]; gap++)
        print_gap(stdout, gaps[gap].label, answer, gap);
    fc_json_free(answer);
}

void fc_gap_report_warn(const struct fc_cli *cli, struct fc_client *client, enum fc_key_gap first,
                        enum fc_key_gap last)
{
    char label[40];
    (void)snprintf(label, sizeof label, "fedcat %s: ", cli->command->name);
    struct fc_json_value *answer = fc_client_report(client, FC_VERB_KEY_GAPS);
    for (enum fc_key_gap gap = first; gap <= last; gap++)
        print_gap(stderr, label, answer, gap);
    fc_json_free(answer);
}

void fc_gap_report_ids(struct fc_client *client, enum fc_key_gap gap, struct fc_buf *ids)
{
    struct fc_json_value *answer = fc_client_report(client, FC_VERB_KEY_GAPS);
    const struct fc_json_value *rows = fc_json_get(answer, "key_gaps");
    for (size_t i = 0; i < fc_json_count(rows); i++) {
        const struct fc_hash id = fc_json_hash_of(fc_json_at(rows, i), "participant");
        if (fc_json_text_is(fc_json_at(rows, i), "gap", fc_key_gap_name(gap)))
            fc_buf_append(ids, &id, sizeof id);
    }
    fc_json_free(answer);
}
